using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests the comparison of incidents with a client whose writes fail from 20 s to 40 s.</summary>
public sealed class IncidentImpactCheckerTests
{
    private static readonly TrialData Trial = CreateTrialData(
        new FaultLog(new TrialClock()),
        [],
        [.. CreateWrites(RequestOutcome.Succeeded, 0.01).Where(write => write.SentAt <= Seconds(20) || write.SentAt >= Seconds(40))]);

    [Theory]
    [InlineData(21, 41, 20, null)]
    [InlineData(21, 41, 0, "understates")]
    [InlineData(10, 55, 40, "overstates")]
    [InlineData(30, 41, 11, "no incident covers")]
    [InlineData(21, 30, 9, "no incident covers")]
    public void Incident_must_cover_the_outage_and_report_its_length(int began, int ended, int notWritable, string? problem)
    {
        var problems = IncidentImpactChecker.Check(Trial, [CreateIncident(began, ended, notWritable)]);

        problems.Select(found => found.Contains(problem!, StringComparison.Ordinal)).Should().Equal(problem is null ? [] : [true]);
    }

    [Fact]
    public void Incident_may_report_an_outage_while_the_client_bypasses_the_fault_of_the_only_member()
    {
        var faultLog = new FaultLog(new TrialClock());
        faultLog.Add(new FaultEffect("blackholed", FirstEndpoint, StateSets.Unresponsive)
        {
            IsBypassedByClient = true,
            StartedAt = Seconds(20),
            EndedAt = Seconds(40),
        });
        var trial = CreateTrialData(faultLog, [], CreateWrites(RequestOutcome.Succeeded, 0.01));

        IncidentImpactChecker.Check(trial, [CreateIncident(21, 41, 20)]).Should().BeEmpty();
    }

    [Fact]
    public void Incidents_must_not_overlap() => IncidentImpactChecker.Check(Trial, [CreateIncident(21, 41, 20), CreateIncident(35, 50, 0)])
        .Should().ContainSingle().Which.Should().Contain("overlaps");

    private static ReportedIncident CreateIncident(int began, int ended, int notWritable) => new(null, null, Seconds(began), "summary")
    {
        Began = Seconds(began),
        Ended = Seconds(ended),
        Duration = Seconds(ended - began),
        NotWritable = Seconds(notWritable),
    };
}
