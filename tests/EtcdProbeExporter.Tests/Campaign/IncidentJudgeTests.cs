using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Truth;
using static EtcdProbeExporter.Tests.Campaign.Observed;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests which endpoints an incident may blame. Faults are injected at 20 s.</summary>
public sealed class IncidentJudgeTests
{
    private readonly Ledger _ledger = new(new EpisodeClock());

    [Theory]
    [InlineData(One, 20.5, 0.01, true)]
    [InlineData(Other, 20.5, 0.01, false)]
    [InlineData(Other, 20.5, 1.5, false)]
    [InlineData(One, 45, 0.01, false)]
    [InlineData(One, 45, 1.5, true)]
    [InlineData(null, 20.5, 0.01, true)]
    public void The_cause_is_somebody_to_whom_something_was_done(string? endpoint, double since, double writesTake, bool isRight)
    {
        _ledger.Add(new Injury("freeze", One, States.Silent)
        {
            From = Seconds(20),
            Confirmed = Seconds(20),
            Ending = Seconds(30),
            To = Seconds(30),
        });
        var samples = new Dictionary<string, IReadOnlyList<Sample>>
        {
            [One] = Writes(Ending.Done, writesTake),
            [Other] = Writes(Ending.Done, writesTake, Other),
        };
        var judged = Judged(_ledger, [], []) with { Samples = samples };

        IncidentJudge.Judge(judged, [new ReportedIncident(endpoint, "unresponsive", Seconds(since), "m0 was unresponsive")]).Any()
            .Should().Be(!isRight);
    }

    [Theory]
    [InlineData(One, 45, true)]
    [InlineData(One, 10, false)]
    [InlineData(Other, 45, false)]
    public void Whose_data_were_changed_may_be_named_from_then_on(string endpoint, double since, bool isRight)
    {
        _ledger.Corrupted.Add((Seconds(20), One));
        var judged = Judged(_ledger, [], Writes(Ending.Done, 0.01));

        IncidentJudge.Judge(judged, [new ReportedIncident(endpoint, "healthy", Seconds(since), "hash mismatch")]).Any()
            .Should().Be(!isRight);
    }

    /// <summary>The other member restarts within a second. The only visible effect is a slow write through this member.</summary>
    [Theory]
    [InlineData(1.5, true)]
    [InlineData(0.01, false)]
    public void Who_was_away_for_a_moment_may_have_been_missed(double writesTake, bool isRight)
    {
        _ledger.Add(new Injury("restart", Other, States.Dead) { From = Seconds(20), To = Seconds(20.5), Demanded = false });
        var judged = Judged(_ledger, [], Writes(Ending.Done, writesTake));

        IncidentJudge.Judge(judged, [new ReportedIncident(One, "slow", Seconds(21), "m0 was slow")]).Any().Should().Be(!isRight);
    }
}
