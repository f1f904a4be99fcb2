using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Diagnostics;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Health;

/// <summary>Tests that each evaluation takes earlier evaluations into account, and that each change is logged once.</summary>
public sealed class ClusterEvaluatorTests : IDisposable
{
    private readonly EvaluationSequence _sequence = new();

    [Fact]
    public void Split_brain_status_and_cluster_view_come_from_the_same_evaluation()
    {
        _sequence.EvaluateHungLeader(1, 2);
        var state = _sequence.EvaluateHungLeader(1, 2);

        state.SplitBrain.State.Should().Be(SplitBrainState.StaleLeader);
        state.SplitBrain.StaleClaims.Select(c => (c.MemberId, c.Term)).Should().Equal((1ul, 7ul));
        state.View.Claims.Should().HaveCount(2);
        state.View.Leader!.MemberId.Should().Be(2);
    }

    [Fact]
    public void New_leader_that_still_reports_the_old_term_is_shown_without_it()
    {
        _sequence.Evaluate(1, (1, 1, 2, 270), (2, 2, 2, 270), (3, 2, 2, 270));
        var state = _sequence.Evaluate(1, (1, 1, 2, 270), (2, 2, 2, 270), (3, 2, 2, 270));

        ClusterFindings.Evaluate(state, DiagnosisMemory.None).Should().ContainSingle(f => f.Runbook == "EtcdStaleLeader")
            .Which.Text.Should().Mention("m1:2379", "term 2", "m2:2379", "later term");
    }

    [Fact]
    public void Change_of_the_stale_leader_is_logged_again()
    {
        _sequence.EvaluateHungLeader(1, 2);
        _sequence.EvaluateHungLeader(1, 2);
        _sequence.EvaluateHungLeader(1, 2);
        _sequence.Lines.Count(l => l.Contains("stale_leader", StringComparison.Ordinal)).Should().Be(1, "each change is logged once");

        for (var i = 0; i < 3; i++)
        {
            _sequence.EvaluateHungLeader(2, 3);
        }

        _sequence.Lines.Where(l => l.Contains("stale_leader", StringComparison.Ordinal)).Should().HaveCountGreaterThan(1).And.Subject.Last()
            .Should().Mention("m2:2379", "term 7", "m3:2379", "term 8");
    }

    [Fact]
    public void Restore_is_recorded_and_logged_without_a_violation_or_split_brain()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _sequence.ReportResult(_sequence.CreatePut(revision: 270));
        _sequence.ReportResult(_sequence.CreateGet(revision: 36, delaySeconds: 0.5));

        var state = _sequence.Evaluate(1, (1, 3, 2, 36), (2, 3, 2, 36), (3, 3, 2, 36));

        state.Restores.Should().ContainSingle().Which.Restore.ToString().Should()
            .Mention("term 7 → 2", "revision 270 → 36", "at least 234");
        state.Violations.Should().BeEmpty();
        state.SplitBrain.State.Should().Be(SplitBrainState.None);
        _sequence.Lines.Should().ContainMatch($"*cluster revision went back*cluster=prod what=\"{state.Restores[0].Restore}*");
    }

    [Fact]
    public void Cluster_ID_change_is_logged_without_a_violation()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _sequence.ReportResult(_sequence.CreatePut(revision: 270));

        var state = _sequence.Evaluate(0xc2, (4, 4, 2, 3), (5, 4, 2, 3), (6, 4, 2, 3));

        state.Violations.Should().BeEmpty();
        state.View.MainClusterId.Should().Be(0xc2);
        _sequence.Lines.Should().ContainMatch("*cluster ID changed*cluster=prod*");
    }

    [Fact]
    public void Last_known_member_list_is_kept_while_no_member_responds()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));

        var state = _sequence.EvaluateSnapshot(
            EvaluationSequence.CreateSnapshot(1, [.. Enumerable.Range(1, 3).Select(i => TestClusters.CreateEndpoint(i, null))]) with
            {
                IsWritable = false,
            });

        (state.View.Voters!.Count, state.View.QuorumSize).Should().Be((3, 2));
    }

    [Fact]
    public void Read_that_misses_a_write_is_a_violation_and_confirms_a_split_brain()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270));
        _sequence.ReportResult(_sequence.CreatePut(revision: 270));
        _sequence.ReportResult(_sequence.CreateGet(revision: 269, delaySeconds: 0.5));

        var state = _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270));

        state.SplitBrain.State.Should().Be(SplitBrainState.Confirmed);
        state.SplitBrain.Evidence.Should().Mention("linearizable read", "m1", "revision 269");
        state.Violations.Single().Should().Be(new RecordedViolation(TestClusters.Now, state.Changes.Violations.Single()));
        _sequence.Evaluate(1, (1, 1, 7, 271)).Violations.Should().HaveCount(1, "the violation is retained");
    }

    [Fact]
    public void State_includes_the_stall_location_of_each_endpoint()
    {
        var behind = TestClusters.CreateEndpoint(
            1, TestMembers.Status(1, 1), 3, (ProbeOperation.Put, FailureReason.TooManyRequests, "etcdserver: too many requests"));

        var state = _sequence.EvaluateSnapshot(
            EvaluationSequence.CreateSnapshot(TestMembers.ClusterId, [behind, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 1))]));

        state.Endpoints.Select(e => (e.State, e.Stall)).Should()
            .Equal((EndpointState.ApplyStalled, StallLocation.Apply), (EndpointState.Healthy, null));
    }

    [Fact]
    public void Revision_regression_is_a_violation_but_not_a_split_brain()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270));

        var state = _sequence.Evaluate(1, (1, 1, 7, 272), (2, 1, 7, 268));

        state.Changes.Violations.Should().ContainSingle().Which.Kind.Should().Be(ViolationKind.RevisionRegression);
        state.SplitBrain.State.Should().Be(SplitBrainState.None);
    }

    [Fact]
    public void Only_reads_with_key_evidence_are_checked_for_staleness()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270));
        _sequence.ReportResult(_sequence.CreatePut(revision: 270));
        var stale = _sequence.CreateGet(revision: 269, delaySeconds: 0.5);
        _sequence.ReportResult(stale with { Response = stale.Response! with { Evidence = null } });
        _sequence.ReportResult(stale with { Response = null });
        _sequence.ReportResult(stale with { Response = stale.Response! with { Evidence = new KeyEvidence(null, 269) } });
        _sequence.ReportResult(stale with { Operation = ProbeOperation.Put });

        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270)).Violations.Should().BeEmpty();
    }

    [Fact]
    public void Last_five_violations_are_retained()
    {
        foreach (var i in Enumerable.Range(1, 7))
        {
            _sequence.Evaluator.History.ReportViolation(new ConsistencyViolation(ViolationKind.HashMismatch, $"{i}"));
            _sequence.TakenAt = TestClusters.Now.AddSeconds(i);
            _sequence.Evaluate(1, (1, 1, 7, 270)).Changes.Violations.Should().ContainSingle("each violation is reported once");
        }

        _sequence.Evaluate(1, (1, 1, 7, 270)).Violations.Select(v => (v.Violation.Description, v.At.Second)).Should()
            .Equal(("3", 3), ("4", 4), ("5", 5), ("6", 6), ("7", 7));
    }

    [Fact]
    public void Last_five_restores_are_retained()
    {
        for (var term = 20ul; term > 12; term--)
        {
            _sequence.Evaluate(1, EvaluationSequence.AllMembers(1, term, 270));
        }

        _sequence.Evaluate(1, EvaluationSequence.AllMembers(1, 13, 271)).Restores.Select(r => (r.At, r.Restore.TermAfter)).Should().Equal(
            (TestClusters.Now, 17ul), (TestClusters.Now, 16ul), (TestClusters.Now, 15ul), (TestClusters.Now, 14ul),
            (TestClusters.Now, 13ul));
    }

    [Fact]
    public void Restore_or_cluster_ID_change_is_not_a_leader_change_or_term_increase()
    {
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(1, 7, 270)).Changes.Should()
            .Match<StateChanges>(o => o.Restore == null && o.ClusterIdChange == null);

        var restored = _sequence.Evaluate(1, EvaluationSequence.AllMembers(3, 2, 36)).Changes;
        (restored.Restore is not null, restored.Leadership.LeaderChanged, restored.Leadership.TermIncreased).Should()
            .Be((true, false, false));
        var risen = _sequence.Evaluate(1, EvaluationSequence.AllMembers(3, 3, 37)).Changes;
        (risen.Restore, risen.Leadership.TermIncreased).Should().Be((null, true));

        var other = _sequence.Evaluate(0xc2, EvaluationSequence.AllMembers(2, 9, 36)).Changes;
        (other.ClusterIdChange, other.Leadership.LeaderChanged, other.Leadership.TermIncreased).Should()
            .Be((new ClusterIdChange(1, 0xc2), false, false));
        _sequence.Evaluate(0xc2, EvaluationSequence.AllMembers(2, 9, 37)).Changes.ClusterIdChange.Should()
            .BeNull("the change is reported once");
    }

    [Fact]
    public void Restore_discards_earlier_leadership_claims()
    {
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(1, 7, 270));

        _sequence.Evaluate(1, (2, 2, 2, 36), (3, 2, 2, 36)).Changes.Restore.Should().NotBeNull();

        _sequence.Evaluator.NeedsStatusRefresh.Should().BeFalse("the old leader's claim predates the restore");
    }

    [Fact]
    public void Cluster_ID_change_discards_the_member_list()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        var unresponsive = Enumerable.Range(1, 3).Select(i => TestClusters.CreateEndpoint(i, null)).ToList();

        _sequence.EvaluateSnapshot(EvaluationSequence.CreateSnapshot(0xc2, unresponsive)).View.Voters.Should().BeNull();
    }

    [Fact]
    public void Cluster_ID_is_kept_while_no_endpoint_reports_one()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270));

        var state = _sequence.EvaluateSnapshot(
            EvaluationSequence.CreateSnapshot(1, [TestClusters.CreateEndpoint(1, null)]) with { ClusterId = null });
        (state.View.MainClusterId, state.Changes.ClusterIdChange).Should().Be((1, null));
        _sequence.Evaluate(1, (1, 1, 7, 270)).Changes.ClusterIdChange.Should().BeNull();
        _sequence.Evaluate(2, (1, 1, 7, 270)).Changes.ClusterIdChange.Should().Be(new ClusterIdChange(1, 2));
    }

    [Fact]
    public void Endpoint_state_and_leader_are_timed_from_their_first_observation()
    {
        EvaluateAt(0, leader: 1).Should().Be((0, 0));
        EvaluateAt(10, leader: 1).Should().Be((0, 0));
        EvaluateAt(20, leader: 0).Should().Be((20, null), "the member reports no leader");
        EvaluateAt(30, leader: 1).Should().Be((30, 0), "a reelection is not a leader change");
        EvaluateAt(40, leader: 2).Should().Be((30, 40));

        (double State, double? Leader) EvaluateAt(double seconds, ulong leader)
        {
            _sequence.TakenAt = TestClusters.Now.AddSeconds(seconds);
            var state = _sequence.Evaluate(1, EvaluationSequence.AllMembers(leader, leader == 2 ? 9ul : 8ul, 270));
            return ((state.Endpoints[2].Since - TestClusters.Now).TotalSeconds, (state.LeaderSince - TestClusters.Now)?.TotalSeconds);
        }
    }

    [Fact]
    public void Previous_leader_is_known_with_and_without_a_current_leader()
    {
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(1, 8, 270)).PreviousLeader.Should().BeNull();
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(2, 9, 270)).PreviousLeader!.MemberId.Should().Be(1);
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(0, 9, 270)).PreviousLeader!.MemberId.Should().Be(2);
        _sequence.Evaluate(1, EvaluationSequence.AllMembers(2, 10, 270)).PreviousLeader!.MemberId.Should()
            .Be(1, "a reelection is not a leader change");
    }

    [Theory]
    [InlineData(null, 1ul, 0, null)]
    [InlineData(null, 2ul, -1, false)]
    [InlineData(FailureReason.Timeout, 1ul, -1, false)]
    public void Exporter_that_only_reads_and_reaches_one_member_reports_a_lost_quorum_unless_its_own_cluster_serves_reads(
        object? readFailure, ulong readFromCluster, int tolerance, bool? hasLeader)
    {
        ProbeOperation[] operations = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var timeouts = operations.Select(operation => (operation, FailureReason.Timeout, "timed out")).ToArray();
        EndpointSnapshot[] endpoints =
        [
            TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1, cluster: 1)),
            TestClusters.CreateEndpoint(2, null, failures: timeouts),
            TestClusters.CreateEndpoint(3, null, failures: timeouts),
        ];

        var snapshot = TestClusters.CreateSnapshot(endpoints, writable: null, (FailureReason?)readFailure) with { ClusterId = 1 };
        var get = snapshot.Operations.Single(o => o.Operation == ProbeOperation.Get);
        get = get with { Last = get.Last!.Value with { Response = new ResponseMetadata(readFromCluster, 1, 270, 7) } };
        var view = _sequence.EvaluateSnapshot(snapshot with { Operations = [get] }).View;

        (view.FailureTolerance, view.HasLeader).Should().Be((tolerance, hasLeader));
    }

    [Theory]
    [InlineData(0ul, null)]
    [InlineData(2ul, 1)]
    public void Members_behind_TLS_errors_give_a_failure_tolerance_only_if_the_third_has_a_leader(ulong leader, int? tolerance)
    {
        ProbeOperation[] operations = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var errors = operations.Select(operation => (operation, FailureReason.Tls, "unknown authority")).ToArray();
        EndpointSnapshot[] endpoints =
        [
            TestClusters.CreateEndpoint(1, TestMembers.Status(1, leader, cluster: 1)),
            TestClusters.CreateEndpoint(2, null, failures: errors),
            TestClusters.CreateEndpoint(3, null, failures: errors),
        ];

        var state = _sequence.EvaluateSnapshot(TestClusters.CreateSnapshot(endpoints, writable: leader != 0) with { ClusterId = 1 });

        state.View.FailureTolerance.Should().Be(tolerance);
    }

    [Fact]
    public void Conflicting_leadership_claims_request_a_status_refresh()
    {
        _sequence.Evaluate(1, (1, 1, 7, 270), (2, 1, 7, 270), (3, 1, 7, 270));
        _sequence.Evaluator.NeedsStatusRefresh.Should().BeFalse();
        _sequence.EvaluateHungLeader(1, 2);
        _sequence.Evaluator.NeedsStatusRefresh.Should().BeTrue();
    }

    public void Dispose() => _sequence.Dispose();

    /// <summary>A member that has just restarted, or is busy, reports an outdated member list.</summary>
    [Fact]
    public void Outdated_member_list_from_a_lagging_member_produces_no_membership_event()
    {
        using var sequence = new EvaluationSequence();
        Diagnosis? before = null;
        var events = new List<string>();
        int[][] listSizes = [[3, 3, 3], [4, 4, 3], [4, 0, 3], [0, 0, 3], [4, 4, 3], [4, 4, 4], [3, 4, 4], [3, 3, 4], [0, 0, 4], [3, 3, 3]];
        foreach (var lists in listSizes)
        {
            var endpoints =
                lists.Select((members, i) => TestClusters.CreateEndpoint(i + 1, TestMembers.Status((ulong)i + 1, 1, cluster: 1)) with
                {
                    Members = members == 0 ? null : TestMembers.MemberList(members),
                });
            var state = sequence.EvaluateSnapshot(EvaluationSequence.CreateSnapshot(1, [.. endpoints]));
            var diagnosed = Diagnosis.Diagnose(state);
            events.AddRange(before is null ? [] : TimelineEventFactory.FromChanges(before, diagnosed)
                .Where(e => e.Kind == EventKind.Membership).Select(e => e.Text));
            before = diagnosed;
        }

        events.Should().SatisfyRespectively(e => e.Should().Mention("m4", "added", "voting"), e => e.Should().Mention("m4", "removed"));
    }
}
