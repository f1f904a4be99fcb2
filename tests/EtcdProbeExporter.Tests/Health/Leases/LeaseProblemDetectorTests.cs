using EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Leases;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Health.ProbeData;

namespace EtcdProbeExporter.Tests.Health.Leases;

/// <summary>Tests lease problem detection from the ticks of keep-alives and puts. The first tick began at second 1.</summary>
public sealed class LeaseProblemDetectorTests
{
    [Theory]
    [InlineData("sfff", "ssss", LeaseProblem.NotRenewed, "")]
    [InlineData("sttt", "ssss", LeaseProblem.NotRenewed, "")]
    [InlineData("sstt", "ssss", null, "an election can explain two failures")]
    [InlineData("sttts", "sssss", null, "the latest keep-alive succeeded")]
    [InlineData("sttt", "sttt", null, "puts fail too")]
    [InlineData("sttt", "ssts", null, "one put timed out too")]
    [InlineData("sttt", "s", null, "no put was attempted in that period")]
    public void Three_failed_keep_alives_with_successful_puts_are_reported_as_not_renewed(
        string keepAlives, string puts, object? problem, string because) =>
        LeaseProblemDetector.Detect(EndpointWith(OperationWithTicks(ProbeOperation.Put, puts)) with
        {
            OptionalResults = WithLease(new(OperationWithTicks(ProbeOperation.Lease, keepAlives), null, null)),
        })
            .Should().Be((LeaseProblem?)problem, because);

    [Theory]
    [InlineData(599, null, LeaseProblem.ExpiredEarly)]
    [InlineData(600, null, null)]
    [InlineData(600, 0, LeaseProblem.NeverExpires)]
    [InlineData(null, 0, LeaseProblem.NeverExpires)]
    public void Early_expiry_is_reported_for_ten_minutes_and_an_overdue_lease_as_never_ending(
        int? endedEarly, int? overdue, object? problem) =>
        LeaseProblemDetector.Detect(EndpointWith(OperationWithTicks(ProbeOperation.Put, "sss")) with
        {
            OptionalResults = WithLease(new(OperationWithTicks(ProbeOperation.Lease, "sss"), Ago(endedEarly), Ago(overdue))),
        }).Should().Be((LeaseProblem?)problem);

    [Fact]
    public void No_problem_is_reported_without_a_lease() =>
        LeaseProblemDetector.Detect(EndpointWith(OperationWithTicks(ProbeOperation.Put, "sss"))).Should().BeNull();

    /// <summary>The leader renews leases for all members, so the peer network is not the cause while the leader hangs.</summary>
    [Theory]
    [InlineData(false, "ssss", "not_renewed")]
    [InlineData(false, "stss", "leader_hangs")] // A slow backend causes intermittent timeouts.
    [InlineData(false, "ssst", "leader_hangs", null)] // No late call has shown yet where the delay is.
    [InlineData(true, "tttt", "leader_hangs")]
    public void Failed_keep_alives_are_attributed_to_the_leader_when_it_hangs(
        bool hangs, string leaderPuts, string cause, bool? isNetworkSlow = false)
    {
        var report = TestClusters.CreateState(
            [.. Enumerable.Range(1, 3).Select(i => TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 1)))],
            stateOverrides: hangs ? [(1, EndpointState.WriteStalled, StallLocation.Backend)] : []);
        var leader = report.Endpoints[0].Probes with
        {
            Operations = [OperationWithTicks(ProbeOperation.Put, leaderPuts)],
            OptionalResults = default(OptionalProbeResults).With(isNetworkSlow is bool isSlow ? new NetworkDelayResult(isSlow) : null),
        };
        report = report with { Endpoints = [report.Endpoints[0] with { Probes = leader }, .. report.Endpoints.Skip(1)] };
        var timedOut = TestClusters.CreateEndpoint(2, null, 3, (ProbeOperation.Get, FailureReason.Timeout, "error"))
            .FindOperation(ProbeOperation.Get)!.Last;
        var probes = report.Endpoints[1].Probes with
        {
            Operations = [OperationWithTicks(ProbeOperation.Put, "ssss")],
            OptionalResults = WithLease(new(OperationWithTicks(ProbeOperation.Lease, "sttt") with { Last = timedOut }, null, null)),
        };

        LeaseFindings.Evaluate(probes, report).Should().ContainSingle().Which.Cause!.Name.Should().Be(cause);
    }

    [Fact]
    public void First_keep_alive_that_still_hangs_is_described_as_no_response()
    {
        var member = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1));
        var success = member.Operations[0].Last;
        var probes = member with
        {
            Operations = [OperationWithTicks(ProbeOperation.Put, "ssss")],
            OptionalResults = WithLease(new(OperationWithTicks(ProbeOperation.Lease, "skkk") with { Last = success }, null, null)),
        };

        LeaseFindings.Evaluate(probes, TestClusters.CreateState([member])).Should().ContainSingle()
            .Which.Evidence.Should().StartWith("keep-alives fail (no response). ");
    }

    private static TimeSpan? Ago(int? seconds) => seconds is { } value ? TimeSpan.FromSeconds(value) : null;

    private static OptionalProbeResults WithLease(LeaseSnapshot lease) => default(OptionalProbeResults).With(lease);
}
