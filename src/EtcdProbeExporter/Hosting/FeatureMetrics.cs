using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Logging;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Hosting;

/// <summary>Combines the metrics that the features add to those of the core.</summary>
internal static class FeatureMetrics
{
    public static IReadOnlyList<MetricDefinition> Definitions { get; } =
        [.. LogMetrics.Queue.Definitions, .. IncidentMetrics.Definitions, .. DiagnosisMetrics.Definitions];

    /// <summary>Updates the core and feature metrics together, so that a scrape never mixes two evaluations.</summary>
    public static void Publish(ClusterInstruments instruments, ClusterReport report) => instruments.Update(report.State, series =>
    {
        DiagnosisMetrics.Update(series, report.Diagnosis);
        IncidentMetrics.Update(series, report);
    });
}
