using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Outages;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>Finds a disk that completes its writes, but slowly. Attribution decides which other findings are its consequences.</summary>
internal static class SlowDiskSearch
{
    /// <summary>Disks whose latencies differ by no more than this factor are reported as slow together.</summary>
    private const double SimilarFactor = 3;

    public static readonly Cause SlowFsyncs =
        new("slow_disk", AlertCatalog.WalFsyncSlowTicket, RemediationAction.ReduceLoad, RemediationTarget.Disk)
        {
            RequiredEvidence = "The member's fsyncs or commits are repeatedly above the alert threshold, or fsyncs of over a second keep "
                + "returning. It does not lack CPU.",
            PresentTense = "has a slow disk",
            PastTense = "had a slow disk",
            Specificity = Specificity.Vague,
            Kind = CauseKind.Degradation,
            StepTemplate = "If member {member} is the leader, and a majority of the voters are running on much faster disks, transfer "
                + "leadership to one of them (etcdctl move-leader). If another member is much faster, move the slow member's clients "
                + "there. Reduce other I/O on the disk of node {node}: find the process or the limit that slows it.",
        };

    public static readonly Cause SlowCommits = SlowFsyncs with { Alert = AlertCatalog.BackendCommitSlowTicket };

    /// <summary>One fsync that covers an outage. No search finds it, because it is measured only when that outage is over.</summary>
    public static readonly Cause StalledFsync = SlowFsyncs with
    {
        Alert = AlertCatalog.WalFsyncStalledTicket,
        Action = RemediationAction.Investigate,
        Target = RemediationTarget.None,
        StepTemplate = "Check the kernel log of node {node}, and the storage behind its disk, for a failover, a snapshot or a limit. Then "
            + "check which clients restarted or failed over.",
    };

    public static IEnumerable<DegradationEvidence> FindSlowFsyncs(ClusterWindow window) =>
        FindSlowDisks(window, SlowFsyncs, window.Thresholds.WalFsync, _ => true);

    // A commit also does work in memory, so it points to the disk only if fsyncs are slow too, or if it takes far too long for such work.
    public static IEnumerable<DegradationEvidence> FindSlowCommits(ClusterWindow window) => FindSlowDisks(
        window,
        SlowCommits,
        window.Thresholds.BackendCommit,
        metrics => metrics.RecentWalFsync?.Mean >= LatencyLimits.RecommendedFsync
            || window.Thresholds.BackendCommit.EvaluateRecent(metrics) == Severity.Critical);

    /// <summary>Finds disks that are fast, except for an occasional fsync of seconds.</summary>
    public static IEnumerable<DegradationEvidence> FindRareLongFsyncs(ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var stalling = window.Members.Where(member => (member.Metrics.HasRecurringLongFsyncs || fsync.HasStalledAgain(member.Metrics))
            && GetLongest(member) >= fsync.StallLength).ToList();

        // One member that does not pause is enough to show that the disks stall.
        var notPausing = stalling.FindAll(member =>
            !MayBePausing(member) && !CpuEvidence.MayBeCpuDelay(GetLongest(member), member, window));
        return
            from suspect in window.SelectSuspects(notPausing, member => GetLongest(member).TotalSeconds)
            let names = IsEverywhere(stalling, window) ? "all members" : JoinNames([.. stalling.Select(member => member.Name)])
            let finding = CreateFinding(
                SlowFsyncs,
                suspect,
                stalling,
                $"WAL fsync keeps stalling on {names}",
                $"the longest on {suspect.Name} took over {Format(GetLongest(suspect))}, "
                    + $"and most take {Format(suspect.Metrics.WalFsync!.Usual)}")
            let described = finding with
            {
                // This is a metric label, and the search for slow fsyncs takes over whenever several stall in a row.
                Headline = DescribeSlowDisks(fsync, stalling, IsEverywhere(stalling, window)),
                Level = stalling.Exists(member => fsync.HasPagingStalls(member.Metrics)) ? Severity.Critical : finding.Level,
            }
            select new DegradationEvidence(described, 2 * GetLongest(suspect))
            {
                ShowsImpact = true,
                Step = SlowDiskStep.Create(suspect, SelectSlowest(fsync, stalling), window),
            };

        static TimeSpan GetLongest(MemberWindow member) => member.Metrics.WalFsync!.LongestAtLeast;
    }

    /// <summary>A restart resets the member's own figures, so this relies on what preceded each exit.</summary>
    public static IEnumerable<DegradationEvidence> FindStallsBeforeExits(ClusterWindow window) =>
        from member in window.Members
        let restarts = member.Endpoint.Restarts
        where restarts.FollowDiskStalls
        let finding = CreateFinding(
            SlowFsyncs,
            member,
            [member],
            $"{member.Name} keeps exiting after its disk stalls",
            $"{restarts.ExitsAfterStalls} of {restarts.Exits} exits followed a WAL fsync of over {FormatDuration(RestartHistory.MinStall)}")
        let described = finding with { Headline = DescribeSlowDisks(window.Thresholds.WalFsync, [member], isEverywhere: false) }
        select new DegradationEvidence(described, RestartHistory.MinStall) { Step = new SlowDiskStep([member.Label]) };

    /// <summary>Reports the remaining slow commits without a cause.</summary>
    public static IEnumerable<DegradationEvidence> FindSlowBackend(ClusterWindow window) =>
        from evidence in FindSlowDisks(window, SlownessCauses.Slow, window.Thresholds.BackendCommit, _ => true)
        select evidence with { Finding = evidence.Finding with { Alert = SlowCommits.Alert } };

    public static IEnumerable<Finding> CheckDisk(DiskOperation operation, Alert alert, List<EndpointHealth> members, ClusterState state)
    {
        List<string> values =
        [
            .. from member in members
               let latency = operation.InWindow(member.Probes.Metrics!)
               where operation.Threshold.Evaluate(latency) is not null
               select $"{GetShortName(member.Probes, state.View)} {FormatLatency(latency.P99!.Value)}"
                   + (member.Probes.Metrics!.HasSentSnapshot ? " while it sent a snapshot" : ""),
        ];
        return values.Count == 0 ? [] :
            [CreateLatencyNote(alert, $"{operation.Name} was recently slow", JoinFirst(values), operation.Threshold, members)];
    }

    private static IEnumerable<DegradationEvidence> FindSlowDisks(
        ClusterWindow window, Cause cause, DiskOperation operation, Func<MemberMetricsSummary, bool> pointsToDisk)
    {
        var slow = FindMembersAboveThreshold(window, operation);
        var stillSlow = slow.FindAll(member => operation.IsStillSlow(member.Metrics) && pointsToDisk(member.Metrics));

        slow = AddSimilarDisks(slow, window, operation);
        var isEverywhere = IsEverywhere(slow, window);
        var fsync = window.Thresholds.WalFsync;
        var commit = window.Thresholds.BackendCommit;
        foreach (var suspect in window.SelectSuspects(stillSlow, member => operation.GetP99(member.Metrics).TotalSeconds))
        {
            var latencies = slow.OrderBy(member => member != suspect).Select(m => $"{m.Name} {Format(operation.GetP99(m.Metrics))}");
            var summary = $"{operation.Name} is slow{(isEverywhere ? " on all members" : "")}: {JoinFirst([.. latencies])} "
                + $"({DescribeThresholds(operation, commit, stillSlow)})";
            var evidence = JoinEvidence(
                $"p99 over up to {FormatDuration(suspect.Metrics.Window)}",
                suspect.Metrics.HasSentSnapshot ? $"{suspect.Name} sent a snapshot in that time" : "");

            // The finding also stands for the commit alert, so it is as severe as that alert would be.
            var severities = stillSlow.SelectMany(m => new[] { operation.GetSeverity(m.Metrics), commit.GetSeverity(m.Metrics) });
            var finding = CreateFinding(cause, suspect, slow, summary, evidence) with
            {
                Headline = DescribeSlowDisks(operation, slow, isEverywhere),
                Level = severities.MostSevere()!.Value,
            };
            var latency = stillSlow.Max(member => fsync.GetP99(member.Metrics).AtLeast(commit.GetP99(member.Metrics)));
            yield return new DegradationEvidence(ClientWork.AddTo(finding, window, ClientWork.IsWriteVolume), latency)
            {
                // The raft loop waits for the WAL, but not for the backend (etcd server/etcdserver/raft.go).
                CanDelayHeartbeats = DiskEvidence.HasCriticalFsyncs(window),
                ShowsImpact = window.Delay is not null && operation.EvaluateRecent(suspect.Metrics) == Severity.Critical,
                CoveredAlerts = [SlowCommits.Alert],
                Step = cause.IsDegradation ? SlowDiskStep.Create(suspect, SelectSlowest(operation, slow), window) : null,
            };
        }
    }

    /// <summary>A process that pauses briefly also reports long fsyncs, but then its local reads are slow too.</summary>
    private static bool MayBePausing(MemberWindow member)
    {
        var fsyncs = member.Metrics.WalFsync!;
        if (fsyncs.Longest >= RestartHistory.MinStall)
        {
            return false;
        }

        // A local read also waits for a running commit, which takes at most twice the lower bound of its bucket.
        var commitWait = 2 * (member.Metrics.BackendCommit?.LongestAtLeast ?? TimeSpan.Zero);
        return CpuEvidence.OutlierFactor * (member.SlowestLocalRead - commitWait) >= fsyncs.LongestAtLeast;
    }

    /// <summary>Cites the threshold that makes the finding critical, or both thresholds, because failing requests can also do so.</summary>
    private static string DescribeThresholds(DiskOperation operation, DiskOperation commit, List<MemberWindow> slow)
    {
        var warning = $"warning from {Format(operation.Threshold.Warning)}";
        if (FindCritical(operation) is null && FindCritical(commit) is { } member)
        {
            var latency = Format(commit.GetP99(member.Metrics));
            return $"{warning}; {commit.Name} on {member.Name} {latency}, critical from {Format(commit.Threshold.Critical)}";
        }

        return $"{warning}, critical from {Format(operation.Threshold.Critical)}";

        MemberWindow? FindCritical(DiskOperation measured) =>
            slow.Where(m => measured.GetSeverity(m.Metrics) == Severity.Critical).MaxBy(m => measured.GetP99(m.Metrics));
    }

    /// <summary>Returns the members on which the operation is above the warning threshold, unless a lack of CPU may explain that.</summary>
    private static List<MemberWindow> FindMembersAboveThreshold(ClusterWindow window, DiskOperation operation)
    {
        var aboveThreshold = window.Members
            .Where(member => operation.IsAboveThreshold(member.Metrics))
            .Where(member => !CpuEvidence.MayBeCpuDelay(operation.GetP99(member.Metrics), member, window))
            .ToList();

        // A process that pauses also reports some slow operations. It is not grouped with a member whose disk is slow on average.
        var slowOnAverage = aboveThreshold.FindAll(member => operation.IsSlowOnAverage(member.Metrics));
        return slowOnAverage.Count > 0 ? slowOnAverage : aboveThreshold;
    }

    /// <summary>
    /// Adds the members whose disks are about as slow. One slow response keeps a member from being the suspect, but only a lack of CPU
    /// keeps it from being listed.
    /// </summary>
    private static List<MemberWindow> AddSimilarDisks(List<MemberWindow> slow, ClusterWindow window, DiskOperation operation)
    {
        var slowest = slow.Max(member => operation.GetMean(member.Metrics));
        return [.. window.Members.Where(member => slow.Contains(member) || IsSimilar(member))];

        bool IsSimilar(MemberWindow member) => operation.IsSlowOnAverage(member.Metrics)
            && SimilarFactor * operation.GetMean(member.Metrics) >= slowest
            && !CpuEvidence.IsCpuDelay(operation.GetP99(member.Metrics), member, window);
    }

    private static bool IsEverywhere(List<MemberWindow> members, ClusterWindow window) =>
        members.Count > 1 && members.Count == window.State.View.MemberList?.Count;

    /// <summary>
    /// Returns the members that are within one histogram bucket of the slowest. The headline and the step single out a member only if it
    /// is the only one, so that they agree and are stable.
    /// </summary>
    private static List<MemberWindow> SelectSlowest(DiskOperation operation, List<MemberWindow> slow)
    {
        var worst = slow.Max(member => operation.GetP99(member.Metrics));
        return slow.FindAll(member => 2 * operation.GetP99(member.Metrics) >= worst);
    }

    private static string DescribeSlowDisks(DiskOperation operation, List<MemberWindow> slow, bool isEverywhere)
    {
        var members = isEverywhere ? "all members" : JoinNames([.. slow.Select(member => member.Name)]);
        var slowest = slow.Count > 1 && SelectSlowest(operation, slow) is [var worst] ? $", and slowest on {worst.Name}" : "";
        return $"{char.ToUpperInvariant(operation.Name[0])}{operation.Name[1..]} is slow on {members}{slowest}";
    }
}
