using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.Evidence;

/// <summary>The tests of an endpoint's latest probes that the causes of several subjects share.</summary>
internal static class EndpointConditions
{
    public static Func<EndpointHealth, ClusterState, bool> WhenProblemIs(params ConnectionProblem[] problems) =>
        (endpoint, _) => HasProblem(endpoint, problems);

    public static bool HasProblem(EndpointHealth endpoint, params ConnectionProblem[] problems) =>
        GetLatestFailures(endpoint).Select(last => last.Problem).Append(endpoint.Probes.NewConnectionError?.Problem)
            .Any(observed => observed is { } problem && problems.Contains(problem));

    public static IEnumerable<ProbeResult> GetLatestFailures(EndpointHealth endpoint) =>
        endpoint.Probes.Operations.Select(operation => operation.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);

    public static bool IsRefusing(EndpointHealth endpoint) => HasProblem(endpoint, ConnectionProblem.ConnectionRefused);

    /// <summary>Whether the member responds to its peers, regardless of whether clients can reach it.</summary>
    public static bool IsAliveForPeers(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.PeerTraffic?.IsAlive(endpoint, PeerTrafficSamples.FindSender(endpoint, cluster)) == true;

    public static bool IsProcessHung(EndpointHealth endpoint, ClusterState cluster)
    {
        var probes = endpoint.Probes;
        if (probes.AcceptsConnections != true || probes.HasLateResponses || probes.Process is { IsRunning: true })
        {
            return false;
        }

        var hasStoppedPeerTraffic = !endpoint.MayBeStarting && cluster.PeerTraffic?.IsAlive(endpoint) == false;
        return hasStoppedPeerTraffic || probes.Process is { HasStoppedResponding: true };
    }

    /// <summary>
    /// Whether the endpoint has never responded, and every listed member is at another one. This is how a removed member looks to an
    /// exporter that started after the removal, and to a one-off check.
    /// </summary>
    public static bool IsUnlisted(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes is { LastMemberId: null, Kind: null }
        && cluster.View.MemberList is { Count: > 0 } list
        && list.All(member => !endpoint.PointsTo(member) && cluster.Endpoints.Any(other => other.PointsTo(member)));

    /// <summary>Whether the endpoint has already failed again after a recovery, so that waiting is no longer good advice.</summary>
    public static bool HasFailedAgain(EndpointHealth endpoint) => endpoint.Outages.Spans.Length > 1;

    /// <summary>Whether the endpoint may front several members.</summary>
    public static bool IsProxyOrGateway(EndpointHealth endpoint) => endpoint.Probes.Kind is EndpointKind.Gateway or EndpointKind.Proxy;

    public static bool IsProxy(EndpointHealth endpoint, ClusterState state) =>
        IsProxyOrGateway(endpoint) || ClusterMember.IsLoadBalancerAddress(endpoint.Probes.Address, state.View.MemberList);

    public static bool IsAnyMemberLeaderless(ClusterState state) =>
        state.Endpoints.Any(endpoint => endpoint is { State: EndpointState.NoLeader } or { Probes.Status.HasLeader: false });
}
