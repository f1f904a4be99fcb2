using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Verdicts.Consensus;

/// <summary>Tests how endpoints are matched to voting members, and which members count toward quorum.</summary>
public sealed class VotersTests
{
    private static readonly ResponseFacts Facts = new(Told.ClusterId, 1, 10, 2);

    [Theory]
    [InlineData(EndpointState.Unresponsive, true, false)]
    [InlineData(EndpointState.Unreachable, true, false)]
    [InlineData(EndpointState.Unknown, true, true)]
    [InlineData(EndpointState.Unknown, false, false)]
    [InlineData(EndpointState.TlsError, false, true)]
    [InlineData(EndpointState.WriteStalled, false, true)]
    [InlineData(EndpointState.Healthy, false, true)]
    internal void A_process_answers_unless_it_is_silent_or_nothing_is_known(EndpointState state, bool facts, bool answers) =>
        Observed("m1:2379", state).But(headers: facts ? Facts : null).Answers.Should().Be(answers);

    [Theory]
    [InlineData(EndpointState.Healthy, true, true)]
    [InlineData(EndpointState.NoLeader, false, true)]
    [InlineData(EndpointState.WriteStalled, false, true)]
    [InlineData(EndpointState.Unknown, true, true)]
    [InlineData(EndpointState.Unresponsive, false, false)]
    [InlineData(EndpointState.Learner, true, true)]
    [InlineData(EndpointState.Foreign, false, false)]
    [InlineData(null, false, false)]
    internal void Whose_vote_counts_while_somebody_leads_and_while_nobody_does(EndpointState? state, bool led, bool leaderless)
    {
        var voter = new Voter(Told.List(1)[0], state is { } known ? Observed("m1:2379", known) : null, Answers: true);

        (voter.TakesPart(isLed: true), voter.TakesPart(isLed: false)).Should().Be((led, leaderless));
    }

    [Theory]
    [InlineData(EndpointState.NoLeader)]
    [InlineData(EndpointState.WriteStalled)]
    [InlineData(EndpointState.Unknown)]
    internal void Who_does_not_answer_is_no_part_of_the_next_quorum(EndpointState state) =>
        new Voter(Told.List(1)[0], Observed("m1:2379", state), Answers: false).TakesPart(isLed: false).Should().BeFalse();

    [Fact]
    public void Members_that_share_a_name_are_called_by_their_address_or_else_by_their_id()
    {
        IReadOnlyList<ClusterMember> list =
        [
            new(0xa, "default", ["http://localhost:2379", "http://10.0.0.1:2379"], false),
            new(0xb, "default", ["http://localhost:2379"], false),
            new(0xc, "m3", [], false), new(0xd, "", [], false),
        ];

        list.Select(m => MemberNames.Of(m.Id, list)).Should().Equal("10.0.0.1:2379", "b", "m3", "d");
    }

    [Fact]
    public void A_voter_is_named_by_its_name_or_else_by_its_id_and_is_new_while_it_has_neither_name_nor_address()
    {
        Voter Of(string name, params string[] urls) => new(new ClusterMember(0xab, name, urls, false), null, false);

        (Of("m1").DisplayName, Of("").DisplayName).Should().Be(("m1", "ab"));
        (Of("").Member.NeverStarted, Of("m1").Member.NeverStarted, Of("", "http://m1:2379").Member.NeverStarted).Should()
            .Be((true, false, false));
        (Of("").IsKnown, Of("m1").IsKnown, (Of("m1") with { Endpoint = Observed("m1:2379", EndpointState.Unknown) }).IsKnown).Should()
            .Be((true, false, true));
    }

    [Theory]
    [InlineData(1, 2, "other:2379", true, "the current member ID matches")]
    [InlineData(2, 1, "m1:2379", false, "the current member ID overrides the address and the last ID")]
    [InlineData(null, 1, "other:2379", true, "the last member ID matches")]
    [InlineData(null, 2, "m1:2379", false, "the last member ID overrides the address")]
    [InlineData(null, null, "M1:2379", true, "host names are case-insensitive")]
    [InlineData(null, null, "m1:2380", false, "the port differs")]
    internal void An_endpoint_leads_to_the_member_that_answers_or_answered_or_has_its_address(
        int? now, int? last, string endpoint, bool leads, string because)
    {
        var observation = Observed(endpoint).But(
            headers: now is { } id ? Facts with { MemberId = (ulong)id } : null, lastMember: (ulong?)last);

        observation.LeadsTo(new ClusterMember(1, "m1", ["nonsense", "http://m1:2379"], false)).Should().Be(leads, because);
    }

    [Fact]
    public void Of_several_endpoints_of_a_member_the_healthy_one_counts_or_else_one_that_answers()
    {
        var (dead, alive, well) = (
            Observed("dead:2379", EndpointState.Unreachable).But(lastMember: 1),
            Observed("alive:2379", EndpointState.WriteStalled).But(lastMember: 1),
            Observed("healthy:2379", EndpointState.Healthy).But(lastMember: 1));

        Endpoints(1, dead, alive, well).Should().Equal("healthy:2379");
        Endpoints(1, dead, alive).Should().Equal("alive:2379");
        Endpoints(1, dead).Should().Equal("dead:2379");
        Voter.AllOf(Told.List(1), [dead, alive], Told.ClusterId)[0].Should()
            .Match<Voter>(v => v.Endpoint!.State == EndpointState.WriteStalled && v.Answers);
        Voter.AllOf(Told.List(1), [dead], Told.ClusterId)[0].Answers.Should().BeFalse();
    }

    [Fact]
    public void Strangers_stand_for_the_voters_that_are_left_over_each_for_one()
    {
        var (a, b) = (Observed("10.0.0.1:2379", EndpointState.Unreachable), Observed("10.0.0.2:2379", EndpointState.Unresponsive));
        var second = Observed("m2:2379");

        Endpoints(3, a, second).Should().Equal("10.0.0.1:2379", "m2:2379", null);
        Endpoints(3, a, second, b).Should().Equal("10.0.0.1:2379", "m2:2379", "10.0.0.2:2379");
        Endpoints(2, a.But(lastMember: 9), second).Should().Equal(null, "m2:2379");
        Endpoints(2, a.But(headers: Facts with { MemberId = 9 }), second).Should().Equal(null, "m2:2379");
    }

    [Fact]
    public void Endpoints_of_another_cluster_lead_to_nobody_here()
    {
        var foreign = Observed("m1:2379").But(headers: Facts with { ClusterId = 0xbad });

        Endpoints(1, foreign).Should().Equal([null]);
    }

    private static IEnumerable<string?> Endpoints(int members, params EndpointVerdict[] observations) =>
        Voter.AllOf(Told.List(members), observations, Told.ClusterId).Select(v => v.Endpoint?.Label);

    private static EndpointVerdict Observed(string endpoint, EndpointState state = EndpointState.Healthy) =>
        Told.Endpoint(endpoint, null, state: state);
}
