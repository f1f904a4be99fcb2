using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Indicates whether clients can use an endpoint or a cluster. It is intended for load balancers, keepalived and Patroni.
/// </summary>
/// <param name="Message">The state and the reason, on one line.</param>
internal sealed record HealthCheckResult(bool IsUsable, string Message)
{
    public static HealthCheckResult ForCluster(ClusterState state) => state.Probes.IsWritable switch
    {
        true => new HealthCheckResult(true, "writable"),
        false => new HealthCheckResult(false, $"not writable: {GetFailureReason(state)}"),
        null when state.Probes.GetLastResult(ProbeOperation.Get) is { Succeeded: true } =>
            new HealthCheckResult(true, "readable; writes are not probed"),
        null => new HealthCheckResult(false, "unknown: no recent successful probe"),
    };

    public static HealthCheckResult ForEndpoint(EndpointHealth endpoint)
    {
        var failures = StallMessages.FormatLabeledFailures(endpoint.Probes);
        return new HealthCheckResult(
            endpoint.Traits.IsUsable,
            failures.Length == 0 ? endpoint.State.Label() : $"{endpoint.State.Label()}: {failures}");
    }

    private static string GetFailureReason(ClusterState state) =>
        state.Probes.GetLastResult(ProbeOperation.Put) is { Succeeded: false } put ? DisplayFormat.FormatLabeledFailure(put)
            : "no endpoint has acknowledged a write recently";
}
