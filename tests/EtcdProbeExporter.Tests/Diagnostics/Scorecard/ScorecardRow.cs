namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>What the exporter must say during one recorded scenario, and what it must never say.</summary>
/// <param name="Scenario">The name of the recording in <c>tests/recordings/diagnosis</c>.</param>
internal sealed record ScorecardRow(string Scenario, params Expectation[] Expectations)
{
    /// <summary>The degradations that the scenario really has, such as "slow_disk m1". By default, no resource may be blamed.</summary>
    public string Degradation { get; init; } = "";

    /// <summary>Returns the violated expectations, including those that every row has.</summary>
    public IEnumerable<string> FindViolations(Replay replay) => Expectations
        .Append(Expectation.BlamesOnly(Degradation))
        .Append(Expectation.AgreesOnTheCause)
        .Append(Expectation.HeadlineAgreesWithWrites)
        .Append(Expectation.PairsLeaderAndTerm)
        .Append(Expectation.StaysConsistent)
        .Append(Expectation.IncidentsAgreeWithProbes)
        .Append(Expectation.IncidentEndsWithTheFault)
        .Select(expectation => expectation.FindViolation(replay))
        .OfType<string>();
}
