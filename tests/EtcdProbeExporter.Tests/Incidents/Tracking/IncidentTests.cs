using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Outages;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

/// <summary>Tests the cause, faults, impact and end of an incident.</summary>
public sealed class IncidentTests
{
    private readonly TestIncidentRecorder _recorder = new();

    [Fact]
    public void Hung_leader_is_one_incident_with_its_disk_as_the_cause()
    {
        _recorder.Record(TestClusters.Healthy(), 3);
        _recorder.ReportPut(5, FailureReason.Timeout);
        _recorder.Record(TestClusters.HungLeader(), 30);
        var open = _recorder.LatestIncident;

        open.Ended.Should().BeNull();
        open.Sentence.Should().StartWith(Ongoing("m1", StalledDiskCauses.DiskStalled))
            .And.Mention("through m1", Phrases.HaveFailed, "38 s", Phrases.StillWritable);
        (open.Cause.Alert, open.Cause.Endpoint, open.Cause.Stall).Should().Be(("EtcdEndpointWriteStalled", "m1:2379", "log"));
        open.Faults.Select(f => f.Alert).Should().Equal("EtcdEndpointWriteStalled", "EtcdFaultToleranceExhausted", "EtcdStaleLeader");
        open.Level.Should().Be("critical");
        open.Began.Should().Be(TestClusters.Now.AddSeconds(-5), "the first request that timed out was sent then");

        _recorder.Record(TestClusters.Healthy(), 10);
        _recorder.LatestIncident.Ended.Should().BeNull("the ten-second recovery period has not elapsed");
        _recorder.LatestIncident.Sentence.Should().StartWith(Resolved("m1", StalledDiskCauses.DiskStalled), "the fault has cleared");
        _recorder.Record(TestClusters.Healthy());
        var closed = _recorder.LatestIncident;

        closed.Ended.Should().Be(TestClusters.Now.AddSeconds(34));
        closed.EndedBy.Should().Mention("m1:2379", "healthy");
        closed.Sentence.Should().StartWith(Resolved("m1", StalledDiskCauses.DiskStalled))
            .And.Mention(Phrases.RemainedWritable).And.NotContain(Phrases.HaveFailed);
        closed.Cost.Endpoints.Should().ContainSingle().Which.NotWritableSeconds.Should().Be(39);
        closed.Cost.WritesFailed.Should().Be(1);
        closed.Faults.Should().OnlyContain(f => f.Until == closed.Ended);
        _recorder.History.Incidents.Should().HaveCount(1);
    }

    /// <summary>The endpoint state is healthy, so only the alert identifies the failure.</summary>
    [Theory]
    [InlineData("EtcdLeaseFailing", "not_renewed")]
    [InlineData("EtcdLargePacketsLost", "large_packets_lost")]
    [InlineData("EtcdWatchStarved", "watch_starved")]
    public void Fault_of_an_endpoint_in_the_healthy_state_is_named_in_the_headline(string alert, string cause)
    {
        var faults = new[] { "m1", "m2" }.Select(member => new Fault
        {
            Alert = alert,
            Endpoint = member + ":2379",
            Member = member,
            Level = "warning",
            State = "healthy",
            Stall = null,
            Cause = cause,
            Text = "",
            Since = TestClusters.Now,
            Until = TestClusters.Now.AddMinutes(1),
            Seconds = 60,
        });

        new Incident { Id = "", Cluster = "", Began = TestClusters.Now, Ended = TestClusters.Now.AddMinutes(2), Faults = [.. faults] }
            .Sentence.Should().StartWith(Resolved("m1", CauseCatalog.Endpoint.First(definition => definition.Name == cause)))
            .And.Mention("m2", "had", Phrases.SameProblem);
    }

    [Fact]
    public void Root_cause_is_updated_when_the_first_fault_turns_out_to_be_a_consequence()
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0), 2);
        _recorder.LatestIncident.Cause.Alert.Should().Be("EtcdNoLeader", "no other fault is known yet");

        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 2, 1), 5);

        (_recorder.LatestIncident.Cause.Endpoint, _recorder.LatestIncident.Cause.State).Should().Be(("m1:2379", "unreachable"));
        _recorder.History.Events.Where(e => e.Kind == EventKind.Leader).Select(e => (e.Before, e.After)).Should()
            .Equal(("m1", null), (null, "m2"));
    }

    [Fact]
    public void Two_members_down_reports_failed_writes_on_all_endpoints()
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 4);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 10);

        _recorder.LatestIncident.Sentence.Should().StartWith(Ongoing("m1", ProcessCauses.Down))
            .And.Mention("m2", Phrases.SameProblem, Phrases.HaveFailed, Phrases.OnAllEndpoints);
        _recorder.LatestIncident.Faults.Select(f => f.Alert).Should().Contain(["EtcdQuorumLost", "EtcdClusterWritesFailing"]);
    }

    /// <summary>
    /// The leader fails first. A pending write on the second member then times out, fails with the connection or returns an etcd error.
    /// </summary>
    [Theory]
    [InlineData(FailureReason.Timeout)]
    [InlineData(FailureReason.Unavailable)]
    [InlineData(FailureReason.LeaderChanged)]
    internal void Second_failed_member_is_not_the_root_cause_when_its_write_waited_for_the_failed_leader(FailureReason reason)
    {
        _recorder.Record(TestClusters.Healthy());
        var down = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1));
        _recorder.Record(down with
        {
            Endpoints = [.. down.Endpoints.Select((e, i) => i != 1 ? e : e with { Probes = WithDelayedPutFailure(e.Probes) })],
        });

        _recorder.LatestIncident.Cause.Endpoint.Should().Be("m1:2379");

        EndpointSnapshot WithDelayedPutFailure(EndpointSnapshot probes) => probes with
        {
            Operations = [.. probes.Operations.Select(o => o.Operation != ProbeOperation.Put ? o : o with
            {
                Last = o.Last!.Value with { Failure = reason, Duration = TimeSpan.FromSeconds(5) },
            })],
        };
    }

    [Fact]
    public void Each_outage_of_a_flapping_member_is_a_fault_of_one_incident()
    {
        for (var i = 0; i < 4; i++)
        {
            _recorder.Record(TestClusters.Healthy(), 5);
            _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 5);
        }

        _recorder.History.Incidents.Should().HaveCount(1);
        _recorder.LatestIncident.Faults.Where(f => f.Endpoint == "m1:2379").Select(f => f.Until is null).Should()
            .Equal(false, false, false, true);
    }

    /// <summary>A put that times out after the member has returned was sent during the earlier fault.</summary>
    [Fact]
    public void Rows_of_two_states_of_one_member_do_not_overlap()
    {
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 2, 1), 10);

        _recorder.Record(TestClusters.HungLeader(), 3);

        var rows = _recorder.LatestIncident.Faults.Where(fault => fault.FailsWrites).ToList();
        rows.Select(fault => fault.State).Should().Equal("unreachable", "write_stalled");
        rows[1].Since.Should().Be(rows[0].Until);
    }

    [Fact]
    public void Row_of_a_member_that_keeps_exiting_says_that_it_is_down()
    {
        var down = TestIncidentRecorder.CreateCluster(leader: 3, 1);
        var restarts = Enumerable.Range(0, 3).Aggregate(RestartHistory.None, (history, i) => history
            .Update(EndpointState.Healthy, down.Endpoints[1].Probes, At(2 * i))
            .Update(EndpointState.Unreachable, down.Endpoints[0].Probes, At((2 * i) + 1)));

        _recorder.Record(down with { Endpoints = [down.Endpoints[0] with { Restarts = restarts }, .. down.Endpoints.Skip(1)] }, 3);

        _recorder.LatestReport!.Diagnosis.MostUrgent!.Text.Should().Contain("repeatedly");
        _recorder.LatestIncident.Sentence.Should().StartWith("m1 is down.");
        _recorder.LatestIncident.Cause.Text.Should().StartWith("m1:2379 (m1) is down: ");
    }

    [Fact]
    public void Long_incident_keeps_its_first_and_newest_rows_and_counts_the_others()
    {
        const int Outages = 100;
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        for (var i = 0; i < Outages; i++)
        {
            recorder.Record(TestClusters.Healthy(), 3);
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 2);
        }

        recorder.Record(TestClusters.Healthy());

        var incident = recorder.History.Incidents.Should().ContainSingle().Subject;
        var faultsPerOutage = incident.Faults.Count(fault => fault.Until == incident.RecoveredAt);
        (incident.Faults.Count, incident.Outages!.Count).Should().Be((IncidentFactory.MaxRows, IncidentFactory.MaxRows));
        incident.RowsLeftOut.Should().Be((Outages * (faultsPerOutage + 1)) - (2 * IncidentFactory.MaxRows));
        incident.Outages[0].Since.Should().BeCloseTo(TestClusters.Now, TimeSpan.FromSeconds(5));
        incident.Outages[^1].Until.Should().Be(recorder.LatestReport!.TakenAt);
        incident.Cost.WriteOutages.Should().Be(Outages);
        incident.Cost.NotWritableSeconds.Should().BeApproximately(Outages * incident.Outages[1].Seconds, 1);
    }

    [Fact]
    public void Headline_of_an_incident_with_dropped_rows_gives_lower_bounds()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        for (var i = 0; i < 100; i++)
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 2);
            recorder.Record(TestClusters.Healthy(), 3);
        }

        recorder.LatestIncident.Sentence.Should().MatchRegex(@"m1 was down at least \d+ times");
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public void Member_that_is_down_at_the_start_is_recorded_although_another_has_no_result_yet(int ticks, int incidents)
    {
        var endpoints = TestIncidentRecorder.CreateCluster(leader: 3, 1).Probes.Endpoints;
        var down = endpoints[0].Operations.Select(o => o with { RecentResults = [.. Enumerable.Repeat(o.Last!.Value, ticks)] });
        var pending = endpoints[1].Operations.Select(o => o with { Last = null, RecentResults = [] });

        _recorder.Record(TestClusters.CreateState(
            [endpoints[0] with { Operations = [.. down] }, endpoints[1] with { Operations = [.. pending], Sample = null }, endpoints[2]]));

        _recorder.History.Incidents.Should().HaveCount(incidents).And.NotContain(incident => incident.QuorumLost);
        _recorder.History.Incidents.SelectMany(incident => incident.Faults).Should().NotContain(fault => fault.Endpoint == "m2:2379");
    }

    /// <summary>First one member has no leader, then no member has one. That involves two alerts but is a single fault.</summary>
    [Fact]
    public void Fault_whose_alert_changes_is_recorded_once()
    {
        var endpoints = TestIncidentRecorder.CreateCluster(leader: 0).Endpoints.Take(1)
            .Concat(TestIncidentRecorder.CreateCluster(leader: 2).Endpoints.Skip(1));
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestClusters.CreateState([.. endpoints.Select(e => e.Probes)]), 3);
        _recorder.LatestIncident.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379").Which.Alert.Should().Be("EtcdEndpointNoLeader");

        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0), 3);

        _recorder.LatestIncident.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379").Which.Until.Should().BeNull();
    }

    [Fact]
    public void Members_with_the_same_name_are_identified_by_their_endpoints()
    {
        _recorder.Record(WithDefaultNames(TestClusters.Healthy()));
        _recorder.Record(WithDefaultNames(TestIncidentRecorder.CreateCluster(leader: 3, 1)), 3);

        _recorder.LatestIncident.Sentence.Should().StartWith(Ongoing("m1:2379", ProcessCauses.Down)).And.Mention("through m1:2379");
        _recorder.LatestIncident.Faults.Should().Contain(f => f.Alert == "EtcdFaultToleranceExhausted" && f.Text.Mentions("m1:2379"));
        _recorder.History.Events.Should().Contain(e => e.Kind == EventKind.Leader && e.Text.Mentions("m3:2379", "m1:2379"));

        // etcd gives this name to members that are started without --name.
        static ClusterState WithDefaultNames(ClusterState state) => TestClusters.CreateState([.. state.Endpoints.Select(e => e.Probes with
        {
            Members = e.Probes.Members?.Select(m => m with { Name = "default" }).ToList(),
        })]);
    }

    [Fact]
    public void Events_incidents_and_timelines_are_bounded()
    {
        for (var i = 0; i < 300; i++)
        {
            _recorder.Record(TestClusters.Healthy(), i % 10 == 0 ? 12 : 1);
            _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1));
        }

        _recorder.History.Events.Should().HaveCount(IncidentRecorder.MaxEvents);
        _recorder.History.Incidents.Should().HaveCount(Incident.MaxRetained + 1, "the open incident is kept in addition");

        _recorder.Record(TestClusters.Healthy(), 12);
        for (var i = 0; i < 100; i++)
        {
            _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1));
            _recorder.Record(TestClusters.Healthy());
        }

        (_recorder.LatestIncident.Timeline.Count, _recorder.LatestIncident.EventsLeftOut).Should().Be(
            (IncidentFactory.MaxEvents, 400 - IncidentFactory.MaxEvents), "each evaluation changed an endpoint state and the leader");
    }

    [Fact]
    public void Removing_a_failed_member_keeps_its_name_and_closes_the_incident()
    {
        var down = TestIncidentRecorder.CreateCluster(leader: 3, 1);
        IReadOnlyList<ClusterMember> others = [.. TestMembers.MemberList(3).Skip(1)];
        var removed = down with { View = down.View with { MemberList = others } };
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(down, 3);

        _recorder.Record(removed, 3);
        _recorder.LatestIncident.Sentence.Should().StartWith(Ongoing("m1", MembershipCauses.Removed));
        _recorder.LatestIncident.Cause.Member.Should().Be("m1");

        var remaining = TestIncidentRecorder.CreateCluster(leader: 3);
        _recorder.Record(
            remaining with { Endpoints = [.. remaining.Endpoints.Skip(1)], View = remaining.View with { MemberList = others } }, 12);
        _recorder.LatestIncident.EndedBy.Should().Be("all faults cleared", "m1 did not become healthy");
    }

    [Fact]
    public void Cost_matches_the_measured_writes()
    {
        _recorder.Record(TestClusters.Healthy(), 3);
        _recorder.ReportPut(1.5);
        _recorder.ReportPut(0.4);
        _recorder.ReportPut(5, FailureReason.Timeout);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 10);
        _recorder.ReportPut(0.7);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2));

        var (cost, first) = (_recorder.LatestIncident.Cost, _recorder.LatestIncident.Faults[0]);
        (cost.WritesFailed, cost.SlowestWriteSeconds, cost.NotWritableSeconds).Should().Be(
            (1, 1.5, 14), "the last write was acknowledged three evaluations earlier");
        cost.Endpoints.Select(e => (e.Endpoint, e.NotWritableSeconds)).Should().Contain(("m1:2379", 14.005));
        (first.Until, Math.Round(first.Seconds)).Should().Be((null, 14));
    }

    [Theory]
    [InlineData(8, 1)]
    [InlineData(40, 2)] // That is longer than the recovery period.
    public void Exporter_pause_ends_a_row_and_is_excluded_from_the_cost(int seconds, int incidents)
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 2);
        var before = _recorder.LatestIncident.Cost.Endpoints.Single().NotWritableSeconds;

        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), intervalSeconds: seconds);

        var recorded = _recorder.History.Incidents;
        recorded.Should().HaveCount(incidents);
        recorded.Sum(incident => incident.Cost.Endpoints.Single().NotWritableSeconds).Should().Be(before);
        recorded.SelectMany(incident => incident.Faults).Where(f => f.Endpoint == "m1:2379").Select(f => (f.Seconds, f.EndNotObserved))
            .Should().Equal((before, true), (0, false));
        _recorder.History.Events.Should().Contain(e => e.Kind == EventKind.Exporter && e.Text.Mentions("paused", $"{seconds} s"));
    }

    /// <summary>An operator who restarts a healthy member that is wrongly reported as down would lose quorum.</summary>
    [Fact]
    public void Rolling_restart_reports_only_the_member_that_stays_down()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        foreach (var member in new[] { 1, 2 })
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, member), 4);
            recorder.Record(TestClusters.Healthy(), 5);
        }

        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 1, 3), 10);

        recorder.LatestIncident.Sentence.Should().StartWith(Ongoing("m3", ProcessCauses.Down))
            .And.Mention("through m3", Phrases.HaveFailed, "9 s", Phrases.StillWritable).And.NotContainAny("m1", "m2");
        recorder.History.Incidents.Should().ContainSingle();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Failed_endpoint_that_is_no_longer_probed_is_not_reported_as_recovered(bool byReload)
    {
        var (recorder, down) = (new TestIncidentRecorder { UsesFreshResults = true }, TestIncidentRecorder.CreateCluster(leader: 3, 1, 2));
        recorder.Record(TestClusters.Healthy());
        recorder.Record(down, 3);
        if (byReload)
        {
            recorder.Configure(TestIncidentRecorder.Configuration with { Probe = new() });
        }

        recorder.Record(TestClusters.CreateState([.. down.Probes.Endpoints.Skip(1)]), 2);

        recorder.LatestIncident.Sentence.Should().Contain(Ongoing("m2", ProcessCauses.Down)).And.NotContain("recovered");
        recorder.History.Events.Should().ContainSingle(e => e.Kind == EventKind.Membership && e.Endpoint == "m1:2379")
            .Which.Text.Should().Mention("no longer");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void Member_that_returns_without_a_leader_is_no_longer_reported_as_down(int healthySeconds)
    {
        var (recorder, down) = (new TestIncidentRecorder { UsesFreshResults = true }, TestIncidentRecorder.CreateCluster(leader: 3, 1));
        recorder.Record(TestClusters.Healthy());
        recorder.Record(down, 5);
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3), healthySeconds);

        recorder.Record(
            TestClusters.CreateState([TestIncidentRecorder.CreateCluster(leader: 0).Probes.Endpoints[0], .. down.Probes.Endpoints.Skip(1)]), 2);
        recorder.LatestIncident.Sentence.Should().Contain(Ongoing("m1", LeaderCauses.Leaderless))
            .And.NotContain(ProcessCauses.Down.PresentTense);

        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3), 11);
        recorder.History.Incidents.Should().ContainSingle().Which.Sentence.Should().Contain(Resolved("m1", ProcessCauses.Down));
    }

    /// <summary>The two faults overlap, and the second continues long after the first has cleared.</summary>
    [Fact]
    public void Fault_that_outlasts_the_original_faults_stays_in_their_incident_with_its_own_period()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 40);
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1, 2), 5);
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 2), 20);

        var incident = recorder.History.Incidents.Should().ContainSingle().Subject;
        incident.Cause.Endpoint.Should().Be("m2:2379");
        incident.Faults.Where(f => f.Endpoint is not null).Select(f => (f.Endpoint, f.Until is null, Math.Round(f.Seconds))).Should()
            .Equal(("m1:2379", false, 45), ("m2:2379", true, 24));
    }

    [Fact]
    public void Election_that_ends_before_its_stall_is_detected_belongs_to_the_same_incident()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy(), 10);
        recorder.Record(TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1)), TestClusters.CreateEndpoint(2, TestMembers.Status(2, 1)),
                TestClusters.CreateEndpoint(3, TestMembers.Status(3, 0))],
            stateOverrides: (3, EndpointState.NoLeader, null)));
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestClusters.HungLeader(), 20);

        recorder.History.Incidents.Should().ContainSingle().Which.Sentence.Should().Contain(Ongoing("m1", StalledDiskCauses.DiskStalled));
    }

    [Theory]
    [InlineData(2, "forward")]
    [InlineData(-2, "back")]
    public void System_clock_jump_does_not_change_the_duration(int hours, string direction)
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 5);
        recorder.AdvanceWallClock(TimeSpan.FromHours(hours));
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1, 2), 5);

        recorder.LatestIncident.DurationSeconds.Should().BeApproximately(9, 0.1);
        recorder.LatestIncident.Began.Should().BeCloseTo(TestClusters.Now.AddHours(hours), TimeSpan.FromSeconds(10));
        recorder.LatestIncident.Faults.Should().OnlyContain(f => f.Seconds < 10 && f.Since >= recorder.LatestIncident.Began);
        recorder.History.Events.Should().Contain(e => e.Kind == EventKind.Exporter && e.Text.Mentions("clock", direction, "2 h"));
    }

    [Fact]
    public void Incident_begins_at_the_earliest_symptom_and_is_timed_by_the_monotonic_clock()
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 2, 3), 10);
        _recorder.LatestIncident.Began.Should().BeAfter(TestClusters.Now.AddSeconds(-1));

        _recorder.Record(TestClusters.HungLeader(), 10);
        _recorder.LatestIncident.Began.Should().Be(TestClusters.Now.AddSeconds(-5), "a request that was sent then has since timed out");

        _recorder.AdvanceWallClock(TimeSpan.FromHours(1));
        _recorder.Record(TestClusters.HungLeader(), 10);
        _recorder.LatestIncident.DurationSeconds.Should().Be(36, "setting the wall clock does not affect the duration");
    }

    [Theory]
    [InlineData(0.4, "less than a second")]
    [InlineData(59, "59 s")]
    [InlineData(185, "3 min 5 s")]
    [InlineData(7800, "2 h 10 min")]
    [InlineData(273_600, "3 d 4 h")]
    public void Duration_is_formatted_in_its_two_largest_units(double seconds, string text) =>
        DisplayFormat.FormatDuration(TimeSpan.FromSeconds(seconds)).Should().Be(text);

    private static string Ongoing(string member, Cause cause) => $"{member} {cause.PresentTense}";

    private static string Resolved(string member, Cause cause) => $"{member} {cause.PastTense}";
}
