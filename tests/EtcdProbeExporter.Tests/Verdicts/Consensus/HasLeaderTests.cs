using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Verdicts.Consensus;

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
    public void It_is_unknown_where_those_that_do_not_tell_could_make_up_a_quorum(string members, bool? expected)
    {
        var list = Told.List(members.Length);

        var view = ClusterView.Of(
            [.. members.Select((told, i) => Observe(i + 1, told, list))], ViewContext.None with
            {
                MemberList = list,
                ClusterId = Told.ClusterId,
            });

        view.HasLeader.Should().Be(expected);
        (view.Leader is not null).Should().Be(expected == true);
    }

    /// <summary>
    /// Reproduces two fault-injection trials. In seed 821, trial 49, an overloaded host left a follower unresponsive for a second. In seed
    /// 110, trial 124, the only responding member denied Status.
    /// </summary>
    [Theory]
    [InlineData("1dd", true, null)]
    [InlineData("1dd", false, false)]
    [InlineData("0dd", true, false)] // The member would report a leader if there were one.
    [InlineData("wdd", true, null)]
    [InlineData("wdd", false, false)]
    public void Writes_that_are_acknowledged_prove_the_one_that_is_named(string members, bool writable, bool? expected)
    {
        var list = Told.List(members.Length);

        var context = ViewContext.None with { MemberList = list, ClusterId = Told.ClusterId, Writable = writable };

        ClusterView.Of([.. members.Select((told, i) => Observe(i + 1, told, list))], context).HasLeader.Should().Be(expected);
    }

    [Fact]
    public void Before_anybody_answered_it_is_unknown() =>
        ClusterView.Of([Observe(1, 'd', null), Observe(2, 'd', null)]).HasLeader.Should().BeNull();

    private static EndpointVerdict Observe(int number, char told, IReadOnlyList<ClusterMember>? list)
    {
        var (endpoint, member) = ($"m{number}:2379", (ulong)number);
        return told switch
        {
            'd' => Told.Endpoint(endpoint, null, state: EndpointState.Unreachable, lastMember: list is null ? null : member),
            'w' => Told.Endpoint(endpoint, null, state: EndpointState.Unauthorized, lastMember: list is null ? null : member),
            _ => Told.Endpoint(endpoint, Told.Status(member, (ulong)(told - '0')), members: list),
        };
    }
}
