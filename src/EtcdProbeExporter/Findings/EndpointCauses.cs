using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// The causes that apply to one endpoint. The first definition that matches the endpoint's state and whose condition holds is selected.
/// Declaration order therefore matters: specific causes must precede the fallback for their state.
/// </summary>
internal static class EndpointCauses
{
    private static readonly List<Cause> Rows = [];

    // A proxy or load balancer fronts several members, so the behavior of one member cannot be attributed to the endpoint.
    public static readonly Cause PartHangs = Add(new("part_hangs", Alerts.EndpointDown, Verb.Look)
    {
        Now = "times out on some requests (a member behind it is likely unresponsive)",
        Past = "timed out on some requests (a member behind it was likely unresponsive)",
        Brief = "some requests time out",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, _) => IsShared(endpoint),
    });

    public static readonly Cause PartOfWritesHangs = Add(PartHangs with
    {
        Alert = Alerts.EndpointWriteStalled,
        State = EndpointState.WriteStalled,
    });

    public static readonly Cause PartOfReadsHangs = Add(PartHangs with
    {
        Alert = Alerts.EndpointReadStalled,
        State = EndpointState.ReadStalled,
    });

    public static readonly Cause NameServerSilent = Add(new("name_server_silent", Alerts.EndpointDown, Verb.Repair, Thing.Names)
    {
        Now = "cannot be resolved (no DNS server responds to the exporter)",
        Past = "could not be resolved (no DNS server responded to the exporter)",
        Brief = "DNS server unresponsive",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = Meets(Obstacle.NameServerSilent),
    });

    public static readonly Cause NameUnknown = Add(new("name_unknown", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "cannot be resolved (the DNS lookup returns no address)",
        Past = "could not be resolved (the DNS lookup returned no address)",
        Brief = "no DNS record",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = Meets(Obstacle.NameUnknown),
    });

    // The member responds to its peers but not to clients, so a restart would not help.
    public static readonly Cause CutFromClients = Add(new("cut_from_clients", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "is unreachable for clients",
        Past = "was unreachable for clients",
        Brief = "unreachable for clients",
        State = EndpointState.Unreachable,
        IsProven = LivesForPeers,
    });

    public static readonly Cause Removed = Add(new("removed", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "was removed from the cluster but is still probed",
        Past = "was removed from the cluster but was still probed",
        Brief = "removed",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = static (endpoint, round) => endpoint is { Probes.LastMemberId: { } id, CameFrom: not EndpointState.Foreign }
            && round.View is { MemberList: { Count: > 0 } list } && list.All(member => member.Id != id),
    });

    public static readonly Cause WrongScheme = Add(new("wrong_scheme", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "is configured with the wrong scheme (http or https)",
        Past = "was configured with the wrong scheme (http or https)",
        Brief = "wrong scheme",
        State = EndpointState.Unreachable,
        IsOurs = true,
        // It has never responded.
        IsProven = static (endpoint, _) => Meets(endpoint, Obstacle.Wordless) && endpoint.Probes.Kind is null,
    });

    public static readonly Cause NoBackend = Add(new("no_backend", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "is a proxy or load balancer with no available backend",
        Past = "was a proxy or load balancer with no available backend",
        Brief = "no backend",
        State = EndpointState.Unreachable,
        IsProven = static (endpoint, _) =>
            Meets(endpoint, Obstacle.NoBackend) || (Meets(endpoint, Obstacle.Wordless) && endpoint.Probes.Kind != EndpointKind.Member),
    });

    public static readonly Cause Down = Add(new("down", Alerts.EndpointDown, Verb.Start, Thing.Member)
    {
        Now = "is down",
        Past = "was down",
        Brief = "down",
        State = EndpointState.Unreachable,
        IsProven = Meets(Obstacle.Refused),
    });

    public static readonly Cause ClosedToNewClients = Add(new("closed_to_new_clients", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "is not accepting new connections",
        Past = "did not accept new connections",
        Brief = "not accepting connections",
        State = EndpointState.Unreachable,
        IsProven = static (endpoint, _) => endpoint.Probes.NewConnectionObjection is { Kind: not GrpcFailureKind.Tls },
    });

    public static readonly Cause Unanswered = Add(CutFromClients with { IsProven = Meets(Obstacle.Unanswered) });

    public static readonly Cause Unreachable = Add(new("unreachable", Alerts.EndpointDown, Verb.Start, Thing.Member)
    {
        Now = "is down or unreachable",
        Past = "was down or unreachable",
        Brief = "down or unreachable",
        State = EndpointState.Unreachable,
    });

    // A member serves no clients until it has caught up with its peers (etcd server/embed/serve.go waits for ReadyNotify).
    public static readonly Cause CannotJoin = Add(new("cannot_join", Alerts.EndpointDown, Verb.Repair, Thing.Network)
    {
        Now = "is running but cannot join the cluster",
        Past = "was running but could not join the cluster",
        Brief = "cannot join",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) => endpoint.CameFrom == EndpointState.Unreachable && endpoint.Probes.AcceptsConnections == true
            // Either result counts: peers get no traffic from a partitioned member.
            && round.Peers?.IsAlive(endpoint) is not null,
    });

    public static readonly Cause SilentAddress = Add(CutFromClients with
    {
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) =>
            endpoint.Probes is { AcceptsConnections: false } or { AnswersLate: true } || LivesForPeers(endpoint, round)
            // The member was restarted and is still unresponsive. Without peer traffic to check, assume that its process is not the cause.
            || (endpoint.CameFrom == EndpointState.Unreachable && endpoint.Probes.AcceptsConnections == true && round.Peers is null),
    });

    // A hung process and a broken network path look the same until a new connection has been attempted and peer traffic has been sampled.
    public static readonly Cause Silent = Add(new("silent", Alerts.EndpointDown, Verb.Wait)
    {
        Now = "is unresponsive",
        Past = "was unresponsive",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) => endpoint.Probes.AcceptsConnections is null
            || (round.Peers is { } peers && peers.IsAlive(endpoint) is null && endpoint.Probes.LastMemberId is not null),
    });

    // A single member has no peers that could notice its absence. Only a check on its own node shows whether it responds.
    public static readonly Cause SilentAlone = Add(new("silent_alone", Alerts.EndpointDown, Verb.Restart, Thing.Member)
    {
        Now = "is unresponsive",
        Past = "was unresponsive",
        State = EndpointState.Unresponsive,
        IsProven = static (_, round) => round.View.Voters?.Count == 1,
    });

    public static readonly Cause Frozen = Add(new("frozen", Alerts.EndpointDown, Verb.Restart, Thing.Member)
    {
        Now = "is unresponsive (its process is likely paused or hung)",
        Past = "was unresponsive (its process was likely paused or hung)",
        State = EndpointState.Unresponsive,
    });

    public static readonly Cause SchemeRefused = Add(WrongScheme with
    {
        State = EndpointState.TlsError,
        IsProven = Meets(Obstacle.NeedsTls, Obstacle.NeedsPlainText),
    });

    public static readonly Cause NoTlsThere = Add(new("not_etcd", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "is not an etcd client port",
        Past = "was not an etcd client port",
        Brief = "not etcd",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.NotEtcd),
    });

    public static readonly Cause NoCertificate = Add(new("no_client_certificate", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "requires a client certificate, but the exporter has none",
        Past = "required a client certificate, but the exporter had none",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.NoClientCertificate),
    });

    public static readonly Cause OwnCertificateExpired = Add(new(
        "client_certificate_expired", Alerts.EndpointDown, Verb.Renew, Thing.ClientCertificate)
    {
        Now = "rejects the exporter's expired client certificate",
        Past = "rejected the exporter's expired client certificate",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.ClientCertificateExpired),
    });

    public static readonly Cause OwnCertificateRefused = Add(new(
        "client_certificate_refused", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "rejects the exporter's client certificate",
        Past = "rejected the exporter's client certificate",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.ClientCertificateRefused),
    });

    public static readonly Cause CertificateExpired = Add(new("certificate_expired", Alerts.EndpointDown, Verb.Renew, Thing.Certificate)
    {
        Now = "presents an expired certificate",
        Past = "presented an expired certificate",
        State = EndpointState.TlsError,
        IsProven = Meets(Obstacle.CertificateExpired),
    });

    public static readonly Cause CertificateOfAnotherName = Add(new(
        "certificate_of_another_name", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "presents a certificate for a different hostname",
        Past = "presented a certificate for a different hostname",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.CertificateOfAnotherName),
    });

    public static readonly Cause CertificateUntrusted = Add(new(
        "certificate_untrusted", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "presents a certificate from a CA that the exporter does not trust",
        Past = "presented a certificate from a CA that the exporter did not trust",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.CertificateUntrusted),
    });

    public static readonly Cause TlsFails = Add(new("tls_error", Alerts.EndpointDown, Verb.Look)
    {
        Now = "fails the TLS handshake",
        Past = "failed the TLS handshake",
        State = EndpointState.TlsError,
    });

    public static readonly Cause NoUser = Add(new("no_user", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "requires authentication, but the exporter has no user configured",
        Past = "required authentication, but the exporter had no user configured",
        State = EndpointState.Unauthorized,
        IsOurs = true,
        IsProven = static (endpoint, _) =>
            Last(endpoint).Any(last => last.Detail.StartsWith(EtcdErrors.UserEmpty, StringComparison.Ordinal)),
    });

    public static readonly Cause UserRefused = Add(new("unauthorized", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "rejects the exporter's user",
        Past = "rejected the exporter's user",
        State = EndpointState.Unauthorized,
        IsOurs = true,
    });

    // The member has not received the entries that the other members have committed since the alarm.
    public static readonly Cause FullNoMore = Add(new("alarm_is_over", Alerts.AlarmNoSpace, Verb.Stop, Thing.Member)
    {
        Now = "still reports a disarmed alarm (it likely has a stalled disk or is partitioned from its peers)",
        Past = "still reported a disarmed alarm (it likely had a stalled disk or was partitioned from its peers)",
        State = EndpointState.NoSpace,
        IsProven = HasOldAlarm,
    });

    public static readonly Cause CorruptNoMore = Add(FullNoMore with { Alert = Alerts.AlarmCorrupt, State = EndpointState.Corrupt });

    public static readonly Cause OutOfSpace = Add(new("no_space", Alerts.AlarmNoSpace, Verb.Free, Thing.Space)
    {
        Now = "is out of database space",
        Past = "was out of database space",
        State = EndpointState.NoSpace,
        StopsWrites = true,
    });

    public static readonly Cause OwnDataDiffer = Add(new("data_differ", Alerts.AlarmCorrupt, Verb.Replace, Thing.Member)
    {
        Now = "has data that differs from the other members",
        Past = "had data that differed from the other members",
        State = EndpointState.Corrupt,
        StopsWrites = true,
        IsProven = HasOtherData,
    });

    public static readonly Cause AlarmOnly = Add(new("data_agree", Alerts.AlarmCorrupt, Verb.Disarm, Thing.Alarm)
    {
        Now = "has a CORRUPT alarm, although the data of all members matches",
        Past = "had a CORRUPT alarm, although the data of all members matched",
        State = EndpointState.Corrupt,
        StopsWrites = true,
        IsProven = static (_, round) => round.Data is { AreSame: true, Members: var compared } && compared == round.View.Voters?.Count,
    });

    public static readonly Cause OnlyMember = Add(AlarmOnly with
    {
        Name = "only_member",
        Now = "has a CORRUPT alarm and is the only member",
        Past = "had a CORRUPT alarm and was the only member",
        IsProven = static (_, round) => round.View.Voters?.Count == 1,
    });

    public static readonly Cause DataDiffer = Add(new("corrupt", Alerts.AlarmCorrupt, Verb.Look)
    {
        Now = "has a CORRUPT alarm",
        Past = "had a CORRUPT alarm",
        State = EndpointState.Corrupt,
        StopsWrites = true,
    });

    public static readonly Cause Foreign = Add(new("foreign", Alerts.MemberListMismatch, Verb.Correct, Thing.Configuration)
    {
        Now = "belongs to another cluster",
        Past = "belonged to another cluster",
        State = EndpointState.Foreign,
    });

    // Heartbeats are small and still arrive. Packets with entries are dropped if the interface MTU does not allow for a tunnel's overhead.
    public static readonly Cause EntriesLost = Add(new("entries_lost", Alerts.EndpointWriteStalled, Verb.Repair, Thing.Network)
    {
        Now = "receives heartbeats but no entries from the leader",
        Past = "received heartbeats but no entries from the leader",
        Brief = "receiving no entries",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true, ReadsWait: true },
    });

    // The code that receives entries can block on writing log output, while heartbeats take a separate path.
    public static readonly Cause LogUnread = Add(new("log_unread", Alerts.EndpointWriteStalled, Verb.Start, Thing.LogReader)
    {
        Now = "receives heartbeats but does not append entries",
        Past = "received heartbeats but did not append entries",
        Brief = "not appending entries",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true } sight && sight.Lasted >= ReadsAreCounted,
    });

    // An idle WAL looks the same whether the disk is stalled or no entries arrive.
    public static readonly Cause LogStands = Add(new("log_stands", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "is not writing to its WAL",
        Past = "did not write to its WAL",
        Brief = "no WAL writes",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { } sight
            && (sight.AnswersLeader || (sight.IsOpen && endpoint.Stall == StallSite.Log)),
    });

    public static readonly Cause DiskHangs = Add(new("disk_hangs", Alerts.EndpointWriteStalled, Verb.Stop, Thing.Member)
    {
        Now = "cannot write its WAL to disk",
        Past = "could not write its WAL to disk",
        Brief = "disk stalled",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Disk],
    });

    public static readonly Cause DatabaseHangs = Add(new("database_hangs", Alerts.EndpointWriteStalled, Verb.Stop, Thing.Member)
    {
        Now = "cannot commit to its backend database",
        Past = "could not commit to its backend database",
        Brief = "backend stalled",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Database],
    });

    // The member's metrics would distinguish a defragmentation from a stalled disk, but they are unavailable. This cause therefore applies
    // only after the time that a long defragmentation takes.
    public static readonly Cause BackendHangsForLong = Add(DatabaseHangs with
    {
        Now = "has a stalled backend or disk",
        Past = "had a stalled backend or disk",
        Brief = "backend or disk stalled",
        Sites = [StallSite.Backend],
        IsProven = static (endpoint, _) => endpoint.Lasted >= LongWork,
    });

    public static readonly Cause BackendHangs = Add(new("backend_hangs", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "has a stalled backend or disk",
        Past = "had a stalled backend or disk",
        Brief = "backend or disk stalled",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Backend],
    });

    public static readonly Cause Rejoins = Add(new("rejoins", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "has a leader again but is not completing writes yet",
        Past = "had a leader again but did not complete writes",
        Brief = "rejoining",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = static (endpoint, round) =>
            endpoint.CameFrom == EndpointState.NoLeader && endpoint.Lasted < PeersReconnect && round.Probes.Writable == true,
    });

    public static readonly Cause PeersCrawl = Add(new("slow_peers", Alerts.EndpointWriteStalled, Verb.Repair, Thing.Network)
    {
        Now = "times out on writes, although no disk is slow",
        Past = "timed out on writes, although no disk was slow",
        Brief = "writes time out",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = WaitsForNoDisk,
    });

    // The member has a leader but completes no write in time. The remaining explanation is a very slow disk.
    public static readonly Cause Crawls = Add(new("crawls", Alerts.EndpointWriteStalled, Verb.Relieve, Thing.Disk)
    {
        Now = "is too slow to complete writes within the timeout",
        Past = "was too slow to complete writes within the timeout",
        Brief = "writes time out",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = static (endpoint, round) => !IsShared(endpoint) && endpoint.Probes.Status?.HasLeader == true
            && round.View.HasLeader == true && round.Probes.Writable == true,
    });

    public static readonly Cause WritesHang = Add(new("writes_hang", Alerts.EndpointWriteStalled, Verb.Look)
    {
        Now = "is not completing writes",
        Past = "did not complete writes",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
    });

    // All members apply the same entries, so a large request is not the cause. Applying a membership change blocks on writing log output.
    public static readonly Cause ApplyHangs = Add(new("apply_hangs", Alerts.EndpointWriteStalled, Verb.Start, Thing.LogReader)
    {
        Now = "stopped applying entries minutes ago, while other members continue",
        Past = "did not apply entries that other members had applied",
        State = EndpointState.ApplyStalled,
        IsProven = static (endpoint, round) => endpoint.Lasted >= LongWork
            && round.View.Members.Any(other => other.Status.RaftAppliedIndex > endpoint.Probes.Status?.RaftAppliedIndex)
            && !StallWords.AllApplyNothing(round),
    });

    public static readonly Cause AppliesNothing = Add(new("applies_nothing", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "persists entries but does not apply them",
        Past = "persisted entries but did not apply them",
        State = EndpointState.ApplyStalled,
    });

    public static readonly Cause Defragments = Add(new("defragmenting", Alerts.EndpointDown, Verb.Wait)
    {
        Now = "is defragmenting its database",
        Past = "was defragmenting its database",
        State = EndpointState.Defragmenting,
    });

    // The state persists until each failed probe has been repeated, which is one interval later.
    public static readonly Cause LeaderChanged = Add(new("leader_changed", Alerts.EndpointDown, Verb.Wait)
    {
        Now = "failed requests while it waited for a leader, and now has one",
        Past = "failed requests while it waited for a leader",
        Brief = "leader changed",
        State = EndpointState.NoLeader,
        Explains = Specificity.Follows,
        IsProven = static (endpoint, round) => round.View.HasLeader == true && IsLedAgain(endpoint),
    });

    public static readonly Cause CutFromPeers = Add(new("cut_from_peers", Alerts.EndpointDown, Verb.Repair, Thing.Network)
    {
        Now = "has no leader",
        Past = "had no leader",
        State = EndpointState.NoLeader,
        Explains = Specificity.Vague,
        IsProven = static (_, round) => round.View.HasLeader == true,
    });

    public static readonly Cause Leaderless = Add(new("no_leader", Alerts.NoLeader, Verb.Repair, Thing.Network)
    {
        Now = "has no leader",
        Past = "had no leader",
        State = EndpointState.NoLeader,
        Explains = Specificity.Follows,
        StopsWrites = true,
    });

    public static readonly Cause ReadsWait = Add(new("reads_wait", Alerts.EndpointReadStalled, Verb.Repair, Thing.Network)
    {
        Now = "gets no response from the leader for linearizable reads",
        Past = "got no response from the leader for linearizable reads",
        State = EndpointState.ReadStalled,
        IsProven = static (endpoint, _) => endpoint.Probes.Storage?.ReadsWait == true,
    });

    // etcd counts a read that gets no response from the leader only after five seconds or more.
    public static readonly Cause ReadsStand = Add(new("reads_stand", Alerts.EndpointReadStalled, Verb.Wait)
    {
        Now = "is not serving linearizable reads",
        Past = "did not serve linearizable reads",
        State = EndpointState.ReadStalled,
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { Objection: null } sight && sight.Lasted < ReadsAreCounted,
    });

    public static readonly Cause ReadsHang = Add(new("reads_hang", Alerts.EndpointReadStalled, Verb.Start, Thing.LogReader)
    {
        Now = "is not serving linearizable reads",
        Past = "did not serve linearizable reads",
        State = EndpointState.ReadStalled,
    });

    // The endpoint stays in the slow state until ten ticks have succeeded again.
    public static readonly Cause SlowNoMore = Add(new("slow_no_more", Alerts.ProbeSlowWrites, Verb.Wait)
    {
        Now = "was slow and is recovering",
        Past = "was slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => endpoint.Probes.Operations.All(
            operation => operation.InFlight < Soon && operation.Slots.TakeLast(GoodAgain).All(slot => slot.End == SlotEnd.Succeeded)),
    });

    public static readonly Cause PartIsSlow = Add(new("part_slow", Alerts.ProbeSlowWrites, Verb.Look)
    {
        Now = "is slow, or a member behind it is slow",
        Past = "was slow, or a member behind it was slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => IsShared(endpoint),
    });

    // With a very short interval, ticks are missed before a request counts as slow. The fallback uses serializable reads and status
    // requests, which wait for neither the WAL nor another member.
    public static readonly Cause SlowWay = Add(new("slow_way", Alerts.ProbeSlowWrites, Verb.Open, Thing.Way)
    {
        Now = "is slow, even for requests that do not use the disk",
        Past = "was slow, even for requests that did not use the disk",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => endpoint.Probes.IsWaySlow ?? new[] { ProbeOperation.GetLocal, ProbeOperation.Status }.All(
            operation => endpoint.Probes.Operation(operation)?.Slots.Any(slot => slot.End is SlotEnd.TimedOut or SlotEnd.Skipped) == true),
    });

    // A write through any member waits for the disk of a slow leader.
    public static readonly Cause SlowWithLeader = Add(new("slow_with_leader", Alerts.ProbeSlowWrites, Verb.Look)
    {
        Now = "is slow, and so is the leader",
        Past = "was slow, and so was the leader",
        State = EndpointState.Slow,
        Explains = Specificity.Follows,
        IsProven = static (endpoint, round) => round.View.Leader?.Endpoint is { } leader && leader != endpoint.Label
            && round.Endpoint(leader)?.State is EndpointState.Slow or EndpointState.WriteStalled,
    });

    public static readonly Cause SlowPeers = Add(new("slow_peers", Alerts.ProbeSlowWrites, Verb.Repair, Thing.Network)
    {
        Now = "is slow, although no disk is slow",
        Past = "was slow, although no disk was slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = WaitsForNoDisk,
    });

    public static readonly Cause Slow = Add(new("slow", Alerts.ProbeSlowWrites, Verb.Relieve, Thing.Disk)
    {
        Now = "is slow",
        Past = "was slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
    });

    public static readonly Cause WatchSilent = Add(new("watch_silent", Alerts.WatchStalled, Verb.Restart, Thing.Member)
    {
        Now = "is not delivering watch events",
        Past = "did not deliver watch events",
        State = EndpointState.WatchStalled,
        Explains = Specificity.Vague,
    });

    public static readonly Cause NotEtcd = Add(NoTlsThere with
    {
        State = EndpointState.Unknown,
        IsProven = Meets(Obstacle.NotEtcd),
    });

    public static readonly Cause NotJudged = Add(new("not_judged", Alerts.EndpointDown, Verb.Wait)
    {
        Now = "has not been evaluated yet",
        Past = "had not been evaluated yet",
        Brief = "not evaluated yet",
        State = EndpointState.Unknown,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => !endpoint.Probes.RoundDone,
    });

    public static readonly Cause Unclear = Add(new("unknown", Alerts.EndpointDown, Verb.Look)
    {
        Now = "is in an unknown state",
        Past = "was in an unknown state",
        State = EndpointState.Unknown,
        Explains = Specificity.Vague,
    });

    // The remaining causes have no state of their own. They apply while the endpoint is in a healthy state.
    public static readonly Cause ComesAndGoes = Add(new("comes_and_goes", Alerts.EndpointDown, Verb.Look)
    {
        Now = "is flapping",
        Past = "was flapping",
    });

    public static readonly Cause DataDifferSilently = Add(OwnDataDiffer with
    {
        Alert = Alerts.ConsistencyViolation,
        State = null,
        StopsWrites = false,
    });

    public static readonly Cause LeasesNotRenewed = Add(new("not_renewed", Alerts.LeaseNotRenewed, Verb.Repair, Thing.Network)
    {
        Now = "is not renewing leases",
        Past = "did not renew leases",
    });

    // The leader renews leases on behalf of all members (etcd server/lease/lessor.go: only the primary lessor renews).
    public static readonly Cause LeasesWaitForLeader = Add(new("leader_hangs", Alerts.LeaseNotRenewed, Verb.Wait)
    {
        Now = "is not renewing leases while the leader is stalled",
        Past = "did not renew leases while the leader was stalled",
        Explains = Specificity.Follows,
    });

    public static readonly Cause LeaseEndedEarly = Add(new("ended_early", Alerts.LeaseEndsWrongly, Verb.Look)
    {
        Now = "expired a lease early",
        Past = "expired a lease early",
    });

    public static readonly Cause LeaseNeverEnds = Add(new("never_ends", Alerts.LeaseEndsWrongly, Verb.Look)
    {
        Now = "is not expiring an abandoned lease",
        Past = "did not expire an abandoned lease",
    });

    public static readonly Cause LargePacketsLost = Add(new("large_packets_lost", Alerts.LargePacketsLost, Verb.Open, Thing.Way)
    {
        Now = "is unreachable for large packets",
        Past = "was unreachable for large packets",
    });

    public static readonly Cause WatchStarved = Add(new("watch_starved", Alerts.WatchStarved, Verb.Look)
    {
        Now = "is delaying watch events",
        Past = "delayed watch events",
    });

    public static readonly Cause StaleLeader = Add(new("stale_leader", Alerts.StaleLeader, Verb.Stop, Thing.Member)
    {
        Now = "is a stale leader",
        Past = "was a stale leader",
        Explains = Specificity.Follows,
    });

    private const int GoodAgain = 3;

    private static readonly TimeSpan ReadsAreCounted = TimeSpan.FromSeconds(9);

    /// <summary>See <see cref="Verdicts.MemberProgress.WasLeaderless"/>.</summary>
    private static readonly TimeSpan PeersReconnect = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(500);

    /// <summary>The time that a long defragmentation, delete or compaction takes.</summary>
    private static readonly TimeSpan LongWork = TimeSpan.FromMinutes(2);

    public static IReadOnlyList<Cause> All => Rows;

    /// <summary>Returns the cause that matches the endpoint's state and evidence, or null if the state shows no problem.</summary>
    public static Cause? Of(EndpointVerdict endpoint, Round round)
    {
        // An endpoint that fails new connections because of its certificate, or the exporter's, is treated as having a TLS error.
        var state = endpoint.Probes.NewConnectionObjection is { Kind: GrpcFailureKind.Tls } ? EndpointState.TlsError : endpoint.State;
        return Rows.Find(row => row.Fits(state, endpoint.Stall) && row.IsProven?.Invoke(endpoint, round) != false);
    }

    /// <summary>Returns the severity of the alert for a state, or info if the state has no alert.</summary>
    /// <param name="isLed">Whether a quorum of the cluster agrees on a leader.</param>
    public static Severity LevelOf(EndpointState state, bool isLed) =>
        state == EndpointState.NoLeader && isLed ? CutFromPeers.Level
            : Rows.FindLast(row => row.State == state)?.Level ?? Severity.Info;

    /// <summary>Whether the member's hash differs from the other members' hashes. etcd itself may not have detected the mismatch.</summary>
    public static bool HasOtherData(EndpointVerdict endpoint, Round round) =>
        round.Data?.Differing.Contains(endpoint.Label) == true;

    /// <summary>Whether a write through the endpoint was delayed while the metrics of all members showed fast fsyncs.</summary>
    public static bool WaitsForNoDisk(EndpointVerdict endpoint, Round round) => round.Disks?.SawWriteWait(endpoint.Probes) == true;

    /// <summary>Whether the member responds to its peers, regardless of whether clients can reach it.</summary>
    private static bool LivesForPeers(EndpointVerdict endpoint, Round round) => round.Peers?.IsAlive(endpoint) == true;

    /// <summary>
    /// Whether the member has reported a leader, or served a request that needs one, since it last reported having none. A "leader changed"
    /// error does not count as having none: a member fails its pending reads with it when it learns of a new leader (etcd
    /// server/etcdserver/v3_server.go, leaderChangedNotifier).
    /// </summary>
    private static bool IsLedAgain(EndpointVerdict endpoint)
    {
        var sample = endpoint.Probes.Sample;
        var without = Last(endpoint).Where(last => last.Failure == FailureReason.NoLeader).Select(last => last.Ended)
            .Append(sample is { Status.HasLeader: false } ? sample.Received : TimeSpan.MinValue).Max();
        return (sample is { Status.HasLeader: true } && sample.Sent > without)
            || endpoint.Probes.Operations.Any(
                o => o is { Operation: ProbeOperation.Put or ProbeOperation.Get, Last: { Succeeded: true } last } && last.Sent > without);
    }

    /// <summary>Whether another member has applied more entries and reports no alarm.</summary>
    private static bool HasOldAlarm(EndpointVerdict endpoint, Round round) => endpoint.Probes.Status is { } own
        && round.View.Members.Any(other => other.Status.RaftAppliedIndex > own.RaftAppliedIndex && other.Status.Alarms.Count == 0);

    /// <summary>Whether the endpoint may front several members.</summary>
    private static bool IsShared(EndpointVerdict endpoint) => endpoint.Probes.Kind is EndpointKind.Gateway or EndpointKind.Proxy;

    private static Func<EndpointVerdict, Round, bool> Meets(params Obstacle[] obstacles) =>
        (endpoint, _) => Meets(endpoint, obstacles);

    private static bool Meets(EndpointVerdict endpoint, params Obstacle[] obstacles) =>
        Last(endpoint).Select(last => last.Obstacle).Append(endpoint.Probes.NewConnectionObjection?.Obstacle)
            .Any(met => met is { } obstacle && obstacles.Contains(obstacle));

    private static IEnumerable<ProbeResult> Last(EndpointVerdict endpoint) =>
        endpoint.Probes.Operations.Select(operation => operation.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);

    private static Cause Add(Cause row)
    {
        Rows.Add(row);
        return row;
    }
}
