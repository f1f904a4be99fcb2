using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Tests.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consistency;

/// <summary>
/// Tests that an exporter that knows only a load balancer tells a split brain from a rollback. As with kubeadm, the flags of the first
/// member name only itself, so it keeps the cluster ID if it starts empty.
/// </summary>
public sealed class LoadBalancerRollbackTests
{
    private static readonly ClusterMember[] All = [.. TestMembers.MemberList(3)];

    private readonly ConsistencyChecker _checker = new();
    private readonly List<ConsistencyViolation> _violations = [];
    private int _rollbacks;
    private (ClusterMember[] Members, double ReceivedAt) _list = (All, 0);
    private double _now;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Removed_first_member_that_starts_empty_is_a_split_brain(ulong reachedBefore)
    {
        ProbeThrough(reachedBefore, revision: 300, All);
        ProbeThrough(2, revision: 310, All[1..]);

        ProbeThrough(1, revision: 1, All[..1]);

        _rollbacks.Should().Be(0);
        _violations.Should().Contain(violation => violation.BreaksLinearizability);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void First_member_that_returns_empty_alone_or_with_the_others_is_one_rollback(int members)
    {
        ProbeThrough(2, revision: 300, All);

        foreach (var member in All[..members])
        {
            ProbeThrough(member.Id, revision: 3 * (long)member.Id, All[..members]);
        }

        _rollbacks.Should().Be(1);
        _violations.Should().BeEmpty();
    }

    /// <summary>Probes one member three times. Its member list is polled less often, and arrives only in the second round.</summary>
    private void ProbeThrough(ulong member, long revision, ClusterMember[] members)
    {
        for (var round = 0; round < 3; round++, revision++)
        {
            var header = new ResponseMetadata(TestMembers.ClusterId, member, revision, 2);
            _checker.OnWriteAcknowledged(header, "k", At(++_now));
            _checker.OnLinearizableRead(header, "k", revision, At(++_now), At(++_now));
            _list = round == 1 ? (members, ++_now) : _list;

            var status = TestMembers.Status(member, leader: member, commit: (ulong)revision + 3, revision: revision);
            var endpoint = TestMembers.Endpoint("balancer:2379", status, ++_now, _list.Members);
            var result = _checker.Evaluate(ClusterView.Create([endpoint]) with { MemberListReceivedAt = At(_list.ReceivedAt) });
            _violations.AddRange(result.Violations);
            _rollbacks += result.Restore is { IsRollback: true } ? 1 : 0;
        }
    }
}
