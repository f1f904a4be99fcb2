using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests which endpoints an incident may blame. Faults are injected at 20 s.</summary>
public sealed class IncidentCheckerTests
{
    private readonly FaultLog _faultLog = new(new TrialClock());

    [Theory]
    [InlineData(FirstEndpoint, 20.5, 0.01, true)]
    [InlineData(SecondEndpoint, 20.5, 0.01, false)]
    [InlineData(SecondEndpoint, 20.5, 1.5, false)]
    [InlineData(FirstEndpoint, 45, 0.01, false)]
    [InlineData(FirstEndpoint, 45, 1.5, true)]
    [InlineData(null, 20.5, 0.01, true)]
    public void Incident_must_blame_the_faulty_endpoint_or_be_justified_by_the_client(
        string? endpoint, double since, double writeSeconds, bool isCorrect)
    {
        _faultLog.Add(new FaultEffect("freeze", FirstEndpoint, StateSets.Unresponsive)
        {
            StartedAt = Seconds(20),
            ConfirmedAt = Seconds(20),
            RepairStartedAt = Seconds(30),
            EndedAt = Seconds(30),
        });
        var samples = new Dictionary<string, IReadOnlyList<ClientSample>>
        {
            [FirstEndpoint] = CreateWrites(RequestOutcome.Succeeded, writeSeconds),
            [SecondEndpoint] = CreateWrites(RequestOutcome.Succeeded, writeSeconds, SecondEndpoint),
        };
        var data = CreateTrialData(_faultLog, [], []) with { Samples = samples };

        IncidentChecker.Check(data, [new ReportedIncident(endpoint, "unresponsive", Seconds(since), "m0 was unresponsive")]).Any()
            .Should().Be(!isCorrect);
    }

    [Theory]
    [InlineData(FirstEndpoint, 45, true)]
    [InlineData(FirstEndpoint, 10, false)]
    [InlineData(SecondEndpoint, 45, false)]
    public void Corrupted_endpoint_may_be_blamed_any_time_after_the_corruption(string endpoint, double since, bool isCorrect)
    {
        _faultLog.CorruptedEndpoints.Add((Seconds(20), FirstEndpoint));
        var data = CreateTrialData(_faultLog, [], CreateWrites(RequestOutcome.Succeeded, 0.01));

        IncidentChecker.Check(data, [new ReportedIncident(endpoint, "healthy", Seconds(since), "hash mismatch")]).Any()
            .Should().Be(!isCorrect);
    }

    /// <summary>The other member restarts within a second. The only visible effect is a slow write through this member.</summary>
    [Theory]
    [InlineData(1.5, true)]
    [InlineData(0.01, false)]
    public void Slow_member_may_be_blamed_when_another_member_restarted_briefly(double writeSeconds, bool isCorrect)
    {
        _faultLog.Add(new FaultEffect("restart", SecondEndpoint, StateSets.Unreachable)
        {
            StartedAt = Seconds(20),
            EndedAt = Seconds(20.5),
            IsRequired = false,
        });
        var data = CreateTrialData(_faultLog, [], CreateWrites(RequestOutcome.Succeeded, writeSeconds));

        IncidentChecker.Check(data, [new ReportedIncident(FirstEndpoint, "slow", Seconds(21), "m0 was slow")]).Any().Should()
            .Be(!isCorrect);
    }
}
