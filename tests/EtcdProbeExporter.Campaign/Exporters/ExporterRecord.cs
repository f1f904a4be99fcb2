namespace EtcdProbeExporter.Campaign.Exporters;

/// <summary>Everything that one exporter reported during a trial.</summary>
internal sealed record ExporterRecord
{
    /// <summary>The time at which the first exporter process became ready.</summary>
    public TimeSpan Started { get; init; }

    public required IReadOnlyList<Look> Looks { get; init; }

    /// <summary>The periods in which the exporter was restarting or paused.</summary>
    public IReadOnlyList<(TimeSpan From, TimeSpan To)> Absences { get; init; } = [];

    public string Log { get; init; } = "";
}
