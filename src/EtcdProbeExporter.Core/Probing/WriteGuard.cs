using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Probing;

/// <summary>Decides from the members' latest statuses whether a scheduled write must be skipped.</summary>
/// <param name="getMembers">Returns the members behind the endpoints that are currently probed.</param>
internal sealed class WriteGuard(ClusterContext cluster, Func<IEnumerable<MemberTracker>> getMembers)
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

    /// <summary>
    /// Returns the reason to skip a write through the member on this tick, or null if the write is allowed. Every member applies every
    /// write, so the quota of each one counts.
    /// </summary>
    public SkipReason? GetSkipReason(MemberTracker member, long tick)
    {
        if (GetOwnSkipReason(member, tick) is { } reason)
        {
            return reason;
        }

        return GetSkipReasons(tick).Contains(SkipReason.QuotaGuard) ? SkipReason.QuotaGuard : null;
    }

    /// <summary>
    /// Returns, for each member, its reason to skip writes on this tick, or null if it has none. Members of another cluster are ignored.
    /// </summary>
    public IEnumerable<SkipReason?> GetSkipReasons(long tick) => getMembers()
        .Where(member => cluster.Identity.Matches(member.Sample?.Status.ClusterId))
        .Select(member => GetOwnSkipReason(member, tick));

    /// <summary>Returns the reason to skip writes that one member's status and metrics give, or null if they give none.</summary>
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

    private SkipReason? GetOwnSkipReason(MemberTracker member, long tick)
    {
        // An old sample is ignored, as in the diagnosis, because the quota may have been raised since.
        var metrics = member.GetMetrics(cluster.MemberMetrics).Summary;
        var isCurrent = cluster.Time.Now() - metrics?.SampledAt <= MemberMetricsSummary.Lifetime;
        return GetSkipReason(member.Sample?.Status, isCurrent ? metrics : null, tick);
    }
}
