using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that apply to one endpoint. The first definition that matches the endpoint's state and whose condition holds is selected.
/// Declaration order therefore matters: specific causes must precede the fallback for their state.
/// </summary>
internal static class EndpointCauses
{
    private static readonly List<Cause> Definitions = [];

    // A proxy or load balancer fronts several members, so the behavior of one member cannot be attributed to the endpoint.
    public static readonly Cause ProxyPartlyUnresponsive = Add(new("part_hangs", AlertCatalog.EndpointDown, RemediationAction.Look)
    {
        PresentTense = "times out on some requests (a member behind it is likely unresponsive)",
        PastTense = "timed out on some requests (a member behind it was likely unresponsive)",
        ShortText = "some requests time out",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, _) => IsProxyOrGateway(endpoint),
    });

    public static readonly Cause ProxyWritesPartlyStalled = Add(ProxyPartlyUnresponsive with
    {
        Alert = AlertCatalog.EndpointWriteStalled,
        State = EndpointState.WriteStalled,
    });

    public static readonly Cause ProxyReadsPartlyStalled = Add(ProxyPartlyUnresponsive with
    {
        Alert = AlertCatalog.EndpointReadStalled,
        State = EndpointState.ReadStalled,
    });

    public static readonly Cause DnsServerUnresponsive =
        Add(new("name_server_silent", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Names)
        {
            PresentTense = "cannot be resolved (no DNS server responds to the exporter)",
            PastTense = "could not be resolved (no DNS server responded to the exporter)",
            ShortText = "DNS server unresponsive",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.DnsUnresponsive),
        });

    public static readonly Cause DnsNameNotFound =
        Add(new("name_unknown", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "cannot be resolved (the DNS lookup returns no address)",
            PastTense = "could not be resolved (the DNS lookup returned no address)",
            ShortText = "no DNS record",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.HostNotFound),
        });

    // The member responds to its peers but not to clients, so a restart would not help.
    public static readonly Cause PartitionedFromClients =
        Add(new("cut_from_clients", AlertCatalog.EndpointDown, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is unreachable for clients",
            PastTense = "was unreachable for clients",
            ShortText = "unreachable for clients",
            State = EndpointState.Unreachable,
            Condition = IsAliveForPeers,
        });

    public static readonly Cause Removed =
        Add(new("removed", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "was removed from the cluster but is still probed",
            PastTense = "was removed from the cluster but was still probed",
            ShortText = "removed",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            Condition = static (endpoint, cluster) => endpoint is { Probes.LastMemberId: { } id, PreviousState: not EndpointState.Foreign }
                && cluster.View is { MemberList: { Count: > 0 } list } && list.All(member => member.Id != id),
        });

    public static readonly Cause WrongScheme =
        Add(new("wrong_scheme", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "is configured with the wrong scheme (http or https)",
            PastTense = "was configured with the wrong scheme (http or https)",
            ShortText = "wrong scheme",
            State = EndpointState.Unreachable,
            IsExporterSide = true,
            // It has never responded.
            Condition = static (endpoint, _) => HasProblem(endpoint, ConnectionProblem.ClosedWithoutResponse)
                && endpoint.Probes.Kind is null,
        });

    public static readonly Cause NoBackend = Add(new("no_backend", AlertCatalog.EndpointDown, RemediationAction.Open, RemediationTarget.Way)
    {
        PresentTense = "is a proxy or load balancer with no available backend",
        PastTense = "was a proxy or load balancer with no available backend",
        ShortText = "no backend",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, _) =>
            HasProblem(endpoint, ConnectionProblem.NoBackend)
                || (HasProblem(endpoint, ConnectionProblem.ClosedWithoutResponse) && endpoint.Probes.Kind != EndpointKind.Member),
    });

    public static readonly Cause Down = Add(new("down", AlertCatalog.EndpointDown, RemediationAction.Start, RemediationTarget.Member)
    {
        PresentTense = "is down",
        PastTense = "was down",
        ShortText = "down",
        State = EndpointState.Unreachable,
        Condition = WhenProblemIs(ConnectionProblem.ConnectionRefused),
    });

    public static readonly Cause NotAcceptingConnections =
        Add(new("closed_to_new_clients", AlertCatalog.EndpointDown, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is not accepting new connections",
            PastTense = "did not accept new connections",
            ShortText = "not accepting connections",
            State = EndpointState.Unreachable,
            Condition = static (endpoint, _) => endpoint.Probes.NewConnectionError is { Kind: not GrpcFailureKind.Tls },
        });

    public static readonly Cause ConnectUnanswered =
        Add(PartitionedFromClients with { Condition = WhenProblemIs(ConnectionProblem.HostUnreachable) });

    public static readonly Cause Unreachable =
        Add(new("unreachable", AlertCatalog.EndpointDown, RemediationAction.Start, RemediationTarget.Member)
        {
            PresentTense = "is down or unreachable",
            PastTense = "was down or unreachable",
            ShortText = "down or unreachable",
            State = EndpointState.Unreachable,
        });

    // A member serves no clients until it has caught up with its peers (etcd server/embed/serve.go waits for ReadyNotify).
    public static readonly Cause CannotJoin =
        Add(new("cannot_join", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "is running but cannot join the cluster",
            PastTense = "was running but could not join the cluster",
            ShortText = "cannot join",
            State = EndpointState.Unresponsive,
            Condition = static (endpoint, cluster) => endpoint.PreviousState == EndpointState.Unreachable
                && endpoint.Probes.AcceptsConnections == true
                // Either result counts: peers get no traffic from a partitioned member.
                && cluster.PeerTraffic?.IsAlive(endpoint) is not null,
        });

    public static readonly Cause UnresponsiveNetworkPath = Add(PartitionedFromClients with
    {
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, cluster) =>
            endpoint.Probes is { AcceptsConnections: false } or { HasLateResponses: true } || IsAliveForPeers(endpoint, cluster)
            // The member was restarted and is still unresponsive. Without peer traffic to check, assume that its process is not the cause.
            || (endpoint.PreviousState == EndpointState.Unreachable && endpoint.Probes.AcceptsConnections == true
                && cluster.PeerTraffic is null),
    });

    // A hung process and a broken network path look the same until a new connection has been attempted and peer traffic has been sampled.
    public static readonly Cause UnresponsiveUndiagnosed = Add(new("silent", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        PresentTense = "is unresponsive",
        PastTense = "was unresponsive",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, cluster) => endpoint.Probes.AcceptsConnections is null
            || (cluster.PeerTraffic is { } peers && peers.IsAlive(endpoint) is null && endpoint.Probes.LastMemberId is not null),
    });

    // A single member has no peers that could notice its absence. Only a check on its own node shows whether it responds.
    public static readonly Cause SingleMemberUnresponsive =
        Add(new("silent_alone", AlertCatalog.EndpointDown, RemediationAction.Restart, RemediationTarget.Member)
        {
            PresentTense = "is unresponsive",
            PastTense = "was unresponsive",
            State = EndpointState.Unresponsive,
            Condition = static (_, cluster) => cluster.View.Voters?.Count == 1,
        });

    public static readonly Cause ProcessHung =
        Add(new("frozen", AlertCatalog.EndpointDown, RemediationAction.Restart, RemediationTarget.Member)
        {
            PresentTense = "is unresponsive (its process is likely paused or hung)",
            PastTense = "was unresponsive (its process was likely paused or hung)",
            State = EndpointState.Unresponsive,
        });

    public static readonly Cause TlsSchemeMismatch = Add(WrongScheme with
    {
        State = EndpointState.TlsError,
        Condition = WhenProblemIs(ConnectionProblem.TlsRequired, ConnectionProblem.PlaintextRequired),
    });

    public static readonly Cause TlsPeerNotEtcd =
        Add(new("not_etcd", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "is not an etcd client port",
            PastTense = "was not an etcd client port",
            ShortText = "not etcd",
            State = EndpointState.TlsError,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
        });

    public static readonly Cause NoClientCertificate =
        Add(new("no_client_certificate", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Credentials)
        {
            PresentTense = "requires a client certificate, but the exporter has none",
            PastTense = "required a client certificate, but the exporter had none",
            State = EndpointState.TlsError,
            IsExporterSide = true,
            Condition = WhenProblemIs(ConnectionProblem.NoClientCertificate),
        });

    public static readonly Cause ClientCertificateExpired = Add(new(
        "client_certificate_expired", AlertCatalog.EndpointDown, RemediationAction.Renew, RemediationTarget.ClientCertificate)
    {
        PresentTense = "rejects the exporter's expired client certificate",
        PastTense = "rejected the exporter's expired client certificate",
        State = EndpointState.TlsError,
        IsExporterSide = true,
        Condition = WhenProblemIs(ConnectionProblem.ClientCertificateExpired),
    });

    public static readonly Cause ClientCertificateRejected = Add(new(
        "client_certificate_refused", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Credentials)
    {
        PresentTense = "rejects the exporter's client certificate",
        PastTense = "rejected the exporter's client certificate",
        State = EndpointState.TlsError,
        IsExporterSide = true,
        Condition = WhenProblemIs(ConnectionProblem.ClientCertificateRejected),
    });

    public static readonly Cause CertificateExpired =
        Add(new("certificate_expired", AlertCatalog.EndpointDown, RemediationAction.Renew, RemediationTarget.Certificate)
        {
            PresentTense = "presents an expired certificate",
            PastTense = "presented an expired certificate",
            State = EndpointState.TlsError,
            Condition = WhenProblemIs(ConnectionProblem.CertificateExpired),
        });

    public static readonly Cause CertificateNameMismatch = Add(new(
        "certificate_of_another_name", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Configuration)
    {
        PresentTense = "presents a certificate for a different hostname",
        PastTense = "presented a certificate for a different hostname",
        State = EndpointState.TlsError,
        IsExporterSide = true,
        Condition = WhenProblemIs(ConnectionProblem.CertificateNameMismatch),
    });

    public static readonly Cause CertificateUntrusted = Add(new(
        "certificate_untrusted", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Credentials)
    {
        PresentTense = "presents a certificate from a CA that the exporter does not trust",
        PastTense = "presented a certificate from a CA that the exporter did not trust",
        State = EndpointState.TlsError,
        IsExporterSide = true,
        Condition = WhenProblemIs(ConnectionProblem.CertificateUntrusted),
    });

    public static readonly Cause TlsHandshakeFailed = Add(new("tls_error", AlertCatalog.EndpointDown, RemediationAction.Look)
    {
        PresentTense = "fails the TLS handshake",
        PastTense = "failed the TLS handshake",
        State = EndpointState.TlsError,
    });

    public static readonly Cause NoUser =
        Add(new("no_user", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Credentials)
        {
            PresentTense = "requires authentication, but the exporter has no user configured",
            PastTense = "required authentication, but the exporter had no user configured",
            State = EndpointState.Unauthorized,
            IsExporterSide = true,
            Condition = static (endpoint, _) =>
                GetLatestFailures(endpoint).Any(last => last.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal)),
        });

    public static readonly Cause UserRejected =
        Add(new("unauthorized", AlertCatalog.EndpointDown, RemediationAction.Correct, RemediationTarget.Credentials)
        {
            PresentTense = "rejects the exporter's user",
            PastTense = "rejected the exporter's user",
            State = EndpointState.Unauthorized,
            IsExporterSide = true,
        });

    // The member has not received the entries that the other members have committed since the alarm.
    public static readonly Cause StaleNoSpaceAlarm =
        Add(new("alarm_is_over", AlertCatalog.AlarmNoSpace, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "still reports a disarmed alarm (it likely has a stalled disk or is partitioned from its peers)",
            PastTense = "still reported a disarmed alarm (it likely had a stalled disk or was partitioned from its peers)",
            State = EndpointState.NoSpace,
            Condition = HasStaleAlarm,
        });

    public static readonly Cause StaleCorruptAlarm =
        Add(StaleNoSpaceAlarm with { Alert = AlertCatalog.AlarmCorrupt, State = EndpointState.Corrupt });

    public static readonly Cause OutOfSpace =
        Add(new("no_space", AlertCatalog.AlarmNoSpace, RemediationAction.Free, RemediationTarget.Space)
        {
            PresentTense = "is out of database space",
            PastTense = "was out of database space",
            State = EndpointState.NoSpace,
            StopsWrites = true,
        });

    public static readonly Cause CorruptAlarmWithHashMismatch =
        Add(new("data_differ", AlertCatalog.AlarmCorrupt, RemediationAction.Replace, RemediationTarget.Member)
        {
            PresentTense = "has data that differs from the other members",
            PastTense = "had data that differed from the other members",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Condition = HasHashMismatch,
        });

    public static readonly Cause CorruptAlarmWithMatchingHashes =
        Add(new("data_agree", AlertCatalog.AlarmCorrupt, RemediationAction.Disarm, RemediationTarget.Alarm)
        {
            PresentTense = "has a CORRUPT alarm, although the data of all members matches",
            PastTense = "had a CORRUPT alarm, although the data of all members matched",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Condition = static (_, cluster) => cluster.HashComparison is { AllMatch: true, MemberCount: var compared }
                && compared == cluster.View.Voters?.Count,
        });

    public static readonly Cause CorruptAlarmOnSingleMember = Add(CorruptAlarmWithMatchingHashes with
    {
        Name = "only_member",
        PresentTense = "has a CORRUPT alarm and is the only member",
        PastTense = "had a CORRUPT alarm and was the only member",
        Condition = static (_, cluster) => cluster.View.Voters?.Count == 1,
    });

    public static readonly Cause CorruptAlarm = Add(new("corrupt", AlertCatalog.AlarmCorrupt, RemediationAction.Look)
    {
        PresentTense = "has a CORRUPT alarm",
        PastTense = "had a CORRUPT alarm",
        State = EndpointState.Corrupt,
        StopsWrites = true,
    });

    public static readonly Cause ForeignCluster =
        Add(new("foreign", AlertCatalog.MemberListMismatch, RemediationAction.Correct, RemediationTarget.Configuration)
        {
            PresentTense = "belongs to another cluster",
            PastTense = "belonged to another cluster",
            State = EndpointState.Foreign,
        });

    // Heartbeats are small and still arrive. Packets with entries are dropped if the interface MTU does not allow for a tunnel's overhead.
    public static readonly Cause EntriesNotReceived =
        Add(new("entries_lost", AlertCatalog.EndpointWriteStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "receives heartbeats but no entries from the leader",
            PastTense = "received heartbeats but no entries from the leader",
            ShortText = "receiving no entries",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Unclear],
            Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true, HasSlowReads: true },
        });

    // The code that receives entries can block on writing log output, while heartbeats take a separate path.
    public static readonly Cause LogOutputBlocksWrites =
        Add(new("log_unread", AlertCatalog.EndpointWriteStalled, RemediationAction.Start, RemediationTarget.LogReader)
        {
            PresentTense = "receives heartbeats but does not append entries",
            PastTense = "received heartbeats but did not append entries",
            ShortText = "not appending entries",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Unclear],
            Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true } storage
                && storage.Duration >= SlowReadCountDelay,
        });

    // An idle WAL looks the same whether the disk is stalled or no entries arrive.
    public static readonly Cause WalIdle = Add(new("log_stands", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "is not writing to its WAL",
        PastTense = "did not write to its WAL",
        ShortText = "no WAL writes",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Log, StallLocation.Unclear],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { } storage
            && (storage.IsRespondingWithoutWrites || (storage.NeedsMoreSamples && endpoint.Stall == StallLocation.Log)),
    });

    public static readonly Cause DiskStalled =
        Add(new("disk_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "cannot write its WAL to disk",
            PastTense = "could not write its WAL to disk",
            ShortText = "disk stalled",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Disk],
        });

    public static readonly Cause BackendCommitStalled =
        Add(new("database_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "cannot commit to its backend database",
            PastTense = "could not commit to its backend database",
            ShortText = "backend stalled",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Database],
        });

    // The member's metrics would distinguish a defragmentation from a stalled disk, but they are unavailable. This cause therefore applies
    // only after the time that a long defragmentation takes.
    public static readonly Cause ProlongedBackendStall = Add(BackendCommitStalled with
    {
        PresentTense = "has a stalled backend or disk",
        PastTense = "had a stalled backend or disk",
        ShortText = "backend or disk stalled",
        StallLocations = [StallLocation.Backend],
        Condition = static (endpoint, _) => endpoint.StateDuration >= LongOperationDuration,
    });

    public static readonly Cause BackendStalled = Add(new("backend_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "has a stalled backend or disk",
        PastTense = "had a stalled backend or disk",
        ShortText = "backend or disk stalled",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Backend],
    });

    public static readonly Cause Rejoining = Add(new("rejoins", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "has a leader again but is not completing writes yet",
        PastTense = "had a leader again but did not complete writes",
        ShortText = "rejoining",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Unclear],
        Specificity = Specificity.Vague,
        Condition = static (endpoint, cluster) =>
            endpoint.PreviousState == EndpointState.NoLeader && endpoint.StateDuration < PeerReconnectGracePeriod
                && cluster.Probes.IsWritable == true,
    });

    public static readonly Cause WritesTimeOutOnPeerNetwork =
        Add(new("slow_peers", AlertCatalog.EndpointWriteStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "times out on writes, although no disk is slow",
            PastTense = "timed out on writes, although no disk was slow",
            ShortText = "writes time out",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Unclear],
            Specificity = Specificity.Vague,
            Condition = IsSlowDespiteFastDisks,
        });

    // The member has a leader but completes no write in time. The remaining explanation is a very slow disk.
    public static readonly Cause WritesTimeOutOnDisk =
        Add(new("crawls", AlertCatalog.EndpointWriteStalled, RemediationAction.Relieve, RemediationTarget.Disk)
        {
            PresentTense = "is too slow to complete writes within the timeout",
            PastTense = "was too slow to complete writes within the timeout",
            ShortText = "writes time out",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Unclear],
            Specificity = Specificity.Vague,
            Condition = static (endpoint, cluster) => !IsProxyOrGateway(endpoint) && endpoint.Probes.Status?.HasLeader == true
                && cluster.View.HasLeader == true && cluster.Probes.IsWritable == true,
        });

    public static readonly Cause WritesStalled = Add(new("writes_hang", AlertCatalog.EndpointWriteStalled, RemediationAction.Look)
    {
        PresentTense = "is not completing writes",
        PastTense = "did not complete writes",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Unclear],
        Specificity = Specificity.Vague,
    });

    // All members apply the same entries, so a large request is not the cause. Applying a membership change blocks on writing log output.
    public static readonly Cause ProlongedApplyStall =
        Add(new("apply_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Start, RemediationTarget.LogReader)
        {
            PresentTense = "stopped applying entries minutes ago, while other members continue",
            PastTense = "did not apply entries that other members had applied",
            State = EndpointState.ApplyStalled,
            Condition = static (endpoint, cluster) => endpoint.StateDuration >= LongOperationDuration
                && cluster.View.Members.Any(other => other.Status.RaftAppliedIndex > endpoint.Probes.Status?.RaftAppliedIndex)
                && !StallMessages.IsApplyStalledOnAllVoters(cluster),
        });

    public static readonly Cause ApplyStalled = Add(new("applies_nothing", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "persists entries but does not apply them",
        PastTense = "persisted entries but did not apply them",
        State = EndpointState.ApplyStalled,
    });

    public static readonly Cause Defragmenting = Add(new("defragmenting", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        PresentTense = "is defragmenting its database",
        PastTense = "was defragmenting its database",
        State = EndpointState.Defragmenting,
    });

    // The state persists until each failed probe has been repeated, which is one interval later.
    public static readonly Cause LeaderChanged = Add(new("leader_changed", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        PresentTense = "failed requests while it waited for a leader, and now has one",
        PastTense = "failed requests while it waited for a leader",
        ShortText = "leader changed",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Consequence,
        Condition = static (endpoint, cluster) => cluster.View.HasLeader == true && HasRegainedLeader(endpoint),
    });

    public static readonly Cause PartitionedFromPeers =
        Add(new("cut_from_peers", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "has no leader",
            PastTense = "had no leader",
            State = EndpointState.NoLeader,
            Specificity = Specificity.Vague,
            Condition = static (_, cluster) => cluster.View.HasLeader == true,
        });

    public static readonly Cause Leaderless =
        Add(new("no_leader", AlertCatalog.NoLeader, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "has no leader",
            PastTense = "had no leader",
            State = EndpointState.NoLeader,
            Specificity = Specificity.Consequence,
            StopsWrites = true,
        });

    public static readonly Cause ReadsWaitingForLeader =
        Add(new("reads_wait", AlertCatalog.EndpointReadStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "gets no response from the leader for linearizable reads",
            PastTense = "got no response from the leader for linearizable reads",
            State = EndpointState.ReadStalled,
            Condition = static (endpoint, _) => endpoint.Probes.Storage?.HasSlowReads == true,
        });

    // etcd counts a read that gets no response from the leader only after five seconds or more.
    public static readonly Cause ReadsStalledUndiagnosed = Add(new("reads_stand", AlertCatalog.EndpointReadStalled, RemediationAction.Wait)
    {
        PresentTense = "is not serving linearizable reads",
        PastTense = "did not serve linearizable reads",
        State = EndpointState.ReadStalled,
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { Error: null } storage && storage.Duration < SlowReadCountDelay,
    });

    public static readonly Cause LogOutputBlocksReads =
        Add(new("reads_hang", AlertCatalog.EndpointReadStalled, RemediationAction.Start, RemediationTarget.LogReader)
        {
            PresentTense = "is not serving linearizable reads",
            PastTense = "did not serve linearizable reads",
            State = EndpointState.ReadStalled,
        });

    // The endpoint stays in the slow state until ten ticks have succeeded again.
    public static readonly Cause RecoveringFromSlow = Add(new("slow_no_more", AlertCatalog.ProbeSlowWrites, RemediationAction.Wait)
    {
        PresentTense = "was slow and is recovering",
        PastTense = "was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => endpoint.Probes.Operations.All(
            operation => operation.InFlightDuration < MaxInFlightWhileRecovering
                && operation.RecentTicks.TakeLast(RecoveryTicks).All(tick => tick.Outcome == TickOutcome.Succeeded)),
    });

    public static readonly Cause ProxyPartlySlow = Add(new("part_slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
    {
        PresentTense = "is slow, or a member behind it is slow",
        PastTense = "was slow, or a member behind it was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => IsProxyOrGateway(endpoint),
    });

    // With a very short interval, ticks are missed before a request counts as slow. The fallback uses serializable reads and status
    // requests, which wait for neither the WAL nor another member.
    public static readonly Cause SlowClientNetwork =
        Add(new("slow_way", AlertCatalog.ProbeSlowWrites, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is slow, even for requests that do not use the disk",
            PastTense = "was slow, even for requests that did not use the disk",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = static (endpoint, _) => endpoint.Probes.IsNetworkSlow
                ?? new[] { ProbeOperation.GetLocal, ProbeOperation.Status }.All(
                operation => endpoint.Probes.FindOperation(operation)?.RecentTicks.Any(
                    tick => tick.Outcome is TickOutcome.TimedOut or TickOutcome.Skipped) == true),
        });

    // A write through any member waits for the disk of a slow leader.
    public static readonly Cause SlowLeader = Add(new("slow_with_leader", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
    {
        PresentTense = "is slow, and so is the leader",
        PastTense = "was slow, and so was the leader",
        State = EndpointState.Slow,
        Specificity = Specificity.Consequence,
        Condition = static (endpoint, cluster) => cluster.View.Leader?.Endpoint is { } leader && leader != endpoint.Label
            && cluster.FindEndpoint(leader)?.State is EndpointState.Slow or EndpointState.WriteStalled,
    });

    public static readonly Cause SlowPeerNetwork =
        Add(new("slow_peers", AlertCatalog.ProbeSlowWrites, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "is slow, although no disk is slow",
            PastTense = "was slow, although no disk was slow",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = IsSlowDespiteFastDisks,
        });

    public static readonly Cause Slow = Add(new("slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Relieve, RemediationTarget.Disk)
    {
        PresentTense = "is slow",
        PastTense = "was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
    });

    public static readonly Cause WatchStalled =
        Add(new("watch_silent", AlertCatalog.WatchStalled, RemediationAction.Restart, RemediationTarget.Member)
        {
            PresentTense = "is not delivering watch events",
            PastTense = "did not deliver watch events",
            State = EndpointState.WatchStalled,
            Specificity = Specificity.Vague,
        });

    public static readonly Cause NotEtcd = Add(TlsPeerNotEtcd with
    {
        State = EndpointState.Unknown,
        Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
    });

    public static readonly Cause NotEvaluated = Add(new("not_judged", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        PresentTense = "has not been evaluated yet",
        PastTense = "had not been evaluated yet",
        ShortText = "not evaluated yet",
        State = EndpointState.Unknown,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => !endpoint.Probes.IsFirstRoundComplete,
    });

    public static readonly Cause Unknown = Add(new("unknown", AlertCatalog.EndpointDown, RemediationAction.Look)
    {
        PresentTense = "is in an unknown state",
        PastTense = "was in an unknown state",
        State = EndpointState.Unknown,
        Specificity = Specificity.Vague,
    });

    // The remaining causes have no state of their own. They apply while the endpoint is in a healthy state.
    public static readonly Cause Flapping = Add(new("comes_and_goes", AlertCatalog.EndpointDown, RemediationAction.Look)
    {
        PresentTense = "is flapping",
        PastTense = "was flapping",
    });

    public static readonly Cause HashMismatchWithoutAlarm = Add(CorruptAlarmWithHashMismatch with
    {
        Alert = AlertCatalog.ConsistencyViolation,
        State = null,
        StopsWrites = false,
    });

    public static readonly Cause LeasesNotRenewed =
        Add(new("not_renewed", AlertCatalog.LeaseFailingPage, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "is not renewing leases",
            PastTense = "did not renew leases",
        });

    // The leader renews leases on behalf of all members (etcd server/lease/lessor.go: only the primary lessor renews).
    public static readonly Cause LeasesWaitingForLeader = Add(new("leader_hangs", AlertCatalog.LeaseFailingPage, RemediationAction.Wait)
    {
        PresentTense = "is not renewing leases while the leader is stalled",
        PastTense = "did not renew leases while the leader was stalled",
        Specificity = Specificity.Consequence,
    });

    public static readonly Cause LeaseExpiredEarly = Add(new("ended_early", AlertCatalog.LeaseFailingTicket, RemediationAction.Look)
    {
        PresentTense = "expired a lease early",
        PastTense = "expired a lease early",
    });

    public static readonly Cause LeaseNotExpiring = Add(new("never_ends", AlertCatalog.LeaseFailingTicket, RemediationAction.Look)
    {
        PresentTense = "is not expiring an abandoned lease",
        PastTense = "did not expire an abandoned lease",
    });

    public static readonly Cause LargePacketsLost =
        Add(new("large_packets_lost", AlertCatalog.LargePacketsLost, RemediationAction.Open, RemediationTarget.Way)
        {
            PresentTense = "is unreachable for large packets",
            PastTense = "was unreachable for large packets",
        });

    public static readonly Cause WatchStarved = Add(new("watch_starved", AlertCatalog.WatchStarved, RemediationAction.Look)
    {
        PresentTense = "is delaying watch events",
        PastTense = "delayed watch events",
    });

    public static readonly Cause StaleLeader =
        Add(new("stale_leader", AlertCatalog.StaleLeader, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "is a stale leader",
            PastTense = "was a stale leader",
            Specificity = Specificity.Consequence,
        });

    private const int RecoveryTicks = 3;

    private static readonly TimeSpan SlowReadCountDelay = TimeSpan.FromSeconds(9);

    /// <summary>See <see cref="MemberProgress.WasLeaderless"/>.</summary>
    private static readonly TimeSpan PeerReconnectGracePeriod = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan MaxInFlightWhileRecovering = TimeSpan.FromMilliseconds(500);

    /// <summary>The time that a long defragmentation, delete or compaction takes.</summary>
    private static readonly TimeSpan LongOperationDuration = TimeSpan.FromMinutes(2);

    public static IReadOnlyList<Cause> All => Definitions;

    /// <summary>Returns the cause that matches the endpoint's state and evidence, or null if the state shows no problem.</summary>
    public static Cause? Find(EndpointHealth endpoint, ClusterState cluster)
    {
        // An endpoint that fails new connections because of its certificate, or the exporter's, is treated as having a TLS error.
        var state = endpoint.Probes.NewConnectionError is { Kind: GrpcFailureKind.Tls } ? EndpointState.TlsError : endpoint.State;
        return Definitions.Find(
            definition => definition.Matches(state, endpoint.Stall) && definition.Condition?.Invoke(endpoint, cluster) != false);
    }

    /// <summary>Returns the severity of the alert for a state, or info if the state has no alert.</summary>
    /// <param name="hasLeader">Whether a quorum of the cluster agrees on a leader.</param>
    public static Severity GetSeverity(EndpointState state, bool hasLeader) =>
        state == EndpointState.NoLeader && hasLeader ? PartitionedFromPeers.Level
            : Definitions.FindLast(definition => definition.State == state)?.Level ?? Severity.Info;

    /// <summary>Whether the member's hash differs from the other members' hashes. etcd itself may not have detected the mismatch.</summary>
    public static bool HasHashMismatch(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.HashComparison?.DifferingEndpoints.Contains(endpoint.Label) == true;

    /// <summary>Whether a write through the endpoint was delayed while the metrics of all members showed fast fsyncs.</summary>
    public static bool IsSlowDespiteFastDisks(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.HealthyFsyncs?.ContainsSlowPut(endpoint.Probes) == true;

    /// <summary>Whether the member responds to its peers, regardless of whether clients can reach it.</summary>
    private static bool IsAliveForPeers(EndpointHealth endpoint, ClusterState cluster) => cluster.PeerTraffic?.IsAlive(endpoint) == true;

    /// <summary>
    /// Whether the member has reported a leader, or served a request that needs one, since it last reported having none. A "leader changed"
    /// error does not count as having none: a member fails its pending reads with it when it learns of a new leader (etcd
    /// server/etcdserver/v3_server.go, leaderChangedNotifier).
    /// </summary>
    private static bool HasRegainedLeader(EndpointHealth endpoint)
    {
        var sample = endpoint.Probes.Sample;
        var leaderlessAt = GetLatestFailures(endpoint).Where(last => last.Failure == FailureReason.NoLeader).Select(last => last.EndedAt)
            .Append(sample is { Status.HasLeader: false } ? sample.ReceivedAt : TimeSpan.MinValue).Max();
        return (sample is { Status.HasLeader: true } && sample.SentAt > leaderlessAt)
            || endpoint.Probes.Operations.Any(
                o => o is { Operation: ProbeOperation.Put or ProbeOperation.Get, Last: { Succeeded: true } last }
                    && last.SentAt > leaderlessAt);
    }

    /// <summary>Whether another member has applied more entries and reports no alarm.</summary>
    private static bool HasStaleAlarm(EndpointHealth endpoint, ClusterState cluster) => endpoint.Probes.Status is { } status
        && cluster.View.Members.Any(other => other.Status.RaftAppliedIndex > status.RaftAppliedIndex && other.Status.Alarms.Count == 0);

    /// <summary>Whether the endpoint may front several members.</summary>
    private static bool IsProxyOrGateway(EndpointHealth endpoint) => endpoint.Probes.Kind is EndpointKind.Gateway or EndpointKind.Proxy;

    private static Func<EndpointHealth, ClusterState, bool> WhenProblemIs(params ConnectionProblem[] problems) =>
        (endpoint, _) => HasProblem(endpoint, problems);

    private static bool HasProblem(EndpointHealth endpoint, params ConnectionProblem[] problems) =>
        GetLatestFailures(endpoint).Select(last => last.Problem).Append(endpoint.Probes.NewConnectionError?.Problem)
            .Any(observed => observed is { } problem && problems.Contains(problem));

    private static IEnumerable<ProbeResult> GetLatestFailures(EndpointHealth endpoint) =>
        endpoint.Probes.Operations.Select(operation => operation.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);

    private static Cause Add(Cause definition)
    {
        Definitions.Add(definition);
        return definition;
    }
}
