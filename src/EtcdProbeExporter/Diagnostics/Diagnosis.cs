using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Derives the findings and the recommended first step from a cluster state.</summary>
internal static class Diagnosis
{
    // The causes that affect clients directly, ordered by decreasing impact.
    private static readonly List<Cause> ClientImpactOrder =
    [
        ClusterCauses.WritesFailing, ClusterCauses.ReadsFailing, ClusterCauses.QuorumLost, ClusterCauses.FailureToleranceExhausted,
        ClusterCauses.NoLeader,
    ];

    /// <param name="exporterFindings">Additional findings about the exporter itself and its node.</param>
    /// <returns>A copy of the state with its findings and first step.</returns>
    public static ClusterState Diagnose(ClusterState state, params IEnumerable<Finding> exporterFindings)
    {
        var findings = ClusterFindings.Evaluate(state)
            .Concat(state.Endpoints.SelectMany(e => EndpointFindings.Evaluate(e, state)))
            .Concat(exporterFindings)
            .Select(finding => finding with { Cluster = state.Name, Step = FirstStep.FromFinding(finding, state) })
            .OrderBy(f => f.Level).ThenBy(GetImpactRank)
            .ToList();
        var firstStep = FirstStep.SelectMostUrgent(findings, state);

        // A consequence is fixed at its root cause, so it gets the overall first step. The step in its own runbook is meant for readers who
        // cannot see the other findings.
        return state with
        {
            Findings = [.. findings.Select(f => IsConsequence(f) ? f with { Step = firstStep } : f)],
            FirstStep = firstStep,
        };

        static bool IsConsequence(Finding finding) => finding is { Cause.Specificity: Specificity.Consequence, Endpoint: null };
    }

    /// <summary>
    /// Returns each finding with the text and the step to display. The evidence is omitted for a consequence of another finding and for a
    /// cause that was already listed.
    /// </summary>
    public static IEnumerable<(Finding Finding, string Text, string StepText)> FormatFindings(ClusterState state)
    {
        var causes = new HashSet<string>(StringComparer.Ordinal);
        var steps = new HashSet<string>(StringComparer.Ordinal) { "", state.FirstStep?.Text ?? "" };
        foreach (var finding in state.Findings)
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
