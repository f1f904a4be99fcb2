using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Degradation;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// Writes the step for a slow disk. The step in the alert's <c>first_steps</c> leaves it to the reader whether a leadership transfer would
/// help. The members' metrics usually answer that.
/// </summary>
internal static class SlowDiskStep
{
    private const string ReduceLoad = "Reduce other I/O on the disk of node {node}.";

    private const string TransferLeadership =
        "Member {member} is the leader, so transfer leadership to a member with a fast disk (etcdctl move-leader).";

    private const string CheckForPauses =
        "Check the disk, the CPU load and the memory pressure of node {node}, and the CPU limit of member {member}. "
        + "Only some of its fsyncs are slow, which a process that pauses also reports.";

    /// <summary>Returns the template, or null if the metrics do not answer the question and the cause's own step applies.</summary>
    public static string? Find(MemberWindow suspect, ClusterWindow window)
    {
        if (MayBePausing(suspect, window.Thresholds.WalFsync))
        {
            return CheckForPauses;
        }

        if (window.Leader is null)
        {
            return null;
        }

        if (window.Leader != suspect)
        {
            return ReduceLoad;
        }

        var voters = window.Members.Where(member => member.Endpoint.Probes.Status is { IsLearner: false }).ToList();
        var slowVoters = voters.FindAll(member => HasSlowDisk(member, window.Thresholds));
        if (voters.Except(slowVoters).Any(member => member is { Endpoint.Traits.IsUsable: true, Metrics.WalFsync.Count: > 0 }))
        {
            return $"{ReduceLoad} {TransferLeadership}";
        }

        var areAllVotersSlow = slowVoters.Count == window.State.View.Voters?.Count;
        return areAllVotersSlow ? ReduceLoad : null;
    }

    private static bool MayBePausing(MemberWindow member, DiskOperation fsync) =>
        fsync.GetSeverity(member.Metrics) == Severity.Warning && !fsync.IsSlowOnAverage(member.Metrics) && !member.Metrics.HasLongFsync;

    private static bool HasSlowDisk(MemberWindow member, Thresholds thresholds) =>
        thresholds.WalFsync.IsAboveThreshold(member.Metrics)
        || thresholds.BackendCommit.IsAboveThreshold(member.Metrics)
        || member.Metrics.HasRecurringLongFsyncs;
}
