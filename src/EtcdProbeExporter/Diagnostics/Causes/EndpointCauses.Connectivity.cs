using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for an endpoint that is unreachable, unresponsive or configured with the wrong address.
internal static partial class EndpointCauses
{
    public static readonly Cause DnsServerUnresponsive =
        new("name_server_silent", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Names)
        {
            PresentTense = "cannot be resolved (no DNS server responds to the exporter)",
            PastTense = "could not be resolved (no DNS server responded to the exporter)",
            ShortText = "DNS server unresponsive",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.DnsUnresponsive),
        };

    public static readonly Cause DnsNameNotFound =
        new("name_unknown", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "cannot be resolved (the DNS lookup returns no address)",
            PastTense = "could not be resolved (the DNS lookup returned no address)",
            ShortText = "no DNS record",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.HostNotFound),
        };

    public static readonly Cause WrongScheme =
        new("wrong_scheme", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "is configured with the wrong scheme (http or https)",
            PastTense = "was configured with the wrong scheme (http or https)",
            ShortText = "wrong scheme",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            // The kind is unknown if the endpoint has never responded.
            Condition = static (endpoint, _) => HasProblem(endpoint, ConnectionProblem.ClosedWithoutResponse)
                && endpoint.Probes.Kind is null,
        };

    public static readonly Cause TlsSchemeMismatch = WrongScheme with
    {
        State = EndpointState.TlsError,
        Condition = WhenProblemIs(ConnectionProblem.TlsRequired, ConnectionProblem.PlaintextRequired),
    };

    public static readonly Cause TlsPeerNotEtcd =
        new("not_etcd", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "is not an etcd client port",
            PastTense = "was not an etcd client port",
            ShortText = "not etcd",
            State = EndpointState.TlsError,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
        };

    public static readonly Cause NotEtcd = TlsPeerNotEtcd with
    {
        State = EndpointState.Unknown,
        Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
    };

    // The member responds to its peers but not to clients, so a restart would not help.
    public static readonly Cause PartitionedFromClients =
        new("cut_from_clients", AlertCatalog.EndpointDown, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is unreachable for clients",
            PastTense = "was unreachable for clients",
            ShortText = "unreachable for clients",
            State = EndpointState.Unreachable,
            Condition = IsAliveForPeers,
        };

    public static readonly Cause ConnectUnanswered =
        PartitionedFromClients with { Condition = WhenProblemIs(ConnectionProblem.HostUnreachable) };

    public static readonly Cause UnresponsiveNetworkPath = PartitionedFromClients with
    {
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, cluster) =>
            endpoint.Probes is { AcceptsConnections: false } or { HasLateResponses: true } || IsAliveForPeers(endpoint, cluster),
    };

    public static readonly Cause Down = new("down", AlertCatalog.EndpointDown, RemediationAction.Start, RemediationTarget.Member)
    {
        PresentTense = "is down",
        PastTense = "was down",
        ShortText = "down",
        State = EndpointState.Unreachable,
        Condition = WhenProblemIs(ConnectionProblem.ConnectionRefused),
    };

    // The current samples cannot show why a member is down, so only DisruptionMemory.Recall selects this cause.
    public static readonly Cause DownAfterDiskStall =
        new("down_after_disk_stall", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Disk)
        {
            PresentTense = "is down after its disk stalled",
            PastTense = "was down after its disk stalled",
            ShortText = "down",
            State = EndpointState.Unreachable,
            Condition = static (_, _) => false,
        };

    public static readonly Cause NotAcceptingConnections =
        new("closed_to_new_clients", AlertCatalog.EndpointDown, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is not accepting new connections",
            PastTense = "did not accept new connections",
            ShortText = "not accepting connections",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.NewConnectionError is { Kind: not GrpcFailureKind.Tls },
        };

    public static readonly Cause Unreachable =
        new("unreachable", AlertCatalog.EndpointDown, RemediationAction.Start, RemediationTarget.Member)
        {
            PresentTense = "is down or unreachable",
            PastTense = "was down or unreachable",
            ShortText = "down or unreachable",
            State = EndpointState.Unreachable,
        };

    // Without peer traffic samples, a hung process, a member that is waiting for quorum and a broken network path look the same.
    public static readonly Cause UnresponsiveUndiagnosed = new("silent", AlertCatalog.EndpointDown, RemediationAction.Look)
    {
        PresentTense = "is unresponsive",
        PastTense = "was unresponsive",
        State = EndpointState.Unresponsive,
    };

    // A single member has no peers that could notice its absence. Only a check on its own node shows whether it responds.
    public static readonly Cause SingleMemberUnresponsive = UnresponsiveUndiagnosed with
    {
        Name = "silent_alone",
        Condition = static (_, cluster) => cluster.View.Voters?.Count == 1,
    };

    public static readonly Cause ProcessHung = new("frozen", AlertCatalog.EndpointDown, RemediationAction.Restart, RemediationTarget.Member)
    {
        PresentTense = "is unresponsive (its process is likely paused or hung)",
        PastTense = "was unresponsive (its process was likely paused or hung)",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, cluster) =>
            endpoint.Probes.AcceptsConnections == true && cluster.PeerTraffic?.IsAlive(endpoint) == false,
    };

    public static readonly Cause LargePacketsLost =
        new("large_packets_lost", AlertCatalog.LargePacketsLost, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is unreachable for large packets",
            PastTense = "was unreachable for large packets",
        };

    /// <summary>Whether the member responds to its peers, regardless of whether clients can reach it.</summary>
    private static bool IsAliveForPeers(EndpointHealth endpoint, ClusterState cluster) => cluster.PeerTraffic?.IsAlive(endpoint) == true;

    private static Func<EndpointHealth, ClusterState, bool> WhenProblemIs(params ConnectionProblem[] problems) =>
        (endpoint, _) => HasProblem(endpoint, problems);

    private static bool HasProblem(EndpointHealth endpoint, params ConnectionProblem[] problems) =>
        GetLatestFailures(endpoint).Select(last => last.Problem).Append(endpoint.Probes.NewConnectionError?.Problem)
            .Any(observed => observed is { } problem && problems.Contains(problem));

    private static IEnumerable<ProbeResult> GetLatestFailures(EndpointHealth endpoint) =>
        endpoint.Probes.Operations.Select(operation => operation.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);
}
