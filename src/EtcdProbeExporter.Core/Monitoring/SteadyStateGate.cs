using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// In a large fleet, skips evaluations that would only confirm a <see cref="SteadyState"/>. They account for a third of all allocations,
/// and garbage collection pauses the probes. This class is not thread-safe.
/// </summary>
/// <param name="throttle">The fleet's budget for such evaluations. None is skipped while the budget lasts.</param>
internal sealed class SteadyStateGate(Throttle throttle, TimeSpan probeInterval)
{
    /// <summary>
    /// Evaluations are a second apart, so at most three seconds pass between two of them. Fewer are skipped at a short probe interval,
    /// because every Status response must be evaluated before the next one replaces it.
    /// </summary>
    private readonly int _maxSkips = (int)Math.Clamp(probeInterval.TotalSeconds - 3, 0, 2);

    private int _skips;

    /// <summary>Returns whether to skip this evaluation. Call it once before each scheduled evaluation.</summary>
    public bool ShouldSkipEvaluation(ClusterState latest, ClusterSnapshot probes)
    {
        var shouldSkip = _skips < _maxSkips && SteadyState.IsConfirmed(latest, probes) && !throttle.TryTake(probes.TakenAt);
        _skips = shouldSkip ? _skips + 1 : 0;
        return shouldSkip;
    }
}
