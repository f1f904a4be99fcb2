using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Tracks how long the evaluations and the cluster probe of one cluster have made no progress. A failed probe is progress, so the result
/// does not depend on etcd. The class takes no lock. Calls to <see cref="Update"/> must not overlap, and the rest is thread-safe.
/// </summary>
internal sealed class ClusterLiveness(ProbeConfiguration probe)
{
    private static readonly TimeSpan MaxStall = TimeSpan.FromMinutes(1);

    /// <summary>The longest normal time between the starts of two attempts. An attempt can consist of two requests.</summary>
    private readonly TimeSpan _maxTickGap = probe.Interval + (2 * probe.Timeout);

    private bool _hasTicked;
    private bool _hasThrown;
    private Instant? _evaluatedAt;
    private TimeSpan _sinceEvaluation;
    private TimeSpan _sinceTick;
    private volatile bool _hasEvaluationStopped;
    private volatile bool _hasProbingStopped;

    public bool HasEvaluationStopped => _hasEvaluationStopped;

    /// <summary>Whether the latest evaluation that an update has seen was successful.</summary>
    public bool IsEvaluating { get; private set; }

    /// <summary>Describes what has stopped, or is null if the cluster is probed and evaluated.</summary>
    public string? Error
    {
        get
        {
            if (_hasEvaluationStopped)
            {
                return "no evaluation has completed for over a minute";
            }

            return _hasProbingStopped ? "probes are overdue by more than a minute" : null;
        }
    }

    /// <inheritdoc cref="IProbeObserver.OnProbeEvent"/>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        // Only the cluster probe counts, because the start of an endpoint's probes waits for etcd. An attempt that never completes causes
        // in-flight skips indefinitely.
        if (endpoint is null && probeEvent is ProbeEvent.Started or ProbeEvent.Skipped { Reason: not SkipReason.InFlight })
        {
            Volatile.Write(ref _hasTicked, true);
        }
    }

    public void OnEvaluationFailed() => Volatile.Write(ref _hasThrown, true);

    /// <summary>Records the progress since the previous call, and returns whether there was any.</summary>
    /// <param name="latest">The result of the latest successful evaluation.</param>
    /// <param name="elapsed">The time that counts as stalled if there was no progress.</param>
    /// <param name="toleratesExceptions">Whether an evaluation that throws counts as progress.</param>
    public bool Update(ClusterState latest, TimeSpan elapsed, bool toleratesExceptions)
    {
        var hasSucceeded = _evaluatedAt != latest.Probes.TakenAt;
        var hasThrown = Interlocked.Exchange(ref _hasThrown, false);
        var hasEvaluated = hasSucceeded || (hasThrown && toleratesExceptions);
        IsEvaluating = !hasThrown && (hasSucceeded || IsEvaluating);
        var hasTicked = Interlocked.Exchange(ref _hasTicked, false);
        var isProbeExpected = latest.Probes.Operations.Count > 0; // The endpoints may support none of the operations.
        _evaluatedAt = latest.Probes.TakenAt;
        _sinceEvaluation = hasEvaluated ? TimeSpan.Zero : _sinceEvaluation + elapsed;
        _sinceTick = hasTicked || !isProbeExpected ? TimeSpan.Zero : _sinceTick + elapsed;
        _hasEvaluationStopped = _sinceEvaluation >= MaxStall;
        _hasProbingStopped = _sinceTick >= MaxStall + _maxTickGap;
        return hasEvaluated || hasTicked;
    }
}
