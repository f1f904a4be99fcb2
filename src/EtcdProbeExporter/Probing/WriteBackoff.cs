using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Reduces the rate of all put probes of a cluster while one member is persistently slow. Every put, through any endpoint, costs every
/// member a WAL fsync and a backend commit, and the commit blocks that member's reads (etcd server/storage/backend/batch_tx.go). On a very
/// slow disk, the probes alone would keep an otherwise idle member busy. This class is thread-safe.
/// </summary>
/// <remarks>
/// Reads keep their schedule. A stalled member cannot serve a linearizable read once any client has written, and a failed read or put
/// restores the full rate until that probe succeeds again.
/// </remarks>
internal sealed class WriteBackoff(TimeProvider time)
{
    /// <summary>
    /// Each put probe runs once per period during the backoff. Periods are aligned to the wall clock, so that the puts of all exporters
    /// arrive together and share their fsyncs.
    /// </summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(30);

    /// <summary>The number of slow puts that must succeed, so that the recovery from a stall does not count as a slow disk.</summary>
    private const int MinSlowPuts = 5;

    private static readonly TimeSpan SlowPutThreshold = TimeSpan.FromSeconds(1);

    /// <summary>How long puts must be slow. Shorter episodes are measured at the full rate.</summary>
    private static readonly TimeSpan MinSlowDuration = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<EndpointAddress, SlowPuts> _slowEndpoints = [];
    private readonly HashSet<(EndpointAddress, ProbeOperation)> _failingProbes = [];

    /// <inheritdoc cref="ProbeObserver"/>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (endpoint is null)
        {
            return;
        }

        if (probeEvent is ProbeEvent.Finished { Result: { Operation: ProbeOperation.Put or ProbeOperation.Get } result })
        {
            Record(endpoint, result);
        }
        else if (probeEvent is ProbeEvent.ProbingStopped)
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
            return _slowEndpoints.Count > 0 && _failingProbes.Count == 0 && _slowEndpoints.Values.Any(IsPersistent);
        }
    }

    // The last condition ignores an endpoint that is no longer written to, such as a member that was replaced by a learner.
    private bool IsPersistent(SlowPuts puts) =>
        puts.Count >= MinSlowPuts && puts.LastEndedAt - puts.FirstSentAt >= MinSlowDuration && time.Now() - puts.LastEndedAt < Period * 2;

    private void Record(EndpointAddress endpoint, ProbeResult result)
    {
        lock (_lock)
        {
            if (!result.Succeeded)
            {
                _failingProbes.Add((endpoint, result.Operation));
                return;
            }

            _failingProbes.Remove((endpoint, result.Operation));
            if (result.Operation != ProbeOperation.Put)
            {
                return;
            }

            if (result.ExcessLatency < SlowPutThreshold)
            {
                _slowEndpoints.Remove(endpoint);
                return;
            }

            _slowEndpoints[endpoint] = _slowEndpoints.TryGetValue(endpoint, out var earlier)
                ? new SlowPuts(earlier.Count + 1, earlier.FirstSentAt, result.EndedAt)
                : new SlowPuts(1, result.SentAt, result.EndedAt);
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

    /// <summary>The slow puts that have succeeded through one endpoint since its last fast put.</summary>
    private readonly record struct SlowPuts(int Count, Instant FirstSentAt, Instant LastEndedAt);
}
