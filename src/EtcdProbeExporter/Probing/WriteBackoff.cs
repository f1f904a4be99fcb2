using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Reduces the rate of all put probes of a cluster while one member is persistently slow. Every put, through any endpoint, costs every
/// member a WAL fsync and a backend commit, and the commit blocks that member's reads (etcd server/storage/backend/batch_tx.go). On a very
/// slow disk, the probes alone would keep an otherwise idle member busy. This class is thread-safe.
/// </summary>
/// <remarks>
/// Reads keep their schedule. A stalled member cannot serve a linearizable read once any client has written, and a failed read or put
/// restores the full rate until that probe succeeds again. Occasional timeouts on the slow member are exempt, because the full rate
/// causes them and would otherwise never be reduced. The put that timed out is still repeated on its next tick.
/// </remarks>
internal sealed class WriteBackoff(TimeProvider time)
{
    /// <summary>
    /// Each put probe runs once per period during the backoff. Periods are aligned to the wall clock, so that the puts of all exporters
    /// arrive together and share their fsyncs.
    /// </summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(30);

    /// <summary>The number of slow requests that must succeed, so that recovery from a stall does not count as a slow disk.</summary>
    private const int MinSlowRequests = 5;

    /// <summary>Applies to the whole duration. The network baseline comes from reads, which a saturated disk delays too.</summary>
    private static readonly TimeSpan SlowThreshold = TimeSpan.FromSeconds(1);

    /// <summary>How long requests must be slow. Shorter episodes are measured at the full rate.</summary>
    private static readonly TimeSpan MinSlowDuration = TimeSpan.FromMinutes(1);

    /// <summary>How long timeouts on a slow member are exempt after its last successful put or read.</summary>
    private static readonly TimeSpan TimeoutGracePeriod = TimeSpan.FromSeconds(20);

    private readonly Lock _lock = new();
    private readonly Dictionary<EndpointAddress, SlowRequests> _slowEndpoints = [];
    private readonly Dictionary<(EndpointAddress? Endpoint, ProbeOperation), FailureReason> _failingProbes = [];

    /// <inheritdoc cref="ProbeObserver"/>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (probeEvent is ProbeEvent.Finished { Result: { Operation: ProbeOperation.Put or ProbeOperation.Get } result })
        {
            Record(endpoint, result);
        }
        else if (probeEvent is ProbeEvent.ProbingStopped && endpoint is not null)
        {
            Remove(endpoint);
        }
    }

    /// <summary>Returns the reason to skip a put that is due now, or null if it should be sent.</summary>
    /// <param name="lastPut">The latest result of the same probe.</param>
    public SkipReason? GetSkipReason(ProbeResult? lastPut) =>
        lastPut is { Succeeded: true } last && IsActive() && GetPeriod(last.EndedAtUtc - last.Duration) == GetPeriod(time.GetUtcNow())
            ? SkipReason.SlowWrites
            : null;

    private static long GetPeriod(DateTimeOffset at) => at.UtcTicks / Period.Ticks;

    private bool IsActive()
    {
        lock (_lock)
        {
            return _slowEndpoints.Count > 0 && _slowEndpoints.Values.Any(IsPersistent)
                && _failingProbes.All(probe => probe.Value == FailureReason.Timeout && IsSlowButServing(probe.Key.Endpoint));
        }
    }

    private bool IsSlowButServing(EndpointAddress? endpoint) =>
        endpoint is not null && _slowEndpoints.TryGetValue(endpoint, out var slow) && time.Now() - slow.LastServedAt < TimeoutGracePeriod;

    // The last condition ignores an endpoint that is no longer written to, such as a member that was replaced by a learner.
    private bool IsPersistent(SlowRequests slow) =>
        slow.Count >= MinSlowRequests && slow.LastEndedAt - slow.FirstSentAt >= MinSlowDuration
        && time.Now() - slow.LastEndedAt < Period * 2;

    private void Record(EndpointAddress? endpoint, ProbeResult result)
    {
        lock (_lock)
        {
            if (result.Failure is { } reason)
            {
                _failingProbes[(endpoint, result.Operation)] = reason;
                return;
            }

            _failingProbes.Remove((endpoint, result.Operation));
            if (endpoint is not null)
            {
                RecordSuccess(endpoint, result);
            }
        }
    }

    private void RecordSuccess(EndpointAddress endpoint, ProbeResult result)
    {
        var isSlow = _slowEndpoints.TryGetValue(endpoint, out var slow);
        if (result.Duration >= SlowThreshold)
        {
            var firstSentAt = isSlow ? slow.FirstSentAt : result.SentAt;
            _slowEndpoints[endpoint] = new SlowRequests(slow.Count + 1, firstSentAt, result.EndedAt, result.EndedAt);
        }
        else if (result.Operation == ProbeOperation.Put)
        {
            _slowEndpoints.Remove(endpoint);
        }
        else if (isSlow)
        {
            _slowEndpoints[endpoint] = slow with { LastServedAt = result.EndedAt };
        }
    }

    private void Remove(EndpointAddress endpoint)
    {
        lock (_lock)
        {
            _slowEndpoints.Remove(endpoint);
            _failingProbes.Remove((endpoint, ProbeOperation.Put));
            _failingProbes.Remove((endpoint, ProbeOperation.Get));
        }
    }

    /// <summary>The slow puts and reads that have succeeded through one endpoint since its last fast put.</summary>
    /// <param name="LastServedAt">When the latest successful put or linearizable read ended.</param>
    private readonly record struct SlowRequests(int Count, Instant FirstSentAt, Instant LastEndedAt, Instant LastServedAt);
}
