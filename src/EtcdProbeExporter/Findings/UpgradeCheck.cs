using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Checks whether etcd can be upgraded, based on the health of the cluster (<see cref="UpgradeHealth"/>) and the known issues of the
/// releases on the upgrade path (<see cref="EtcdReleaseNotes"/>).
/// </summary>
internal static class UpgradeCheck
{
    /// <summary>Returns an error if the target is not an upgrade for this cluster, or null if it is.</summary>
    public static string? Refusal(Round round, Version target)
    {
        var running = RunningReleases.Of(round);
        if (running.Members.Count == 0)
        {
            return null;
        }

        // If the target has no patch number, only minor versions are compared: a member that runs 3.6.4 is already at 3.6.
        Version AsAsked(Version release) => target.Build < 0 ? UpgradeTarget.Minor(release) : release;
        var isNewer = AsAsked(running.Highest) > target;
        if (!isNewer && AsAsked(running.Lowest) < target)
        {
            return null;
        }

        var minor = UpgradeTarget.Minor(running.Highest);
        var possible = UpgradeTarget.Known.Where(known => known > minor).Select(known => $"{known}");
        return $"{RunningReleases.Say(running.Groups.Last())}{(isNewer ? ", which is newer" : " already")}. Valid targets are "
            + Wording.List([.. possible, $"later patch releases of {minor}"]);
    }

    /// <param name="target">The target version, with or without a patch number.</param>
    /// <param name="hasAuth">Whether etcd has authentication enabled, or null if that is unknown.</param>
    public static UpgradePlan Of(Round round, Version target, bool? hasAuth)
    {
        var running = RunningReleases.Of(round);
        var step = UpgradeStep.Of(running, target);
        return new UpgradePlan(
            target,
            [
                .. UpgradeHealth.Of(round, running, step), .. Differences(running), .. Leaving(running, step), .. Detour(step, target),
                .. Choice(step, target), .. Arriving(step, hasAuth), Age(step, round.At),
            ])
        {
            Install = step.Install,
            Order =
            [
                .. running.Members.Where(m => m.Release < step.Install).OrderBy(m => m.Status.ClaimsLeadership).Select(m => m.Name),
            ],
            Guide = EtcdReleaseNotes.Guide(step.To, step.IsNewMinor),
        };
    }

    private static IEnumerable<UpgradePoint> Differences(RunningReleases running)
    {
        if (running.Groups.Count() > 1)
        {
            yield return UpgradePoint.Look(
                (running.IsOneMinor ? "members run different patch releases: " : "an upgrade is in progress: ")
                    + string.Join(", ", running.Groups.Select(RunningReleases.Say)));
        }
    }

    private static IEnumerable<UpgradePoint> Detour(UpgradeStep step, Version target)
    {
        var steps = UpgradeTarget.Known.Where(minor => minor > step.From && minor <= UpgradeTarget.Minor(target)).ToList();
        if (steps.Count > 1)
        {
            yield return UpgradePoint.First(
                $"members run {step.From}, and etcd must be upgraded one minor version at a time. Upgrade to "
                    + string.Join(", then to ", steps.Select(minor => $"{minor} ({EtcdReleaseNotes.Recommended(minor)} or later)"))
                + $". Start with --upgrade-to {step.To}",
                EtcdReleaseNotes.Guide(steps[^1], isNewMinor: true));
        }
    }

    /// <summary>Reports the known problems of upgrading from the releases that the members run now.</summary>
    private static IEnumerable<UpgradePoint> Leaving(RunningReleases running, UpgradeStep step)
    {
        foreach (var group in running.Groups.Where(group => step.IsNewMinor && UpgradeTarget.Minor(group.Key) == step.From))
        {
            var notes = EtcdReleaseNotes.Of(group.Key, ReleaseMatter.BlocksNext).OrderByDescending(note => note.FixedIn).ToList();
            if (notes.Count > 0)
            {
                yield return UpgradePoint.First(
                    $"{RunningReleases.Say(group)}, which has known problems upgrading to {step.To} ({Whats(notes)}). Upgrade to "
                        + $"{notes[0].FixedIn} or later first",
                    notes[0].Source);
            }
        }
    }

    /// <summary>Reports the known bugs of an explicitly requested patch release.</summary>
    private static IEnumerable<UpgradePoint> Choice(UpgradeStep step, Version target)
    {
        ReleaseMatter[] matters = step.IsNewMinor ? [ReleaseMatter.LosesData, ReleaseMatter.FailsToStart] : [ReleaseMatter.LosesData];
        var notes = EtcdReleaseNotes.Of(step.Install, matters).Where(note => note.FixedIn is not null)
            .OrderByDescending(note => note.FixedIn).ToList();
        if (notes.Count > 0)
        {
            yield return UpgradePoint.First(
                $"etcd {target} has known bugs ({Whats(notes)}). Use {notes[0].FixedIn} or later", notes[0].Source);
        }
    }

    /// <summary>Reports the preparation that a new minor version requires when upgrading from the previous one.</summary>
    private static IEnumerable<UpgradePoint> Arriving(UpgradeStep step, bool? hasAuth) =>
        from note in step.IsNewMinor ? EtcdReleaseNotes.Of(step.Install, ReleaseMatter.FailsToStart, ReleaseMatter.Changes) : []
        let isCertain = !note.WithAuth || hasAuth == true
        where (isCertain || hasAuth is null) && (note.Matter == ReleaseMatter.Changes || note.FixedIn is null)
        let which = note.To is null ? $"{step.To}" : $"{note.From} to {note.To}"
        select new UpgradePoint(note.Matter == ReleaseMatter.FailsToStart && isCertain, $"etcd {which}: {note.What}", note.Source);

    private static UpgradePoint Age(UpgradeStep step, DateTimeOffset now)
    {
        var known = $"the built-in etcd release notes were last updated on {EtcdReleaseNotes.AsOf:yyyy-MM-dd}";
        var age = now - new DateTimeOffset(EtcdReleaseNotes.AsOf, default, TimeSpan.Zero);
        return UpgradePoint.Look(
            age > EtcdReleaseNotes.Believed
                ? $"{known}, {age.Days / 30} months ago, and may be out of date. Use a newer exporter or check the etcd changelog"
                : $"{known}. See the etcd changelog for later releases",
            EtcdReleaseNotes.Guide(step.To, isNewMinor: false));
    }

    private static string Whats(IEnumerable<EtcdReleaseNote> notes) => string.Join("; ", notes.Select(note => note.What));
}

/// <summary>A single upgrade, either to the next minor version or to a later patch release of the current one.</summary>
/// <param name="From">The oldest minor version that any member runs.</param>
/// <param name="To">The minor version of the release to install.</param>
/// <param name="Install">The release to install: the requested one, or the earliest recommended one.</param>
internal sealed record UpgradeStep(Version From, Version To, Version Install)
{
    public bool IsNewMinor => To > From;

    public static UpgradeStep Of(RunningReleases running, Version target)
    {
        var last = UpgradeTarget.Minor(target);
        var from = running.Members.Count > 0 ? UpgradeTarget.Minor(running.Lowest)
            // If no member reports its version, assume the one before the target.
            : UpgradeTarget.Known.LastOrDefault(minor => minor < last) ?? last;
        var to = UpgradeTarget.Known.FirstOrDefault(minor => minor > from && minor <= last) ?? last;
        return new UpgradeStep(from, to, to == last && target.Build >= 0 ? target : EtcdReleaseNotes.Recommended(to));
    }
}

/// <summary>The result of <see cref="UpgradeCheck"/>.</summary>
/// <param name="Points">The blockers and notes.</param>
internal sealed record UpgradePlan(Version Target, IReadOnlyList<UpgradePoint> Points)
{
    /// <summary>
    /// The release to install in the next step. Unless it was requested explicitly, a later patch release is also suitable.
    /// </summary>
    public required Version Install { get; init; }

    /// <summary>The members to upgrade, in order, with the leader last.</summary>
    public required IReadOnlyList<string> Order { get; init; }

    /// <summary>The URL of etcd's documentation for this step.</summary>
    public required string Guide { get; init; }

    public IReadOnlyList<UpgradePoint> First => [.. Points.Where(point => point.ComesFirst)];

    public bool IsReady => First.Count == 0;

    /// <summary>A one-line summary of the result.</summary>
    public string Sentence => IsReady
        ? $"The cluster is ready to upgrade to etcd {Release}. Save a snapshot, then upgrade {Wording.List(Order)}"
            + (Order.Count > 1 ? " in that order, with the leader last. Wait for each member to become healthy before you continue." : ".")
        : $"Do not upgrade to etcd {Target} yet. Resolve {(First.Count == 1 ? "1 blocker" : $"{First.Count} blockers")} first.";

    private string Release => Target == Install ? $"{Target}" : $"{Target} (use {Install} or later)";
}

/// <summary>A blocker or a note about an upgrade.</summary>
/// <param name="ComesFirst">Whether the problem must be resolved before the upgrade. Otherwise it is only a note.</param>
/// <param name="Text">The problem and the recommended action, without a final period.</param>
/// <param name="Source">The URL of the etcd source, or null if the advice is based on the members' status.</param>
internal sealed record UpgradePoint(bool ComesFirst, string Text, string? Source = null)
{
    public static UpgradePoint First(string text, string? source = null) => new(ComesFirst: true, text, source);

    public static UpgradePoint Look(string text, string? source = null) => new(ComesFirst: false, text, source);
}
