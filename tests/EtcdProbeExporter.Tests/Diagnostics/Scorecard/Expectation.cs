using System.Text.RegularExpressions;
using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Tests.Incidents;
using static EtcdProbeExporter.Tests.Diagnostics.Scorecard.Replay;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>
/// One thing that the exporter must or must not say during a scenario. Times are seconds since the onset. A step is a cause and a member,
/// such as "down m2". Steps and texts are regular expressions.
/// </summary>
/// <param name="FindViolation">Returns what was wrong, or null if the expectation holds.</param>
internal sealed partial record Expectation(Func<Replay, string?> FindViolation)
{
    /// <summary>A single short event must be over this many seconds after its end.</summary>
    private const int MaxLingering = 30;

    public static Expectation NeverWarns { get; } = IsHealthy(from: double.MinValue);

    public static Expectation OpensNoIncident { get; } = Always("there is no incident", e => e.Report.Incidents.Count == 0);

    /// <summary>The cluster is healthy from 30 seconds after the end of the operation or fault.</summary>
    public static Expectation IsOverSoon { get; } = new(replay =>
        IsHealthy(from: replay.Marks[InputRecording.End] + MaxLingering).FindViolation(replay));

    /// <summary>A term has one leader, in the cluster state that the metrics and the page show, and in the timeline.</summary>
    public static Expectation PairsLeaderAndTerm { get; } = new(replay =>
    {
        // A restore starts the terms again.
        var restoredAt = replay.Events.FirstOrDefault(entry => entry.Kind == EventKind.Restore)?.At;
        var shown = replay.Evaluations.TakeWhile(e => !(e.Report.TakenAt >= restoredAt))
            .Where(e => e.Report.State is { Term: not null, View.Leader: not null })
            .Select(e => (Term: $"{e.Report.State.Term}", Leader: $"{e.Report.State.View.Leader!.MemberId:x}"));
        var logged = replay.Events.Select(e => LeaderAtTerm().Match(e.Text)).Where(match => match.Success)
            .Select(match => (Term: match.Groups["term"].Value, Leader: match.Groups["leader"].Value));
        return new[] { shown, logged }.SelectMany(pairs => pairs.Distinct().GroupBy(pair => pair.Term)).Where(term => term.Count() > 1)
            .Select(term => $"term {term.Key} has the leaders {string.Join(" and ", term.Select(pair => pair.Leader))}").FirstOrDefault();
    });

    /// <summary>Whenever the first step addresses a fault, that fault is the cause of the incident, and so begins the headline.</summary>
    /// <remarks>An endpoint that is flapping and works now has no ongoing fault.</remarks>
    public static Expectation AgreesOnTheCause { get; } = Always(
        "the first step addresses the cause of the incident",
        e => e.Diagnosis.MostUrgent is not { IsFault: true } urgent
            || e.Report.State.FindEndpoint(urgent.Endpoint) is { Traits.IsUsable: true, Outages.IsFlapping: true }
            || e.Format(e.Report.Incident!.Cause) == e.Step);

    /// <inheritdoc cref="HeadlineChecker"/>
    public static Expectation HeadlineAgreesWithWrites { get; } = new(replay =>
        HeadlineChecker.Check(replay.Evaluations.Select(e => HeadlineSample.FromReport(TimeSpan.FromSeconds(e.Time), e.Report)))
            .Select(wrong => wrong.ToString()).FirstOrDefault());

    /// <inheritdoc cref="IncidentInvariants"/>
    public static Expectation IncidentsAgreeWithProbes { get; } = new(replay =>
        IncidentInvariants.FindViolations([.. replay.Evaluations.Select(e => e.Report)]).FirstOrDefault());

    /// <summary>If the fault is repaired, its incident ends no more than two probe intervals later.</summary>
    public static Expectation IncidentEndsWithTheFault { get; } = new(replay =>
    {
        if (!replay.Marks.TryGetValue(InputRecording.End, out var repaired) || replay.Last.Incidents is not [.., { RecoveredAt: { } end }])
        {
            return null;
        }

        var delay = replay.Evaluations[^1].Time - (replay.Last.TakenAt - end).TotalSeconds - repaired;
        return delay <= 10 ? null : $"the incident ended {delay:0} s after the fault";
    });

    /// <summary>While a resource is blamed for a fault, the comparison never says that no signal moved.</summary>
    public static Expectation BlameAgreesWithChanges { get; } = Always(
        "a signal has moved",
        e => e.Diagnosis is not { MostUrgentFault.Cause.IsDegradation: true, Changes: { Members.Count: > 0, Changes.Count: 0 } });

    /// <summary>Only an endpoint of another cluster may be reported as more than a stale leader.</summary>
    public static Expectation StaysConsistent { get; } = Always(
        "there is no consistency violation and no split brain",
        e => e.Report.State is { Violations.Count: 0 } state
            && (state.SplitBrain.State is SplitBrainState.None or SplitBrainState.StaleLeader || state.View.ClusterIds.Count > 1));

    /// <summary>No endpoint becomes slow a second time.</summary>
    public static Expectation SlownessDoesNotFlap { get; } = new(replay => replay.Evaluations.Zip(replay.Evaluations.Skip(1))
        .SelectMany(pair => pair.First.Report.State.Endpoints.Zip(pair.Second.Report.State.Endpoints))
        .Where(pair => pair.First.State != EndpointState.Slow && pair.Second.State == EndpointState.Slow)
        .CountBy(pair => pair.Second.Label)
        .Where(entered => entered.Value > 1).Select(entered => $"{entered.Key} became slow {entered.Value} times").FirstOrDefault());

    /// <summary>Every endpoint is always healthy or in one of the given states.</summary>
    public static Expectation HasOnlyStates(params EndpointState[] states) => Always(
        $"every endpoint is healthy or {string.Join(" or ", states)}",
        e => e.Report.State.Endpoints.All(endpoint => endpoint.State == EndpointState.Healthy || states.Contains(endpoint.State)));

    public static Expectation IsHealthy(double from) => Always("the cluster is healthy", e => e.Diagnosis.IsHealthy, from);

    public static Expectation IsUnhealthy(double from) => Always("the cluster is not healthy", e => !e.Diagnosis.IsHealthy, from);

    /// <summary>The first step is the given one from the given time until the end of the recording.</summary>
    public static Expectation Advises(string step, double by) => Always($"the first step is '{step}'", e => Matches(e.Step, step), by);

    /// <summary>The first step is the given one in some evaluation between the onset and the given time.</summary>
    public static Expectation AdvisesOnce(string step, double by) => new(replay =>
        replay.Evaluations.Any(e => e.Time >= 0 && e.Time <= by && Matches(e.Step, step))
            ? null
            : $"the first step was not '{step}' by {by} s");

    public static Expectation NeverAdvises(string step) => Always($"the first step is never '{step}'", e => !Matches(e.Step, step));

    /// <summary>The problem is a finding of its own from the given time until the end of the recording.</summary>
    public static Expectation HasFinding(string problem, double by) =>
        Always($"'{problem}' is a finding of its own", e => e.Problems.Any(found => Matches(found, problem)), by);

    /// <summary>No other resource is ever blamed.</summary>
    public static Expectation BlamesOnly(string degradation) =>
        Always($"nothing but '{degradation}' is blamed", e => e.Blamed.All(found => Matches(found, degradation)));

    public static Expectation Mentions(string text, double by) => new(replay =>
        replay.Evaluations.Any(e => e.Time <= by && Regex.IsMatch(e.Text, text)) ? null : $"'{text}' was not mentioned by {by} s");

    /// <summary>What changed, with one line for each change, matches from the given time until the end of the recording.</summary>
    public static Expectation ShowsChange(string text, double by) =>
        Always($"'{text}' has changed", e => Regex.IsMatch(string.Join('\n', e.Changes), text), by);

    public static Expectation NeverSays(string text) => Always($"'{text}' is never said", e => !Regex.IsMatch(e.Text, text));

    /// <summary>There is one incident, it is still open, and it has the given cause.</summary>
    public static Expectation HasIncident(string cause) => new(replay =>
    {
        var causes = replay.Last.Incidents.Select(incident => replay.Evaluations[^1].Format(incident.Cause));
        return replay.Last.Incidents is [{ Ended: null }] && Matches(causes.Single(), cause)
            ? null
            : $"expected one open incident caused by '{cause}', but found [{string.Join(", ", causes)}]";
    });

    /// <summary>There is one incident, its faults are over, and its headline matches.</summary>
    public static Expectation HasPastIncident(string headline) => new(replay =>
        replay.Last.Incidents is [{ Cause.Until: not null } incident] && Regex.IsMatch(incident.Sentence, headline)
            ? null
            : $"expected one past incident '{headline}', but found [{string.Join(", ", replay.Last.Incidents.Select(i => i.Sentence))}]");

    /// <summary>The text of <c>report</c> does not match in any evaluation.</summary>
    public static Expectation NeverReports(string text) =>
        Always($"'{text}' is never reported", e => !Regex.IsMatch(e.FormatIncidents(), text));

    /// <summary>The cause of the last incident has one of these alerts.</summary>
    public static Expectation EndsWithAlert(string alert) => new(replay => Matches(replay.Last.Incidents[^1].Cause.Alert, alert)
        ? null
        : $"expected the alert '{alert}' in:\n{replay.Evaluations[^1].FormatIncidents()}");

    /// <summary>The open incident records the fault as ongoing from the given time.</summary>
    public static Expectation KeepsFault(string fault, double by) => Always(
        $"the fault '{fault}' continues",
        e => e.Report.Incident?.Faults.Any(f => f.Until is null && Matches(e.Format(f), fault)) == true,
        by);

    /// <summary>The condition holds in every evaluation from the given time. There must be at least one.</summary>
    public static Expectation Always(string description, Func<Evaluation, bool> holds, double from = double.MinValue) => new(replay =>
        replay.Evaluations[^1].Time < from ? $"the recording ends before {from} s"
        : replay.Evaluations.FirstOrDefault(e => e.Time >= from && !holds(e)) is { } wrong
            ? $"expected that {description}, but at {wrong.Time:0} s the step is '{wrong.Step}' and the text is:\n{wrong.Text}"
            : null);

    private static bool Matches(string actual, string pattern) => Regex.IsMatch(actual, $"^({pattern})$");

    [GeneratedRegex(@"^(?<leader>\S+) is the leader at term (?<term>\d+)")]
    private static partial Regex LeaderAtTerm();
}
