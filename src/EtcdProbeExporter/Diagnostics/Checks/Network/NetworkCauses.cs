using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Network;

/// <summary>Causes for a member that its clients or its peers cannot reach.</summary>
internal static class NetworkCauses
{
    public static readonly Cause DnsServerUnresponsive =
        new("name_server_silent", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Dns)
        {
            RequiredEvidence = "No DNS server responds to the lookup.",
            PresentTense = "cannot be resolved (no DNS server responds to the exporter)",
            PastTense = "could not be resolved (no DNS server responded to the exporter)",
            ShortText = "DNS server unresponsive",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.DnsUnresponsive),
            IsMatchedByRules = true,
            StepTemplate = "Repair the DNS server that the exporter uses. Do not restart the members; they may be healthy.",
        };

    public static readonly Cause DnsNameNotFound =
        new("name_unknown", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The DNS lookup returns no address, and the name is not known to work or its member is still running.",
            PresentTense = "cannot be resolved (the DNS lookup returns no address)",
            PastTense = "could not be resolved (the DNS lookup returned no address)",
            ShortText = "no DNS record",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
            Condition = static (endpoint, cluster) => HasProblem(endpoint, ConnectionProblem.HostNotFound)
                && (endpoint.IsResponding || IsAliveForPeers(endpoint, cluster) || !IsKnownMemberAddress(endpoint.Probes, cluster)),
            StepTemplate = "Correct the host name of {endpoint} in the exporter's configuration or in DNS. If the name is right, check "
                + "that its member is running: a stopped pod has no DNS record.",
        };

    // The member responds to its peers but not to clients, so a restart would not help.
    public static readonly Cause PartitionedFromClients =
        new("cut_from_clients", AlertCatalog.EndpointDown, RemediationAction.RestoreConnectivity, RemediationTarget.ClientNetwork)
        {
            RequiredEvidence = "The member serves no clients, but its peers still receive its raft messages.",
            PresentTense = "is unreachable for clients",
            PastTense = "was unreachable for clients",
            ShortText = "unreachable for clients",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, cluster) =>
                !IsRefusing(endpoint) && IsAliveForPeers(endpoint, cluster) && HasWorkingScheme(endpoint, cluster),
            StepTemplate = "Restore connectivity to {endpoint}: check firewalls, proxies and the open file limit of etcd. Do not restart "
                + "member {member}; its peers still receive its messages.",
        };

    public static readonly Cause UnresponsiveNetworkPath = PartitionedFromClients with
    {
        State = EndpointState.Unresponsive,

        // A member that has never responded here may be starting too.
        Condition = static (endpoint, cluster) =>
            endpoint.Probes.LastMemberId is not null && !endpoint.MayBeStarting && IsAliveForPeers(endpoint, cluster),
    };

    public static readonly Cause NotAcceptingConnections =
        new("closed_to_new_clients", AlertCatalog.EndpointDown, RemediationAction.RestoreConnectivity, RemediationTarget.ClientNetwork)
        {
            RequiredEvidence = "The established connection works, but new connections fail.",
            PresentTense = "is not accepting new connections",
            PastTense = "did not accept new connections",
            ShortText = "not accepting connections",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.NewConnectionError is { Kind: not GrpcFailureKind.Tls },
            StepTemplate = "Restore connectivity to {endpoint} for new connections. Check firewall rules, the connection tracking table "
                + "on node {node}, and the open file limit.",
        };

    // A node that is down and a firewall that drops packets look the same.
    public static readonly Cause Unreachable = new("unreachable", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is unreachable",
        PastTense = "was unreachable",
        State = EndpointState.Unreachable,
        StepTemplate = "Cause not determined. Check whether node {node} is up and etcd is running there. If so, check the firewalls and "
            + "routes to {endpoint}.",
    };

    public static readonly Cause PartitionedFromPeers =
        new("cut_from_peers", AlertCatalog.EndpointNoLeader, RemediationAction.Repair, RemediationTarget.PeerNetwork)
        {
            RequiredEvidence = "A quorum has a leader, and the member's metrics show no heartbeats from it.",
            PresentTense = "has no leader",
            PastTense = "had no leader",
            State = EndpointState.NoLeader,
            Specificity = Specificity.Vague,
            Condition = static (endpoint, cluster) => cluster.View is { HasLeader: true, Leader: { } leader }
                && endpoint.Probes.Storage?.Samples is [var previous, var current]
                && !current.HasReceivedHeartbeatsSince(previous, leader.MemberId),
            Symptom = SymptomKind.BriefOutage,
            StepTemplate = "Repair the peer connection of member {member}: no heartbeats reach it. Its log output shows whether the "
                + "network (port 2380), a peer URL or a certificate is at fault.",
        };

    /// <summary>
    /// Whether this is the address of a single member, and works from here when that member runs. Members advertise alike, so one own
    /// address that has responded speaks for the others. Discovery adds only addresses that are known to work.
    /// </summary>
    private static bool IsKnownMemberAddress(EndpointSnapshot endpoint, ClusterState cluster)
    {
        // The kind is known once the address has responded. The record of a load balancer or a proxy says nothing about any one member.
        if (endpoint.Kind is { } kind)
        {
            return kind == EndpointKind.Member;
        }

        if (endpoint.Source == EndpointSource.Discovered)
        {
            return true;
        }

        // If writes succeed and need members that have never responded, those members are running.
        var view = cluster.View;
        if (cluster.Probes.IsWritable == true && view.Voters?.Count(v => v.Endpoint?.Probes.HasResponded != false) < view.QuorumSize)
        {
            return false;
        }

        return IsOwnAddress(endpoint) && cluster.Probes.Endpoints.Any(other => other.HasResponded && IsOwnAddress(other));

        bool IsOwnAddress(EndpointSnapshot probes) => ClusterMember.IsOwnAddress(probes.Address.Authority, view.MemberList);
    }

    /// <summary>Whether a member has responded with this endpoint's scheme, here or at another endpoint.</summary>
    private static bool HasWorkingScheme(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.Probes.Endpoints.Any(other => other.LastMemberId is not null && other.Address.IsTls == endpoint.Probes.Address.IsTls);
}
