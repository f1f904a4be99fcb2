using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// A probe that concerns the whole cluster or that an evaluation triggers, and is listed in an <see cref="OptionalProbeCatalog"/>. It
/// implements only the methods that it needs.
/// </summary>
internal interface IEvidenceCollector
{
    /// <summary>Adds the probe's background loops.</summary>
    /// <param name="phase">The point in the interval at which the cluster is evaluated, from 0 to 1.</param>
    void AddLoops(LoopGroup loops, double phase)
    {
    }

    /// <summary>Is called after each scheduled evaluation, to start the requests that the state calls for.</summary>
    void StartFollowUps(LoopGroup loops, ClusterState state)
    {
    }

    /// <summary>Returns the endpoint with the probe's results, before it is evaluated.</summary>
    EndpointSnapshot Attach(EndpointSnapshot endpoint) => endpoint;

    /// <summary>Returns the evaluated state with the probe's results. It is called once per evaluation.</summary>
    ClusterState Attach(ClusterState state) => state;

    /// <inheritdoc cref="ClusterMonitor.ContinueFrom"/>
    void ContinueFrom(ClusterMonitor previous)
    {
    }
}
