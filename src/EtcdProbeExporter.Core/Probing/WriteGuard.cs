using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Probing;

/// <summary>Decides from a member's latest status whether a scheduled write must be skipped.</summary>
internal static class WriteGuard
{
    /// <summary>
    /// The fraction of the backend quota at which probes stop writing. The put that exceeds the quota raises the NOSPACE alarm, which
    /// blocks writes for all clients (etcd server/storage/quota.go). A probe must never be that put.
    /// </summary>
    public const double QuotaThreshold = 0.95;

    /// <summary>
    /// While an alarm blocks all writes, a put is sent once per this many ticks. That is enough to detect recovery and adds little load to
    /// an unhealthy member.
    /// </summary>
    public const int TicksPerWriteDuringAlarm = 10;

    /// <summary>Returns the reason to skip the write on this tick, or null if the write is allowed.</summary>
    public static SkipReason? GetSkipReason(MemberTracker member, ClusterContext cluster, long tick)
    {
        // An old sample is ignored, as in the diagnosis, because the quota may have been raised since.
        var metrics = member.GetMetrics(cluster.MemberMetrics).Summary;
        var isCurrent = cluster.Time.Now() - metrics?.SampledAt <= MemberMetricsSummary.Lifetime;
        return GetSkipReason(member.Sample?.Status, isCurrent ? metrics : null, tick);
    }

    /// <inheritdoc cref="GetSkipReason(MemberTracker, ClusterContext, long)"/>
    public static SkipReason? GetSkipReason(MemberStatus? status, MemberMetricsSummary? metrics, long tick)
    {
        if (status is null)
        {
            return null;
        }

        if (status.Alarms.Count > 0)
        {
            return tick % TicksPerWriteDuringAlarm == 0 ? null : SkipReason.Alarm;
        }

        return status.DbSize >= DatabaseQuota.Find(status, metrics) * QuotaThreshold ? SkipReason.QuotaGuard : null;
    }
}
