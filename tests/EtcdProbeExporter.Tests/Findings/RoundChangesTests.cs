using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the events that two consecutive cluster states produce, including their text and their before and after values.</summary>
public sealed class RoundChangesTests
{
    private static readonly Round Healthy = Reported.Healthy();

    [Fact]
    public void Nothing_happens_while_all_stays_as_it_is() => Events(Healthy, Reported.Healthy()).Should().BeEmpty();

    [Fact]
    public void Endpoints_come_and_go()
    {
        var two = Reported.Cluster([.. Healthy.Endpoints.Take(2).Select(e => e.Probes)]);

        Events(two, Healthy).Should().Equal("Membership m3:2379: m3:2379 is now probed");
        Events(Healthy, two).Should().Equal("Membership m3:2379: m3:2379 is no longer probed");
    }

    [Fact]
    public void A_state_is_told_by_its_finding_and_its_end_by_how_long_it_took()
    {
        var ill = Since(WatchedRounds.Down(leader: 2, 1), 0);

        Events(Since(WatchedRounds.Down(leader: 2), 0), ill).Should().Equal(
            "State m1:2379 healthy>unreachable: m1:2379 (m1) is down: put, get, serializable read and status failed "
            + "(connect error: Connection refused)");
        Events(ill, Since(WatchedRounds.Down(leader: 2), 12)).Should().Equal(
            "State m1:2379 unreachable>healthy: m1:2379 (m1) is healthy again after 12 s in state unreachable");
    }

    [Theory]
    [InlineData(StallSite.Unclear, StallSite.Log, "a WAL write is likely blocked")]
    [InlineData(StallSite.Backend, StallSite.Disk, "no WAL writes and no backend commits")]
    [InlineData(StallSite.Backend, StallSite.Database, "WAL writes but no backend commits")]
    [InlineData(StallSite.Unclear, StallSite.Backend, null)]
    [InlineData(StallSite.Log, StallSite.Unclear, null)]
    [InlineData(StallSite.Log, StallSite.Log, null)]
    internal void Where_a_member_hangs_is_told_when_it_becomes_known(StallSite before, StallSite after, string? why)
    {
        var events = Events(Hung(before), Hung(after));

        if (why is null)
        {
            events.Should().BeEmpty();
        }
        else
        {
            events.Should().ContainSingle().Which.Should().StartWith("State m1:2379 write_stalled>write_stalled: ").And.Contain(why);
        }

        static Round Hung(StallSite site) =>
            Reported.Cluster([.. Reported.HungLeader().Endpoints.Select(e => e.Probes)], verdicts: (1, EndpointState.WriteStalled, site));
    }

    [Fact]
    public void An_endpoint_that_was_never_probed_has_no_state_yet()
    {
        var fresh = Healthy.Endpoints[0].Probes with { Operations = [new OperationSnapshot(ProbeOperation.Put, null, null, default)] };
        var begins = Reported.Cluster(
            [fresh, .. Healthy.Endpoints.Skip(1).Select(e => e.Probes)], verdicts: (1, EndpointState.Unknown, null));

        Events(begins, Healthy).Should().BeEmpty("the endpoint is healthy from its first probe");
        RoundChanges.First(Diagnosis.Of(begins)).Should().BeEmpty();
        RoundChanges.First(Diagnosis.Of(WatchedRounds.Down(leader: 2, 1))).Should().ContainSingle()
            .Which.After.Should().Be("unreachable");
    }

    [Fact]
    public void Writes_end_and_begin_for_the_cluster()
    {
        var silent = Healthy with { Probes = Healthy.Probes with { Writable = false } };
        var unknown = Healthy with { Probes = Healthy.Probes with { Writable = null } };

        Events(Healthy, silent).Should().Equal("Writable writable>not_writable: writes fail on all endpoints");
        Events(silent, Healthy).Should().Equal("Writable not_writable>writable: the cluster is writable again");
        Events(unknown, silent).Concat(Events(silent, unknown)).Should().BeEmpty();
    }

    [Fact]
    public void Leaders_change_and_are_missed()
    {
        var (first, second) = (WatchedRounds.Down(leader: 1), WatchedRounds.Down(leader: 2));
        var nobody = first with { View = first.View with { Leader = null, HasLeader = false } };
        var nameless = second with { View = second.View with { Leader = new LeaderClaim(0xab, "", "", 7) } };

        Events(first, second).Should().Equal("Leader m2:2379 m1>m2: m2 is the leader at term 2 (previous leader: m1)");
        Events(first, nobody).Should().Equal("Leader m1>: the cluster has no leader (last leader: m1)");
        Events(nobody, second with { LeaderBefore = first.View.Leader }).Should().Equal(
            "Leader m2:2379 m1>m2: m2 is the leader at term 2 (previous leader: m1)");
        Events(nobody, first with { LeaderBefore = first.View.Leader }).Should().Equal("Leader m1:2379 m1>m1: m1 is the leader at term 2");
        Events(nobody, nameless).Should().Equal("Leader >ab: ab is the leader at term 7");
        Events(first, nobody with { View = nobody.View with { HasLeader = null } }).Should().BeEmpty("the leader is unknown");
        Events(first, first, RoundNews.None with { Leadership = LeadershipChanges.None with { TermRose = true } }).Should().Equal(
            "Term: the term increased to 2, and m1 is still the leader");
    }

    [Fact]
    public void The_leader_of_an_older_term_is_not_said_to_lead_the_new_one()
    {
        var before = WatchedRounds.Down(leader: 1);
        var electing = before with { View = before.View with { Leader = before.View.Leader! with { Term = 1 } } };

        Events(before, electing, RoundNews.None with { Leadership = LeadershipChanges.None with { TermRose = true } }).Should().Equal(
            "Term: the term increased to 2, and the last agreed leader was m1 at term 1");
    }

    [Theory]
    [InlineData("StaleLeader", "evidence")]
    [InlineData("Suspected", "split brain suspected: evidence")]
    [InlineData("Confirmed", "split brain confirmed: evidence")]
    public void Verdicts_are_spoken_and_taken_back(string state, string text)
    {
        var verdict = new SplitBrainVerdict(Enum.Parse<SplitBrainState>(state), TimeSpan.Zero, "evidence", [], null);
        var accused = Healthy with { SplitBrain = verdict };

        Events(Healthy, accused).Should().Equal($"Verdict none>{verdict.State.Label()}: {text}");
        Events(accused, Healthy).Should().Equal($"Verdict {verdict.State.Label()}>none: the leadership conflict is resolved");
        RoundChanges.First(Diagnosis.Of(accused)).Select(e => e.Text).Should().Equal(text);
    }

    [Fact]
    public void Alarms_are_raised_and_disarmed()
    {
        var status = Told.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.Corrupt, 2), new MemberAlarm(AlarmKind.NoSpace, 0)] };
        var alarmed = Reported.Cluster([Reported.Endpoint(1, status), .. Healthy.Endpoints.Skip(1).Select(e => e.Probes)]);
        var silent = alarmed with { View = alarmed.View with { Members = [] } };

        Events(Healthy, alarmed).Where(IsAlarm).Should().Equal(
            "Alarm: alarm CORRUPT was raised for m2", "Alarm: alarm NOSPACE was raised for the cluster");
        Events(alarmed, Healthy).Where(IsAlarm).Should().Equal(
            "Alarm: alarm CORRUPT was disarmed for m2", "Alarm: alarm NOSPACE was disarmed for the cluster");
        Events(alarmed, silent).Concat(Events(silent, alarmed)).Where(IsAlarm).Should().BeEmpty("no member responds");

        static bool IsAlarm(string happened) => happened.StartsWith("Alarm", StringComparison.Ordinal);
    }

    [Fact]
    public void Members_are_added_promoted_and_removed()
    {
        Round Listed(params ClusterMember[] members) => Healthy with { View = Healthy.View with { MemberList = members } };
        ClusterMember Member(ulong id, string name, bool learner = false) => new(id, name, [], learner);

        Events(Listed(Member(1, "m1")), Listed(Member(1, "m1"), Member(2, "", learner: true), Member(3, "m3"))).Should().Equal(
            "Membership: member 2 was added as a learner", "Membership: member m3 was added as a voting member");
        Events(Listed(Member(1, "m1", learner: true)), Listed(Member(1, "m1"))).Should().Equal(
            "Membership: member m1 was promoted to a voting member");
        Events(Listed(Member(1, "m1"), Member(2, "m2")), Listed(Member(1, "m1"))).Should().Equal("Membership: member m2 was removed");
        Events(Listed(Member(1, "m1"), Member(2, "m2")), Listed(Member(3, "m2"), Member(1, "m1"))).Should().Equal(
            "Membership: member m2 was removed", "Membership: member m2 was added as a voting member");
    }

    [Fact]
    public void What_a_round_found_out_is_told()
    {
        var news = RoundNews.None with
        {
            Violations = [new Violation(ViolationKind.LostWrite, "a write was lost")],
            Restored = new Restoration(7, 2, 270, 36),
            Exchanged = new ClusterExchange(0xa, 0xb),
        };
        var objected = Healthy with { CredentialObjections = ["tls.ca_file: empty"] };

        Events(Healthy, Healthy, news).Should().Equal(
            "Restore: the cluster was restored from a snapshot: term 7 → 2, revision 270 → 36, at least 234 revisions lost",
            "Restore: most endpoints now point to a different cluster: the cluster ID changed from a to b",
            "Violation: a consistency guarantee was violated (lost_write): a write was lost");
        Events(Healthy, objected).Should().Equal("Configuration: the credential files are unusable: tls.ca_file: empty");
        Events(objected, objected).Should().BeEmpty();
        Events(objected, Healthy).Should().Equal("Configuration: the credential files are usable again");
    }

    [Fact]
    public void Certificates_change_and_run_out()
    {
        Round Showing(int days, EndpointKind kind = EndpointKind.Member) => Reported.Cluster(
        [
            Healthy.Endpoints[0].Probes with
            {
                Kind = kind,
                PeerCertificate = new ShownCertificate(Reported.Now.AddDays(-300), Reported.Now.AddDays(days), Reported.Now.AddDays(days)),
            },
        ]);

        Events(Showing(300), Showing(365)).Should().Equal(
            "Certificate m1:2379: m1:2379 (m1) presents a new certificate, valid until 2027-03-01 03:00 UTC");
        Events(Showing(300, EndpointKind.Gateway), Showing(365, EndpointKind.Gateway)).Should().BeEmpty("it fronts several members");
        Events(Showing(300), Showing(10)).Should().HaveCount(2).And.Contain(e => e.Contains("expires at", StringComparison.Ordinal));
        Events(Showing(10), Showing(10)).Should().BeEmpty("the expiry was already recorded");
    }

    private static Round Since(Round report, int seconds) => report with
    {
        Endpoints = [.. report.Endpoints.Select(e => e with { Entered = TimeSpan.FromSeconds(seconds) })],
    };

    private static List<string> Events(Round before, Round now, RoundNews? news = null) =>
    [
        .. RoundChanges.Between(Diagnosis.Of(before), Diagnosis.Of(now with { News = news ?? RoundNews.None })).Select(e =>
            $"{e.Kind}{(e.Endpoint is null ? "" : $" {e.Endpoint}")}"
                + $"{(e.Before is null && e.After is null ? "" : $" {e.Before}>{e.After}")}: {e.Text}"),
    ];
}
