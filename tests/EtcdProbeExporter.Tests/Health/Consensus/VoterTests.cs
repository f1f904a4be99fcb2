using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>Tests how endpoints are matched to voting members, and which members count toward quorum.</summary>
public sealed class VoterTests
{
    private static readonly ResponseMetadata Metadata = new(TestMembers.ClusterId, 1, 10, 2);

    [Theory]
    [InlineData(EndpointState.Unresponsive, true, false)]
    [InlineData(EndpointState.Unreachable, true, false)]
    [InlineData(EndpointState.Unknown, true, true)]
    [InlineData(EndpointState.Unknown, false, false)]
    [InlineData(EndpointState.TlsError, false, true)]
    [InlineData(EndpointState.WriteStalled, false, true)]
    [InlineData(EndpointState.Healthy, false, true)]
    internal void Endpoint_is_responding_unless_it_is_unresponsive_unreachable_or_unknown_without_metadata(
        EndpointState state, bool hasMetadata, bool isResponding) =>
        CreateEndpoint("m1:2379", state).WithProbes(headers: hasMetadata ? Metadata : null).IsResponding.Should().Be(isResponding);

    [Theory]
    [InlineData(EndpointState.Healthy, true, true)]
    [InlineData(EndpointState.NoLeader, false, true)]
    [InlineData(EndpointState.WriteStalled, false, true)]
    [InlineData(EndpointState.Unknown, true, true)]
    [InlineData(EndpointState.Unresponsive, false, false)]
    [InlineData(EndpointState.Learner, true, true)]
    [InlineData(EndpointState.Foreign, false, false)]
    [InlineData(null, false, false)]
    internal void Quorum_participation_depends_on_the_state_and_on_whether_there_is_a_leader(
        EndpointState? state, bool withLeader, bool withoutLeader)
    {
        var voter =
            new Voter(TestMembers.MemberList(1)[0], state is { } known ? CreateEndpoint("m1:2379", known) : null, IsResponding: true);

        (voter.ParticipatesInQuorum(hasLeader: true), voter.ParticipatesInQuorum(hasLeader: false)).Should()
            .Be((withLeader, withoutLeader));
    }

    [Theory]
    [InlineData(EndpointState.NoLeader)]
    [InlineData(EndpointState.WriteStalled)]
    [InlineData(EndpointState.Unknown)]
    internal void Voter_that_is_not_responding_does_not_count_toward_the_next_quorum(EndpointState state) =>
        new Voter(TestMembers.MemberList(1)[0], CreateEndpoint("m1:2379", state), IsResponding: false)
            .ParticipatesInQuorum(hasLeader: false).Should().BeFalse();

    [Fact]
    public void Members_that_share_a_name_are_displayed_by_unique_address_or_by_id()
    {
        IReadOnlyList<ClusterMember> list =
        [
            new(0xa, "default", ["http://localhost:2379", "http://10.0.0.1:2379"], false),
            new(0xb, "default", ["http://localhost:2379"], false),
            new(0xc, "m3", [], false), new(0xd, "", [], false),
        ];

        list.Select(m => MemberNames.Format(m.Id, list)).Should().Equal("10.0.0.1:2379", "b", "m3", "d");
    }

    [Fact]
    public void Voter_is_displayed_by_name_or_id_and_is_known_if_it_is_probed_or_never_started()
    {
        Voter CreateVoter(string name, params string[] urls) => new(new ClusterMember(0xab, name, urls, false), null, false);

        (CreateVoter("m1").DisplayName, CreateVoter("").DisplayName).Should().Be(("m1", "ab"));
        (CreateVoter("").Member.NeverStarted, CreateVoter("m1").Member.NeverStarted, CreateVoter("", "http://m1:2379").Member.NeverStarted)
            .Should()
            .Be((true, false, false));
        (CreateVoter("").IsKnown, CreateVoter("m1")
            .IsKnown, (CreateVoter("m1") with { Endpoint = CreateEndpoint("m1:2379", EndpointState.Unknown) }).IsKnown).Should()
            .Be((true, false, true));
    }

    [Theory]
    [InlineData(1, 2, "other:2379", true, "the current member ID matches")]
    [InlineData(2, 1, "m1:2379", false, "the current member ID overrides the address and the last ID")]
    [InlineData(null, 1, "other:2379", true, "the last member ID matches")]
    [InlineData(null, 2, "m1:2379", false, "the last member ID overrides the address")]
    [InlineData(null, null, "M1:2379", true, "host names are case-insensitive")]
    [InlineData(null, null, "m1:2380", false, "the port differs")]
    internal void Endpoint_is_matched_by_current_id_then_last_id_then_address(
        int? now, int? last, string endpoint, bool pointsTo, string because)
    {
        var health = CreateEndpoint(endpoint).WithProbes(
            headers: now is { } id ? Metadata with { MemberId = (ulong)id } : null, lastMember: (ulong?)last);

        health.PointsTo(new ClusterMember(1, "m1", ["nonsense", "http://m1:2379"], false)).Should().Be(pointsTo, because);
    }

    [Fact]
    public void Voter_prefers_a_healthy_endpoint_and_then_a_responding_one()
    {
        var (dead, alive, healthy) = (
            CreateEndpoint("dead:2379", EndpointState.Unreachable).WithProbes(lastMember: 1),
            CreateEndpoint("alive:2379", EndpointState.WriteStalled).WithProbes(lastMember: 1),
            CreateEndpoint("healthy:2379", EndpointState.Healthy).WithProbes(lastMember: 1));

        MatchEndpoints(1, dead, alive, healthy).Should().Equal("healthy:2379");
        MatchEndpoints(1, dead, alive).Should().Equal("alive:2379");
        MatchEndpoints(1, dead).Should().Equal("dead:2379");
        Voter.MatchToEndpoints(TestMembers.MemberList(1), [dead, alive], TestMembers.ClusterId)[0].Should()
            .Match<Voter>(v => v.Endpoint!.State == EndpointState.WriteStalled && v.IsResponding);
        Voter.MatchToEndpoints(TestMembers.MemberList(1), [dead], TestMembers.ClusterId)[0].IsResponding.Should().BeFalse();
    }

    [Fact]
    public void Unidentified_endpoints_are_matched_to_remaining_voters()
    {
        var (a, b) =
            (CreateEndpoint("10.0.0.1:2379", EndpointState.Unreachable), CreateEndpoint("10.0.0.2:2379", EndpointState.Unresponsive));
        var second = CreateEndpoint("m2:2379");

        MatchEndpoints(3, a, second).Should().Equal("10.0.0.1:2379", "m2:2379", null);
        MatchEndpoints(3, a, second, b).Should().Equal("10.0.0.1:2379", "m2:2379", "10.0.0.2:2379");
        MatchEndpoints(2, a.WithProbes(lastMember: 9), second).Should().Equal(null, "m2:2379");
        MatchEndpoints(2, a.WithProbes(headers: Metadata with { MemberId = 9 }), second).Should().Equal(null, "m2:2379");
    }

    [Fact]
    public void Foreign_endpoint_is_not_matched_to_a_voter()
    {
        var foreign = CreateEndpoint("m1:2379").WithProbes(headers: Metadata with { ClusterId = 0xbad });

        MatchEndpoints(1, foreign).Should().Equal([null]);
    }

    private static IEnumerable<string?> MatchEndpoints(int members, params EndpointHealth[] endpoints) =>
        Voter.MatchToEndpoints(TestMembers.MemberList(members), endpoints, TestMembers.ClusterId).Select(v => v.Endpoint?.Label);

    private static EndpointHealth CreateEndpoint(string endpoint, EndpointState state = EndpointState.Healthy) =>
        TestMembers.Endpoint(endpoint, null, state: state);
}
