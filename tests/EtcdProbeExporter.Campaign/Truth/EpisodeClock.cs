using System.Diagnostics;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Measures the time since the start of a trial. All timestamps that are compared come from this clock.</summary>
internal sealed class EpisodeClock
{
    private readonly Stopwatch _watch = Stopwatch.StartNew();

    public TimeSpan Now => _watch.Elapsed;

    /// <summary>The wall-clock time at which the trial started.</summary>
    public DateTimeOffset Began { get; } = DateTimeOffset.UtcNow;
}
