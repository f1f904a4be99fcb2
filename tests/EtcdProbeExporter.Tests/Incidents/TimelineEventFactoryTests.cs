using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Tests the events that two consecutive cluster states produce, including their text and their before and after values.</summary>
public sealed class TimelineEventFactoryTests
{
    private static readonly ClusterState Healthy = TestClusters.Healthy();

    [Fact]
    public void Unchanged_state_produces_no_events() => FormatEvents(Healthy, TestClusters.Healthy()).Should().BeEmpty();

    [Fact]
    public void Added_and_removed_endpoints_produce_membership_events()
    {
        var two = TestClusters.CreateState([.. Healthy.Endpoints.Take(2).Select(e => e.Probes)]);

        FormatEvents(two, Healthy).Should().Equal("Membership m3:2379: m3:2379 is now probed");
        FormatEvents(Healthy, two).Should().Equal("Membership m3:2379: m3:2379 is no longer probed");
    }

    [Fact]
    public void Member_that_responds_as_a_learner_is_called_a_learner()
    {
        var learner = TestClusters.CreateState(Healthy.Probes.Endpoints, stateOverrides: (3, EndpointState.Learner, null));

        FormatEvents(Healthy, learner).Should().ContainMatch("*m3:2379 (m3) is a learner");
    }

    [Fact]
    public void State_change_event_uses_the_finding_and_recovery_event_has_no_duration()
    {
        var unhealthy = WithStateEnteredAt(HistoryRecorder.CreateCluster(leader: 2, 1), 0);

        FormatEvents(WithStateEnteredAt(HistoryRecorder.CreateCluster(leader: 2), 0), unhealthy).Should().Equal(
            "State m1:2379 healthy>unreachable: m1:2379 (m1) is down: put, get, serializable read and status failed "
            + "(connect error: Connection refused)");
        FormatEvents(unhealthy, WithStateEnteredAt(HistoryRecorder.CreateCluster(leader: 2), 12)).Should().Equal(
            "State m1:2379 unreachable>healthy: m1:2379 (m1) is healthy again");
    }

    [Theory]
    [InlineData(StallLocation.Undetermined, StallLocation.Wal, "raft index stopped")]
    [InlineData(StallLocation.Backend, StallLocation.Disk, "backend blocked; no WAL writes")]
    [InlineData(StallLocation.Backend, StallLocation.Database, "backend blocked; WAL writes continue")]
    [InlineData(StallLocation.Undetermined, StallLocation.Backend, null)]
    [InlineData(StallLocation.Wal, StallLocation.Undetermined, null)]
    [InlineData(StallLocation.Wal, StallLocation.Wal, null)]
    internal void Stall_location_produces_an_event_when_it_becomes_known(StallLocation before, StallLocation after, string? expected)
    {
        var events = FormatEvents(CreateStalledCluster(before), CreateStalledCluster(after));

        if (expected is null)
        {
            events.Should().BeEmpty();
        }
        else
        {
            events.Should().ContainSingle().Which.Should().StartWith("State m1:2379 write_stalled>write_stalled: ").And.Contain(expected);
        }

        static ClusterState CreateStalledCluster(StallLocation location) =>
            TestClusters.CreateState(
                [.. TestClusters.HungLeader().Endpoints.Select(e => e.Probes)], stateOverrides: (1, EndpointState.WriteStalled, location));
    }

    [Fact]
    public void Endpoint_without_probe_results_produces_no_state_event()
    {
        var fresh = Healthy.Endpoints[0].Probes with { Operations = [new OperationSnapshot(ProbeOperation.Put, null, null, default)] };
        var starting = TestClusters.CreateState(
            [fresh, .. Healthy.Endpoints.Skip(1).Select(e => e.Probes)], stateOverrides: (1, EndpointState.Unknown, null));

        FormatEvents(starting, Healthy).Should().BeEmpty("the endpoint is healthy from its first probe");
        TimelineEventFactory.FromInitialState(Diagnosis.Diagnose(starting)).Should().BeEmpty();
        TimelineEventFactory.FromInitialState(Diagnosis.Diagnose(HistoryRecorder.CreateCluster(leader: 2, 1))).Should().ContainSingle()
            .Which.After.Should().Be("unreachable");
    }

    [Fact]
    public void Change_between_writable_and_not_writable_produces_an_event()
    {
        var unavailable = Healthy with { Probes = Healthy.Probes with { IsWritable = false } };
        var unknown = Healthy with { Probes = Healthy.Probes with { IsWritable = null } };

        FormatEvents(Healthy, unavailable).Should().Equal("Writable writable>not_writable: writes fail on all endpoints");
        FormatEvents(unavailable, Healthy).Should().Equal("Writable not_writable>writable: the cluster is writable again");
        FormatEvents(unknown, unavailable).Concat(FormatEvents(unavailable, unknown)).Should().BeEmpty();
    }

    [Fact]
    public void Leader_change_leader_loss_and_term_increase_produce_events()
    {
        var (first, second) = (HistoryRecorder.CreateCluster(leader: 1), HistoryRecorder.CreateCluster(leader: 2));
        var leaderless = first with { View = first.View with { Leader = null, HasLeader = false } };
        var nameless = second with { View = second.View with { Leader = new LeaderClaim(0xab, "", "", 7) } };

        FormatEvents(first, second).Should().Equal("Leader m2:2379 m1>m2: m2 is the leader at term 2 (previous leader: m1)");
        FormatEvents(first, leaderless).Should().Equal("Leader m1>: the cluster has no leader (last leader: m1)");
        FormatEvents(leaderless, second with { PreviousLeader = first.View.Leader }).Should().Equal(
            "Leader m2:2379 m1>m2: m2 is the leader at term 2 (previous leader: m1)");
        FormatEvents(leaderless, first with { PreviousLeader = first.View.Leader }).Should()
            .Equal("Leader m1:2379 m1>m1: m1 is the leader at term 2");
        FormatEvents(leaderless, nameless).Should().Equal("Leader >ab: ab is the leader at term 7");
        FormatEvents(first, leaderless with { View = leaderless.View with { HasLeader = null } }).Should().BeEmpty("the leader is unknown");
        FormatEvents(first, first, StateChanges.None with { Leadership = LeadershipChanges.None with { TermIncreased = true } })
            .Should().Equal(
            "Term: the term increased to 2, and m1 is still the leader");
    }

    [Fact]
    public void Leader_of_an_older_term_is_not_reported_as_the_leader_of_the_new_term()
    {
        var before = HistoryRecorder.CreateCluster(leader: 1);
        var electing = before with { View = before.View with { Leader = before.View.Leader! with { Term = 1 } } };

        FormatEvents(before, electing, StateChanges.None with { Leadership = LeadershipChanges.None with { TermIncreased = true } })
            .Should().Equal(
            "Term: the term increased to 2, and the last agreed leader was m1 at term 1");
    }

    [Theory]
    [InlineData("StaleLeader", "evidence")]
    [InlineData("Suspected", "split brain suspected: evidence")]
    [InlineData("Confirmed", "split brain confirmed: evidence")]
    public void Split_brain_status_produces_events_when_raised_and_cleared(string state, string text)
    {
        var splitBrain = new SplitBrainStatus(Enum.Parse<SplitBrainState>(state), Instant.Origin, "evidence", [], null);
        var conflicting = Healthy with { SplitBrain = splitBrain };

        FormatEvents(Healthy, conflicting).Should().Equal($"SplitBrain none>{splitBrain.State.Label()}: {text}");
        FormatEvents(conflicting, Healthy).Should().Equal($"SplitBrain {splitBrain.State.Label()}>none: the leadership conflict is resolved");
        TimelineEventFactory.FromInitialState(Diagnosis.Diagnose(conflicting)).Select(e => e.Text).Should().Equal(text);
    }

    [Fact]
    public void Raised_and_disarmed_alarms_produce_events()
    {
        var status = TestMembers.Status(1, 1) with
        {
            Alarms = [new MemberAlarm(AlarmKind.Corrupt, 2), new MemberAlarm(AlarmKind.NoSpace, 0)],
        };
        var alarmed =
            TestClusters.CreateState([TestClusters.CreateEndpoint(1, status), .. Healthy.Endpoints.Skip(1).Select(e => e.Probes)]);
        var unavailable = alarmed with { View = alarmed.View with { Members = [] } };

        FormatEvents(Healthy, alarmed).Where(IsAlarm).Should().Equal(
            "Alarm: alarm CORRUPT was raised for m2", "Alarm: alarm NOSPACE was raised for the cluster");
        FormatEvents(alarmed, Healthy).Where(IsAlarm).Should().Equal(
            "Alarm: alarm CORRUPT was disarmed for m2", "Alarm: alarm NOSPACE was disarmed for the cluster");
        FormatEvents(alarmed, unavailable).Concat(FormatEvents(unavailable, alarmed)).Where(IsAlarm).Should().BeEmpty("no member responds");

        static bool IsAlarm(string text) => text.StartsWith("Alarm", StringComparison.Ordinal);
    }

    [Fact]
    public void Members_are_named_even_if_a_claim_or_the_current_list_lacks_the_name()
    {
        var nameless = Healthy with { View = Healthy.View with { Leader = new LeaderClaim(2, "", "", 7) } };
        var status = TestMembers.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.Corrupt, 3)] };
        var alarmed =
            TestClusters.CreateState([TestClusters.CreateEndpoint(1, status), .. Healthy.Endpoints.Skip(1).Select(e => e.Probes)]);
        var removed = Healthy with { View = Healthy.View with { MemberList = TestMembers.MemberList(2) } };

        FormatEvents(Healthy, nameless).Should().Equal("Leader m1>m2: m2 is the leader at term 7 (previous leader: m1)");
        FormatEvents(alarmed, removed).Should().Contain("Alarm: alarm CORRUPT was disarmed for m3");
    }

    [Fact]
    public void Added_promoted_and_removed_members_produce_events()
    {
        ClusterState WithMembers(params ClusterMember[] members) => Healthy with { View = Healthy.View with { MemberList = members } };
        ClusterMember CreateMember(ulong id, string name, bool learner = false) => new(id, name, [], learner);

        FormatEvents(WithMembers(CreateMember(1, "m1")),
            WithMembers(CreateMember(1, "m1"), CreateMember(2, "", learner: true), CreateMember(3, "m3"))).Should().Equal(
            "Membership: member 2 was added as a learner", "Membership: member m3 was added as a voting member");
        FormatEvents(WithMembers(CreateMember(1, "m1", learner: true)), WithMembers(CreateMember(1, "m1"))).Should().Equal(
            "Membership: member m1 was promoted to a voting member");
        FormatEvents(WithMembers(CreateMember(1, "m1"), CreateMember(2, "m2")), WithMembers(CreateMember(1, "m1"))).Should()
            .Equal("Membership: member m2 was removed");
        FormatEvents(WithMembers(CreateMember(1, "m1"), CreateMember(2, "m2")), WithMembers(CreateMember(3, "m2"), CreateMember(1, "m1")))
            .Should().Equal(
            "Membership: member m2 was removed", "Membership: member m2 was added as a voting member");
    }

    [Fact]
    public void Restores_violations_and_credential_errors_produce_events()
    {
        var changes = StateChanges.None with
        {
            Violations = [new ConsistencyViolation(ViolationKind.LostWrite, "a write was lost")],
            Restore = new SnapshotRestore(7, 2, 270, 36),
            ClusterIdChange = new ClusterIdChange(0xa, 0xb),
        };
        var withCredentialError = Healthy with { CredentialErrors = ["tls.ca_file: empty"] };

        FormatEvents(Healthy, Healthy, changes).Should().Equal(
            "Restore: the cluster was restored from a snapshot: term 7 → 2, revision 270 → 36, at least 234 revisions lost",
            "Restore: most endpoints now point to a different cluster: the cluster ID changed from a to b",
            "Violation: a consistency guarantee was violated (lost_write): a write was lost");
        FormatEvents(Healthy, withCredentialError).Should().Equal("Configuration: the credential files are unusable: tls.ca_file: empty");
        FormatEvents(withCredentialError, withCredentialError).Should().BeEmpty();
        FormatEvents(withCredentialError, Healthy).Should().Equal("Configuration: the credential files are usable again");
    }

    [Fact]
    public void Replaced_and_expiring_certificates_produce_events()
    {
        ClusterState WithCertificate(int days, EndpointKind kind = EndpointKind.Member) => TestClusters.CreateState(
        [
            Healthy.Endpoints[0].Probes with
            {
                Kind = kind,
                ServerCertificate =
                    new CertificateValidity(TestClusters.Now.AddDays(-300), TestClusters.Now.AddDays(days), TestClusters.Now.AddDays(days)),
            },
        ]);

        FormatEvents(WithCertificate(300), WithCertificate(365)).Should().Equal(
            "Certificate m1:2379: m1:2379 (m1) presents a new certificate, valid until 2027-03-01 03:00 UTC");
        FormatEvents(WithCertificate(300, EndpointKind.Gateway), WithCertificate(365, EndpointKind.Gateway)).Should()
            .BeEmpty("it fronts several members");
        FormatEvents(WithCertificate(300), WithCertificate(10)).Should().HaveCount(2)
            .And.Contain(e => e.Contains("expires at", StringComparison.Ordinal));
        FormatEvents(WithCertificate(10), WithCertificate(10)).Should().BeEmpty("the expiry was already recorded");
    }

    private static ClusterState WithStateEnteredAt(ClusterState state, int seconds) => state with
    {
        Endpoints = [.. state.Endpoints.Select(e => e with { EnteredAt = At(seconds) })],
    };

    private static List<string> FormatEvents(ClusterState before, ClusterState current, StateChanges? changes = null) =>
    [
        .. TimelineEventFactory.FromChanges(
            Diagnosis.Diagnose(before), Diagnosis.Diagnose(current with { Changes = changes ?? StateChanges.None })).Select(e =>
            $"{e.Kind}{(e.Endpoint is null ? "" : $" {e.Endpoint}")}"
                + $"{(e.Before is null && e.After is null ? "" : $" {e.Before}>{e.After}")}: {e.Text}"),
    ];
}
