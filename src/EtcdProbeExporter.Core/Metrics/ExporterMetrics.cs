using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>Holds the state of the exporter itself at scrape time.</summary>
/// <param name="Build">The version and the source revision of this build.</param>
internal sealed record ExporterState((string Version, string Revision) Build, InternalErrorReporter Errors)
{
    /// <summary>Whether the last configuration load succeeded, or null before the first attempt.</summary>
    public bool? LastLoadSucceeded { get; init; }

    /// <summary>The configured probe load as a fraction of the estimated CPU capacity, or null if it is not known yet.</summary>
    public double? LoadRatio { get; init; }

    /// <summary>The number of clusters that the exporter probes, or null before probing starts.</summary>
    public int? ClusterCount { get; init; }

    /// <summary>The total time that the process was throttled, or null if unknown. See <see cref="CpuThrottlingTracker"/>.</summary>
    public TimeSpan? ThrottledDuration { get; init; }

    /// <summary>The time at which the current configuration was loaded.</summary>
    public DateTimeOffset? ConfigLoadedAt { get; init; }
}

/// <summary>Defines the exporter's own metrics. The process metrics are in <see cref="ProcessMetrics"/>.</summary>
internal static class ExporterMetrics
{
    private static readonly double[] LagBounds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];

    /// <summary>The metrics that are read at scrape time.</summary>
    public static readonly MetricTable<ExporterState> State = new MetricTable<ExporterState>()
        .Info(
            "etcd_probe_exporter_build_info",
            "A metric with a constant value of 1, labeled with the version and source revision of the exporter.",
            ["version", "revision"],
            e => [e.Build.Version, e.Build.Revision])
        .Gauge(
            "etcd_probe_exporter_config_last_reload_successful",
            "Whether the last attempt to load the configuration succeeded (1) or failed (0).",
            e => FromBoolean(e.LastLoadSucceeded))
        .Gauge(
            "etcd_probe_exporter_config_last_reload_success_timestamp_seconds",
            "Unix time of the last successful configuration load.",
            e => ToUnixSeconds(e.ConfigLoadedAt))
        .Total(
            "etcd_probe_exporter_internal_errors_total",
            "Total number of internal exporter errors. Each error fails only the affected probe, evaluation or request. "
                + "The where label is the component: probe, watch, round (cluster state evaluation), link (connection rotation), discovery, hash (hash comparison), witness (fetching a member's own metrics), backup, scrape, page (other HTTP requests), reload or history (incident tracking).",
            ["where"],
            e => EnumLabels.All<ExporterComponent>().Select(component => new Sample(e.Errors.GetCount(component), component.Label())))
        .Total(
            "etcd_probe_exporter_cpu_throttled_seconds_total",
            "Total time the exporter was throttled by its CPU limit, summed over all CPUs. "
                + "Throttled probes are excluded from the latency histograms. Absent if the system does not report throttling.",
            e => e.ThrottledDuration?.TotalSeconds)
        .Gauge(
            "etcd_probe_exporter_load_ratio",
            "Probe load of the configured and discovered endpoints, as a fraction of the exporter's estimated capacity on the available CPUs. "
                + "Above 1, probes start late and can time out even though etcd is healthy.",
            e => e.LoadRatio)
        .Gauge(
            "etcd_probe_exporter_clusters",
            "Number of clusters that this exporter probes. A shard can have none.",
            e => e.ClusterCount);

    /// <summary>The metrics that are updated from the probe events of all clusters.</summary>
    public static readonly MetricTable<ProbeEvent> Probes = new MetricTable<ProbeEvent>()
        .Histogram(
            "etcd_probe_exporter_scheduler_lag_seconds",
            "Delay between the scheduled and the actual start of probes, across all clusters. "
                + "This delay arises in the exporter and is not included in probe latency.",
            LagBounds,
            [],
            ProbeCounters.SchedulerLags);
}
