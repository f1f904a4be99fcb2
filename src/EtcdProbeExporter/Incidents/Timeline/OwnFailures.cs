using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Incidents.Timeline;

/// <summary>
/// Recognizes failed probes that are no outage of etcd: the exporter withheld the request, or its credentials or settings are wrong.
/// </summary>
internal static class OwnFailures
{
    /// <summary>A name without a DNS record does not count, because Kubernetes removes the record of a pod that is not running.</summary>
    public static bool IsOwn(ProbeResult? result) =>
        result is { Failure: FailureReason.ClusterMismatch or FailureReason.Internal }
            or { IsExporterSpecific: true, Problem: not ConnectionProblem.HostNotFound };

    /// <summary>Returns whether such failures leave it unknown if clients can write. An alarm shows that they cannot.</summary>
    public static bool HideWritability(ClusterState state) =>
        state.Probes.IsWritable != true
        && IsOwn(state.Probes.GetLastResult(ProbeOperation.Put))
        && !state.Endpoints.Any(endpoint => endpoint.Traits.HasAlarm);
}
