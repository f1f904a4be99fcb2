using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Etcd.Sampling;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Causes;

// A disk that completes its writes, but slowly.
internal static partial class DegradationCauses
{
    public static readonly Cause SlowFsyncs =
        new("slow_disk", AlertCatalog.WalFsyncSlowTicket, RemediationAction.ReduceLoad, RemediationTarget.Disk)
        {
            RequiredEvidence = "The member's fsyncs or commits are repeatedly above the alert threshold, and it does not lack CPU.",
            PresentTense = "has a slow disk",
            PastTense = "had a slow disk",
            Specificity = Specificity.Vague,
            IsDegradation = true,
        };

    public static readonly Cause SlowCommits = SlowFsyncs with { Alert = AlertCatalog.BackendCommitSlowTicket };

    private static IEnumerable<DegradationEvidence> FindSlowFsyncs(ClusterWindow window) =>
        FindSlowDisks(window, SlowFsyncs, DiskOperation.WalFsync, _ => true);

    // A commit also does work in memory, so it points to the disk only if fsyncs are slow too, or if it takes far too long for such work.
    private static IEnumerable<DegradationEvidence> FindSlowCommits(ClusterWindow window) => FindSlowDisks(
        window,
        SlowCommits,
        DiskOperation.BackendCommit,
        metrics => metrics.RecentWalFsync?.Mean >= SyncedFile.RecommendedMaxP99
            || MemberThresholds.BackendCommit.EvaluateSustained(metrics.RecentBackendCommit) == Severity.Critical);

    /// <summary>Reports the remaining slow commits without a cause.</summary>
    private static IEnumerable<DegradationEvidence> FindSlowBackend(ClusterWindow window) =>
        from evidence in FindSlowDisks(window, EndpointCauses.Slow, DiskOperation.BackendCommit, _ => true)
        select evidence with { Finding = evidence.Finding with { Runbook = SlowCommits.Alert.Name } };

    private static IEnumerable<DegradationEvidence> FindSlowDisks(
        ClusterWindow window, Cause cause, DiskOperation operation, Func<MemberMetricsSummary, bool> pointsToDisk)
    {
        var slow = window.Members.Where(member => IsSlow(member, operation)).ToList();
        var ongoing = slow.FindAll(member => IsStillSlow(member, operation, window) && pointsToDisk(member.Metrics));
        var scope = slow.Count > 1 && slow.Count == window.State.View.MemberList?.Count ? " on all members" : "";
        foreach (var suspect in window.SelectSuspects(ongoing, member => GetLatency(member)!.Value.TotalSeconds))
        {
            var finding = CreateFinding(
                cause,
                suspect,
                slow,
                $"{operation.Name} is slow{scope}: {FormatLatencies(slow, suspect, GetLatency)} (recommended: under {Format(operation.Recommended)})",
                JoinEvidence(
                    $"p99 over up to {FormatDuration(suspect.Metrics.Window)}",
                    suspect.Metrics.HasSentSnapshot ? $"{suspect.Name} sent a snapshot in that time" : "",
                    DescribeGrowth(suspect)));

            // The finding also stands for the commit alert, so it is as severe as that alert would be.
            var level = ongoing.SelectMany(member => new[] { GetLevel(member, operation), GetLevel(member, DiskOperation.BackendCommit) })
                .Min()!.Value;
            var latency = ongoing.Max(member => GetDiskLatency(
                DiskOperation.WalFsync.GetSlower(member.Metrics), DiskOperation.BackendCommit.GetSlower(member.Metrics)))!.Value;
            var step = cause.IsDegradation ? GetSlowDiskStep(suspect, window) : null;
            yield return new DegradationEvidence(finding with { Level = level, StepTemplate = step }, latency)
            {
                // The raft loop waits for the WAL, but not for the backend (etcd server/etcdserver/raft.go).
                CanDelayHeartbeats = HasCriticalFsyncs(window),
                ShowsImpact = window.Delay is not null
                    && operation.Threshold.EvaluateSustained(operation.Recent(suspect.Metrics)) == Severity.Critical,
                CoveredAlerts = [SlowCommits.Alert],
            };
        }

        TimeSpan? GetLatency(MemberWindow member) => operation.GetSlower(member.Metrics)?.P99;
    }

    /// <summary>
    /// Decides whether a leadership transfer would help. Returns null if that is unknown, and the step leaves it to the reader.
    /// </summary>
    private static string? GetSlowDiskStep(MemberWindow suspect, ClusterWindow window)
    {
        const string ReduceLoad = "Reduce other I/O on the disk of node {node}.";
        if (window.Leader != suspect)
        {
            return window.Leader is null ? null : ReduceLoad;
        }

        var voters = window.Members.Where(member => member.Endpoint.Probes.Status is { IsLearner: false }).ToList();
        var slow = voters.FindAll(member => IsSlow(member, DiskOperation.WalFsync) || IsSlow(member, DiskOperation.BackendCommit));
        if (voters.Except(slow).Any(member => member is { Endpoint.Traits.IsUsable: true, Metrics.WalFsync.Count: > 0 }))
        {
            return ReduceLoad
                + " Member {member} is the leader, so transfer leadership to a member with a fast disk (etcdctl move-leader).";
        }

        return slow.Count == window.State.View.Voters?.Count ? ReduceLoad : null;
    }

    private static bool HasCriticalFsyncs(ClusterWindow window) => window.Members.Any(member =>
        IsStillSlow(member, DiskOperation.WalFsync, window) && GetLevel(member, DiskOperation.WalFsync) == Severity.Critical);

    private static bool IsSlow(MemberWindow member, DiskOperation operation) =>
        operation.Threshold.Evaluate(operation.GetSlower(member.Metrics)) is not null;

    /// <summary>Whether the latest operations are slow too, and a lack of CPU does not account for that.</summary>
    private static bool IsStillSlow(MemberWindow member, DiskOperation operation, ClusterWindow window) =>
        IsSlow(member, operation) && operation.Threshold.EvaluateSustained(operation.Recent(member.Metrics)) is not null
        && !MayBeWaitingForCpu(member, operation.GetSlower(member.Metrics)?.P99, window);

    private static Severity? GetLevel(MemberWindow member, DiskOperation operation) =>
        new[] { operation.InWindow(member.Metrics), operation.Recent(member.Metrics) }.Min(operation.Threshold.EvaluateSustained);

    private static TimeSpan? GetDiskLatency(LatencyHistogram? fsync, LatencyHistogram? commit) => new[] { fsync?.P99, commit?.P99 }.Max();

    /// <summary>Whether the member's metrics show that its disk is far faster than the slow requests.</summary>
    private static bool HasFastDisk(MemberWindow member, TimeSpan? delay) => member.Metrics.WalFsync is not null
        && !(RuleOutFactor * GetDiskLatency(member.Metrics.RecentWalFsync, member.Metrics.RecentBackendCommit) > delay);
}
