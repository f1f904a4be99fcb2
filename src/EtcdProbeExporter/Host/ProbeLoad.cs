using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Host;

/// <summary>
/// How much the probes of all clusters ask of this machine. Beyond 1 an exporter does not fail at once: slots are late, then calls run out
/// of time of which etcd knows nothing. Pure. Both limits were measured, see docs/performance.md.
/// </summary>
internal static class ProbeLoad
{
    /// <summary>Rounds of probes through one endpoint that a processor manages in a second, with time left for scrapes.</summary>
    public const int RoundsPerProcessor = 150;

    /// <summary>
    /// Whatever the interval is: the garbage collector looks through all that is kept of them, and probes wait for it.
    /// </summary>
    public const int MostEndpoints = 1000;

    /// <summary>
    /// How many rounds a second are left with more than twice <see cref="MostEndpoints"/>: with more of them no call and no scrape would
    /// end in time.
    /// </summary>
    private const double RoundsOfTooMany = 200;

    /// <summary>The share of what so many processors manage.</summary>
    public static double Of(IReadOnlyList<ClusterConfiguration> clusters, int processors) =>
        Math.Max(Rounds(clusters) / (RoundsPerProcessor * processors), (double)Endpoints(clusters) / MostEndpoints);

    /// <summary>Null: it is not too much.</summary>
    public static string? Objection(IReadOnlyList<ClusterConfiguration> clusters, int processors) => Of(clusters, processors) <= 1 ? null
        : $"{Endpoints(clusters)} endpoints require {Rounds(clusters):0} probe rounds per second. One exporter "
            + $"supports up to {MostEndpoints} endpoints and, with {processors} {(processors == 1 ? "CPU" : "CPUs")}, "
            + $"{RoundsPerProcessor * processors} probe rounds per second. "
            + "Move some clusters to another exporter or increase --probe.interval"
            + (clusters.Any(cluster => cluster.Probe.Interval < ShortestInterval(clusters))
                ? ". Until then, the probe interval is raised to at least "
                    + $"{ShortestInterval(clusters).TotalSeconds}s"
                : "");

    /// <summary>The same probes, less often where the exporter could not make them.</summary>
    public static ProbeConfiguration Attainable(ProbeConfiguration probe, IReadOnlyList<ClusterConfiguration> clusters) =>
        ShortestInterval(clusters) is var shortest && probe.Interval < shortest ? probe with { Interval = shortest } : probe;

    // Whole seconds: all clusters begin anew when it changes, and one endpoint more must not do that.
    private static TimeSpan ShortestInterval(IReadOnlyList<ClusterConfiguration> clusters) =>
        Endpoints(clusters) is > 2 * MostEndpoints and var endpoints
            ? TimeSpan.FromSeconds(Math.Ceiling(endpoints / RoundsOfTooMany)) : TimeSpan.Zero;

    private static int Endpoints(IReadOnlyList<ClusterConfiguration> clusters) => clusters.Sum(cluster => cluster.Endpoints.Count);

    private static double Rounds(IReadOnlyList<ClusterConfiguration> clusters) =>
        clusters.Sum(cluster => cluster.Endpoints.Count / cluster.Probe.Interval.TotalSeconds);
}
