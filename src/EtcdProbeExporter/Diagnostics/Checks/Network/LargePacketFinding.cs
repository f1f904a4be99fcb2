using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Network;

/// <summary>Reports a network path that drops large packets.</summary>
internal static class LargePacketFinding
{
    public static readonly Cause LargePacketsLost =
        new("large_packets_lost", AlertCatalog.LargePacketsLost, RemediationAction.RestoreConnectivity, RemediationTarget.ClientNetwork)
        {
            RequiredEvidence = "Requests with 4 KiB values fail while small ones succeed.",
            PresentTense = "is unreachable for large packets",
            PastTense = "was unreachable for large packets",
            StepTemplate = "Restore connectivity to {node} for large packets: lower the interface MTU on both sides to the path MTU, and "
                + "allow ICMP, as the runbook describes.",
        };

    public static IEnumerable<Finding> Evaluate(EndpointHealth endpoint, ClusterState state)
    {
        var probes = endpoint.Probes;
        // An unauthorized endpoint does not attempt large values.
        if (probes.AreLargeValuesDropped == true && endpoint.State != EndpointState.Unauthorized)
        {
            yield return Finding.CreateFault(
                LargePacketsLost,
                probes.Address.Label,
                $"4 KiB values fail to reach or return from {DisplayFormat.FormatEndpoint(probes, state.View)}, but small values succeed",
                "the network path likely drops large packets, for example in an overlay or VPN with a smaller MTU. "
                + "Clients on the same path hang when a request or response exceeds one packet");
        }
    }
}
