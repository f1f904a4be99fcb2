using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests that each evaluation takes earlier evaluations into account, and that each change is logged once.</summary>
public sealed class RoundJudgeTests : IDisposable
{
    private readonly JudgedRounds _rounds = new();

    [Fact]
    public void The_verdict_is_of_the_same_round_as_the_view_that_it_stands_beside()
    {
        _rounds.HungLeader(1, 2);
        var report = _rounds.HungLeader(1, 2);

        report.SplitBrain.State.Should().Be(SplitBrainState.StaleLeader);
        report.SplitBrain.StaleClaims.Select(c => (c.MemberId, c.Term)).Should().Equal((1ul, 7ul));
        report.View.Claims.Should().HaveCount(2);
        report.View.Leader!.MemberId.Should().Be(2);
    }

    [Fact]
    public void When_who_is_stale_changes_the_log_says_so_again()
    {
        _rounds.HungLeader(1, 2);
        _rounds.HungLeader(1, 2);
        _rounds.HungLeader(1, 2);
        _rounds.Lines.Count(l => l.Contains("stale_leader", StringComparison.Ordinal)).Should().Be(1, "each change is logged once");

        for (var i = 0; i < 3; i++)
        {
            _rounds.HungLeader(2, 3);
        }

        _rounds.Lines.Where(l => l.Contains("stale_leader", StringComparison.Ordinal)).Should().HaveCountGreaterThan(1).And.Subject.Last()
            .Should().Contain("stale leader: m2 (m2:2379) at term 7; the cluster follows m3 (m3:2379) at term 8");
    }

    [Fact]
    public void A_restore_is_an_event_in_log_and_report_and_ends_the_verdict_on_what_was_before()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _rounds.Witness(_rounds.Put(revision: 270));
        _rounds.Witness(_rounds.Get(revision: 36, after: 0.5));

        var report = _rounds.Round(1, (1, 3, 2, 36), (2, 3, 2, 36), (3, 3, 2, 36));

        report.Restorations.Should().ContainSingle().Which.Restoration.ToString().Should()
            .Be("term 7 → 2, revision 270 → 36, at least 234 revisions lost");
        report.Violations.Should().BeEmpty();
        report.SplitBrain.State.Should().Be(SplitBrainState.None);
        _rounds.Lines.Should().ContainMatch(
            "*cluster restored from a snapshot*cluster=prod what=\"term 7 → 2, revision 270 → 36, at least 234 revisions lost*");
    }

    [Fact]
    public void Another_cluster_behind_most_endpoints_is_an_event_and_accuses_nobody()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _rounds.Witness(_rounds.Put(revision: 270));

        var report = _rounds.Round(0xc2, (4, 4, 2, 3), (5, 4, 2, 3), (6, 4, 2, 3));

        report.Violations.Should().BeEmpty();
        report.View.MainClusterId.Should().Be(0xc2);
        _rounds.Lines.Should().ContainMatch("*cluster ID changed*cluster=prod*");
    }

    [Fact]
    public void The_list_that_was_known_last_stays_while_nobody_answers()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));

        var report = _rounds.Judged(
            JudgedRounds.Snapshot(1, [.. Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, null))]) with { Writable = false });

        (report.View.Voters!.Count, report.View.QuorumSize).Should().Be((3, 2));
    }

    [Fact]
    public void A_read_that_missed_a_write_is_a_violation_a_verdict_and_an_event()
    {
        _rounds.Round(1, (1, 1, 7, 270));
        _rounds.Witness(_rounds.Put(revision: 270));
        _rounds.Witness(_rounds.Get(revision: 269, after: 0.5));

        var report = _rounds.Round(1, (1, 1, 7, 270));

        report.SplitBrain.State.Should().Be(SplitBrainState.Confirmed);
        report.SplitBrain.Evidence.Should().StartWith("a linearizable read through member 1 returned revision 269");
        report.Violations.Single().Should().Be(new PastViolation(Reported.Now, report.News.Violations.Single()));
        _rounds.Round(1, (1, 1, 7, 271)).Violations.Should().HaveCount(1, "the violation is retained");
    }

    [Fact]
    public void The_record_says_of_each_endpoint_where_it_hangs()
    {
        var behind = Reported.Endpoint(
            1, Told.Status(1, 1), 3, (ProbeOperation.Put, FailureReason.TooManyRequests, "etcdserver: too many requests"));

        var report = _rounds.Judged(JudgedRounds.Snapshot(Told.ClusterId, [behind, Reported.Endpoint(2, Told.Status(2, 1))]));

        report.Endpoints.Select(e => (e.State, e.Stall)).Should()
            .Equal((EndpointState.ApplyStalled, StallSite.Apply), (EndpointState.Healthy, null));
    }

    [Fact]
    public void A_member_that_went_back_is_a_violation_and_no_split()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270));

        var report = _rounds.Round(1, (1, 1, 7, 272), (2, 1, 7, 268));

        report.News.Violations.Should().ContainSingle().Which.Kind.Should().Be(ViolationKind.RevisionRegression);
        report.SplitBrain.State.Should().Be(SplitBrainState.None);
    }

    [Fact]
    public void Only_answers_with_evidence_are_witnessed_and_only_reads_of_a_key_are_reads()
    {
        _rounds.Round(1, (1, 1, 7, 270));
        _rounds.Witness(_rounds.Put(revision: 270));
        var stale = _rounds.Get(revision: 269, after: 0.5);
        _rounds.Witness(stale with { Answer = stale.Answer! with { Evidence = null } });
        _rounds.Witness(stale with { Answer = null });
        _rounds.Witness(stale with { Answer = stale.Answer! with { Evidence = new KeyEvidence(null, 269) } });
        _rounds.Witness(stale with { Operation = ProbeOperation.Put });

        _rounds.Round(1, (1, 1, 7, 270)).Violations.Should().BeEmpty();
    }

    [Fact]
    public void The_five_violations_that_were_noticed_last_are_remembered()
    {
        foreach (var i in Enumerable.Range(1, 7))
        {
            _rounds.Judge.Found(new Violation(ViolationKind.HashMismatch, $"{i}"));
            _rounds.TakenAt = Reported.Now.AddSeconds(i);
            _rounds.Round(1, (1, 1, 7, 270)).News.Violations.Should().ContainSingle("each violation is reported once");
        }

        _rounds.Round(1, (1, 1, 7, 270)).Violations.Select(v => (v.Violation.What, v.At.Second)).Should()
            .Equal(("3", 3), ("4", 4), ("5", 5), ("6", 6), ("7", 7));
    }

    [Fact]
    public void The_five_restores_that_were_noticed_last_are_remembered()
    {
        for (var term = 20ul; term > 12; term--)
        {
            _rounds.Round(1, JudgedRounds.All(1, term, 270));
        }

        _rounds.Round(1, JudgedRounds.All(1, 13, 271)).Restorations.Select(r => (r.At, r.Restoration.TermAfter)).Should().Equal(
            (Reported.Now, 17ul), (Reported.Now, 16ul), (Reported.Now, 15ul), (Reported.Now, 14ul), (Reported.Now, 13ul));
    }

    [Fact]
    public void Neither_a_restore_nor_another_cluster_is_a_change_of_leaders_or_a_rise_of_the_term()
    {
        _rounds.Round(1, JudgedRounds.All(1, 7, 270)).News.Should().Match<RoundNews>(o => o.Restored == null && o.Exchanged == null);

        var restored = _rounds.Round(1, JudgedRounds.All(3, 2, 36)).News;
        (restored.Restored is not null, restored.Leadership.LeaderChanged, restored.Leadership.TermRose).Should().Be((true, false, false));
        var risen = _rounds.Round(1, JudgedRounds.All(3, 3, 37)).News;
        (risen.Restored, risen.Leadership.TermRose).Should().Be((null, true));

        var other = _rounds.Round(0xc2, JudgedRounds.All(2, 9, 36)).News;
        (other.Exchanged, other.Leadership.LeaderChanged, other.Leadership.TermRose).Should()
            .Be((new ClusterExchange(1, 0xc2), false, false));
        _rounds.Round(0xc2, JudgedRounds.All(2, 9, 37)).News.Exchanged.Should().BeNull("the change is reported once");
    }

    [Fact]
    public void Claims_of_before_a_restore_say_nothing_of_the_cluster_after_it()
    {
        _rounds.Round(1, JudgedRounds.All(1, 7, 270));

        _rounds.Round(1, (2, 2, 2, 36), (3, 2, 2, 36)).News.Restored.Should().NotBeNull();

        _rounds.Judge.WantsAnotherLook.Should().BeFalse("the old leader's claim predates the restore");
    }

    [Fact]
    public void The_list_of_another_cluster_is_not_that_of_the_one_before()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        var silent = Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, null)).ToList();

        _rounds.Judged(JudgedRounds.Snapshot(0xc2, silent)).View.Voters.Should().BeNull();
    }

    [Fact]
    public void While_no_id_is_shown_the_cluster_is_the_one_of_before()
    {
        _rounds.Round(1, (1, 1, 7, 270));

        var report = _rounds.Judged(JudgedRounds.Snapshot(1, [Reported.Endpoint(1, null)]) with { ClusterId = null });
        (report.View.MainClusterId, report.News.Exchanged).Should().Be((1, null));
        _rounds.Round(1, (1, 1, 7, 270)).News.Exchanged.Should().BeNull();
        _rounds.Round(2, (1, 1, 7, 270)).News.Exchanged.Should().Be(new ClusterExchange(1, 2));
    }

    [Fact]
    public void A_state_and_a_leader_have_lasted_since_they_were_first_seen()
    {
        At(0, leader: 1).Should().Be((0, 0));
        At(10, leader: 1).Should().Be((0, 0));
        At(20, leader: 0).Should().Be((20, null), "the member reports no leader");
        At(30, leader: 1).Should().Be((30, 0), "a reelection is not a leader change");
        At(40, leader: 2).Should().Be((30, 40));

        (double State, double? Leader) At(double seconds, ulong leader)
        {
            _rounds.TakenAt = Reported.Now.AddSeconds(seconds);
            var report = _rounds.Round(1, JudgedRounds.All(leader, leader == 2 ? 9ul : 8ul, 270));
            return ((report.Endpoints[2].Since - Reported.Now).TotalSeconds, (report.LeaderSince - Reported.Now)?.TotalSeconds);
        }
    }

    [Fact]
    public void Who_led_before_is_known_while_somebody_leads_and_while_nobody_does()
    {
        _rounds.Round(1, JudgedRounds.All(1, 8, 270)).LeaderBefore.Should().BeNull();
        _rounds.Round(1, JudgedRounds.All(2, 9, 270)).LeaderBefore!.MemberId.Should().Be(1);
        _rounds.Round(1, JudgedRounds.All(0, 9, 270)).LeaderBefore!.MemberId.Should().Be(2);
        _rounds.Round(1, JudgedRounds.All(2, 10, 270)).LeaderBefore!.MemberId.Should().Be(1, "a reelection is not a leader change");
    }

    [Fact]
    public void A_second_look_is_wanted_while_two_claim()
    {
        _rounds.Round(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _rounds.Judge.WantsAnotherLook.Should().BeFalse();
        _rounds.HungLeader(1, 2);
        _rounds.Judge.WantsAnotherLook.Should().BeTrue();
    }

    public void Dispose() => _rounds.Dispose();

    /// <summary>A member that has just restarted, or is busy, reports an outdated member list.</summary>
    [Fact]
    public void The_old_list_of_a_member_that_lags_is_no_news()
    {
        using var rounds = new JudgedRounds();
        Round? before = null;
        var events = new List<string>();
        int[][] rows = [[3, 3, 3], [4, 4, 3], [4, 0, 3], [0, 0, 3], [4, 4, 3], [4, 4, 4], [3, 4, 4], [3, 3, 4], [0, 0, 4], [3, 3, 3]];
        foreach (var lists in rows)
        {
            var endpoints = lists.Select((members, i) => Reported.Endpoint(i + 1, Told.Status((ulong)i + 1, 1, cluster: 1)) with
            {
                Members = members == 0 ? null : Told.List(members),
            });
            var report = rounds.Judged(JudgedRounds.Snapshot(1, [.. endpoints]));
            var now = Diagnosis.Of(report);
            events.AddRange(before is null ? [] : RoundChanges.Between(before, now)
                .Where(e => e.Kind == EventKind.Membership).Select(e => e.Text));
            before = now;
        }

        events.Should().Equal("member m4 was added as a voting member", "member m4 was removed");
    }
}
