using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>A cluster state with the findings and the recommended first step that are derived from it.</summary>
/// <param name="Findings">The findings, most severe first.</param>
/// <param name="FirstStep">The recommended first step, or null if no finding requires action.</param>
internal sealed record Diagnosis(ClusterState State, IReadOnlyList<Finding> Findings, FirstStep? FirstStep)
{
    // The causes that affect clients directly, ordered by decreasing impact.
    private static readonly List<Cause> ClientImpactOrder =
    [
        ClusterCauses.WritesFailing, ClusterCauses.ReadsFailing, ClusterCauses.QuorumLost, ClusterCauses.FailureToleranceExhausted,
        ClusterCauses.NoLeader,
    ];

    /// <summary>Whether no finding requires action. There may still be informational findings.</summary>
    public bool IsHealthy => Findings.All(f => f.Level == Severity.Info);

    /// <summary>
    /// Whether no finding requires action and none would fire an alert if it lasted. Only then may a view say that there are no problems.
    /// </summary>
    public bool IsAllClear => Findings.All(f => f is { Level: Severity.Info, AlertsIfLasting: false });

    /// <summary>The memory to pass to the diagnosis of the next cluster state.</summary>
    public DisruptionMemory Memory { get; init; } = DisruptionMemory.None;

    /// <summary>Diagnoses a cluster state without history. The result never advises stopping, restarting or replacing a member.</summary>
    /// <param name="exporterFindings">Additional findings about the exporter itself and its node.</param>
    public static Diagnosis Diagnose(ClusterState state, params IReadOnlyList<Finding> exporterFindings) =>
        Diagnose(state, DisruptionMemory.None, exporterFindings);

    /// <param name="memory">The <see cref="Memory"/> of the previous diagnosis.</param>
    /// <param name="exporterFindings">Additional findings about the exporter itself and its node.</param>
    public static Diagnosis Diagnose(ClusterState state, DisruptionMemory memory, params IReadOnlyList<Finding> exporterFindings)
    {
        var observed = ClusterFindings.Evaluate(state)
            .Concat(MemberMetricsFindings.Evaluate(state))
            .Concat(state.Endpoints.SelectMany(e => EndpointFindings.Evaluate(e, state)))
            .Concat(exporterFindings)
            .Select(finding => DiskSpaceFinding.Explain(memory.Recall(finding, state), state, exporterFindings))
            .ToList();
        var gate = DisruptionGate.Evaluate(memory, state, observed);
        var findings = observed
            .Select(finding => finding with { Cluster = state.Name, Step = FirstStep.FromFinding(finding, state, gate) })
            .OrderBy(f => f.Level).ThenBy(GetImpactRank)
            .ToList();
        var firstStep = FirstStep.SelectMostUrgent(findings, state);

        // A consequence is fixed at its root cause, so it gets the overall first step. The step in its own runbook is meant for readers who
        // cannot see the other findings.
        return new Diagnosis(state, [.. findings.Select(f => IsConsequence(f) ? f with { Step = firstStep } : f)], firstStep)
        {
            Memory = gate.Memory.RecordDiskStalls(observed, state),
        };

        static bool IsConsequence(Finding finding) => finding is { Cause.Specificity: Specificity.Consequence, Endpoint: null };
    }

    /// <summary>Returns the most severe fault of the endpoint, or null if it has none.</summary>
    public Finding? FindFault(EndpointHealth endpoint) => Findings.FirstOrDefault(f => f.IsFault && f.Endpoint == endpoint.Label);

    /// <summary>Returns whether the endpoint's state is <c>healthy</c> although a finding reports it as slow or near a limit.</summary>
    public bool IsDegraded(EndpointHealth endpoint) =>
        endpoint.IsHealthy && Findings.Any(f => f.DegradedEndpoints.Contains(endpoint.Label));

    /// <summary>
    /// Returns each finding with the text and the step to display. The evidence is omitted for a consequence of another finding and for a
    /// cause that was already listed.
    /// </summary>
    public IEnumerable<(Finding Finding, string Text, string StepText)> FormatFindings()
    {
        var causes = new HashSet<string>(StringComparer.Ordinal);
        var steps = new HashSet<string>(StringComparer.Ordinal) { "", FirstStep?.Text ?? "" };
        foreach (var finding in Findings)
        {
            var isNew = finding.Cause is not { } cause
                || (causes.Add(cause.Name) && (cause.Specificity != Specificity.Consequence || cause == ClusterCauses.QuorumLost));
            var step = finding.Cause?.Specificity != Specificity.Consequence && steps.Add(finding.StepText) ? finding.StepText : "";
            yield return (finding, isNew ? finding.Text : finding.Summary, step);
        }
    }

    /// <summary>Orders findings of equal severity so that the impact on clients comes before its explanation.</summary>
    private static int GetImpactRank(Finding finding) =>
        finding.Cause is { } cause && ClientImpactOrder.IndexOf(cause) is >= 0 and var rank ? rank : ClientImpactOrder.Count;
}
