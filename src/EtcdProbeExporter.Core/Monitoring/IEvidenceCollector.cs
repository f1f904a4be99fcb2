using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Collects evidence that concerns the whole cluster or that an evaluation calls for, such as data hashes or the age of backups. A
/// collector is listed in an <see cref="OptionalProbeCatalog"/>, and implements only the methods that it needs.
/// </summary>
internal interface IEvidenceCollector
{
    /// <summary>Adds the collector's background loops.</summary>
    /// <param name="phase">The point in the interval at which the cluster is evaluated, from 0 to 1.</param>
    void AddLoops(LoopGroup loops, double phase)
    {
    }

    /// <summary>Is called after each scheduled evaluation, to start the requests that the state calls for.</summary>
    void StartFollowUps(LoopGroup loops, ClusterState state)
    {
    }

    /// <summary>Returns the endpoint with the collector's results, before it is evaluated.</summary>
    EndpointSnapshot Attach(EndpointSnapshot endpoint) => endpoint;

    /// <summary>Returns the evaluated state with the collector's results. It is called once per evaluation.</summary>
    ClusterState Attach(ClusterState state) => state;

    /// <summary>Is called before the probes start, with the monitor of the same cluster's previous configuration.</summary>
    void ContinueFrom(ClusterMonitor previous)
    {
    }
}
