namespace EtcdProbeExporter.FaultInjection.Exporters;

/// <summary>Everything that one exporter reported during a trial.</summary>
internal sealed record ExporterRecording
{
    /// <summary>The time at which the first exporter process became ready.</summary>
    public TimeSpan StartedAt { get; init; }

    public required IReadOnlyList<ScrapeSample> Scrapes { get; init; }

    public IReadOnlyList<HeadlineSample> Headlines { get; init; } = [];

    /// <summary>The periods in which the exporter was restarting or paused.</summary>
    public IReadOnlyList<(TimeSpan From, TimeSpan To)> Downtimes { get; init; } = [];

    public string Log { get; init; } = "";
}
