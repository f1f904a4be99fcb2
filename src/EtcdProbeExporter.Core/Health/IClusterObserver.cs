using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>Receives the probe events and the evaluated states of one cluster. <c>ClusterInstruments</c> turns them into metrics.</summary>
internal interface IClusterObserver : IProbeObserver
{
    /// <summary>Receives each new state. Calls do not overlap, and the first is made before any probe runs.</summary>
    void OnEvaluated(ClusterState state);

    /// <summary>Is called instead of <see cref="OnEvaluated"/> when an evaluation throws.</summary>
    void OnEvaluationFailed();
}
