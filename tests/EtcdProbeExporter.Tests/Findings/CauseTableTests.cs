using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the invariants of the cause definitions, and that the evidence selects the right cause.</summary>
public sealed class CauseTableTests
{
    private static readonly ProbeOperation[] All =
        [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    internal static IEnumerable<Cause> Rows => EndpointCauses.All.Concat(ClusterCauses.All)
        .Concat(typeof(Conditions).GetFields().Select(condition => (Cause)condition.GetValue(null)!));

    /// <summary>The text comes from the runbook and the action from the definition, and they must agree.</summary>
    [Fact]
    public void Each_sentence_begins_with_the_verb_of_its_row() => Rows.Should().AllSatisfy(row =>
    {
        row.Advice.Should().NotBeEmpty();
        if (row.Verb != Verb.Look)
        {
            // The verbs are public JSON values. For two of them, the runbooks use the standard term instead.
            var verb = row.Verb switch { Verb.Open => "Restore", Verb.Relieve => "Reduce", var other => other.ToString() };
            row.Advice.Should().StartWith(verb, row.Name);
        }
    });

    [Fact]
    public void Every_case_of_a_runbook_is_one_that_is_known()
    {
        var known = Rows.Select(row => row.Name).Concat(EnumLabels.All<EndpointState>().Select(state => state.Label()))
            .Concat(EnumLabels.All<StallSite>().Select(site => site.Label()))
            .Concat(["cluster", "otherwise", "not_probed", "learner_not_probed", "foreign_cluster", "behind"]).ToHashSet();

        Alerts.All.Select(alert => alert.Name).Distinct().SelectMany(name => DoNow.Of(name).Cases).SelectMany(advice => advice.When)
            .Where(one => !known.Contains(one)).Should().BeEmpty();
    }

    [Fact]
    public void Every_state_in_which_something_is_wrong_has_a_row_that_nothing_has_to_prove()
    {
        var report = Reported.Healthy();
        foreach (var state in EnumLabels.All<EndpointState>().Where(state => !StateTraits.Of(state).IsWell))
        {
            var sites = EnumLabels.All<StallSite>().Where(site => site.State() == state).Cast<StallSite?>().DefaultIfEmpty(null);
            foreach (var site in sites)
            {
                EndpointCauses.Of(report.Endpoints[0] with { State = state, Stall = site }, report).Should().NotBeNull($"{state} {site}");
            }
        }
    }

    [Theory]
    [InlineData(FailureReason.Dns, Obstacle.NameServerSilent, "name_server_silent", "repair names")]
    [InlineData(FailureReason.Dns, Obstacle.NameUnknown, "name_unknown", "correct configuration")]
    [InlineData(FailureReason.Connect, Obstacle.Refused, "down", "start member")]
    [InlineData(FailureReason.Connect, Obstacle.Unanswered, "cut_from_clients", "open way")]
    [InlineData(FailureReason.Unavailable, Obstacle.NoBackend, "no_backend", "open way")]
    [InlineData(FailureReason.Unavailable, Obstacle.Wordless, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, Obstacle.NeedsTls, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, Obstacle.NeedsPlainText, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, Obstacle.NoClientCertificate, "no_client_certificate", "correct credentials")]
    [InlineData(FailureReason.Tls, Obstacle.ClientCertificateExpired, "client_certificate_expired", "renew client_certificate")]
    [InlineData(FailureReason.Tls, Obstacle.ClientCertificateRefused, "client_certificate_refused", "correct credentials")]
    [InlineData(FailureReason.Tls, Obstacle.CertificateExpired, "certificate_expired", "renew certificate")]
    [InlineData(FailureReason.Tls, Obstacle.CertificateOfAnotherName, "certificate_of_another_name", "correct configuration")]
    [InlineData(FailureReason.Tls, Obstacle.CertificateUntrusted, "certificate_untrusted", "correct credentials")]
    [InlineData(FailureReason.Tls, null, "tls_error", "look ")]
    [InlineData(FailureReason.Protocol, Obstacle.NotEtcd, "not_etcd", "correct configuration")]
    internal void The_first_step_goes_by_the_reason(FailureReason reason, Obstacle? obstacle, string cause, string step)
    {
        var status = Diagnosis.Of(With(Failing(reason, obstacle)));

        (status.FirstStep!.Cause.Name, Step(status)).Should().Be((cause, step));
        status.Findings.Single(f => f.Endpoint == "m1:2379" && f.IsFault).DoNow.Should().Be(status.FirstStep.Text);
    }

    [Theory]
    [InlineData(EndpointState.Healthy, "removed")]
    [InlineData(EndpointState.Foreign, "down")]
    internal void A_member_of_another_cluster_was_not_removed_from_this_one(EndpointState before, string cause)
    {
        var probes = Failing(FailureReason.Connect, Obstacle.Refused) with { LastMemberId = 99 };

        EndpointCauses.Of(new(probes, EndpointState.Unreachable) { CameFrom = before }, Reported.Healthy())!.Name.Should().Be(cause);
    }

    /// <summary>The kernel still accepts connections for a hung process. A machine that is down accepts none.</summary>
    [Theory]
    [InlineData(true, "frozen", "restart member")]
    [InlineData(false, "cut_from_clients", "open way")]
    [InlineData(null, "silent", "wait ")]
    public void A_silent_member_is_restarted_only_once_it_is_known_to_hang(bool? accepts, string cause, string step)
    {
        var status = Diagnosis.Of(With(Failing(FailureReason.Timeout, null) with { AcceptsConnections = accepts }));

        (status.FirstStep!.Cause.Name, Step(status)).Should().Be((cause, step));
    }

    /// <summary>The member's last get failed at second 0, and the other members have a leader.</summary>
    [Theory]
    [InlineData(FailureReason.LeaderChanged, 3, -1, -1, "leader_changed")]
    [InlineData(FailureReason.LeaderChanged, 0, 1, -1, "cut_from_peers")]
    [InlineData(FailureReason.NoLeader, 3, 1, -1, "leader_changed")]
    [InlineData(FailureReason.NoLeader, 3, -1, -1, "cut_from_peers")]
    [InlineData(FailureReason.NoLeader, 0, 1, 2, "leader_changed")]
    [InlineData(FailureReason.NoLeader, 0, 2, 1, "cut_from_peers")]
    internal void A_member_that_has_a_leader_again_is_not_cut_off(FailureReason get, ulong names, int askedAt, int putAt, string cause)
    {
        var member = Reported.Endpoint(1, Told.Status(1, names), 3, (ProbeOperation.Get, get, "test error"));
        var (put, asked) = (member.Operations[0], TimeSpan.FromSeconds(askedAt));
        member = member with
        {
            Sample = member.Sample! with { Sent = asked, Received = asked },
            Operations = [put with { Last = put.Last!.Value with { Sent = TimeSpan.FromSeconds(putAt) } }, .. member.Operations.Skip(1)],
        };
        var round = Reported.Cluster(
            [member, Reported.Endpoint(2, Told.Status(2, 3)), Reported.Endpoint(3, Told.Status(3, 3))],
            verdicts: (1, EndpointState.NoLeader, null));

        Diagnosis.Of(round).Findings.Single(f => f.Endpoint == "m1:2379" && f.IsFault).Cause!.Name.Should().Be(cause);
    }

    [Fact]
    public void No_member_is_to_be_ended_without_which_the_cluster_takes_no_writes()
    {
        var frozen = Failing(FailureReason.Timeout, null) with { AcceptsConnections = true };
        var down = Failing(FailureReason.Connect, Obstacle.Refused, 2);

        // Writes are acknowledged although only one member visibly participates, so the unresponsive member must also participate.
        var status = Diagnosis.Of(Reported.Cluster([frozen, down, Reported.Endpoint(3, Told.Status(3, 3))]));

        Step(status).Should().Be("start member");
        status.FirstStep!.Endpoint.Should().Be("m2:2379");
        status.Findings.Single(f => f.Endpoint == "m1:2379").DoNow.Should().StartWith("Restore connectivity to m1:2379");
    }

    /// <summary>Writes succeed, so one of the two members participates. It cannot be the one that sends no traffic to the leader.</summary>
    [Fact]
    public void Of_two_silent_members_the_one_that_its_peers_miss_is_restarted()
    {
        var frozen = Failing(FailureReason.Timeout, null) with { AcceptsConnections = true };
        var cut = Failing(FailureReason.Connect, Obstacle.Unanswered, 3);

        var round = Diagnosis.Of(Reported.Cluster([frozen, Reported.Endpoint(2, Told.Status(2, 2)), cut]) with { Peers = Hearing(2, 0) });

        (Step(round), round.FirstStep!.Endpoint).Should().Be(("restart member", "m1:2379"));
    }

    /// <summary>The member's backend is stalled, but it still persists entries and counts toward quorum.</summary>
    [Fact]
    public void One_that_hangs_and_still_counts_is_left_alone_until_another_is_back()
    {
        var hung = Reported.Endpoint(1, Told.Status(1, 3), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error"));
        var status = Diagnosis.Of(Reported.Cluster(
            [hung, Failing(FailureReason.Connect, Obstacle.Refused, 2), Reported.Endpoint(3, Told.Status(3, 3))],
            verdicts: (1, EndpointState.WriteStalled, StallSite.Database)));

        Step(status).Should().Be("start member");
        status.Findings.Single(f => f.Endpoint == "m1:2379").Step!.Verb.Should().Be(Verb.Wait);
        status.Findings.Single(f => f.Endpoint == "m1:2379").DoNow.Should().StartWith("Leave member m1");
    }

    /// <summary>The peers receive traffic from the member, so a restart would not help.</summary>
    [Theory]
    [InlineData(FailureReason.Timeout, null)]
    [InlineData(FailureReason.Connect, Obstacle.Refused)]
    [InlineData(FailureReason.Unavailable, Obstacle.Wordless)]
    internal void A_member_that_its_peers_hear_is_not_restarted(FailureReason reason, Obstacle? obstacle)
    {
        var round = With(Failing(reason, obstacle) with { AcceptsConnections = true });

        CauseAndStep(round with { Peers = Hearing(2, 300) }).Should().Be(("cut_from_clients", "open way"));
        CauseAndStep(round with { Peers = Hearing(2, 0) }).Cause.Should().NotBe("cut_from_clients");
    }

    /// <summary>The member may be healthy, so no restart is recommended until its peer traffic is known to have stopped.</summary>
    [Theory]
    [InlineData(1, 0, "silent", "wait ")]
    [InlineData(2, 0, "frozen", "restart member")]
    public void A_silent_member_is_restarted_when_the_others_miss_it(int seconds, double more, string cause, string step) =>
        CauseAndStep(With(Failing(FailureReason.Timeout, null) with { AcceptsConnections = true }) with { Peers = Hearing(seconds, more) })
            .Should().Be((cause, step));

    /// <summary>The member was just started and is waiting for data from its peers.</summary>
    [Theory]
    [InlineData(300)]
    [InlineData(0)]
    public void A_member_that_runs_and_cannot_join_is_not_restarted_again(double heard)
    {
        var round = With(Failing(FailureReason.Timeout, null) with { AcceptsConnections = true });

        CauseAndStep(round with
        {
            Endpoints = [round.Endpoints[0] with { CameFrom = EndpointState.Unreachable }, .. round.Endpoints.Skip(1)],
            Peers = Hearing(2, heard),
        }).Should().Be(("cannot_join", "repair network"));
        CauseAndStep(round with
        {
            Endpoints = [round.Endpoints[0] with { CameFrom = EndpointState.Unreachable }, .. round.Endpoints.Skip(1)],
            Peers = Hearing(1, 0),
        }).Should().Be(("silent", "wait "), "the peer traffic samples are not conclusive yet");
    }

    /// <summary>
    /// A single member has no peer traffic to check, so it must be checked on its own node. A restart that changes nothing shows that the
    /// process was not the cause.
    /// </summary>
    [Theory]
    [InlineData(EndpointState.Healthy, "silent_alone", "restart member")]
    [InlineData(EndpointState.Unreachable, "cut_from_clients", "open way")]
    internal void A_member_is_not_restarted_twice_for_the_same_silence(EndpointState before, string cause, string step)
    {
        var alone = Failing(FailureReason.Timeout, null) with { AcceptsConnections = true };
        var round = Reported.Cluster([alone], writable: false);
        var voter = new Voter(Told.List(1)[0], round.Endpoints[0], false);
        round = round with { View = round.View with { Voters = [voter] } };

        CauseAndStep(round with { Endpoints = [round.Endpoints[0] with { CameFrom = before }] }).Should().Be((cause, step));
    }

    /// <summary>Every write waits for the leader's disk, regardless of the order in which the endpoints became slow.</summary>
    [Fact]
    public void Of_slow_members_the_leader_is_seen_to_first()
    {
        var round = Diagnosis.Of(Reported.Cluster(
            [.. Enumerable.Range(1, 3).Select(i => LosingPuts(Reported.Endpoint(i, Told.Status((ulong)i, 3))))],
            verdicts: [(1, EndpointState.Slow, null), (3, EndpointState.Slow, null)]));

        Step(round).Should().Be("relieve disk");
        round.FirstStep!.Endpoint.Should().Be("m3:2379");
        round.Sentence.Should().StartWith("m3 is slow");

        static EndpointSnapshot LosingPuts(EndpointSnapshot endpoint) => endpoint with
        {
            Operations =
            [
                .. endpoint.Operations.Select(o => o.Operation == ProbeOperation.Put
                    ? o with { Slots = [new PastSlot(SlotEnd.TimedOut, TimeSpan.Zero)] }
                    : o),
            ],
        };
    }

    /// <summary>A partitioned member has not learned that the alarm was disarmed, so disarming it again would not help.</summary>
    [Theory]
    [InlineData(AlarmKind.Corrupt, EndpointState.Corrupt)]
    [InlineData(AlarmKind.NoSpace, EndpointState.NoSpace)]
    internal void An_alarm_that_only_one_member_still_shows_is_a_matter_of_its_network(AlarmKind alarm, EndpointState state)
    {
        var left = Told.Status(1, 3) with { Alarms = [new MemberAlarm(alarm, 1)], RaftAppliedIndex = 5 };
        var round = Diagnosis.Of(Reported.Cluster(
            [
                Reported.Endpoint(1, left),
                .. new[] { 2, 3 }.Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 3) with { RaftAppliedIndex = 9 })),
            ],
            verdicts: (1, state, null)));

        (round.FirstStep!.Cause.Name, Step(round)).Should().Be(("alarm_is_over", "stop member"));
    }

    /// <summary>A member that responds to heartbeats does not have a stalled disk.</summary>
    [Theory]
    [InlineData(3, 40, 0, "disk_hangs", "stop member")]
    [InlineData(3, 900, 0, "log_stands", "wait ")]
    [InlineData(11, 900, 0, "log_unread", "start log_reader")]
    [InlineData(11, 900, 1, "entries_lost", "repair network")]
    public void A_log_that_stands_is_a_disk_a_network_or_a_reader_by_the_members_own_metrics(
        int seconds, int sent, int slowReads, string cause, string step)
    {
        var first = new MemberReading(TimeSpan.FromSeconds(1), false, 7) { SentToPeers = [1000, 1000] };
        var sight = StorageSight.None.After(first);
        Cause(sight).Should().Be(("log_stands", "wait "));
        var second = first with { At = TimeSpan.FromSeconds(seconds), SentToPeers = [1040, 1000 + sent], SlowReads = slowReads };
        Cause(sight.After(second)).Should().Be((cause, step));

        static (string, string) Cause(StorageSight storage)
        {
            var hung = Reported.Endpoint(1, Told.Status(1, 3), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error")) with
            {
                Storage = storage,
            };
            var round = Diagnosis.Of(Reported.Cluster(
                [hung, .. new[] { 2, 3 }.Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 3)))],
                verdicts: (1, EndpointState.WriteStalled, StallSite.Log)));
            return (round.FirstStep!.Cause.Name, Step(round));
        }
    }

    /// <summary>
    /// etcd counts a read that gets no response from the leader only after logging it, so the count shows that log output is not blocked.
    /// </summary>
    [Theory]
    [InlineData(2, 7, "reads_stand", "wait ")]
    [InlineData(12, 7, "reads_hang", "start log_reader")]
    [InlineData(12, 8, "reads_wait", "repair network")]
    public void Reads_hang_for_want_of_a_leader_or_of_somebody_who_takes_the_log(int seconds, int slow, string cause, string step)
    {
        var first = new MemberReading(TimeSpan.FromSeconds(1), false, 7) { SlowReads = 7 };
        var sight = StorageSight.None.After(first).After(first with { At = TimeSpan.FromSeconds(1 + seconds), SlowReads = slow });
        var round = Diagnosis.Of(Reported.Cluster(
            [
                Reported.Endpoint(1, Told.Status(1, 3)) with { Storage = sight },
                .. new[] { 2, 3 }.Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 3))),
            ],
            verdicts: (1, EndpointState.ReadStalled, null)));

        (round.FirstStep!.Cause.Name, Step(round)).Should().Be((cause, step));
    }

    [Fact]
    public void Where_every_endpoint_refuses_us_nothing_is_said_of_the_cluster()
    {
        var all = Enumerable.Range(1, 3).Select(i => Failing(FailureReason.Unauthenticated, null, i)).ToList();

        var status = Diagnosis.Of(Reported.Cluster(all, writable: null, cluster: FailureReason.Unauthenticated));

        status.Sentence.Should().Be(
            "m1:2379 rejects the exporter's user. m2:2379 and m3:2379 have the same problem. "
            + "It is not known whether clients can write.");
        Step(status).Should().Be("correct credentials");
    }

    /// <summary>The member has a leader and the cluster is writable, so its writes must be waiting for its disk.</summary>
    [Fact]
    public void A_member_that_crawls_has_a_disk_to_relieve()
    {
        var slow = Reported.Endpoint(1, Told.Status(1, 2), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error"));

        var status = Diagnosis.Of(Reported.Cluster(
            [slow, Reported.Endpoint(2, Told.Status(2, 2)), Reported.Endpoint(3, Told.Status(3, 2))],
            verdicts: (1, EndpointState.WriteStalled, StallSite.Unclear)));

        (status.FirstStep!.Cause.Name, Step(status)).Should().Be(("crawls", "relieve disk"));
    }

    [Fact]
    public void An_alarm_about_the_data_of_the_only_member_is_disarmed() =>
        Step(Diagnosis.Of(Reported.Cluster(
            [Reported.Endpoint(1, Told.Status(1, 1), 1)], verdicts: (1, EndpointState.Corrupt, null)))).Should().Be("disarm alarm");

    /// <summary>The behavior of one member cannot be attributed to an endpoint that fronts several members.</summary>
    [Fact]
    public void Of_a_balancer_no_disk_is_accused()
    {
        var shared = Failing(FailureReason.Timeout, null) with { Kind = EndpointKind.Gateway };
        var report = Reported.Cluster([shared], writable: false, verdicts: (1, EndpointState.WriteStalled, StallSite.Unclear));

        var status = Diagnosis.Of(report);

        status.FirstStep!.Cause.Name.Should().Be("part_hangs");
        status.Findings.Select(f => f.Text).Should().ContainMatch("*times out on some requests (a member behind it*");
    }

    private static EndpointSnapshot Failing(FailureReason reason, Obstacle? obstacle, int number = 1)
    {
        var endpoint = Reported.Endpoint(number, null, 3, [.. All.Select(operation => (operation, reason, "test error"))]);
        return endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { Obstacle = obstacle } })],
        };
    }

    private static Round With(EndpointSnapshot first) =>
        Reported.Cluster([first, Reported.Endpoint(2, Told.Status(2, 2)), Reported.Endpoint(3, Told.Status(3, 2))]);

    private static (string Cause, string Step) CauseAndStep(Round round)
    {
        var told = Diagnosis.Of(round);
        return (told.FirstStep!.Cause.Name, Step(told));
    }

    /// <summary>Creates samples in which the leader received the given number of bytes from member 1 in the given time.</summary>
    private static PeerSight Hearing(double seconds, double more) => new(
    [
        new PeerReading(TimeSpan.FromSeconds(5), 2, 2, new Dictionary<ulong, double> { [1] = 100 }),
        new PeerReading(TimeSpan.FromSeconds(5 + seconds), 2, 2, new Dictionary<ulong, double> { [1] = 100 + more }),
    ]);

    private static string Step(Round status) =>
        $"{status.FirstStep!.Verb.Label()} {(status.FirstStep.Object == Thing.Nothing ? "" : status.FirstStep.Object.Label())}";
}
