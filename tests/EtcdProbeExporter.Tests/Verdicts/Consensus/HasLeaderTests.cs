using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Verdicts.Consensus;

/// <summary>Whether a quorum names a leader: yes, no, or nobody knows.</summary>
public sealed class HasLeaderTests
{
    /// <summary>
    /// One letter per member of three or five: the leader it names (1 to 5), 0 none, w answers and withholds its status, d is dead.
    /// </summary>
    [Theory]
    [InlineData("111", true)]
    [InlineData("11d", true)]
    [InlineData("11w", true)]
    [InlineData("1wd", null)] // the one that withholds may follow member 1
    [InlineData("0ww", null)] // and two may follow each other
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
    /// As in a campaign where a machine at its limit kept a follower silent for a second (seed 821, episode 49), and in one where the only
    /// member that answered withheld its status (seed 110, episode 124).
    /// </summary>
    [Theory]
    [InlineData("1dd", true, null)]
    [InlineData("1dd", false, false)]
    [InlineData("0dd", true, false)] // it would know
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
