using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Recognizes a member that is slow at work for which it needs neither its disk nor its peers.</summary>
internal static class CpuEvidence
{
    public const int OutlierFactor = 4;

    public static bool HasLongGcPauses(MemberMetricsSummary member) => member.MeanGcPause >= LatencyLimits.StarvedGcPause;

    /// <summary>The response time includes one round trip from the exporter, so another member must be much faster.</summary>
    public static bool IsSlowResponse(TimeSpan? responseTime, MemberMetricsSummary member, IEnumerable<MemberMetricsSummary?> cluster) =>
        ExcludeCommitWait(responseTime, member) is { } time
        && time >= LatencyLimits.StarvedResponse && time >= OutlierFactor * cluster.Min(other => other?.ResponseTime);

    /// <summary>
    /// Whether the member keeps pausing, as it does under a CPU limit that is only somewhat too low. Packet loss on the path from the
    /// exporter also delays some responses, so the member must have measured delays itself.
    /// </summary>
    public static bool KeepsPausing(MemberMetricsSummary member, IEnumerable<MemberMetricsSummary> cluster)
    {
        var commitWaits = (member.Deletes ?? 0) * (member.BackendCommit?.Mean ?? TimeSpan.Zero); // See ExcludeCommitWait.
        var hasOwnDelays = member.LateHeartbeats > 0 || member.WalFsync?.CountAbove(LatencyLimits.StarvedGcPause) > 1;
        var standsOut = member is { RecurringResponseTime: { } time, FastestResponseTime: { } fastest }
            && time >= LatencyLimits.StarvedResponse.AtLeast(OutlierFactor * fastest)
            && time >= OutlierFactor * cluster.Min(other => other.RecurringResponseTime);
        return standsOut && hasOwnDelays && commitWaits < member.Window / 10;
    }

    /// <summary>
    /// Returns the part of a /metrics response time that a slow disk cannot explain. Two gauges each wait for a running backend commit if
    /// a delete started it (etcd server/storage/mvcc: revMu in kvstore.go and kvstore_txn.go; backend/batch_tx.go, Unlock).
    /// </summary>
    public static TimeSpan? ExcludeCommitWait(TimeSpan? responseTime, MemberMetricsSummary member)
    {
        var commit = new[] { member.BackendCommit?.Mean, member.RecentBackendCommit?.Mean }.Max() ?? TimeSpan.Zero;
        return member.Deletes == 0 ? responseTime : (responseTime - (2 * commit))?.AtLeast(TimeSpan.Zero);
    }
}
