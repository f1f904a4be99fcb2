using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Estimates the load of all configured probes relative to the exporter's capacity. Above 1, the exporter degrades gradually: ticks start
/// late, and then requests time out although etcd is healthy. Both limits were measured; see docs/performance.md.
/// </summary>
internal static class ProbeLoad
{
    /// <summary>The endpoint probe rounds per second that one CPU sustains, with headroom for scrapes.</summary>
    public const int RoundsPerProcessor = 150;

    /// <summary>
    /// The endpoint limit, regardless of the interval. The GC scans the state retained for each endpoint, and probes wait during
    /// collections.
    /// </summary>
    public const int MostEndpoints = 1000;

    /// <summary>
    /// The cap on probe rounds per second with more than twice <see cref="MostEndpoints"/> endpoints. At a higher rate, requests and
    /// scrapes would time out.
    /// </summary>
    private const double RoundsOfTooMany = 200;

    /// <summary>The probe load as a fraction of the capacity of the available CPUs.</summary>
    public static double Of(IReadOnlyList<ClusterConfiguration> clusters, int processors) =>
        Math.Max(Rounds(clusters) / (RoundsPerProcessor * processors), (double)Endpoints(clusters) / MostEndpoints);

    /// <summary>Returns a warning if the load exceeds the capacity, or null otherwise.</summary>
    public static string? Objection(IReadOnlyList<ClusterConfiguration> clusters, int processors) => Of(clusters, processors) <= 1 ? null
        : $"{Endpoints(clusters)} endpoints require {Rounds(clusters):0} probe rounds per second. One exporter "
            + $"supports up to {MostEndpoints} endpoints and, with {processors} {(processors == 1 ? "CPU" : "CPUs")}, "
            + $"{RoundsPerProcessor * processors} probe rounds per second. "
            + "Move some clusters to another exporter or increase --probe.interval"
            + (clusters.Any(cluster => cluster.Probe.Interval < ShortestInterval(clusters))
                ? ". Until then, the probe interval is raised to at least "
                    + $"{ShortestInterval(clusters).TotalSeconds}s"
                : "");

    /// <summary>Returns the probe configuration, with the interval raised if the exporter could not sustain it.</summary>
    public static ProbeConfiguration Attainable(ProbeConfiguration probe, IReadOnlyList<ClusterConfiguration> clusters) =>
        ShortestInterval(clusters) is var shortest && probe.Interval < shortest ? probe with { Interval = shortest } : probe;

    // The interval is rounded up to whole seconds. A change restarts the probes of all clusters, so it must not change with every added
    // endpoint.
    private static TimeSpan ShortestInterval(IReadOnlyList<ClusterConfiguration> clusters) =>
        Endpoints(clusters) is > 2 * MostEndpoints and var endpoints
            ? TimeSpan.FromSeconds(Math.Ceiling(endpoints / RoundsOfTooMany)) : TimeSpan.Zero;

    private static int Endpoints(IReadOnlyList<ClusterConfiguration> clusters) => clusters.Sum(cluster => cluster.Endpoints.Count);

    private static double Rounds(IReadOnlyList<ClusterConfiguration> clusters) =>
        clusters.Sum(cluster => cluster.Endpoints.Count / cluster.Probe.Interval.TotalSeconds);
}
