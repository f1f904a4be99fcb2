using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>Tests each kind of mismatch between the endpoints and the member list in isolation.</summary>
public sealed class MemberMismatchTests
{
    [Fact]
    public void No_mismatch_when_each_endpoint_points_to_its_own_member() =>
        GetMismatches(TestMembers.MemberList(2), Responding(1), Responding(2)).Should().BeEmpty();

    [Fact]
    public void Only_duplicate_and_foreign_endpoints_are_reported_without_a_member_list() =>
        GetMismatches(null, Responding(1), Responding(1, "alias:2379"), Responding(9, "x:2379", cluster: 0xbad))
            .Should().Equal("duplicate_member alias:2379", "foreign_cluster x:2379");

    [Fact]
    public void Unlisted_member_is_reported_whether_it_responds_now_or_responded_last() =>
        GetMismatches(
            TestMembers.MemberList(1), Responding(1), Responding(2), Unreachable("m3:2379", last: 3), Unreachable("m4:2379", last: null))
            .Should().Equal("not_in_member_list m2:2379, m3:2379");

    [Fact]
    public void Current_member_id_takes_precedence_over_the_last_known_id() =>
        GetMismatches(TestMembers.MemberList(1), Responding(1), Responding(2).WithProbes(lastMember: 1)).Should()
            .Equal("not_in_member_list m2:2379");

    [Fact]
    public void Member_of_another_cluster_is_reported_only_as_foreign() =>
        GetMismatches(
            TestMembers.MemberList(1), Responding(1), Responding(9, "x:2379", cluster: 0xbad), Responding(9, "y:2379", cluster: 0xbad))
            .Should().Equal("foreign_cluster x:2379, y:2379");

    [Fact]
    public void Unprobed_voters_and_learners_are_reported_separately_by_name_or_id() =>
        GetMismatches([.. TestMembers.MemberList(4, 3, 4).Select(m => m.Id is 2 or 4 ? m with { Name = "" } : m)], Responding(1))
            .Should().Equal("not_probed 2", "learner_not_probed m3, 4");

    [Fact]
    public void Learner_counts_as_probed_by_last_known_id_or_by_address() =>
        GetMismatches(TestMembers.MemberList(3, 2, 3), Responding(1), Unreachable("alias:2379", last: 2),
            Unreachable("m3:2379", last: null)).Should().BeEmpty();

    [Theory]
    [InlineData("", "", true)]
    [InlineData("m2", "", false)]
    [InlineData("", "http://m2:2379", false)]
    public void Member_without_a_name_and_an_address_is_reported_as_never_started(string name, string url, bool neverStarted)
    {
        var list = new[] { TestMembers.MemberList(1)[0], new ClusterMember(2, name, url.Length > 0 ? [url] : [], IsLearner: true) };

        GetMismatches(list, Responding(1)).Should()
            .Equal(neverStarted ? "never_started 2" : $"learner_not_probed {(name.Length > 0 ? name : "2")}");
    }

    [Fact]
    public void Learner_disagreement_is_reported_in_both_directions() =>
        GetMismatches(
            TestMembers.MemberList(4, 2, 3), Responding(1), Responding(2), Responding(3, learner: true), Responding(4, learner: true))
            .Should().Equal("learner_disagrees m2:2379, m4:2379");

    private static List<string> GetMismatches(IReadOnlyList<ClusterMember>? list, params EndpointHealth[] endpoints)
    {
        var voters = list is null ? null : Voter.MatchToEndpoints(list, endpoints, TestMembers.ClusterId);
        var mismatch = MemberMismatch.Create(endpoints, TestMembers.ClusterId, list, voters);
        return [.. mismatch.Kinds.Where(k => k.Names.Count > 0).Select(k => $"{k.Kind} {string.Join(", ", k.Names)}")];
    }

    private static EndpointHealth Responding(
        ulong member, string? endpoint = null, ulong cluster = TestMembers.ClusterId, bool learner = false) =>
        TestMembers.Endpoint(endpoint ?? $"m{member}:2379", TestMembers.Status(member, leader: 1, cluster: cluster, learner: learner));

    private static EndpointHealth Unreachable(string endpoint, ulong? last) =>
        TestMembers.Endpoint(endpoint, null, state: EndpointState.Unreachable, lastMember: last);
}
