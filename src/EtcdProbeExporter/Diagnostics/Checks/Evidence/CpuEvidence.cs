using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;

namespace EtcdProbeExporter.Diagnostics.Checks.Evidence;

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

    public static bool WaitsForCpu(MemberWindow member, ClusterWindow window) => DescribeCpuWait(member, window) is not null;

    /// <summary>Returns the evidence that the member waits for CPU, or null if there is none.</summary>
    public static string? DescribeCpuWait(MemberWindow member, ClusterWindow window)
    {
        var metrics = member.Metrics;
        var cluster = window.Members.Select(other => other.Metrics);
        var fastest = $"(fastest member: {Format(cluster.Min(other => other.ResponseTime))})";
        if (RespondsSlowly(member, metrics.ResponseTime, window))
        {
            return $"it takes {Format(metrics.ResponseTime)} to serve its metrics {fastest}";
        }

        if (CpuEvidence.HasLongGcPauses(metrics))
        {
            return $"a GC pause takes {Format(metrics.MeanGcPause)} (normal: about 1 ms)";
        }

        var keepsPausing = CpuEvidence.KeepsPausing(metrics, cluster)
            && metrics.WalFsync?.Mean < window.Thresholds.WalFsync.Threshold.Warning;
        return keepsPausing ? $"it often takes {Format(metrics.RecurringResponseTime)} to serve its metrics {fastest}" : null;
    }

    /// <summary>
    /// One slow response is enough not to blame the disk or the network, because a lack of CPU may have just begun. A one-off check began
    /// during the problem and has no next sample, so it needs a second slow response.
    /// </summary>
    public static bool MayWaitForCpu(MemberWindow member, ClusterWindow window)
    {
        var metrics = member.Metrics;
        var response = window.State.IsSingleCheck
            ? new[] { metrics.LatestResponseTime, metrics.RecurringResponseTime }.Min()
            : metrics.LatestResponseTime;
        return WaitsForCpu(member, window) || RespondsSlowly(member, response, window);
    }

    /// <summary>A slow disk can also prolong a GC pause, so a far higher latency has its own cause.</summary>
    public static bool MayBeCpuDelay(TimeSpan latency, MemberWindow member, ClusterWindow window) =>
        MayWaitForCpu(member, window) && latency <= CpuEvidence.OutlierFactor * GetCpuDelay(member);

    /// <summary>Like <see cref="MayBeCpuDelay"/>, but one slow response is not enough.</summary>
    public static bool IsCpuDelay(TimeSpan latency, MemberWindow member, ClusterWindow window) =>
        WaitsForCpu(member, window) && MayBeCpuDelay(latency, member, window);

    /// <summary>Returns the longest wait that the member's figures show, or zero if they are unknown.</summary>
    public static TimeSpan GetCpuDelay(MemberWindow member)
    {
        var metrics = member.Metrics;
        var response = new[] { metrics.ResponseTime, metrics.RecurringResponseTime, metrics.LatestResponseTime }.Max();
        return new[] { CpuEvidence.ExcludeCommitWait(response, metrics), metrics.MeanGcPause }.Max() ?? TimeSpan.Zero;
    }

    /// <summary>
    /// A slow path from the exporter delays a small read and the TCP handshake just as much. A lack of CPU delays the metrics far more.
    /// Without a recent read, the distance is unknown, and the response time shows nothing.
    /// </summary>
    private static bool RespondsSlowly(MemberWindow member, TimeSpan? responseTime, ClusterWindow window) =>
        responseTime is { } time && member.FastestRead is { } distance
        && time >= 1.5 * distance.AtLeast(member.Metrics.NetworkDelay)
        && CpuEvidence.IsSlowResponse(time, member.Metrics, window.Members.Select(other => other.Metrics));
}
