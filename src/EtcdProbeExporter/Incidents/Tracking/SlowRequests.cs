using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Dates slowness by the requests that it delayed. Its finding lasts longer, because it is computed from a window.</summary>
internal static class SlowRequests
{
    /// <summary>If no probe was slow for this long, the finding rests on the members' own metrics.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(90);

    /// <summary>
    /// Returns when the latest series of slow requests after the given time began, or null if the probes show none. A single slow request
    /// long before the others is not part of it.
    /// </summary>
    public static DateTimeOffset? FindStart(Finding slowness, Diagnosis diagnosis, DateTimeOffset after)
    {
        var maxGap = new DegradationTiming(diagnosis.Memory.Interval).Confirmation;
        DateTimeOffset? start = null;
        foreach (var request in Find(slowness, diagnosis).OrderByDescending(request => request.EndedAt))
        {
            var endedAt = diagnosis.State.Probes.GetEndTimeUtc(request);
            var sentAt = endedAt - request.Duration;
            if (start - endedAt > maxGap)
            {
                break;
            }

            if (sentAt >= after && sentAt < (start ?? diagnosis.State.TakenAt))
            {
                start = sentAt;
            }
        }

        return start;
    }

    /// <summary>Returns when the last slow request of a finding ended, or the current time if the probes show none.</summary>
    public static DateTimeOffset GetEnd(Finding slowness, Diagnosis diagnosis)
    {
        var now = diagnosis.State.TakenAt;
        return Find(slowness, diagnosis).Select(diagnosis.State.Probes.GetEndTimeUtc)
            .Where(endedAt => endedAt <= now && now - endedAt <= MaxAge)
            .DefaultIfEmpty(now)
            .Max();
    }

    private static IEnumerable<ProbeResult> Find(Finding slowness, Diagnosis diagnosis) =>
        from endpoint in diagnosis.State.Endpoints
        where endpoint.Label == slowness.Endpoint
            || slowness.DegradedEndpoints.Contains(endpoint.Label)
            || (slowness.Impact == Impact.AllWrites && endpoint.Traits.IsUsable)
        from request in Find(endpoint.Probes, diagnosis.Thresholds.SlowRequest)
        select request;

    private static IEnumerable<ProbeResult> Find(EndpointSnapshot endpoint, TimeSpan limit)
    {
        // No other request needs more round trips than a put, so its network delay is an upper bound for all of them.
        var networkDelay = endpoint.FindOperation(ProbeOperation.Put)?.Last?.BaselineLatency ?? TimeSpan.Zero;
        return endpoint.Operations.Where(o => o.Operation != ProbeOperation.Watch).SelectMany(o => o.RecentResults).Where(IsSlow);

        bool IsSlow(ProbeResult result) => result.Succeeded
            ? !result.IsThrottled && result.Duration - networkDelay >= limit
            : result.Failure is FailureReason.Timeout or FailureReason.NoLeader or FailureReason.LeaderChanged;
    }
}
