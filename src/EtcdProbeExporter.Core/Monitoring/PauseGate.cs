using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Skips one evaluation after an exporter pause, so that the probes can replace their stale results first. It never skips two in a row,
/// because a continuously throttled exporter would then never evaluate. This class is not thread-safe.
/// </summary>
internal sealed class PauseGate(TimeProvider time, PauseDetector pauses)
{
    private Instant _lastCheckAt = time.Now();

    public bool HasSkippedLast { get; private set; }

    /// <summary>
    /// Returns whether to skip this evaluation because the process was paused since the previous call. Call it once before each evaluation.
    /// </summary>
    public bool ShouldSkipEvaluation()
    {
        var now = time.Now();
        HasSkippedLast = !HasSkippedLast && pauses.GetPausedDuration(_lastCheckAt, now) > TimeSpan.Zero;
        _lastCheckAt = now;
        return HasSkippedLast;
    }
}
