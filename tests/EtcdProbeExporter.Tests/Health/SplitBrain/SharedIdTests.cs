using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Health.SplitBrain;

/// <summary>Tests endpoints that report the same cluster and member IDs.</summary>
public sealed class SharedIdTests
{
    private readonly ClusterEvaluator _evaluator = new(TimeSpan.FromSeconds(3));
    private double _now = 10;

    [Fact]
    public void Endpoints_with_different_raft_logs_are_separate_clusters_and_not_duplicates()
    {
        Evaluate(10, 10, 10);
        Evaluate(12, 10, 10);
        _evaluator.NeedsStatusRefresh.Should().BeTrue("a one-off check must take further samples");
        var suspected = Evaluate(12, 10, 10);
        Evaluate(12, 10, 10);
        var confirmed = Evaluate(12, 10, 10);

        (suspected.SplitBrain.State, suspected.View.Mismatch.DuplicateMember.Count).Should().Be((SplitBrainState.None, 0));
        confirmed.View.Mismatch.DuplicateMember.Should().BeEmpty();
        confirmed.SplitBrain.State.Should().Be(SplitBrainState.Confirmed);
        confirmed.SplitBrain.Evidence.Should().Match("m1:2379, m2:2379, m3:2379 report the same * separate clusters*");
        _evaluator.NeedsStatusRefresh.Should().BeFalse();
    }

    [Fact]
    public void Busy_member_behind_two_addresses_is_always_a_duplicate()
    {
        for (ulong index = 10; index < 100; index += 10)
        {
            var state = Evaluate(index + 5, index);

            state.View.Mismatch.DuplicateMember.Should().Equal("m2:2379");
            state.SplitBrain.State.Should().Be(SplitBrainState.None);
        }

        _evaluator.NeedsStatusRefresh.Should().BeFalse();
    }

    [Fact]
    public void Restore_of_a_member_behind_two_addresses_is_not_a_split_brain()
    {
        Evaluate(500, 500);

        var states = Enumerable.Range(0, SharedIdDetector.MinConsistentSamples + 1).Select(_ => Evaluate(5, 5)).ToList();

        states.Should().OnlyContain(state => state.SplitBrain.State == SplitBrainState.None);
        states[^1].View.Mismatch.DuplicateMember.Should().Equal("m2:2379");
    }

    [Theory]
    [InlineData(12UL, true)]
    [InlineData(10UL, false)]
    public void Missed_write_is_a_rollback_unless_the_addresses_are_separate_clusters(ulong secondIndex, bool isOneMember)
    {
        for (var sample = 0; sample <= SharedIdDetector.MinConsistentSamples + 1; sample++)
        {
            Evaluate(12, secondIndex);
        }

        ReportResponse(ProbeOperation.Put, revision: 20);
        ReportResponse(ProbeOperation.Get, revision: 10);
        var state = Evaluate(12, secondIndex);

        state.Restores.Should().HaveCount(isOneMember ? 1 : 0);
        state.SplitBrain.State.Should().Be(isOneMember ? SplitBrainState.None : SplitBrainState.Confirmed);
    }

    [Fact]
    public void Idle_endpoints_that_advertise_different_client_urls_are_not_duplicates() => ClusterView.Create(
    [
        TestMembers.Endpoint("a:2379", TestMembers.Status(1, 1), members: [new ClusterMember(1, "default", ["http://a:2379"], false)]),
        TestMembers.Endpoint("b:2379", TestMembers.Status(1, 1), members: [new ClusterMember(1, "default", ["http://b:2379"], false)]),
    ]).Mismatch.DuplicateMember.Should().BeEmpty();

    private void ReportResponse(ProbeOperation operation, long revision)
    {
        _now += 0.2;
        var result = new ProbeResult
        {
            Operation = operation,
            EndedAtUtc = TestClusters.Now,
            SentAt = At(_now),
            Duration = TimeSpan.FromMilliseconds(10),
            Failure = null,
            Detail = "",
            Response = new ResponseMetadata(TestMembers.ClusterId, 1, revision, 2) { Evidence = new KeyEvidence("k", revision) },
        };
        _evaluator.History.OnProbeEvent(null, new ProbeEvent.Finished(result));
    }

    /// <summary>Evaluates concurrent samples of member 1, with one raft index for each endpoint.</summary>
    private ClusterState Evaluate(params ulong[] indexes)
    {
        _now++;
        var endpoints = indexes.Select((index, i) => TestClusters.CreateEndpoint(i + 1, TestMembers.Status(1, 1), members: 1) with
        {
            LastMemberId = 1,
            Sample = new StatusSample($"m{i + 1}:2379", TestMembers.Status(1, 1, commit: index), At(_now), At(_now + 0.01)),
        });
        return _evaluator.Evaluate(TestClusters.CreateSnapshot([.. endpoints]), At(_now + 0.1));
    }
}
