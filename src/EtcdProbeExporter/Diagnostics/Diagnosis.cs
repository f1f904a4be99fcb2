using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Diagnostics.Changes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>A cluster state with the findings and the recommended first step that are derived from it.</summary>
/// <param name="Findings">The findings, most severe first.</param>
/// <param name="FirstStep">The recommended first step, or null if no finding requires action.</param>
internal sealed record Diagnosis(ClusterState State, IReadOnlyList<Finding> Findings, FirstStep? FirstStep)
{
    /// <summary>Whether no finding requires action. There may still be informational findings.</summary>
    public bool IsHealthy => Findings.All(f => f.Level == Severity.Info);

    /// <summary>Whether no finding requires action or is a notice. Only then may a view say that there are no problems.</summary>
    public bool IsAllClear => Findings.All(f => f is { Level: Severity.Info, IsNotice: false });

    /// <summary>Whether the cluster probe fails only because of the exporter's own user or configuration.</summary>
    public bool IsExporterMisconfigured => Findings.Any(f => f.Cause?.IsMisconfiguration == true);

    /// <summary>Whether clients can write, or null if that is unknown. A misconfigured exporter's failures say nothing about it.</summary>
    public bool? IsWritable => State.Probes.IsWritable == false && IsExporterMisconfigured ? null : State.Probes.IsWritable;

    /// <summary>The finding that <see cref="FirstStep"/> addresses, or null if there is no step.</summary>
    public Finding? MostUrgent { get; init; }

    /// <summary>
    /// The fault that ranks first, or null if there is none. It differs from <see cref="MostUrgent"/> only if that is no fault.
    /// </summary>
    public Finding? MostUrgentFault { get; init; }

    /// <summary>
    /// The evidence about data or the fault that ranks first or, without either, the slowness that does. Null if there is none of them.
    /// </summary>
    public Finding? Problem { get; init; }

    /// <summary>What changed when the problem began, or null if nothing is slow or failing.</summary>
    public ChangeSummary? Changes => Memory.Changes is { IsPaused: false } tracker ? tracker.Changes : null;

    public Thresholds Thresholds => Memory.Thresholds;

    /// <summary>The memory to pass to the diagnosis of the next cluster state.</summary>
    public DiagnosisMemory Memory { get; init; } = DiagnosisMemory.None;

    /// <param name="memory">The previous diagnosis's <see cref="Memory"/>. Without one, no disruptive step is advised.</param>
    /// <param name="exporterFindings">Additional findings about the exporter itself and its node.</param>
    public static Diagnosis Diagnose(ClusterState state, DiagnosisMemory? memory = null, params IReadOnlyList<Finding> exporterFindings)
    {
        memory ??= DiagnosisMemory.None;
        var slowRequests = SlowRequestFinding.Evaluate(state);
        var found = ClusterFindings.Evaluate(state, memory.Thresholds)
            .Concat(slowRequests is null ? [] : [slowRequests])
            .Concat(MemberMetricsFindings.Evaluate(state, memory.Thresholds))
            .Concat(state.Endpoints.SelectMany(e => EndpointFindings.Evaluate(new CauseContext(e, state, memory, exporterFindings))))
            .Concat(exporterFindings)
            .Concat(PausedPutsFinding.Evaluate(state)) // It can last for months, and the first notice becomes the headline.
            .ToList();
        var (ages, observed) = memory.Ages.Update(state, UnrelatedClusterFindings.Mark(state, found));
        var gate = DisruptionGate.Evaluate(memory, state, observed);
        var (degradation, explained) = memory.Degradation.Update(state, observed, memory);
        var largestChange = memory.Changes is { IsPaused: false } tracker ? tracker.Largest : null;
        var findings = MisconfigurationFinding.Apply(state, explained)
            .Select(f => f with { Cluster = state.Name, Step = FirstStep.FromFinding(f.CausedBy ?? f, state, gate, largestChange) })
            .OrderBy(f => f.Level).ThenByDescending(f => f.IsAboutData)
            .ThenByDescending(f => f.IsClusterImpact) // The impact on clients precedes its explanation.
            .ToList();
        var ranked = Ranking.Rank(findings, state);
        var (urgent, fault) = (ranked.FirstOrDefault(), ranked.Find(f => f.IsFault));
        var problem = fault ?? ranked.Find(f => f.IsSlowness);
        var changes = ChangeTracker.Update(memory.Changes, problem ?? slowRequests, state);

        // A consequence is fixed at its root cause, so it gets the overall first step. The step in its own runbook is meant for readers who
        // cannot see the other findings.
        findings = findings.ConvertAll(f => f.IsClusterImpact ? f with { Step = urgent?.Step } : f);
        var next = EndpointCauses.RecordDiskStalls(gate.Memory, observed, state);
        return new Diagnosis(state, findings, urgent?.Step)
        {
            MostUrgent = urgent,
            MostUrgentFault = fault,
            Problem = urgent is { IsAboutData: true } ? urgent : problem,
            Memory = next with { Ages = ages, Degradation = degradation, Changes = changes },
        };
    }

    /// <summary>
    /// Returns the most severe fault of the endpoint, or null. The fault of its state precedes a degradation, and counts even while it is
    /// only a notice.
    /// </summary>
    public Finding? FindFault(EndpointHealth endpoint) =>
        Findings.Where(f => f.Endpoint == endpoint.Label
            && (f.IsFault || (!endpoint.Traits.IsNormal && f is { Level: Severity.Info, Cause: not null })))
            .MinBy(f => (!f.IsFault, f.Cause?.IsDegradation == true));

    /// <summary>Returns whether the endpoint's state is <c>healthy</c> although a finding reports it as slow or near a limit.</summary>
    public bool IsDegraded(EndpointHealth endpoint) =>
        endpoint.IsHealthy && Findings.Any(f => f.DegradedEndpoints.Contains(endpoint.Label));

    /// <summary>
    /// Returns the findings to list, each with the text and the step to display and with its consequences. The evidence is omitted for a
    /// finding that always results from another and for a cause that was already listed.
    /// </summary>
    public IEnumerable<(Finding Finding, string Text, string StepText, IReadOnlyList<Finding> Consequences)> FormatFindings()
    {
        var causes = new HashSet<string>(StringComparer.Ordinal);
        var steps = new HashSet<string>(StringComparer.Ordinal) { "", FirstStep?.Text ?? "" };
        var groups = Findings.GroupBy(f => (f.CausedBy ?? f) with { Cluster = null, Step = null });
        foreach (var (finding, consequences) in groups.Select(g => (g.First(f => f.CausedBy is null), g.Where(f => f.CausedBy != null))))
        {
            var isNew = finding.Cause is not { } cause
                || (causes.Add(cause.Name) && (!finding.IsAlwaysConsequence || cause.HasActionableEvidence));
            var step = !finding.IsAlwaysConsequence && steps.Add(finding.StepText) ? finding.StepText : "";
            yield return (finding, isNew ? finding.Text : finding.Summary, step, [.. consequences]);
        }
    }
}
