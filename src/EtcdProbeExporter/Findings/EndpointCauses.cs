using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What can be wrong with one endpoint. Of the rows that fit its state the first one that is proven is the cause, so what is known exactly
/// stands before what is left. Pure.
/// </summary>
internal static class EndpointCauses
{
    private static readonly List<Cause> Rows = [];

    // Behind a proxy or a balancer are several members. What one of them does is not true of the address.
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

    // Its process answers its peers, and no client: whoever restarted it would change nothing.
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
        IsProven = static (endpoint, _) => Meets(endpoint, Obstacle.Wordless) && endpoint.Probes.Kind is null, // it has never answered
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

    // It serves no client before it has caught up with the others (etcd server/embed/serve.go waits for ReadyNotify).
    public static readonly Cause CannotJoin = Add(new("cannot_join", Alerts.EndpointDown, Verb.Repair, Thing.Network)
    {
        Now = "is running but cannot join the cluster",
        Past = "was running but could not join the cluster",
        Brief = "cannot join",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) => endpoint.CameFrom == EndpointState.Unreachable && endpoint.Probes.AcceptsConnections == true
            && round.Peers?.IsAlive(endpoint) is not null, // where it is cut off the others do not hear it either
    });

    public static readonly Cause SilentAddress = Add(CutFromClients with
    {
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) =>
            endpoint.Probes is { AcceptsConnections: false } or { AnswersLate: true } || LivesForPeers(endpoint, round)
            // It was ended and started, and is as silent as before: that was not its process, if nobody is there who could tell.
            || (endpoint.CameFrom == EndpointState.Unreachable && endpoint.Probes.AcceptsConnections == true && round.Peers is null),
    });

    // Whether its process hangs or the way to it is gone shows when another connection was tried, and the other members miss it or do not.
    public static readonly Cause Silent = Add(new("silent", Alerts.EndpointDown, Verb.Wait)
    {
        Now = "is unresponsive",
        Past = "was unresponsive",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) => endpoint.Probes.AcceptsConnections is null
            || (round.Peers is { } peers && peers.IsAlive(endpoint) is null && endpoint.Probes.LastMemberId is not null),
    });

    // No other member could miss it: only on its own node it shows whether it answers.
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

    // What the others have decided since has not reached it.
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

    // Heartbeats are small. What a tunnel takes of each packet, and nobody told the network card, is missing for entries.
    public static readonly Cause EntriesLost = Add(new("entries_lost", Alerts.EndpointWriteStalled, Verb.Repair, Thing.Network)
    {
        Now = "receives heartbeats but no entries from the leader",
        Past = "received heartbeats but no entries from the leader",
        Brief = "receiving no entries",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true, ReadsWait: true },
    });

    // What takes entries in may wait for a line of the log to get out, while heartbeats go their own way.
    public static readonly Cause LogUnread = Add(new("log_unread", Alerts.EndpointWriteStalled, Verb.Start, Thing.LogReader)
    {
        Now = "receives heartbeats but does not append entries",
        Past = "received heartbeats but did not append entries",
        Brief = "not appending entries",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true } sight && sight.Lasted >= ReadsAreCounted,
    });

    // A log to which nothing is written looks the same whether its disk hangs or nothing arrives.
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

    // Its own metrics would tell a defragmentation from a disk, and cannot be had: the time of a long one is waited.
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

    // It follows the leader and completes nothing in time: what is left is a disk that crawls.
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

    // All members apply the same entries, so it is no large request. Applying a change of members logs a line, and waits for that.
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

    // The state stays until each call that failed was made again, which is an interval later.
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

    // etcd counts a read that the leader does not answer after five seconds and more.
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

    // It is called slow until ten slots were good again.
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

    // Where slots are so short that they are lost before a call is late: a local read and the status wait for no log and no other member.
    public static readonly Cause SlowWay = Add(new("slow_way", Alerts.ProbeSlowWrites, Verb.Open, Thing.Way)
    {
        Now = "is slow, even for requests that do not use the disk",
        Past = "was slow, even for requests that did not use the disk",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => endpoint.Probes.IsWaySlow ?? new[] { ProbeOperation.GetLocal, ProbeOperation.Status }.All(
            operation => endpoint.Probes.Operation(operation)?.Slots.Any(slot => slot.End is SlotEnd.TimedOut or SlotEnd.Skipped) == true),
    });

    // Whoever takes a write, it waits for the disk of a leader that is slow.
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

    // What follows has no state of its own: the endpoint is in that of one that is well.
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

    // The leader renews the leases of all members (etcd server/lease/lessor.go: only the primary lessor does).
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

    /// <summary>A long defragmentation, delete or compaction takes so long.</summary>
    private static readonly TimeSpan LongWork = TimeSpan.FromMinutes(2);

    public static IReadOnlyList<Cause> All => Rows;

    /// <summary>What is wrong with an endpoint, by its state and what else is known of it; null: nothing that its state shows.</summary>
    public static Cause? Of(EndpointVerdict endpoint, Round round)
    {
        // Who lets no new client in because of its certificate, or ours, is told of as one whose TLS fails.
        var state = endpoint.Probes.NewConnectionObjection is { Kind: GrpcFailureKind.Tls } ? EndpointState.TlsError : endpoint.State;
        return Rows.Find(row => row.Fits(state, endpoint.Stall) && row.IsProven?.Invoke(endpoint, round) != false);
    }

    /// <summary>How bad a state is: as bad as its alert; info where there is none.</summary>
    /// <param name="isLed">A quorum of the cluster names a leader.</param>
    public static Severity LevelOf(EndpointState state, bool isLed) =>
        state == EndpointState.NoLeader && isLed ? CutFromPeers.Level
            : Rows.FindLast(row => row.State == state)?.Level ?? Severity.Info;

    /// <summary>By the hashes of all members; etcd itself may not have noticed.</summary>
    public static bool HasOtherData(EndpointVerdict endpoint, Round round) =>
        round.Data?.Differing.Contains(endpoint.Label) == true;

    /// <summary>Its writes wait, by the metrics of all members not for a disk.</summary>
    public static bool WaitsForNoDisk(EndpointVerdict endpoint, Round round) => round.Disks?.SawWriteWait(endpoint.Probes) == true;

    /// <summary>Its process answers the other members, whatever clients meet.</summary>
    private static bool LivesForPeers(EndpointVerdict endpoint, Round round) => round.Peers?.IsAlive(endpoint) == true;

    /// <summary>
    /// It has named a leader, or served a call that needs one, since it last said that it has none. "leader changed" does not say so: with
    /// that a member ends its reads when it learns of a new one (etcd server/etcdserver/v3_server.go, leaderChangedNotifier).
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

    /// <summary>Another member has applied more, and shows no alarm.</summary>
    private static bool HasOldAlarm(EndpointVerdict endpoint, Round round) => endpoint.Probes.Status is { } own
        && round.View.Members.Any(other => other.Status.RaftAppliedIndex > own.RaftAppliedIndex && other.Status.Alarms.Count == 0);

    /// <summary>Several members may be behind it.</summary>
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
