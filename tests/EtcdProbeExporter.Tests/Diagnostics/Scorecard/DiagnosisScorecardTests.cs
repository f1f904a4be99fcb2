using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>
/// Replays recordings of real clusters through evaluation, diagnosis and incident tracking. To see everything that the exporter says in a
/// scenario, run <c>./eng/record-scenarios.sh --replay SCENARIO</c>.
/// </summary>
public sealed class DiagnosisScorecardTests
{
    private const string K3sValues = "election_timeout: 5s";

    private static readonly Dictionary<string, ScorecardRow> Rows =
        new[] { RoutineRows.All, FaultRows.All, IntermittentRows.All, StallRows.All, CombinedRows.All }
            .SelectMany(rows => rows).ToDictionary(row => row.Scenario);

    public static TheoryData<string> Scenarios => [.. Rows.Keys];

    public static TheoryData<string> RoutineScenarios => [.. RoutineRows.All.Select(row => row.Scenario)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Diagnosis_of_the_recording_meets_its_row(string scenario)
    {
        var recording = InputRecording.Load(scenario);

        // Scrapes of the members through the exporter add samples, which changes when the diagnosis learns of an event.
        var unscraped = TestEffort.IsExhaustive ? Rows[scenario].FindViolations(new Replay(recording, scrapeInterval: null)) : [];
        var scraped = Rows[scenario].FindViolations(new Replay(recording, TimeSpan.FromSeconds(15)));

        string.Join('\n', unscraped.Concat(scraped.Select(violation => $"with scrapes, {violation}"))).Should().BeEmpty();
    }

    [Theory]
    [MemberData(nameof(RoutineScenarios))]
    public void Routine_operation_meets_its_row_with_the_election_timeout_of_k3s(string scenario)
    {
        var replay = new Replay(InputRecording.Load(scenario), scrapeInterval: null, K3sValues);

        string.Join('\n', Rows[scenario].FindViolations(replay)).Should().BeEmpty();
    }

    [Fact]
    public void Stalling_disk_is_critical_with_the_election_timeout_of_k3s()
    {
        var replay = new Replay(InputRecording.Load("shared-disk-keeps-stalling"), scrapeInterval: null, K3sValues);

        Expectation.Advises("slow_disk m.", by: 50).FindViolation(replay).Should().BeNull();
        replay.Evaluations.SelectMany(e => e.Diagnosis.Findings).Should().Contain(finding => finding.Level == Severity.Critical);
    }

    [Fact]
    public void Every_scenario_has_a_recording_and_a_row()
    {
        var scenarios = DiagnosisRecorder.Scenarios.Select(scenario => scenario.Name).ToList();

        InputRecording.Names.Should().BeEquivalentTo(scenarios);
        Rows.Keys.Should().BeEquivalentTo(scenarios);
    }
}
