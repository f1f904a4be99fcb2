using System.Diagnostics;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Measures the time since the start of a trial. All timestamps that are compared come from this clock.</summary>
internal sealed class TrialClock
{
    private readonly Stopwatch _stopwatch = Stopwatch.StartNew();

    public TimeSpan Now => _stopwatch.Elapsed;

    /// <summary>The wall-clock time at which the trial started.</summary>
    public DateTimeOffset StartedAt { get; } = DateTimeOffset.UtcNow;
}
