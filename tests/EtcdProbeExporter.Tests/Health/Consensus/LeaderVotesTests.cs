using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>Samples taken at different times must not be counted as votes in one election.</summary>
public sealed class LeaderVotesTests
{
    private static readonly Dictionary<ulong, Instant> NoClaims = [];

    [Fact]
    public void Hung_leader_gets_no_quorum_from_a_sample_that_predates_its_successor()
    {
        // m0 hangs and still claims leadership. The sample of m1 predates the election, which m2 won.
        StatusSample[] samples =
        [
            Sample(0x10, leader: 0x10, term: 2, at: 10.4), Sample(0x11, leader: 0x10, term: 2, at: 9.2),
            Sample(0x12, leader: 0x12, term: 3, at: 10.1),
        ];

        LeaderVotes.FindLeader(samples, requiredVotes: 2, NoClaims).Should().BeNull("m1 was sampled before m2 claimed leadership");

        samples[1] = Sample(0x11, leader: 0x12, term: 3, at: 10.6);
        LeaderVotes.FindLeader(samples, requiredVotes: 2, NoClaims).Should().Be((0x12ul, 3ul));
    }

    [Fact]
    public void New_leader_that_still_reports_the_old_term_supersedes_older_votes()
    {
        StatusSample[] samples =
        [
            Sample(1, leader: 1, term: 5, at: 4), Sample(2, leader: 1, term: 5, at: 3), Sample(3, leader: 3, term: 5, at: 4.5),
        ];

        LeaderVotes.FindLeader(samples, requiredVotes: 2, NoClaims).Should().BeNull();
    }

    [Fact]
    public void Votes_sampled_after_a_claim_began_count_even_if_the_claimant_was_sampled_later()
    {
        // m1 hangs, has claimed leadership since second 1, and is sampled repeatedly.
        StatusSample[] samples =
        [
            Sample(1, leader: 1, term: 5, at: 20), Sample(2, leader: 3, term: 5, at: 12), Sample(3, leader: 3, term: 5, at: 11),
        ];
        var claims = new Dictionary<ulong, Instant> { [1] = At(1), [3] = At(11) };

        LeaderVotes.FindLeader(samples, requiredVotes: 2, claims).Should().Be((3ul, 5ul));
    }

    [Fact]
    public void Claim_at_a_lower_term_supersedes_no_votes()
    {
        StatusSample[] samples =
        [
            Sample(1, leader: 1, term: 4, at: 20), Sample(2, leader: 3, term: 5, at: 12), Sample(3, leader: 3, term: 5, at: 11),
        ];

        LeaderVotes.FindLeader(samples, requiredVotes: 2, NoClaims).Should().Be((3ul, 5ul));
    }

    // Two of three members report m3 as leader, and m2 was sampled at second 12. The columns are the term and start time of a rival claim
    // by m1.
    [Theory]
    [InlineData(5, 13, false, "m2 was sampled before m1 claimed leadership at the same term")]
    [InlineData(6, 13, false, "m2 was sampled before m1 claimed leadership at a higher term")]
    [InlineData(4, 13, true, "a claim at a lower term supersedes no votes")]
    [InlineData(5, 12, true, "m1 already claimed leadership when m2 was sampled")]
    internal void Vote_is_superseded_by_a_later_claim_at_the_same_or_a_higher_term(ulong term, double since, bool counts, string because)
    {
        StatusSample[] samples =
        [
            Sample(1, leader: 1, term: term, at: 20), Sample(2, leader: 3, term: 5, at: 12), Sample(3, leader: 3, term: 5, at: 25),
        ];
        var claims = new Dictionary<ulong, Instant> { [1] = At(since), [3] = At(11) };

        LeaderVotes.FindLeader(samples, requiredVotes: 2, claims).Should().Be(counts ? (3ul, 5ul) : null, because);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void Leader_needs_the_required_number_of_votes(int requiredVotes, bool hasLeader)
    {
        StatusSample[] samples =
        [
            Sample(1, leader: 3, term: 5, at: 1), Sample(2, leader: 0, term: 9, at: 1), Sample(3, leader: 3, term: 4, at: 1),
        ];

        LeaderVotes.FindLeader(samples, requiredVotes, NoClaims).Should()
            .Be(hasLeader ? (3ul, 5ul) : null, "the term is the highest among its voters");
    }

    [Fact]
    public void Member_with_the_most_votes_is_the_leader()
    {
        StatusSample[] samples =
        [
            Sample(
                1,
                leader: 9,
                term: 5,
                at: 1), Sample(2, leader: 8, term: 6, at: 1), Sample(3, leader: 8, term: 6, at: 1), Sample(4, leader: 7, term: 7, at: 1),
        ];

        LeaderVotes.FindLeader(samples, 1, NoClaims).Should().Be((8ul, 6ul));
        LeaderVotes.FindLeader([], 0, NoClaims).Should().BeNull();
    }

    private static StatusSample Sample(ulong member, ulong leader, ulong term, double at) =>
        new($"m{member}:2379", TestMembers.Status(member, leader, term), At(at), At(at + 0.01));
}
