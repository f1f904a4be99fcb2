using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests the ranking. In each test, the finding that must come first is passed last.</summary>
public sealed class RankingTests
{
    private const string Follower = "m2:2379";
    private const string OtherFollower = "m3:2379";

    [Fact]
    public void Slowness_of_all_writes_precedes_that_of_one_member()
    {
        var oneMember = CreateFault(DegradationCauses.CpuStarvation, Follower) with { Impact = Impact.SomeRequests };
        var allWrites = CreateFault(DegradationCauses.CpuStarvation, OtherFollower) with { Impact = Impact.AllWrites };

        GetFirstEndpoint(oneMember, allWrites).Should().Be(OtherFollower);
    }

    [Fact]
    public void Slow_resource_precedes_older_slowness_without_a_cause()
    {
        var undetermined = CreateFault(EndpointCauses.Slow, Follower) with { Impact = Impact.SomeRequests, Age = TimeSpan.FromMinutes(1) };
        var starved = CreateFault(DegradationCauses.CpuStarvation, OtherFollower) with { Impact = Impact.SomeRequests };

        GetFirstEndpoint(undetermined, starved).Should().Be(OtherFollower);
    }

    [Fact]
    public void Older_problem_precedes_a_newer_one()
    {
        var newer = CreateFault(EndpointCauses.Down, Follower);
        var older = CreateFault(EndpointCauses.Down, OtherFollower) with { Age = TimeSpan.FromMinutes(1) };

        GetFirstEndpoint(newer, older).Should().Be(OtherFollower);
    }

    [Fact]
    public void Leader_precedes_a_follower_with_the_same_problem()
    {
        var leader = TestClusters.Healthy().View.Leader!.Endpoint;
        leader.Should().NotBe(Follower);

        GetFirstEndpoint(CreateFault(EndpointCauses.BackendStalled, Follower), CreateFault(EndpointCauses.BackendStalled, leader))
            .Should().Be(leader);
    }

    [Fact]
    public void Stalled_member_precedes_a_follower_that_is_down() =>
        GetFirstEndpoint(CreateFault(EndpointCauses.Down, Follower), CreateFault(EndpointCauses.WritesStalled, OtherFollower))
            .Should().Be(OtherFollower);

    [Fact]
    public void Leader_that_is_down_precedes_the_writes_that_wait_for_it()
    {
        var leader = TestClusters.Healthy().View.Leader!.Endpoint;

        GetFirstEndpoint(CreateFault(EndpointCauses.WritesStalled, Follower), CreateFault(EndpointCauses.Down, leader)).Should().Be(leader);
    }

    [Fact]
    public void Member_that_is_down_precedes_a_critical_fault_that_resolves_itself() =>
        GetFirstEndpoint(CreateFault(EndpointCauses.Rejoining, Follower), CreateFault(EndpointCauses.Down, OtherFollower))
            .Should().Be(OtherFollower);

    [Fact]
    public void Past_consistency_violation_precedes_a_critical_fault()
    {
        var violation = CreateFault(ClusterCauses.ConsistencyViolated, OtherFollower) with { IsFault = false };

        GetFirstEndpoint(CreateFault(EndpointCauses.BackendStalled, Follower), violation).Should().Be(OtherFollower);
    }

    private static Finding CreateFault(Cause cause, string endpoint) =>
        Finding.CreateFault(cause, endpoint, cause.PresentTense) with { Step = new FirstStep(cause, cause.StepTemplate) };

    private static string? GetFirstEndpoint(params Finding[] findings) => Ranking.Rank(findings, TestClusters.Healthy())[0].Endpoint;
}
