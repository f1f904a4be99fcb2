using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Estimates the load of all probes relative to the exporter's capacity. Above 1, the exporter degrades gradually: ticks start
/// late, and then requests time out although etcd is healthy. Both limits were measured; see docs/performance.md.
/// </summary>
internal static class ProbeLoadEstimator
{
    /// <summary>The endpoint probe rounds per second that one CPU sustains, with headroom for scrapes.</summary>
    public const int RoundsPerSecondPerCpu = 150;

    /// <summary>The rounds per second that one CPU sustains during an outage in every cluster, and therefore the advised size.</summary>
    private const int AdvisedRoundsPerSecondPerCpu = 100;

    /// <summary>The interval is chosen before discovery has run, so it allows for a cluster of the usual size.</summary>
    private const int UsualMemberCount = 3;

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
    public static double GetLoadRatio(IReadOnlyList<ClusterLoad> clusters, int cpuCount) =>
        Math.Max(GetRoundsPerSecond(clusters) / (RoundsPerSecondPerCpu * cpuCount), (double)CountEndpoints(clusters) / MaxEndpoints);

    /// <summary>Returns a warning if the load exceeds the advised size, or null otherwise.</summary>
    public static string? GetOverloadWarning(IReadOnlyList<ClusterLoad> clusters, int cpuCount)
    {
        var advisedRounds = AdvisedRoundsPerSecondPerCpu * cpuCount;
        if (Math.Round(GetRoundsPerSecond(clusters)) <= advisedRounds && CountEndpoints(clusters) <= MaxEndpoints)
        {
            return null;
        }

        var cpus = cpuCount == 1 ? "CPU" : "CPUs";
        var warning = $"{CountEndpoints(clusters)} endpoints require {GetRoundsPerSecond(clusters):0} probe rounds per second. "
            + $"One exporter supports up to {MaxEndpoints} endpoints and, with {cpuCount} {cpus}, {advisedRounds} probe rounds per second. "
            + "Spread the clusters over more shards with --shard and --total-shards, or increase --probe.interval";
        var minInterval = GetMinInterval(clusters.Select(cluster => cluster.Configuration));
        return clusters.Any(cluster => cluster.Configuration.Probe.Interval < minInterval)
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
    private static TimeSpan GetMinInterval(IEnumerable<ClusterConfiguration> clusters)
    {
        var endpoints = clusters.Sum(EstimateEndpoints);
        return endpoints > 2 * MaxEndpoints ? TimeSpan.FromSeconds(Math.Ceiling(endpoints / OverloadRoundsPerSecond)) : TimeSpan.Zero;
    }

    private static int EstimateEndpoints(ClusterConfiguration cluster) =>
        cluster.Discover ? Math.Max(cluster.Endpoints.Count, UsualMemberCount) : cluster.Endpoints.Count;

    private static int CountEndpoints(IReadOnlyList<ClusterLoad> clusters) => clusters.Sum(cluster => cluster.EndpointCount);

    private static double GetRoundsPerSecond(IReadOnlyList<ClusterLoad> clusters) =>
        clusters.Sum(cluster => cluster.EndpointCount / cluster.Configuration.Probe.Interval.TotalSeconds);
}

/// <summary>A cluster and the number of its probed endpoints, including the discovered ones.</summary>
internal sealed record ClusterLoad(ClusterConfiguration Configuration, int EndpointCount);
