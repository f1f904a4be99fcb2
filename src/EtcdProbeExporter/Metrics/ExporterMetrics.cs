using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>The exporter itself, at the moment of a scrape.</summary>
/// <param name="Build">Its version and the revision it was built from.</param>
internal sealed record ExporterState((string Version, string Revision) Build, InternalErrors Errors)
{
    /// <summary>Whether the newest configuration is in force; null: there was none yet.</summary>
    public bool? Loaded { get; init; }

    /// <summary>Lines of the journal that are not in its file yet; null where there is none.</summary>
    public int? PendingLines { get; init; }

    /// <summary>What the configuration asks of the processors, 1 being as much as they manage; null: not known yet.</summary>
    public double? Load { get; init; }

    /// <summary>See <see cref="CpuThrottling"/>.</summary>
    public TimeSpan? Throttled { get; init; }

    /// <summary>When the one that is in force was loaded.</summary>
    public DateTimeOffset? LoadedAt { get; init; }
}

/// <summary>The metrics of the exporter itself; those of its process are in <see cref="ProcessMetrics"/>.</summary>
internal static class ExporterMetrics
{
    private static readonly double[] LagBounds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];

    /// <summary>Read at a scrape.</summary>
    public static readonly MetricTable<ExporterState> State = new MetricTable<ExporterState>()
        .Info(
            "etcd_probe_exporter_build_info",
            "1, with the exporter's version and the revision it was built from.",
            ["version", "revision"],
            e => [e.Build.Version, e.Build.Revision])
        .Gauge(
            "etcd_probe_exporter_config_last_reload_successful",
            "Whether the newest attempt to load the configuration succeeded: 1 or 0.",
            e => Bit(e.Loaded))
        .Gauge(
            "etcd_probe_exporter_config_last_reload_success_timestamp_seconds",
            "Unix time at which the current configuration was loaded.",
            e => Seconds(e.LoadedAt))
        .Total(
            "etcd_probe_exporter_internal_errors_total",
            "Internal errors of the exporter, by the part that failed. Only the probe, round or request concerned failed.",
            ["where"],
            e => EnumLabels.All<ExporterPart>().Select(part => new Sample(e.Errors.Count(part), part.Label())))
        .Total(
            "etcd_probe_exporter_cpu_throttled_seconds_total",
            "Time for which the exporter's own CPU limit kept its threads from running, summed over processors. What a probe took "
                + "meanwhile is in no histogram. Absent where the system does not tell.",
            e => e.Throttled?.TotalSeconds)
        .Gauge(
            "etcd_probe_exporter_journal_pending_lines",
            "Lines of the journal that wait in memory to be written: many for long when its disk is full or hangs. Absent "
                + "without a journal.",
            e => e.PendingLines)
        .Gauge(
            "etcd_probe_exporter_load_ratio",
            "What the configured endpoints and intervals ask of the exporter, as a share of what it manages on its processors. Above 1 "
                + "slots are late, and calls run out of time that etcd would have answered.",
            e => e.Load);

    /// <summary>Fed by what happens in probes, of whatever cluster.</summary>
    public static readonly MetricTable<ProbeEvent> Probes = new MetricTable<ProbeEvent>()
        .Histogram(
            "etcd_probe_exporter_scheduler_lag_seconds",
            "How late probe slots were started, over all clusters: the exporter's own delay, which is not part of any measured latency.",
            LagBounds,
            [],
            ProbeCounts.Lags);
}
