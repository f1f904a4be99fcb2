using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing;

/// <summary>Receives the probe events of one cluster. In production, this is the cluster's <c>ClusterMonitor</c>.</summary>
internal interface IProbeObserver
{
    /// <summary>Receives an event as it occurs, on any thread. Events of one operation arrive in order.</summary>
    /// <param name="endpoint">The endpoint that the event concerns, or null for the cluster probe.</param>
    void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent);
}
