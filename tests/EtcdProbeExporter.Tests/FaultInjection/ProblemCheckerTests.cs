using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests the checker for problems other than endpoint states.</summary>
public sealed class ProblemCheckerTests
{
    private const string LeaseNotRenewed = "not_renewed " + FirstEndpoint;

    private readonly FaultLog _faultLog = new(new TrialClock());

    [Theory]
    [InlineData(LeaseNotRenewed, 0, 4.01)]
    [InlineData("not_renewed " + SecondEndpoint, 1, null)]
    public void Injected_problem_must_be_reported_for_the_right_endpoint(string reported, int expectedErrors, double? latencySeconds)
    {
        _faultLog.BeginFault("lease renewals dropped");
        _faultLog.ExpectedProblems.Add(
            new ExpectedProblem("lease renewals dropped", LeaseNotRenewed, Seconds(10), Seconds(15)) { EndedAt = Seconds(40) });
        var scrapes = new[] { CreateScrape(14, "healthy") with { Problems = new HashSet<string> { reported } } };
        var checker = new ProblemChecker(CreateTrialData(_faultLog, scrapes, []));

        checker.Check().Should().HaveCount(expectedErrors);
        checker.Detections.Should().ContainSingle().Which.Latency.Should().Be(latencySeconds is { } seconds ? Seconds(seconds) : null);
    }

    [Fact]
    public void Problem_shorter_than_its_deadline_need_not_be_reported()
    {
        _faultLog.ExpectedProblems.Add(
            new ExpectedProblem("lease renewals dropped", LeaseNotRenewed, Seconds(10), Seconds(15)) { EndedAt = Seconds(20) });
        var checker = new ProblemChecker(CreateTrialData(_faultLog, [CreateScrape(14, "healthy")], []));

        checker.Check().Should().BeEmpty();
        checker.Detections.Should().BeEmpty();
    }

    [Fact]
    public void Problem_reported_before_the_first_fault_is_misclassified()
    {
        var scrapes = new[] { CreateScrape(14, "healthy") with { Problems = new HashSet<string> { LeaseNotRenewed } } };

        new ProblemChecker(CreateTrialData(_faultLog, scrapes, [])).Check().Should().ContainSingle();
    }
}
