using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Estimates the load of all configured probes relative to the exporter's capacity. Above 1, the exporter degrades gradually: ticks start
/// late, and then requests time out although etcd is healthy. Both limits were measured; see docs/performance.md.
/// </summary>
internal static class ProbeLoadEstimator
{
    /// <summary>The endpoint probe rounds per second that one CPU sustains, with headroom for scrapes.</summary>
    public const int RoundsPerSecondPerCpu = 150;

    /// <summary>
    /// The endpoint limit, regardless of the interval. The GC scans the state retained for each endpoint, and probes wait during
    /// collections.
    /// </summary>
    public const int MaxEndpoints = 1000;

    /// <summary>
    /// The cap on probe rounds per second with more than twice <see cref="MaxEndpoints"/> endpoints. At a higher rate, requests and
    /// scrapes would time out.
    /// </summary>
    private const double OverloadRoundsPerSecond = 200;

    /// <summary>The probe load as a fraction of the capacity of the available CPUs.</summary>
    public static double GetLoadRatio(IReadOnlyList<ClusterConfiguration> clusters, int cpuCount) =>
        Math.Max(GetRoundsPerSecond(clusters) / (RoundsPerSecondPerCpu * cpuCount), (double)CountEndpoints(clusters) / MaxEndpoints);

    /// <summary>Returns a warning if the load exceeds the capacity, or null otherwise.</summary>
    public static string? GetOverloadWarning(IReadOnlyList<ClusterConfiguration> clusters, int cpuCount)
    {
        if (GetLoadRatio(clusters, cpuCount) <= 1)
        {
            return null;
        }

        var cpus = cpuCount == 1 ? "CPU" : "CPUs";
        var warning = $"{CountEndpoints(clusters)} endpoints require {GetRoundsPerSecond(clusters):0} probe rounds per second. "
            + $"One exporter supports up to {MaxEndpoints} endpoints and, with {cpuCount} {cpus}, {RoundsPerSecondPerCpu * cpuCount} probe rounds per second. "
            + "Spread the clusters over more shards with --shard and --total-shards, or increase --probe.interval";
        var minInterval = GetMinInterval(clusters);
        return clusters.Any(cluster => cluster.Probe.Interval < minInterval)
            ? $"{warning}. Until then, the probe interval is raised to at least {minInterval.TotalSeconds}s"
            : warning;
    }

    /// <summary>Returns the probe configuration, with the interval raised if the exporter could not sustain it.</summary>
    public static ProbeConfiguration LimitProbeRate(ProbeConfiguration options, IReadOnlyList<ClusterConfiguration> clusters)
    {
        var minInterval = GetMinInterval(clusters);
        return options.Interval < minInterval ? options with { Interval = minInterval } : options;
    }

    // The interval is rounded up to whole seconds. A change restarts the probes of all clusters, so it must not change with every added
    // endpoint.
    private static TimeSpan GetMinInterval(IReadOnlyList<ClusterConfiguration> clusters)
    {
        var endpoints = CountEndpoints(clusters);
        return endpoints > 2 * MaxEndpoints ? TimeSpan.FromSeconds(Math.Ceiling(endpoints / OverloadRoundsPerSecond)) : TimeSpan.Zero;
    }

    private static int CountEndpoints(IReadOnlyList<ClusterConfiguration> clusters) => clusters.Sum(cluster => cluster.Endpoints.Count);

    private static double GetRoundsPerSecond(IReadOnlyList<ClusterConfiguration> clusters) =>
        clusters.Sum(cluster => cluster.Endpoints.Count / cluster.Probe.Interval.TotalSeconds);
}
