using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Load;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Tests the ranking. In each test, the finding that must come first is passed last.</summary>
public sealed class RankingTests
{
    private const string Follower = "m2:2379";
    private const string OtherFollower = "m3:2379";

    [Fact]
    public void Slowness_of_all_writes_precedes_that_of_one_member()
    {
        var oneMember = CreateFault(CpuSearch.CpuStarvation, Follower) with { Impact = Impact.SomeRequests };
        var allWrites = CreateFault(CpuSearch.CpuStarvation, OtherFollower) with { Impact = Impact.AllWrites };

        GetFirstEndpoint(oneMember, allWrites).Should().Be(OtherFollower);
    }

    [Fact]
    public void Slow_resource_precedes_older_slowness_without_a_cause()
    {
        var undetermined = CreateFault(SlownessCauses.Slow, Follower) with { Impact = Impact.SomeRequests, Age = TimeSpan.FromMinutes(1) };
        var starved = CreateFault(CpuSearch.CpuStarvation, OtherFollower) with { Impact = Impact.SomeRequests };

        GetFirstEndpoint(undetermined, starved).Should().Be(OtherFollower);
    }

    [Fact]
    public void Older_problem_precedes_a_newer_one()
    {
        var newer = CreateFault(ProcessCauses.Down, Follower);
        var older = CreateFault(ProcessCauses.Down, OtherFollower) with { Age = TimeSpan.FromMinutes(1) };

        GetFirstEndpoint(newer, older).Should().Be(OtherFollower);
    }

    [Fact]
    public void Leader_precedes_a_follower_with_the_same_problem()
    {
        var leader = TestClusters.Healthy().View.Leader!.Endpoint;
        leader.Should().NotBe(Follower);

        GetFirstEndpoint(CreateFault(StallCauses.BackendStalled, Follower), CreateFault(StallCauses.BackendStalled, leader))
            .Should().Be(leader);
    }

    [Fact]
    public void Stalled_member_precedes_a_follower_that_is_down() =>
        GetFirstEndpoint(CreateFault(ProcessCauses.Down, Follower), CreateFault(StallCauses.WritesStalled, OtherFollower))
            .Should().Be(OtherFollower);

    [Fact]
    public void Leader_that_is_down_precedes_the_writes_that_wait_for_it()
    {
        var leader = TestClusters.Healthy().View.Leader!.Endpoint;

        GetFirstEndpoint(CreateFault(StallCauses.WritesStalled, Follower), CreateFault(ProcessCauses.Down, leader)).Should().Be(leader);
    }

    [Fact]
    public void Member_that_is_down_precedes_a_critical_fault_that_resolves_itself() =>
        GetFirstEndpoint(CreateFault(LeaderCauses.Rejoining, Follower), CreateFault(ProcessCauses.Down, OtherFollower))
            .Should().Be(OtherFollower);

    [Fact]
    public void Member_that_is_down_precedes_one_that_has_been_frozen_for_longer()
    {
        var frozen = CreateFault(ProcessCauses.ProcessHung, Follower) with { Age = TimeSpan.FromMinutes(1) };

        GetFirstEndpoint(frozen, CreateFault(ProcessCauses.Down, OtherFollower)).Should().Be(OtherFollower);
    }

    [Fact]
    public void Past_consistency_violation_precedes_a_critical_fault()
    {
        var violation = CreateFault(ConsistencyFindings.ConsistencyViolated, OtherFollower) with { IsFault = false };

        GetFirstEndpoint(CreateFault(StallCauses.BackendStalled, Follower), violation).Should().Be(OtherFollower);
    }

    private static Finding CreateFault(Cause cause, string endpoint) => Finding.CreateFault(cause, endpoint, cause.PresentTense);

    private static string? GetFirstEndpoint(params Finding[] findings)
    {
        var steps = findings.ToDictionary(finding => finding, finding => new FirstStep(finding.Cause!, finding.Cause!.StepTemplate));
        return Ranking.Rank(findings, steps, TestClusters.Healthy())[0].Endpoint;
    }
}
