using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Tests.Health.Consensus;

public sealed class LeadershipTrackerTests
{
    private readonly LeadershipTracker _tracker = new();

    [Fact]
    public void Only_a_different_leader_counts_as_a_leader_change()
    {
        Update(0, leader: 1, term: 2).LeaderChanged.Should().BeFalse();
        Update(1, leader: 0, term: 2).LeaderChanged.Should().BeFalse();
        Update(2, leader: 1, term: 2).LeaderChanged.Should().BeFalse();
        Update(3, leader: 2, term: 3).LeaderChanged.Should().BeTrue();
        Update(4, leader: 2, term: 3).LeaderChanged.Should().BeFalse();
        Update(5, leader: 0, term: 3).LeaderChanged.Should().BeFalse();
        Update(6, leader: 3, term: 4).LeaderChanged.Should().BeTrue("a leaderless gap does not hide the change");
    }

    [Fact]
    public void New_leader_has_no_term_while_the_members_report_that_of_the_old_one()
    {
        (ulong Leader, ulong Term)[] reports = [(1, 2), (2, 2), (2, 2), (2, 3), (0, 3), (2, 3)];

        var terms = reports.Select((report, second) =>
        {
            Update(second, report.Leader, report.Term);
            return _tracker.LeaderTerm;
        });

        terms.ToList().Should().Equal(2, null, null, 3, null, 3);
    }

    [Fact]
    public void Leader_of_a_restored_cluster_has_its_lower_term()
    {
        Update(0, leader: 1, term: 56);
        Update(1, leader: 2, term: 57);

        Update(2, leader: 1, term: 2);

        _tracker.LeaderTerm.Should().Be(2);
    }

    [Fact]
    public void Term_increase_is_reported_only_for_a_new_highest_term()
    {
        Update(0, leader: 1, term: 2).TermIncreased.Should().BeFalse();
        Update(1, leader: 1, term: 14).TermIncreased.Should().BeTrue();
        Update(2, leader: 1, term: 13).TermIncreased.Should().BeFalse();
        Update(3, leader: 1, term: 14).TermIncreased.Should().BeFalse();
    }

    [Fact]
    public void Term_increase_lists_the_endpoints_that_report_it()
    {
        Update(0, leader: 1, term: 2);

        Update(1, leader: 1, term: 3).TermIncreasedEndpoints.Should().BeEquivalentTo("m1:2379", "m2:2379", "m3:2379");
    }

    [Fact]
    public void Leaderless_time_is_counted_only_while_members_respond()
    {
        Update(0, leader: 1, term: 2).LeaderlessDuration.Should().Be(TimeSpan.Zero);
        Update(1, leader: 1, term: 2).LeaderlessDuration.Should().Be(TimeSpan.Zero);
        Update(3, leader: 0, term: 2).LeaderlessDuration.Should().Be(TimeSpan.FromSeconds(2));
        var unreachable = ClusterView.Create(
            [TestMembers.Endpoint("m1:2379", null, state: EndpointState.Unreachable)],
            new ClusterViewContext { ClusterId = TestMembers.ClusterId, MemberList = TestMembers.MemberList(3) });
        (unreachable.HasLeader, _tracker.Update(unreachable, At(5)).LeaderlessDuration).Should()
            .Be((false, TimeSpan.Zero));
        Update(6, leader: 0, term: 2).LeaderlessDuration.Should().Be(TimeSpan.FromSeconds(1));
    }

    [Fact]
    public void Term_increase_is_tracked_per_member_and_not_per_address()
    {
        Observe(0, Member(1, "a:1", 2), Member(2, "b:1", 2));

        Observe(1, Member(1, "a:1", 3), Member(2, "b:1", 2)).TermIncreasedEndpoints.Should().Equal("a:1");
        Observe(2, Member(3, "a:1", 9), Member(2, "b:1", 1)).TermIncreasedEndpoints.Should()
            .BeEmpty("a different member responds at one endpoint and the term decreased at the other");
        Observe(3, Member(3, "a:1", 9), Member(2, "b:1", 2)).TermIncreasedEndpoints.Should().Equal("b:1");
    }

    [Fact]
    public void Highest_term_is_kept_while_no_member_responds()
    {
        Update(0, leader: 1, term: 5);
        _tracker.Update(ClusterView.Create([TestMembers.Endpoint("m1:2379", null)]), At(1)).TermIncreased.Should()
            .BeFalse();

        Update(2, leader: 1, term: 5).TermIncreased.Should().BeFalse();
        Update(3, leader: 1, term: 6).TermIncreased.Should().BeTrue();
    }

    [Fact]
    public void Reset_clears_the_leader_and_terms_but_keeps_the_last_update_time()
    {
        Update(0, leader: 1, term: 5);

        _tracker.Reset();

        var first = Update(1, leader: 2, term: 7);
        (first.LeaderChanged, first.TermIncreased, first.TermIncreasedEndpoints.Count).Should().Be((false, false, 0));
        Update(2, leader: 1, term: 8).Should()
            .Match<LeadershipChanges>(c => c.LeaderChanged && c.TermIncreased && c.TermIncreasedEndpoints.Count == 3);
        _tracker.Reset();
        Update(5, leader: 0, term: 1).LeaderlessDuration.Should().Be(TimeSpan.FromSeconds(3));
    }

    [Fact]
    public void First_update_reports_no_changes()
    {
        Update(7, leader: 0, term: 2).Should().BeEquivalentTo(LeadershipChanges.None);
        LeadershipChanges.None.Should().BeEquivalentTo(new LeadershipChanges(false, false, TimeSpan.Zero, []));
    }

    private LeadershipChanges Observe(double now, params EndpointHealth[] endpoints) =>
        _tracker.Update(ClusterView.Create(endpoints), At(now));

    private static EndpointHealth Member(ulong member, string endpoint, ulong term) =>
        TestMembers.Endpoint(endpoint, TestMembers.Status(member, leader: 0, term: term));

    private LeadershipChanges Update(double now, ulong leader, ulong term) => _tracker.Update(
        ClusterView.Create([.. Enumerable.Range(1, 3).Select(i => TestMembers.Endpoint(
            $"m{i}:2379", TestMembers.Status((ulong)i, leader, term), atSeconds: now, members: TestMembers.MemberList(3)))]),
        At(now));
}
