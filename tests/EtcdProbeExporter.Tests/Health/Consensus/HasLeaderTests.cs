using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>Tests whether a quorum agrees on a leader: true, false or unknown.</summary>
public sealed class HasLeaderTests
{
    /// <summary>
    /// Each character describes one member: the leader that it reports (1 to 5), 0 for no leader, w if it responds but denies Status, or d
    /// if it is down.
    /// </summary>
    [Theory]
    [InlineData("111", true)]
    [InlineData("11d", true)]
    [InlineData("11w", true)]
    [InlineData("1wd", null)] // The member that denies Status may follow member 1.
    [InlineData("0ww", null)] // One of the two that deny Status may follow the other.
    [InlineData("www", null)]
    [InlineData("0wd", false)]
    [InlineData("1dd", false)]
    [InlineData("00w", false)]
    [InlineData("12w", null)]
    [InlineData("000", false)]
    [InlineData("ddd", false)]
    [InlineData("11wdd", null)]
    [InlineData("10wdd", false)]
    [InlineData("12wwd", null)]
    [InlineData("1", true)]
    [InlineData("w", null)]
    [InlineData("d", false)]
    public void Leader_is_unknown_when_members_without_status_could_complete_a_quorum(string members, bool? expected)
    {
        var list = TestMembers.MemberList(members.Length);

        var view = ClusterView.Create(
            [.. members.Select((code, i) => CreateEndpoint(i + 1, code, list))], ClusterViewContext.None with
            {
                MemberList = list,
                ClusterId = TestMembers.ClusterId,
            });

        view.HasLeader.Should().Be(expected);
        (view.Leader is not null).Should().Be(expected == true);
    }

    /// <summary>
    /// An overloaded host can leave a follower unresponsive for a second, and the only responding member can deny Status.
    /// </summary>
    [Theory]
    [InlineData("1dd", true, null)]
    [InlineData("1dd", false, false)]
    [InlineData("0dd", true, false)] // The member would report a leader if there were one.
    [InlineData("wdd", true, null)]
    [InlineData("wdd", false, false)]
    public void Acknowledged_writes_make_the_leader_unknown_instead_of_absent(string members, bool writable, bool? expected)
    {
        var list = TestMembers.MemberList(members.Length);

        var context =
            new ClusterViewContext { MemberList = list, ClusterId = TestMembers.ClusterId, ServesQuorumRequests = writable == true };

        ClusterView.Create([.. members.Select((code, i) => CreateEndpoint(i + 1, code, list))], context).HasLeader.Should().Be(expected);
    }

    [Fact]
    public void Leader_is_unknown_before_any_member_responds() =>
        ClusterView.Create([CreateEndpoint(1, 'd', null), CreateEndpoint(2, 'd', null)]).HasLeader.Should().BeNull();

    private static EndpointHealth CreateEndpoint(int number, char code, IReadOnlyList<ClusterMember>? list)
    {
        var (endpoint, member) = ($"m{number}:2379", (ulong)number);
        return code switch
        {
            'd' => TestMembers.Endpoint(endpoint, null, state: EndpointState.Unreachable, lastMember: list is null ? null : member),
            'w' => TestMembers.Endpoint(endpoint, null, state: EndpointState.Unauthorized, lastMember: list is null ? null : member),
            _ => TestMembers.Endpoint(endpoint, TestMembers.Status(member, (ulong)(code - '0')), members: list),
        };
    }
}
