using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for an endpoint that is unreachable, unresponsive or configured with the wrong address.
internal static partial class EndpointCauses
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
        };

    public static readonly Cause WrongScheme =
        new("wrong_scheme", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The TLS handshake shows the other scheme, or the endpoint has closed every connection.",
            PresentTense = "is configured with the wrong scheme (http or https)",
            PastTense = "was configured with the wrong scheme (http or https)",
            ShortText = "wrong scheme",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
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
        new("not_etcd", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The response is not from etcd.",
            PresentTense = "is not an etcd client port",
            PastTense = "was not an etcd client port",
            ShortText = "not etcd",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
        };

    public static readonly Cause NotEtcd = TlsPeerNotEtcd with
    {
        State = EndpointState.Unknown,
        Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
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
        };

    public static readonly Cause UnresponsiveNetworkPath = PartitionedFromClients with
    {
        State = EndpointState.Unresponsive,

        // A member that has never responded here may be starting too.
        Condition = static (endpoint, cluster) =>
            endpoint.Probes.LastMemberId is not null && !endpoint.MayBeStarting && IsAliveForPeers(endpoint, cluster),
    };

    public static readonly Cause Down = new("down", AlertCatalog.EndpointDown, RemediationAction.Start, RemediationTarget.Member)
    {
        RequiredEvidence = "The node refuses the connection, or an address that is known to work has no DNS record, as for a stopped pod.",
        PresentTense = "is down",
        PastTense = "was down",
        ShortText = "down",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, cluster) =>
            HasProblem(endpoint, ConnectionProblem.ConnectionRefused, ConnectionProblem.HostNotFound) && !IsUnlisted(endpoint, cluster),
        StepRunbook = Cause.StartupRunbook,
    };

    public static readonly Cause DownAfterDiskStall =
        new("down_after_disk_stall", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Disk)
        {
            RequiredEvidence = "The member went down during a confirmed disk stall and has not been usable since.",
            PresentTense = "is down after its disk stalled",
            PastTense = "was down after its disk stalled",
            StartsMember = true,
            ShortText = "down",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.NewConnectionError is null || IsRefusing(endpoint),
            ContextCondition = static context => context.Memory.StalledDisks.ContainsKey(context.Endpoint.Label),
        };

    // Starting the member would fail.
    public static readonly Cause DownWithFullDisk =
        new("down_with_full_disk", AlertCatalog.EndpointDown, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "A member on the exporter's node is down, and the file system of disk.path is full.",
            PresentTense = "is down, and its disk is full",
            PastTense = "was down, and its disk was full",
            StartsMember = true,
            ShortText = "down",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.Address.IsLoopback
                && (IsRefusing(endpoint) || endpoint is { Restarts.IsRepeated: true, Probes.NewConnectionError: null }),
            ContextCondition = static context => context.ExporterFindings.Any(finding => finding.Cause == LatentCauses.DiskFull),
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
        };

    // A node that is down and a firewall that drops packets look the same.
    public static readonly Cause Unreachable = new("unreachable", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is unreachable",
        PastTense = "was unreachable",
        State = EndpointState.Unreachable,
    };

    // Without peer traffic samples, a hung process, a member that is waiting for quorum and a broken network path look the same.
    public static readonly Cause UnresponsiveUndiagnosed = new("silent", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is unresponsive",
        PastTense = "was unresponsive",
        State = EndpointState.Unresponsive,
        Symptom = SymptomKind.BriefOutage,
        StepRunbook = Cause.StartupRunbook,
    };

    public static readonly Cause ProcessHung = new("frozen", AlertCatalog.EndpointDown, RemediationAction.Restart, RemediationTarget.Member)
    {
        RequiredEvidence = "The node accepts connections, but neither clients nor peers receive anything, or its metrics or peer port has also stopped responding.",
        PresentTense = "is unresponsive (its process is likely paused or hung)",
        PastTense = "was unresponsive (its process was likely paused or hung)",
        State = EndpointState.Unresponsive,
        Condition = IsProcessHung,
    };

    public static readonly Cause LargePacketsLost =
        new("large_packets_lost", AlertCatalog.LargePacketsLost, RemediationAction.RestoreConnectivity, RemediationTarget.ClientNetwork)
        {
            RequiredEvidence = "Requests with 4 KiB values fail while small ones succeed.",
            PresentTense = "is unreachable for large packets",
            PastTense = "was unreachable for large packets",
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

    /// <summary>Whether the member responds to its peers, regardless of whether clients can reach it.</summary>
    private static bool IsAliveForPeers(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.PeerTraffic?.IsAlive(endpoint, PeerTrafficSamples.FindSender(endpoint, cluster)) == true;

    private static Func<EndpointHealth, ClusterState, bool> WhenProblemIs(params ConnectionProblem[] problems) =>
        (endpoint, _) => HasProblem(endpoint, problems);

    public static bool HasProblem(EndpointHealth endpoint, params ConnectionProblem[] problems) =>
        GetLatestFailures(endpoint).Select(last => last.Problem).Append(endpoint.Probes.NewConnectionError?.Problem)
            .Any(observed => observed is { } problem && problems.Contains(problem));

    private static IEnumerable<ProbeResult> GetLatestFailures(EndpointHealth endpoint) =>
        endpoint.Probes.Operations.Select(operation => operation.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);

    private static bool IsProcessHung(EndpointHealth endpoint, ClusterState cluster)
    {
        var probes = endpoint.Probes;
        if (probes.AcceptsConnections != true || probes.HasLateResponses || probes.Process is { IsRunning: true })
        {
            return false;
        }

        var hasStoppedPeerTraffic = !endpoint.MayBeStarting && cluster.PeerTraffic?.IsAlive(endpoint) == false;
        return hasStoppedPeerTraffic || probes.Process is { HasStoppedResponding: true };
    }
}
