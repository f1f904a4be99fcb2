using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The limits that all clusters in the process share. They reserve the CPU for probes when there are hundreds of clusters, and have no
/// effect on a small fleet.
/// </summary>
internal sealed class FleetLimits
{
    public const int PeerTrafficFetchesPerSecond = 50;

    public const int SteadyEvaluationsPerSecond = 50;

    public WarmUpLimiter WarmUps { get; } = new();

    /// <summary>Limits peer traffic sampling. Each fetch opens a connection and reads about 200 kB of member metrics.</summary>
    public Throttle PeerTrafficFetches { get; } = new(PeerTrafficFetchesPerSecond);

    /// <summary>Limits the evaluations of clusters in which nothing has changed.</summary>
    public Throttle SteadyEvaluations { get; } = new(SteadyEvaluationsPerSecond);
}
