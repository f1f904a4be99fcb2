using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Network;

/// <summary>Causes for an endpoint that is a proxy or load balancer.</summary>
internal static class ProxyCauses
{
    // A proxy or load balancer fronts several members, so the behavior of one member cannot be attributed to the endpoint.
    public static readonly Cause ProxyPartlyUnresponsive = new("part_hangs", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "times out on some requests",
        PastTense = "timed out on some requests",
        ShortText = "some requests time out",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, _) => IsProxyOrGateway(endpoint),
        Kind = CauseKind.BehindProxy,
        FormatEvidence = StallMessages.DescribeFailures,
        StepTemplate = "Cause not determined. Check each member behind {endpoint} at its own address. One of them is likely unresponsive.",
    };

    public static readonly Cause ProxyWritesPartlyStalled = ProxyPartlyUnresponsive with
    {
        Alert = AlertCatalog.EndpointWriteStalled,
        State = EndpointState.WriteStalled,
    };

    public static readonly Cause ProxyReadsPartlyStalled = ProxyPartlyUnresponsive with
    {
        Alert = AlertCatalog.EndpointReadStalled,
        State = EndpointState.ReadStalled,
    };

    public static readonly Cause ProxyPartlySlow = new("part_slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        PresentTense = "fails or delays some requests",
        PastTense = "failed or delayed some requests",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => IsProxyOrGateway(endpoint),
        Kind = CauseKind.BehindProxy,
        FormatEvidence = static (endpoint, cluster) => StallMessages.DescribeSlowEndpoint(endpoint, cluster).Evidence,
        Symptom = SymptomKind.Slowness,
        StepTemplate = "Cause not determined. Check each member behind {endpoint} at its own address to find the one that is unresponsive "
            + "or slow.",
    };

    public static readonly Cause NoBackend = new("no_backend", AlertCatalog.EndpointDown, RemediationAction.RestoreConnectivity, RemediationTarget.ClientNetwork)
    {
        RequiredEvidence = "The proxy reports no backend, or closes connections without a response.",
        PresentTense = "is a proxy or load balancer with no available backend",
        PastTense = "was a proxy or load balancer with no available backend",
        ShortText = "no backend",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, _) =>
            HasProblem(endpoint, ConnectionProblem.NoBackend)
                || (HasProblem(endpoint, ConnectionProblem.ClosedWithoutResponse) && endpoint.Probes.Kind != EndpointKind.Member),
        StepTemplate = "Restore connectivity from {endpoint} to the members. The endpoint is a proxy or load balancer with no available "
            + "backend.",
    };
}
