using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The limits that all clusters in the process share. They reserve the CPU for probes when there are hundreds of clusters, and have no
/// effect on a small fleet.
/// </summary>
internal sealed class FleetLimits
{
    public const int MetricsFetchesPerSecond = 50;

    public const int SteadyEvaluationsPerSecond = 50;

    public WarmUpLimiter WarmUps { get; } = new();

    /// <summary>Limits the sampling of members' metrics. Each fetch opens a connection and reads about 200 kB.</summary>
    public Throttle MetricsFetches { get; } = new(MetricsFetchesPerSecond);

    /// <summary>The part of <see cref="MetricsFetches"/> that routine samples may claim while diagnoses need all of it.</summary>
    public Throttle OverdueMetricsFetches { get; } = new(MetricsFetchesPerSecond / 5);

    /// <summary>Limits the evaluations of clusters in which nothing has changed.</summary>
    public Throttle SteadyEvaluations { get; } = new(SteadyEvaluationsPerSecond);
}
