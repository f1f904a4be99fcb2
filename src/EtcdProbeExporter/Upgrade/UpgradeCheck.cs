using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Upgrade;

/// <summary>
/// Checks whether etcd can be upgraded, based on the health of the cluster (<see cref="UpgradeHealth"/>) and the known issues of the
/// releases on the upgrade path (<see cref="EtcdReleaseNotes"/>).
/// </summary>
internal static class UpgradeCheck
{
    /// <summary>Returns an error if the target is not an upgrade for this cluster, or null if it is.</summary>
    public static string? ValidateTarget(ClusterState state, Version target)
    {
        var running = RunningReleases.FromState(state);
        if (running.Members.Count == 0)
        {
            return null;
        }

        // If the target has no patch number, only minor versions are compared: a member that runs 3.6.4 is already at 3.6.
        Version ToTargetPrecision(Version release) => target.Build < 0 ? UpgradeTarget.ToMinorVersion(release) : release;
        var isNewer = ToTargetPrecision(running.Highest) > target;
        if (!isNewer && ToTargetPrecision(running.Lowest) < target)
        {
            return null;
        }

        var minor = UpgradeTarget.ToMinorVersion(running.Highest);
        var validTargets = UpgradeTarget.SupportedVersions.Where(known => known > minor).Select(known => $"{known}");
        return $"{RunningReleases.FormatGroup(running.Groups.Last())}{(isNewer ? ", which is newer" : " already")}. Valid targets are "
            + DisplayFormat.JoinNames([.. validTargets, $"later patch releases of {minor}"]);
    }

    /// <param name="target">The target version, with or without a patch number.</param>
    /// <param name="hasAuth">Whether etcd has authentication enabled, or null if that is unknown.</param>
    public static UpgradePlan CreatePlan(Diagnosis diagnosis, Version target, bool? hasAuth)
    {
        var running = RunningReleases.FromState(diagnosis.State);
        var step = UpgradeStep.Create(running, target);
        return new UpgradePlan(
            target,
            [
                .. UpgradeHealth.Evaluate(diagnosis, running, step), .. CheckMixedReleases(running), .. CheckCurrentReleases(running, step),
                .. CheckSkippedMinorVersions(step, target),
                .. CheckRequestedRelease(step, target), .. CheckPreparation(running, step, hasAuth),
                DescribeReleaseNotesAge(step, diagnosis.State.TakenAt),
            ])
        {
            ReleaseToInstall = step.ReleaseToInstall,
            MemberOrder =
            [
                .. running.Members.Where(m => m.Release < step.ReleaseToInstall).OrderBy(m => m.Status.ClaimsLeadership)
                    .Select(m => m.Name),
            ],
            GuideUrl = EtcdReleaseNotes.GetGuideUrl(step.To, step.IsNewMinor),
        };
    }

    private static IEnumerable<UpgradeAdvice> CheckMixedReleases(RunningReleases running)
    {
        if (running.Groups.Count() > 1)
        {
            yield return UpgradeAdvice.Note(
                (running.IsSameMinorVersion ? "members run different patch releases: " : "an upgrade is in progress: ")
                    + string.Join(", ", running.Groups.Select(RunningReleases.FormatGroup)));
        }
    }

    private static IEnumerable<UpgradeAdvice> CheckSkippedMinorVersions(UpgradeStep step, Version target)
    {
        var steps = UpgradeTarget.SupportedVersions.Where(minor => minor > step.From && minor <= UpgradeTarget.ToMinorVersion(target))
            .ToList();
        if (steps.Count > 1)
        {
            yield return UpgradeAdvice.Blocker(
                $"members run {step.From}, and etcd must be upgraded one minor version at a time. Upgrade to "
                    + string.Join(
                        ", then to ", steps.Select(minor => $"{minor} ({EtcdReleaseNotes.GetRecommendedRelease(minor)} or later)"))
                + $". Start with --upgrade-to {step.To}",
                EtcdReleaseNotes.GetGuideUrl(steps[^1], isNewMinor: true));
        }
    }

    /// <summary>Reports the known problems of upgrading from the releases that the members run now.</summary>
    private static IEnumerable<UpgradeAdvice> CheckCurrentReleases(RunningReleases running, UpgradeStep step)
    {
        foreach (var group in running.Groups.Where(group => step.IsNewMinor && UpgradeTarget.ToMinorVersion(group.Key) == step.From))
        {
            var notes = EtcdReleaseNotes.Find(group.Key, ReleaseNoteKind.BlocksNextUpgrade).OrderByDescending(note => note.FixedIn)
                .ToList();
            if (notes.Count > 0)
            {
                yield return UpgradeAdvice.Blocker(
                    $"{RunningReleases.FormatGroup(group)}, which has known problems upgrading to {step.To} ({JoinDescriptions(notes)}). "
                        + $"Upgrade to {notes[0].FixedIn} or later first",
                    notes[0].Source);
            }
        }
    }

    /// <summary>Reports the known bugs of an explicitly requested patch release.</summary>
    private static IEnumerable<UpgradeAdvice> CheckRequestedRelease(UpgradeStep step, Version target)
    {
        ReleaseNoteKind[] kinds = step.IsNewMinor ? [ReleaseNoteKind.DataLoss, ReleaseNoteKind.StartupFailure] : [ReleaseNoteKind.DataLoss];
        var notes = EtcdReleaseNotes.Find(step.ReleaseToInstall, kinds).Where(note => note.FixedIn is not null)
            .OrderByDescending(note => note.FixedIn).ToList();
        if (notes.Count > 0)
        {
            yield return UpgradeAdvice.Blocker(
                $"etcd {target} has known bugs ({JoinDescriptions(notes)}). Use {notes[0].FixedIn} or later", notes[0].Source);
        }
    }

    /// <summary>Reports the preparation that the release to install requires. A patch release can require some too.</summary>
    private static IEnumerable<UpgradeAdvice> CheckPreparation(RunningReleases running, UpgradeStep step, bool? hasAuth)
    {
        foreach (var note in EtcdReleaseNotes.Find(step.ReleaseToInstall, ReleaseNoteKind.StartupFailure, ReleaseNoteKind.BreakingChange))
        {
            if (running.Members.Count > 0 && note.AppliesTo(running.Lowest))
            {
                continue; // All members already run with this change.
            }

            var isStartupFailure = note.Kind == ReleaseNoteKind.StartupFailure;
            if (isStartupFailure && note.FixedIn is not null)
            {
                continue; // CheckRequestedRelease reports it.
            }

            if (note.RequiresAuth && hasAuth == false)
            {
                continue;
            }

            var isCertain = !note.RequiresAuth || hasAuth == true;
            var releases = note.To is null ? $"{step.To}" : $"{note.From} to {note.To}";
            yield return new UpgradeAdvice(IsBlocker: isStartupFailure && isCertain, $"etcd {releases}: {note.Description}", note.Source);
        }
    }

    private static UpgradeAdvice DescribeReleaseNotesAge(UpgradeStep step, DateTimeOffset now)
    {
        var lastUpdated = $"the built-in etcd release notes were last updated on {EtcdReleaseNotes.LastUpdated:yyyy-MM-dd}";
        var age = now - new DateTimeOffset(EtcdReleaseNotes.LastUpdated, default, TimeSpan.Zero);
        return UpgradeAdvice.Note(
            age > EtcdReleaseNotes.MaxAge
                ? $"{lastUpdated}, {age.Days / 30} months ago, and may be out of date. Use a newer exporter or check the etcd changelog"
                : $"{lastUpdated}. See the etcd changelog for later releases",
            EtcdReleaseNotes.GetGuideUrl(step.To, isNewMinor: false));
    }

    private static string JoinDescriptions(IEnumerable<EtcdReleaseNote> notes) => string.Join("; ", notes.Select(note => note.Description));
}
