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
/// Reads keep their schedule, and a stalled member cannot serve a linearizable read once any client has written. A failed read or put
/// restores the full rate until that probe succeeds again. Timeouts on a slow member are exempt while it makes progress, because the full
/// rate causes them. The put that timed out is still repeated on its next tick.
/// </remarks>
internal sealed class WriteBackoff(TimeProvider time)
{
    /// <summary>
    /// Each put probe runs once per period during the backoff. Periods are aligned to the wall clock, so that the puts of all exporters
    /// arrive together and share their fsyncs.
    /// </summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(30);

    /// <summary>Applies to the whole duration. The network baseline comes from reads, which a saturated disk delays too.</summary>
    private static readonly TimeSpan SlowPutThreshold = TimeSpan.FromSeconds(1);

    /// <summary>How long puts must be slow. Shorter slowdowns are measured at the full rate.</summary>
    private static readonly TimeSpan MinSlowDuration = TimeSpan.FromMinutes(1);

    /// <summary>A member that makes no progress for this long is stalled rather than slow.</summary>
    private static readonly TimeSpan MaxProgressGap = TimeSpan.FromSeconds(20);

    private readonly Lock _lock = new();
    private readonly Dictionary<EndpointAddress, SlowStreak> _slowEndpoints = [];
    private readonly Dictionary<(EndpointAddress? Endpoint, ProbeOperation), FailureReason> _failingProbes = [];

    /// <inheritdoc cref="ProbeObserver"/>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (probeEvent is ProbeEvent.Finished { Result: var result })
        {
            lock (_lock)
            {
                UpdateFailingProbes(endpoint, result);
                if (endpoint is not null)
                {
                    UpdateStreak(endpoint, result);
                }
            }
        }
        else if (probeEvent is ProbeEvent.ProbingStopped && endpoint is not null)
        {
            lock (_lock)
            {
                _slowEndpoints.Remove(endpoint);
                _failingProbes.Remove((endpoint, ProbeOperation.Put));
                _failingProbes.Remove((endpoint, ProbeOperation.Get));
            }
        }
    }

    /// <summary>Returns the reason to skip a put that is due now, or null if it should be sent.</summary>
    /// <param name="lastPut">The latest result of the same probe.</param>
    public SkipReason? GetSkipReason(ProbeResult? lastPut) =>
        lastPut is { Succeeded: true } last && IsActive() && GetPeriod(last.EndedAtUtc - last.Duration) == GetPeriod(time.GetUtcNow())
            ? SkipReason.SlowWrites
            : null;

    private static long GetPeriod(DateTimeOffset at) => at.UtcTicks / Period.Ticks;

    private static bool NeedsConsensus(ProbeResult result) => result.Operation is ProbeOperation.Put or ProbeOperation.Get;

    private bool IsActive()
    {
        lock (_lock)
        {
            return _slowEndpoints.Count > 0 && _slowEndpoints.Values.Any(IsPersistent)
                && _failingProbes.All(probe => probe.Value == FailureReason.Timeout && IsSlowButProgressing(probe.Key.Endpoint));
        }
    }

    // The second condition ignores an endpoint that is no longer written to, such as a member that was replaced by a learner.
    private bool IsPersistent(SlowStreak streak) =>
        streak.LastSlowPutAt - streak.Since >= MinSlowDuration && time.Now() - streak.LastSlowPutAt < Period * 2
        && IsProgressing(streak);

    private bool IsSlowButProgressing(EndpointAddress? endpoint) =>
        endpoint is not null && _slowEndpoints.TryGetValue(endpoint, out var streak) && IsProgressing(streak);

    private bool IsProgressing(SlowStreak streak) => time.Now() - streak.LastProgressAt < MaxProgressGap;

    private void UpdateFailingProbes(EndpointAddress? endpoint, ProbeResult result)
    {
        if (NeedsConsensus(result) && result.Failure is { } reason)
        {
            _failingProbes[(endpoint, result.Operation)] = reason;
        }
        else
        {
            _failingProbes.Remove((endpoint, result.Operation));
        }
    }

    private void UpdateStreak(EndpointAddress endpoint, ProbeResult result)
    {
        var isSlow = _slowEndpoints.TryGetValue(endpoint, out var streak);
        if (result.Operation == ProbeOperation.Put)
        {
            if (result.Failure is not (null or FailureReason.Timeout) || result.Duration < SlowPutThreshold)
            {
                _slowEndpoints.Remove(endpoint);
                return;
            }

            streak = (isSlow ? streak : new SlowStreak { Since = result.SentAt }) with { LastSlowPutAt = result.EndedAt };
        }
        else if (!isSlow)
        {
            return;
        }

        // On a saturated member, every put and linearizable read can time out. Its revision then shows that it still applies writes.
        var revision = result.Response?.Revision;
        if ((NeedsConsensus(result) && result.Succeeded) || revision > streak.Revision)
        {
            // The streak restarts after a stall, so that catching up does not count as a slow disk.
            var hasStalled = time.Now() - (streak.LastProgressAt ?? streak.Since) >= MaxProgressGap;
            streak = streak with { Since = hasStalled ? time.Now() : streak.Since, LastProgressAt = time.Now() };
        }

        _slowEndpoints[endpoint] = streak with { Revision = revision ?? streak.Revision };
    }

    /// <summary>A period in which every put through one endpoint was slow or timed out.</summary>
    /// <param name="LastProgressAt">When the member last served a put or a linearizable read, or reported a higher revision.</param>
    /// <param name="Revision">The latest revision that the member reported.</param>
    private readonly record struct SlowStreak(Instant Since, Instant LastSlowPutAt, Instant? LastProgressAt, long? Revision);
}
