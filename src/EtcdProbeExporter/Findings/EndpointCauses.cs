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
        Now = "lets a part of its calls hang, so one of the members behind it does not answer",
        Past = "let a part of its calls hang, so one of the members behind it did not answer",
        Brief = "lets a part of its calls hang",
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
        Now = "cannot be looked up, no name server answers the exporter",
        Past = "could not be looked up, no name server answered the exporter",
        Brief = "cannot be looked up",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = Meets(Obstacle.NameServerSilent),
    });

    public static readonly Cause NameUnknown = Add(new("name_unknown", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "has a name without an address",
        Past = "had a name without an address",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = Meets(Obstacle.NameUnknown),
    });

    // Its process answers its peers, and no client: whoever restarted it would change nothing.
    public static readonly Cause CutFromClients = Add(new("cut_from_clients", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "cannot be reached by clients",
        Past = "could not be reached by clients",
        State = EndpointState.Unreachable,
        IsProven = LivesForPeers,
    });

    public static readonly Cause Removed = Add(new("removed", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "was removed from the cluster and is still probed",
        Past = "was removed from the cluster and was still probed",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = static (endpoint, round) => endpoint is { Probes.LastMemberId: { } id, CameFrom: not EndpointState.Foreign }
            && round.View is { MemberList: { Count: > 0 } list } && list.All(member => member.Id != id),
    });

    public static readonly Cause WrongScheme = Add(new("wrong_scheme", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "is asked with http where it wants https, or the other way round",
        Past = "was asked with http where it wanted https, or the other way round",
        Brief = "is asked with http where it wants https",
        State = EndpointState.Unreachable,
        IsOurs = true,
        IsProven = static (endpoint, _) => Meets(endpoint, Obstacle.Wordless) && endpoint.Probes.Kind is null, // it has never answered
    });

    public static readonly Cause NoBackend = Add(new("no_backend", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "is a proxy or balancer with no member behind it",
        Past = "was a proxy or balancer with no member behind it",
        State = EndpointState.Unreachable,
        IsProven = static (endpoint, _) =>
            Meets(endpoint, Obstacle.NoBackend) || (Meets(endpoint, Obstacle.Wordless) && endpoint.Probes.Kind != EndpointKind.Member),
    });

    public static readonly Cause Down = Add(new("down", Alerts.EndpointDown, Verb.Start, Thing.Member)
    {
        Now = "is down",
        Past = "was down",
        State = EndpointState.Unreachable,
        IsProven = Meets(Obstacle.Refused),
    });

    public static readonly Cause ClosedToNewClients = Add(new("closed_to_new_clients", Alerts.EndpointDown, Verb.Open, Thing.Way)
    {
        Now = "lets no new client in",
        Past = "let no new client in",
        State = EndpointState.Unreachable,
        IsProven = static (endpoint, _) => endpoint.Probes.NewConnectionObjection is { Kind: not GrpcFailureKind.Tls },
    });

    public static readonly Cause Unanswered = Add(CutFromClients with { IsProven = Meets(Obstacle.Unanswered) });

    public static readonly Cause Unreachable = Add(new("unreachable", Alerts.EndpointDown, Verb.Start, Thing.Member)
    {
        Now = "is down or cannot be reached",
        Past = "was down or could not be reached",
        State = EndpointState.Unreachable,
    });

    // It serves no client before it has caught up with the others (etcd server/embed/serve.go waits for ReadyNotify).
    public static readonly Cause CannotJoin = Add(new("cannot_join", Alerts.EndpointDown, Verb.Repair, Thing.Network)
    {
        Now = "runs and cannot join the other members",
        Past = "ran and could not join the other members",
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
        Now = "does not answer",
        Past = "did not answer",
        State = EndpointState.Unresponsive,
        IsProven = static (endpoint, round) => endpoint.Probes.AcceptsConnections is null
            || (round.Peers is { } peers && peers.IsAlive(endpoint) is null && endpoint.Probes.LastMemberId is not null),
    });

    // No other member could miss it: only on its own node it shows whether it answers.
    public static readonly Cause SilentAlone = Add(new("silent_alone", Alerts.EndpointDown, Verb.Restart, Thing.Member)
    {
        Now = "does not answer",
        Past = "did not answer",
        State = EndpointState.Unresponsive,
        IsProven = static (_, round) => round.View.Voters?.Count == 1,
    });

    public static readonly Cause Frozen = Add(new("frozen", Alerts.EndpointDown, Verb.Restart, Thing.Member)
    {
        Now = "does not answer, its process is stopped or hangs",
        Past = "did not answer, its process was stopped or hung",
        Brief = "does not answer",
        State = EndpointState.Unresponsive,
    });

    public static readonly Cause SchemeRefused = Add(WrongScheme with
    {
        State = EndpointState.TlsError,
        IsProven = Meets(Obstacle.NeedsTls, Obstacle.NeedsPlainText),
    });

    public static readonly Cause NoTlsThere = Add(new("not_etcd", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "is no client port of etcd",
        Past = "was no client port of etcd",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.NotEtcd),
    });

    public static readonly Cause NoCertificate = Add(new("no_client_certificate", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "asks for a client certificate, and the exporter has none",
        Past = "asked for a client certificate, and the exporter had none",
        Brief = "asks for a client certificate",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.NoClientCertificate),
    });

    public static readonly Cause OwnCertificateExpired = Add(new(
        "client_certificate_expired", Alerts.EndpointDown, Verb.Renew, Thing.ClientCertificate)
    {
        Now = "refuses the exporter, whose client certificate has expired",
        Past = "refused the exporter, whose client certificate had expired",
        Brief = "refuses the exporter",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.ClientCertificateExpired),
    });

    public static readonly Cause OwnCertificateRefused = Add(new(
        "client_certificate_refused", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "refuses the exporter's client certificate",
        Past = "refused the exporter's client certificate",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.ClientCertificateRefused),
    });

    public static readonly Cause CertificateExpired = Add(new("certificate_expired", Alerts.EndpointDown, Verb.Renew, Thing.Certificate)
    {
        Now = "shows a certificate that has expired",
        Past = "showed a certificate that had expired",
        State = EndpointState.TlsError,
        IsProven = Meets(Obstacle.CertificateExpired),
    });

    public static readonly Cause CertificateOfAnotherName = Add(new(
        "certificate_of_another_name", Alerts.EndpointDown, Verb.Correct, Thing.Configuration)
    {
        Now = "shows a certificate for another name",
        Past = "showed a certificate for another name",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.CertificateOfAnotherName),
    });

    public static readonly Cause CertificateUntrusted = Add(new(
        "certificate_untrusted", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "shows a certificate of a CA that the exporter does not know",
        Past = "showed a certificate of a CA that the exporter did not know",
        State = EndpointState.TlsError,
        IsOurs = true,
        IsProven = Meets(Obstacle.CertificateUntrusted),
    });

    public static readonly Cause TlsFails = Add(new("tls_error", Alerts.EndpointDown, Verb.Look)
    {
        Now = "cannot be probed, the TLS handshake fails",
        Past = "could not be probed, the TLS handshake failed",
        Brief = "cannot be probed",
        State = EndpointState.TlsError,
    });

    public static readonly Cause NoUser = Add(new("no_user", Alerts.EndpointDown, Verb.Correct, Thing.Credentials)
    {
        Now = "asks for a user, and the exporter has none",
        Past = "asked for a user, and the exporter had none",
        Brief = "asks for a user",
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
        Now = "has not heard that an alarm is over, so its disk hangs or it is cut off from the other members",
        Past = "had not heard that an alarm was over, so its disk hung or it was cut off from the other members",
        Brief = "has not heard that an alarm is over",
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
        Now = "has other data than the other members",
        Past = "had other data than the other members",
        State = EndpointState.Corrupt,
        StopsWrites = true,
        IsProven = HasOtherData,
    });

    public static readonly Cause AlarmOnly = Add(new("data_agree", Alerts.AlarmCorrupt, Verb.Disarm, Thing.Alarm)
    {
        Now = "is under an alarm for different data, and the data of all members agree",
        Past = "was under an alarm for different data, and the data of all members agreed",
        Brief = "is under an alarm for different data",
        State = EndpointState.Corrupt,
        StopsWrites = true,
        IsProven = static (_, round) => round.Data is { AreSame: true, Members: var compared } && compared == round.View.Voters?.Count,
    });

    public static readonly Cause OnlyMember = Add(AlarmOnly with
    {
        Name = "only_member",
        Now = "is under an alarm for different data, and there is no other member",
        Past = "was under an alarm for different data, and there was no other member",
        Brief = "is under an alarm for different data",
        IsProven = static (_, round) => round.View.Voters?.Count == 1,
    });

    public static readonly Cause DataDiffer = Add(new("corrupt", Alerts.AlarmCorrupt, Verb.Look)
    {
        Now = "is under an alarm because its data differ",
        Past = "was under an alarm because its data differed",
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
        Now = "hears the leader and gets no entries from it",
        Past = "heard the leader and got no entries from it",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true, ReadsWait: true },
    });

    // What takes entries in may wait for a line of the log to get out, while heartbeats go their own way.
    public static readonly Cause LogUnread = Add(new("log_unread", Alerts.EndpointWriteStalled, Verb.Start, Thing.LogReader)
    {
        Now = "hears the leader and takes no entries in",
        Past = "heard the leader and took no entries in",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { AnswersLeader: true } sight && sight.Lasted >= ReadsAreCounted,
    });

    // A log to which nothing is written looks the same whether its disk hangs or nothing arrives.
    public static readonly Cause LogStands = Add(new("log_stands", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "writes nothing to its log",
        Past = "wrote nothing to its log",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Unclear],
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { } sight
            && (sight.AnswersLeader || (sight.IsOpen && endpoint.Stall == StallSite.Log)),
    });

    public static readonly Cause DiskHangs = Add(new("disk_hangs", Alerts.EndpointWriteStalled, Verb.Stop, Thing.Member)
    {
        Now = "cannot write to its disk",
        Past = "could not write to its disk",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Log, StallSite.Disk],
    });

    public static readonly Cause DatabaseHangs = Add(new("database_hangs", Alerts.EndpointWriteStalled, Verb.Stop, Thing.Member)
    {
        Now = "cannot write its database",
        Past = "could not write its database",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Database],
    });

    // Its own metrics would tell a defragmentation from a disk, and cannot be had: the time of a long one is waited.
    public static readonly Cause BackendHangsForLong = Add(DatabaseHangs with
    {
        Now = "hangs in its database or disk",
        Past = "hung in its database or disk",
        Sites = [StallSite.Backend],
        IsProven = static (endpoint, _) => endpoint.Lasted >= LongWork,
    });

    public static readonly Cause BackendHangs = Add(new("backend_hangs", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "hangs in its database or disk",
        Past = "hung in its database or disk",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Backend],
    });

    public static readonly Cause Rejoins = Add(new("rejoins", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "has a leader again and completes no writes yet",
        Past = "had a leader again and completed no writes yet",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = static (endpoint, round) =>
            endpoint.CameFrom == EndpointState.NoLeader && endpoint.Lasted < PeersReconnect && round.Probes.Writable == true,
    });

    public static readonly Cause PeersCrawl = Add(new("slow_peers", Alerts.EndpointWriteStalled, Verb.Repair, Thing.Network)
    {
        Now = "completes no writes in time though no disk is slow",
        Past = "completed no writes in time though no disk was slow",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = WaitsForNoDisk,
    });

    // It follows the leader and completes nothing in time: what is left is a disk that crawls.
    public static readonly Cause Crawls = Add(new("crawls", Alerts.EndpointWriteStalled, Verb.Relieve, Thing.Disk)
    {
        Now = "completes no writes in time",
        Past = "completed no writes in time",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
        IsProven = static (endpoint, round) => !IsShared(endpoint) && endpoint.Probes.Status?.HasLeader == true
            && round.View.HasLeader == true && round.Probes.Writable == true,
    });

    public static readonly Cause WritesHang = Add(new("writes_hang", Alerts.EndpointWriteStalled, Verb.Look)
    {
        Now = "completes no writes",
        Past = "completed no writes",
        State = EndpointState.WriteStalled,
        Sites = [StallSite.Unclear],
        Explains = Specificity.Vague,
    });

    // All members apply the same entries, so it is no large request. Applying a change of members logs a line, and waits for that.
    public static readonly Cause ApplyHangs = Add(new("apply_hangs", Alerts.EndpointWriteStalled, Verb.Start, Thing.LogReader)
    {
        Now = "has not applied for minutes what other members have",
        Past = "did not apply for minutes what other members had",
        State = EndpointState.ApplyStalled,
        IsProven = static (endpoint, round) => endpoint.Lasted >= LongWork
            && round.View.Members.Any(other => other.Status.RaftAppliedIndex > endpoint.Probes.Status?.RaftAppliedIndex)
            && !StallWords.AllApplyNothing(round),
    });

    public static readonly Cause AppliesNothing = Add(new("applies_nothing", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "persists changes but does not apply them",
        Past = "persisted changes but did not apply them",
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
        Now = "lost calls while it waited for a leader, and has one now",
        Past = "lost calls while it waited for a leader",
        Brief = "lost calls while it waited for a leader",
        State = EndpointState.NoLeader,
        Explains = Specificity.Follows,
        IsProven = static (endpoint, round) => round.View.HasLeader == true && IsLedAgain(endpoint),
    });

    public static readonly Cause CutFromPeers = Add(new("cut_from_peers", Alerts.EndpointDown, Verb.Repair, Thing.Network)
    {
        Now = "sees no leader",
        Past = "saw no leader",
        State = EndpointState.NoLeader,
        Explains = Specificity.Vague,
        IsProven = static (_, round) => round.View.HasLeader == true,
    });

    public static readonly Cause Leaderless = Add(new("no_leader", Alerts.NoLeader, Verb.Repair, Thing.Network)
    {
        Now = "sees no leader",
        Past = "saw no leader",
        State = EndpointState.NoLeader,
        Explains = Specificity.Follows,
        StopsWrites = true,
    });

    public static readonly Cause ReadsWait = Add(new("reads_wait", Alerts.EndpointReadStalled, Verb.Repair, Thing.Network)
    {
        Now = "gets no answer from the leader to its reads",
        Past = "got no answer from the leader to its reads",
        State = EndpointState.ReadStalled,
        IsProven = static (endpoint, _) => endpoint.Probes.Storage?.ReadsWait == true,
    });

    // etcd counts a read that the leader does not answer after five seconds and more.
    public static readonly Cause ReadsStand = Add(new("reads_stand", Alerts.EndpointReadStalled, Verb.Wait)
    {
        Now = "answers no linearizable reads",
        Past = "answered no linearizable reads",
        State = EndpointState.ReadStalled,
        IsProven = static (endpoint, _) => endpoint.Probes.Storage is { Objection: null } sight && sight.Lasted < ReadsAreCounted,
    });

    public static readonly Cause ReadsHang = Add(new("reads_hang", Alerts.EndpointReadStalled, Verb.Start, Thing.LogReader)
    {
        Now = "answers no linearizable reads",
        Past = "answered no linearizable reads",
        State = EndpointState.ReadStalled,
    });

    // It is called slow until ten slots were good again.
    public static readonly Cause SlowNoMore = Add(new("slow_no_more", Alerts.ProbeSlowWrites, Verb.Wait)
    {
        Now = "was slow and is served in time again",
        Past = "was slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => endpoint.Probes.Operations.All(
            operation => operation.InFlight < Soon && operation.Slots.TakeLast(GoodAgain).All(slot => slot.End == SlotEnd.Succeeded)),
    });

    public static readonly Cause PartIsSlow = Add(new("part_slow", Alerts.ProbeSlowWrites, Verb.Look)
    {
        Now = "is slow, or one of the members behind it is",
        Past = "was slow, or one of the members behind it was",
        Brief = "is slow",
        State = EndpointState.Slow,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => IsShared(endpoint),
    });

    // Where slots are so short that they are lost before a call is late: a local read and the status wait for no log and no other member.
    public static readonly Cause SlowWay = Add(new("slow_way", Alerts.ProbeSlowWrites, Verb.Open, Thing.Way)
    {
        Now = "is slow, also where no disk is needed",
        Past = "was slow, also where no disk was needed",
        Brief = "is slow",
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
        Brief = "is slow",
        State = EndpointState.Slow,
        Explains = Specificity.Follows,
        IsProven = static (endpoint, round) => round.View.Leader?.Endpoint is { } leader && leader != endpoint.Label
            && round.Endpoint(leader)?.State is EndpointState.Slow or EndpointState.WriteStalled,
    });

    public static readonly Cause SlowPeers = Add(new("slow_peers", Alerts.ProbeSlowWrites, Verb.Repair, Thing.Network)
    {
        Now = "is slow though no disk is",
        Past = "was slow though no disk was",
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
        Now = "delivers no watch events",
        Past = "delivered no watch events",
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
        Now = "is not judged yet",
        Past = "was not judged yet",
        State = EndpointState.Unknown,
        Explains = Specificity.Vague,
        IsProven = static (endpoint, _) => !endpoint.Probes.RoundDone,
    });

    public static readonly Cause Unclear = Add(new("unknown", Alerts.EndpointDown, Verb.Look)
    {
        Now = "cannot be judged",
        Past = "could not be judged",
        State = EndpointState.Unknown,
        Explains = Specificity.Vague,
    });

    // What follows has no state of its own: the endpoint is in that of one that is well.
    public static readonly Cause ComesAndGoes = Add(new("comes_and_goes", Alerts.EndpointDown, Verb.Look)
    {
        Now = "comes and goes",
        Past = "came and went",
    });

    public static readonly Cause DataDifferSilently = Add(OwnDataDiffer with
    {
        Alert = Alerts.ConsistencyViolation,
        State = null,
        StopsWrites = false,
    });

    public static readonly Cause LeasesNotRenewed = Add(new("not_renewed", Alerts.LeaseNotRenewed, Verb.Repair, Thing.Network)
    {
        Now = "renews no leases",
        Past = "renewed no leases",
    });

    // The leader renews the leases of all members (etcd server/lease/lessor.go: only the primary lessor does).
    public static readonly Cause LeasesWaitForLeader = Add(new("leader_hangs", Alerts.LeaseNotRenewed, Verb.Wait)
    {
        Now = "renews no leases while the leader hangs",
        Past = "renewed no leases while the leader hung",
        Explains = Specificity.Follows,
    });

    public static readonly Cause LeaseEndedEarly = Add(new("ended_early", Alerts.LeaseEndsWrongly, Verb.Look)
    {
        Now = "let a lease end before its time",
        Past = "let a lease end before its time",
    });

    public static readonly Cause LeaseNeverEnds = Add(new("never_ends", Alerts.LeaseEndsWrongly, Verb.Look)
    {
        Now = "does not end a lease that nobody keeps",
        Past = "did not end a lease that nobody kept",
    });

    public static readonly Cause LargePacketsLost = Add(new("large_packets_lost", Alerts.LargePacketsLost, Verb.Open, Thing.Way)
    {
        Now = "is out of reach of large packets",
        Past = "was out of reach of large packets",
    });

    public static readonly Cause WatchStarved = Add(new("watch_starved", Alerts.WatchStarved, Verb.Look)
    {
        Now = "keeps watches waiting",
        Past = "kept watches waiting",
    });

    public static readonly Cause StaleLeader = Add(new("stale_leader", Alerts.StaleLeader, Verb.Stop, Thing.Member)
    {
        Now = "takes itself for the leader",
        Past = "took itself for the leader",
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
