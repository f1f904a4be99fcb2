using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What stands in the way of upgrading etcd: how its members are (<see cref="UpgradeHealth"/>), and what is known of the releases on the
/// way (<see cref="EtcdReleaseNotes"/>). Pure.
/// </summary>
internal static class UpgradeCheck
{
    /// <summary>Why the members cannot be upgraded to that release, whatever is done first; null: they can.</summary>
    public static string? Refusal(Round round, Version target)
    {
        var running = RunningReleases.Of(round);
        if (running.Members.Count == 0)
        {
            return null;
        }

        // Without a patch release it is the minor version that counts: who runs 3.6.4 is at 3.6.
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

    /// <param name="target">With or without a patch release.</param>
    /// <param name="hasAuth">Whether etcd asks who calls; null: that cannot be told from here.</param>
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

    /// <summary>What goes wrong for who comes from the release that members run now.</summary>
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

    /// <summary>A patch release that was asked for by name, and is not the one to take.</summary>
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

    /// <summary>What a minor version asks of those who come from the one before.</summary>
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

/// <summary>What can be done in one go: to the next minor version, or to a later patch release of the same.</summary>
/// <param name="From">The minor version of the member that is furthest behind.</param>
/// <param name="To">The minor version of the release to install.</param>
/// <param name="Install">That release: the one that was asked for, or the first that can be recommended.</param>
internal sealed record UpgradeStep(Version From, Version To, Version Install)
{
    public bool IsNewMinor => To > From;

    public static UpgradeStep Of(RunningReleases running, Version target)
    {
        var last = UpgradeTarget.Minor(target);
        var from = running.Members.Count > 0 ? UpgradeTarget.Minor(running.Lowest)
            : UpgradeTarget.Known.LastOrDefault(minor => minor < last) ?? last; // nobody tells: the usual step
        var to = UpgradeTarget.Known.FirstOrDefault(minor => minor > from && minor <= last) ?? last;
        return new UpgradeStep(from, to, to == last && target.Build >= 0 ? target : EtcdReleaseNotes.Recommended(to));
    }
}

/// <summary>What there is to say to people who are about to upgrade etcd itself; <see cref="UpgradeCheck"/> makes it.</summary>
/// <param name="Points">What must be done before, and what deserves a look.</param>
internal sealed record UpgradePlan(Version Target, IReadOnlyList<UpgradePoint> Points)
{
    /// <summary>The release to install in the next step: this one where it was asked for, else this or a later patch release.</summary>
    public required Version Install { get; init; }

    /// <summary>The members that it is to be installed on, in that order: the leader last.</summary>
    public required IReadOnlyList<string> Order { get; init; }

    /// <summary>What etcd says of that step.</summary>
    public required string Guide { get; init; }

    public IReadOnlyList<UpgradePoint> First => [.. Points.Where(point => point.ComesFirst)];

    public bool IsReady => First.Count == 0;

    /// <summary>The answer in one sentence.</summary>
    public string Sentence => IsReady
        ? $"The cluster is ready to upgrade to etcd {Release}. Save a snapshot, then upgrade {Wording.List(Order)}"
            + (Order.Count > 1 ? " in that order, with the leader last. Wait for each member to become healthy before you continue." : ".")
        : $"Do not upgrade to etcd {Target} yet. Resolve {(First.Count == 1 ? "1 blocker" : $"{First.Count} blockers")} first.";

    private string Release => Target == Install ? $"{Target}" : $"{Target} (use {Install} or later)";
}

/// <summary>One thing to do before an upgrade, or to look at.</summary>
/// <param name="ComesFirst">It must be done; otherwise it deserves a look, and stops no upgrade.</param>
/// <param name="Text">What, why, and what to do: a sentence without its full stop.</param>
/// <param name="Source">Where etcd says so; null: it follows from what the members say.</param>
internal sealed record UpgradePoint(bool ComesFirst, string Text, string? Source = null)
{
    public static UpgradePoint First(string text, string? source = null) => new(ComesFirst: true, text, source);

    public static UpgradePoint Look(string text, string? source = null) => new(ComesFirst: false, text, source);
}
