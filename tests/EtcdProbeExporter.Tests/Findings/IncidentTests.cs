using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the cause, faults, impact and end of an incident.</summary>
public sealed class IncidentTests
{
    private readonly WatchedRounds _rounds = new();

    [Fact]
    public void A_hung_leader_is_one_incident_with_its_disk_as_the_cause()
    {
        _rounds.Watch(Reported.Healthy(), 3);
        _rounds.Write(5, FailureReason.Timeout);
        _rounds.Watch(Reported.HungLeader(), 30);
        var open = _rounds.Newest;

        open.Ended.Should().BeNull();
        open.Sentence.Should().Be(
            "m1 cannot write its WAL to disk. Writes through m1 have failed for 38 s. The cluster is still writable.");
        (open.Cause.Alert, open.Cause.Endpoint, open.Cause.Stall).Should().Be(("EtcdEndpointWriteStalled", "m1:2379", "log"));
        open.Faults.Select(f => f.Alert).Should().Equal("EtcdEndpointWriteStalled", "EtcdFaultToleranceExhausted", "EtcdStaleLeader");
        open.Level.Should().Be("critical");
        open.Began.Should().Be(Reported.Now.AddSeconds(-5), "the first request that timed out was sent then");

        _rounds.Watch(Reported.Healthy(), 10);
        _rounds.Newest.Ended.Should().BeNull("the ten-second recovery period has not elapsed");
        _rounds.Newest.Sentence.Should().StartWith("m1 could not write its WAL to disk.", "the fault has cleared");
        _rounds.Watch(Reported.Healthy());
        var over = _rounds.Newest;

        over.Ended.Should().Be(Reported.Now.AddSeconds(34));
        over.EndedBy.Should().Be("m1:2379 (m1) is healthy");
        over.Sentence.Should().Be(
            "m1 could not write its WAL to disk. Writes through m1 failed for 38 s. The cluster remained writable.");
        over.Cost.WritesFailed.Should().Be(1);
        over.Faults.Should().OnlyContain(f => f.Until == over.Ended);
        _rounds.History.Incidents.Should().HaveCount(1);
    }

    /// <summary>The endpoint state is healthy, so only the alert identifies the failure.</summary>
    [Theory]
    [InlineData("EtcdLeaseFailing", "m1 did not renew leases. m2 had the same problem. ")]
    [InlineData("EtcdLargePacketsLost", "m1 was unreachable for large packets. m2 had the same problem. ")]
    [InlineData("EtcdWatchStarved", "m1 delayed watch events. m2 had the same problem. ")]
    public void What_fails_beside_the_state_is_named(string alert, string sentence)
    {
        var faults = new[] { "m1", "m2" }.Select(member => new Fault
        {
            Alert = alert,
            Endpoint = member + ":2379",
            Member = member,
            Level = "warning",
            State = "healthy",
            Stall = null,
            Text = "",
            Since = Reported.Now,
            Until = Reported.Now.AddMinutes(1),
            Seconds = 60,
        });

        new Incident { Id = "", Cluster = "", Began = Reported.Now, Ended = Reported.Now.AddMinutes(2), Faults = [.. faults] }
            .Sentence.Should().StartWith(sentence);
    }

    [Fact]
    public void The_cause_is_corrected_when_what_showed_first_turns_out_to_follow()
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(WatchedRounds.Down(leader: 0), 2);
        _rounds.Newest.Cause.Alert.Should().Be("EtcdNoLeader", "no other fault is known yet");

        _rounds.Watch(WatchedRounds.Down(leader: 2, 1), 5);

        (_rounds.Newest.Cause.Endpoint, _rounds.Newest.Cause.State).Should().Be(("m1:2379", "unreachable"));
        _rounds.Texts.Should().Contain("the cluster has no leader (last leader: m1)").And.Contain("m2 is the leader at term 2");
    }

    [Fact]
    public void Two_members_down_is_a_cluster_that_nobody_can_write_to()
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(WatchedRounds.Down(leader: 3, 1), 4);
        _rounds.Watch(WatchedRounds.Down(leader: 0, 1, 2), 10);

        _rounds.Newest.Sentence.Should().StartWith("m1 is down. m2 has the same problem. Writes have failed on all endpoints for ");
        _rounds.Newest.Faults.Select(f => f.Alert).Should().Contain(["EtcdQuorumLost", "EtcdClusterWritesFailing"]);
    }

    /// <summary>
    /// The leader fails first. A pending write on the second member then times out, fails with the connection or returns an etcd error.
    /// </summary>
    [Theory]
    [InlineData(FailureReason.Timeout)]
    [InlineData(FailureReason.Unavailable)]
    [InlineData(FailureReason.LeaderChanged)]
    internal void The_second_member_to_go_is_not_the_first_because_its_writes_had_waited_for_the_leader(FailureReason reason)
    {
        _rounds.Watch(Reported.Healthy());
        var down = WatchedRounds.Down(leader: 0, 1, 2);
        _rounds.Watch(WatchedRounds.Down(leader: 0, 1));
        _rounds.Watch(down with
        {
            Endpoints = [.. down.Endpoints.Select((e, i) => i != 1 ? e : e with { Probes = WaitedFor(e.Probes) })],
        });

        _rounds.Newest.Cause.Endpoint.Should().Be("m1:2379");

        EndpointSnapshot WaitedFor(EndpointSnapshot probes) => probes with
        {
            Operations = [.. probes.Operations.Select(o => o.Operation != ProbeOperation.Put ? o : o with
            {
                Last = o.Last!.Value with { Failure = reason, Duration = TimeSpan.FromSeconds(5) },
            })],
        };
    }

    [Fact]
    public void A_fault_that_comes_and_goes_is_one_fault_of_one_incident()
    {
        for (var i = 0; i < 4; i++)
        {
            _rounds.Watch(Reported.Healthy(), 5);
            _rounds.Watch(WatchedRounds.Down(leader: 3, 1), 5);
        }

        _rounds.History.Incidents.Should().HaveCount(1);
        _rounds.Newest.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379").Which.Until.Should().BeNull();
    }

    /// <summary>First one member has no leader, then no member has one. That involves two alerts but is a single fault.</summary>
    [Fact]
    public void What_goes_from_one_alert_to_the_next_is_told_once()
    {
        var alone = WatchedRounds.Down(leader: 0).Endpoints.Take(1).Concat(WatchedRounds.Down(leader: 2).Endpoints.Skip(1));
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(Reported.Cluster([.. alone.Select(e => e.Probes)]), 3);
        _rounds.Newest.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379").Which.Alert.Should().Be("EtcdEndpointDown");

        _rounds.Watch(WatchedRounds.Down(leader: 0), 3);

        _rounds.Newest.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379").Which.Until.Should().BeNull();
    }

    [Fact]
    public void Members_that_share_a_name_are_told_apart_by_their_endpoints()
    {
        _rounds.Watch(NotNamed(Reported.Healthy()));
        _rounds.Watch(NotNamed(WatchedRounds.Down(leader: 3, 1)), 3);

        _rounds.Newest.Sentence.Should().StartWith("m1:2379 is down. Writes through m1:2379 ");
        _rounds.Newest.Faults.Select(f => f.Text).Should().ContainMatch("*Unavailable: m1:2379 (down)");
        _rounds.Texts.Should().ContainMatch("m3:2379 is the leader at term * (previous leader: m1:2379)");

        // etcd gives this name to members that are started without --name.
        static Round NotNamed(Round report) => Reported.Cluster([.. report.Endpoints.Select(e => e.Probes with
        {
            Members = e.Probes.Members?.Select(m => m with { Name = "default" }).ToList(),
        })]);
    }

    [Fact]
    public void However_much_happens_little_is_kept()
    {
        for (var i = 0; i < 300; i++)
        {
            _rounds.Watch(Reported.Healthy(), i % 10 == 0 ? 12 : 1);
            _rounds.Watch(WatchedRounds.Down(leader: 3, 1));
        }

        _rounds.History.Events.Should().HaveCount(ClusterHistory.MostEvents);
        _rounds.History.Incidents.Should().HaveCount(ClusterHistory.MostIncidents + 1, "the open incident is kept in addition");

        _rounds.Watch(Reported.Healthy(), 12);
        for (var i = 0; i < 100; i++)
        {
            _rounds.Watch(WatchedRounds.Down(leader: 3, 1));
            _rounds.Watch(Reported.Healthy());
        }

        (_rounds.Newest.Timeline.Count, _rounds.Newest.EventsLeftOut).Should().Be(
            (IncidentFold.MostEvents, 400 - IncidentFold.MostEvents), "each evaluation changed an endpoint state and the leader");
    }

    [Fact]
    public void A_member_that_is_removed_keeps_its_name_and_ends_the_incident()
    {
        var down = WatchedRounds.Down(leader: 3, 1);
        IReadOnlyList<ClusterMember> others = [.. Told.List(3).Skip(1)];
        var removed = down with { View = down.View with { MemberList = others } };
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(down, 3);

        _rounds.Watch(removed, 3);
        _rounds.Newest.Sentence.Should().StartWith("m1 is down. Writes through m1 have failed for ");
        _rounds.Newest.Cause.Text.Should().StartWith("m1:2379 (m1) is down");

        var left = WatchedRounds.Down(leader: 3);
        _rounds.Watch(left with { Endpoints = [.. left.Endpoints.Skip(1)], View = left.View with { MemberList = others } }, 12);
        _rounds.Newest.EndedBy.Should().Be("member m1 was removed");
    }

    [Fact]
    public void The_cost_is_what_was_measured()
    {
        _rounds.Watch(Reported.Healthy(), 3);
        _rounds.Write(1.5);
        _rounds.Write(0.4);
        _rounds.Write(5, FailureReason.Timeout);
        _rounds.Watch(WatchedRounds.Down(leader: 0, 1, 2), 10);
        _rounds.Write(0.7);
        _rounds.Watch(WatchedRounds.Down(leader: 0, 1, 2));

        var (cost, first) = (_rounds.Newest.Cost, _rounds.Newest.Faults[0]);
        (cost.WritesFailed, cost.SlowestWriteSeconds, cost.NotWritableSeconds).Should().Be(
            (1, 1.5, 14), "the last write was acknowledged three evaluations earlier");
        cost.Endpoints.Select(e => (e.Endpoint, e.NotWritableSeconds)).Should().Contain(("m1:2379", 14.005));
        (first.Until, Math.Round(first.Seconds)).Should().Be((null, 14));
    }

    [Fact]
    public void What_the_exporter_did_not_see_is_no_part_of_the_cost()
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(WatchedRounds.Down(leader: 3, 1), 2);
        var before = _rounds.Newest.Cost.Endpoints.Single().NotWritableSeconds;

        _rounds.Watch(WatchedRounds.Down(leader: 3, 1), every: 40);

        _rounds.Newest.Cost.Endpoints.Single().NotWritableSeconds.Should().Be(before);
        _rounds.Texts.Should().Contain("the exporter was paused for 40 s and has no data for that time");
    }

    /// <summary>An operator who restarts a healthy member that is wrongly reported as down would lose quorum.</summary>
    [Fact]
    public void After_a_rolling_restart_only_the_one_that_stays_away_is_called_down()
    {
        var rounds = new WatchedRounds { AreNew = true };
        rounds.Watch(Reported.Healthy());
        foreach (var member in new[] { 1, 2 })
        {
            rounds.Watch(WatchedRounds.Down(leader: 3, member), 4);
            rounds.Watch(Reported.Healthy(), 5);
        }

        rounds.Watch(WatchedRounds.Down(leader: 1, 3), 10);

        rounds.Newest.Sentence.Should().Be(
            "m3 is down. Writes through m3 have failed for 9 s. The cluster is still writable.");
        rounds.History.Incidents.Select(i => i.Cause.Endpoint).Should().Equal("m1:2379", "m2:2379", "m3:2379");
        rounds.History.Incidents.SkipLast(1).Should().OnlyContain(i => i.Ended != null && i.Sentence.Contains(" was down"));
    }

    [Fact]
    public void Who_failed_first_and_is_well_again_is_told_of_in_the_past()
    {
        var rounds = new WatchedRounds { AreNew = true };
        rounds.Watch(Reported.Healthy());
        rounds.Watch(WatchedRounds.Down(leader: 3, 1), 5);
        rounds.Watch(WatchedRounds.Down(leader: 3, 1, 2), 3);
        rounds.Watch(WatchedRounds.Down(leader: 3, 2), 4);

        rounds.Newest.Sentence.Should().StartWith("m2 is down. Writes through m2 have failed for ")
            .And.EndWith(". m1 was down for 7 s and has recovered.");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Who_failed_and_is_probed_no_more_is_not_called_well(bool byReload)
    {
        var (rounds, down) = (new WatchedRounds { AreNew = true }, WatchedRounds.Down(leader: 3, 1, 2));
        rounds.Watch(Reported.Healthy());
        rounds.Watch(down, 3);
        if (byReload)
        {
            rounds.History.Begin(new());
        }

        rounds.Watch(Reported.Cluster([.. down.Probes.Endpoints.Skip(1)]), 2);

        rounds.Newest.Sentence.Should().Contain("m2 is down").And.NotContain("recovered");
        rounds.Texts.Should().ContainSingle(text => text == "m1:2379 is no longer probed");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void Who_was_down_and_answers_without_a_leader_is_not_called_down(int wellBetween)
    {
        var (rounds, down) = (new WatchedRounds { AreNew = true }, WatchedRounds.Down(leader: 3, 1));
        rounds.Watch(Reported.Healthy());
        rounds.Watch(down, 5);
        rounds.Watch(WatchedRounds.Down(leader: 3), wellBetween);

        rounds.Watch(Reported.Cluster([WatchedRounds.Down(leader: 0).Probes.Endpoints[0], .. down.Probes.Endpoints.Skip(1)]), 2);
        rounds.Newest.Sentence.Should().Contain("m1 has no leader").And.NotContain("is down");

        rounds.Watch(WatchedRounds.Down(leader: 3), 11);
        rounds.History.Incidents.Should().ContainSingle().Which.Sentence.Should().Contain("m1 was down");
    }

    /// <summary>The two faults overlap, and the second continues long after the first has cleared.</summary>
    [Fact]
    public void What_goes_on_when_nothing_is_left_of_the_beginning_is_an_incident_of_its_own()
    {
        var rounds = new WatchedRounds { AreNew = true };
        rounds.Watch(Reported.Healthy());
        rounds.Watch(WatchedRounds.Down(leader: 3, 1), 40);
        rounds.Watch(WatchedRounds.Down(leader: 3, 1, 2), 5);
        rounds.Watch(WatchedRounds.Down(leader: 3, 2), 20);

        rounds.History.Incidents.Select(i => (i.Cause.Endpoint, i.Ended is null, Math.Round(i.DurationSeconds))).Should()
            .Equal(("m1:2379", false, 45), ("m2:2379", true, 24));
        rounds.Newest.Cost.Endpoints.Select(e => (e.Endpoint, Math.Round(e.NotWritableSeconds))).Should().Equal(("m2:2379", 24));
        rounds.Lines.Should().ContainSingle(l => l.Incident != null && l.Incident.Ended != null);
    }

    [Fact]
    public void An_election_that_is_over_before_the_hang_shows_that_caused_it_is_the_same_incident()
    {
        var rounds = new WatchedRounds { AreNew = true };
        rounds.Watch(Reported.Healthy(), 10);
        rounds.Watch(Reported.Cluster(
            [Reported.Endpoint(1, Told.Status(1, 1)), Reported.Endpoint(2, Told.Status(2, 1)), Reported.Endpoint(3, Told.Status(3, 0))],
            verdicts: (3, EndpointState.NoLeader, null)));
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 20);

        rounds.History.Incidents.Should().ContainSingle().Which.Sentence.Should().Contain("m1 cannot write its WAL to disk");
    }

    [Theory]
    [InlineData(2, "forward by 2 h")]
    [InlineData(-2, "back by 2 h")]
    public void A_clock_that_is_set_makes_no_hours_of_seconds(int hours, string way)
    {
        var rounds = new WatchedRounds { AreNew = true };
        rounds.Watch(Reported.Healthy());
        rounds.Watch(WatchedRounds.Down(leader: 3, 1), 5);
        rounds.Pass(TimeSpan.FromHours(hours));
        rounds.Watch(WatchedRounds.Down(leader: 3, 1, 2), 5);

        rounds.Newest.DurationSeconds.Should().BeApproximately(9, 0.1);
        rounds.Newest.Began.Should().BeCloseTo(Reported.Now.AddHours(hours), TimeSpan.FromSeconds(10));
        rounds.Newest.Faults.Should().OnlyContain(f => f.Seconds < 10 && f.Since >= rounds.Newest.Began);
        rounds.Texts.Should().Contain($"the system clock was set {way}");
    }

    [Fact]
    public void It_begins_with_the_earliest_sign_and_lasts_by_a_clock_that_nobody_sets()
    {
        _rounds.Watch(Reported.Healthy());
        _rounds.Watch(WatchedRounds.Down(leader: 2, 3), 10);
        _rounds.Newest.Began.Should().BeAfter(Reported.Now.AddSeconds(-1));

        _rounds.Watch(Reported.HungLeader(), 10);
        _rounds.Newest.Began.Should().Be(Reported.Now.AddSeconds(-5), "a request that was sent then has since timed out");

        _rounds.Pass(TimeSpan.FromHours(1));
        _rounds.Watch(Reported.HungLeader(), 10);
        _rounds.Newest.DurationSeconds.Should().Be(36, "setting the wall clock does not affect the duration");
    }

    [Theory]
    [InlineData(0.4, "less than a second")]
    [InlineData(59, "59 s")]
    [InlineData(185, "3 min 5 s")]
    [InlineData(7800, "2 h 10 min")]
    [InlineData(273_600, "3 d 4 h")]
    public void Spans_have_their_two_largest_units(double seconds, string text) =>
        Wording.OfSpan(TimeSpan.FromSeconds(seconds)).Should().Be(text);
}
