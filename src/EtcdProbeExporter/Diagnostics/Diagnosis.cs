using System.Collections.Immutable;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.JsonGateway;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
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
    public bool IsExporterMisconfigured => Findings.Any(f => f.Cause == MisconfigurationFinding.ExporterMisconfigured);

    /// <summary>Whether clients can write, or null if that is unknown, as when the exporter is misconfigured or sees no member.</summary>
    public bool? IsWritable =>
        State.Probes.IsWritable == false && (IsExporterMisconfigured || UnseenCluster.IsUnseen(State)) ? null : State.Probes.IsWritable;

    /// <summary>
    /// The diagnosis to export, or null to export this one. The metrics report an <see cref="UnseenCluster"/> as failing, because the rules
    /// compare the exporters, and must page if none of them reaches a member.
    /// </summary>
    public Diagnosis? ForMetrics { get; init; }

    /// <summary>The step of each finding that has one. Views use <see cref="GetStep"/>.</summary>
    public IReadOnlyDictionary<Finding, FirstStep> Steps { get; init; } = ImmutableDictionary<Finding, FirstStep>.Empty;

    /// <summary>The finding that <see cref="FirstStep"/> addresses, or null if there is no step.</summary>
    public Finding? MostUrgent { get; init; }

    /// <summary>
    /// The fault that ranks first, or null if there is none. It differs from <see cref="MostUrgent"/> only if that is no fault.
    /// </summary>
    public Finding? MostUrgentFault { get; init; }

    /// <summary>
    /// The evidence about data, the rollback or the fault that ranks first, or else the slowness that does. Null if there is none.
    /// </summary>
    public Finding? Problem { get; init; }

    /// <summary>The step that dashboards show while there is a <see cref="Problem"/>.</summary>
    public FirstStep? ProblemStep { get; init; }

    /// <summary>What changed when the problem began, or null if nothing is slow or failing.</summary>
    public ChangeSummary? Changes => Memory.Changes is { IsPaused: false } tracker ? tracker.Changes : null;

    public Thresholds Thresholds => Memory.Thresholds;

    /// <summary>The memory to pass to the diagnosis of the next cluster state.</summary>
    public DiagnosisMemory Memory { get; init; } = DiagnosisMemory.None;

    /// <summary>Runs the stages of the diagnosis. docs/architecture.md lists them under the same names.</summary>
    /// <param name="memory">The previous diagnosis's <see cref="Memory"/>.</param>
    /// <param name="exporterFindings">Additional findings about the exporter itself and its node.</param>
    public static Diagnosis Diagnose(ClusterState state, DiagnosisMemory? memory = null, params IReadOnlyList<Finding> exporterFindings)
    {
        memory ??= DiagnosisMemory.None;

        // 1. Observe: the latest probes and metrics become findings. A round trip to a member that did not respond is no evidence.
        var silences = memory.Silences.Update(state, memory.Interval + memory.Timeout);
        state = silences.DiscardRoundTrips(state);
        var slowRequests = SlowRequestFinding.Evaluate(state);
        var found = Observe(state, memory, slowRequests, exporterFindings);

        // 2. Age: each finding gets its age, and a cause that also occurs in routine operations starts as a notice.
        var (ages, observed) = memory.Ages.Update(state, found);

        // 3. Explain: a slow resource becomes a finding, and its symptoms are marked as consequences. Failures that only the exporter's
        // own configuration causes are no longer reported as an outage.
        var (degradation, attributed) = memory.Degradation.Update(state, observed, memory, CauseCatalog.FindEvidence);
        var explained = MisconfigurationFinding.Apply(state, UnseenCluster.DropOutdatedFailures(state, attributed));

        // 4. Advise: each finding gets the step of its root cause. The JSON gateways join only now, because a fault that can last for weeks
        // must not change how the others are explained.
        var findings = SortForDisplay(explained.Concat(JsonGatewayFindings.Evaluate(state)));
        var largestChange = memory.Changes is { IsPaused: false } tracker ? tracker.Largest : null;
        var steps = StepAdvisor.AdviseAll(findings, state, largestChange);

        // 5. Rank: the step of the most urgent finding is the first step.
        var ranked = Ranking.Rank(findings, steps, state);
        var urgent = ranked.FirstOrDefault();
        var fault = ranked.Find(f => f.IsFault);
        var faultOrSlowness = fault ?? ranked.Find(f => f.IsSlowness);
        var problem = urgent is { IsAboutData: true } or { IsRollback: true } ? urgent : faultOrSlowness;
        var firstStep = urgent is null ? null : steps[urgent];

        // 6. Remember: the next evaluation gets what changed when the problem began, the failing disks, and the state of stages 2 and 3.
        var changes = ChangeTracker.Update(memory.Changes, faultOrSlowness ?? slowRequests, state, memory.Thresholds);
        var next = memory with
        {
            Silences = silences,
            Ages = ages,
            Degradation = degradation,
            Changes = changes,
            FailingDisks = DiskMemory.Update(memory, findings, state),
            LargerMembership = LargerMembership.From(state) ?? memory.LargerMembership,
        };

        var diagnosis = new Diagnosis(state, findings, firstStep)
        {
            Steps = steps,
            MostUrgent = urgent,
            MostUrgentFault = fault,
            Problem = problem,
            ProblemStep = problem is { IsFault: false } ? steps[problem] : firstStep,
            Memory = next,
        };

        // 7. Qualify: if the exporter has never seen the other members, the views call the cluster's state unknown instead of failing.
        return UnseenCluster.Evaluate(state, findings) is { } unseen ? diagnosis.ReplaceFailedClusterProbes(unseen) : diagnosis;
    }

    /// <summary>
    /// Returns the step to show for one of the <see cref="Findings"/>, or null. A consequence for the whole cluster is fixed at its root
    /// cause, so it gets the overall first step. Its own step is meant for readers who cannot see the other findings.
    /// </summary>
    public FirstStep? GetStep(Finding finding) => finding.IsClusterImpact ? FirstStep : Steps.GetValueOrDefault(finding);

    public string GetStepText(Finding finding) => GetStep(finding)?.Text ?? "";

    /// <summary>
    /// Returns the most severe fault of the endpoint, or null. The fault of its state precedes a degradation, and counts even while it is
    /// only a notice. The JSON gateway comes last, because alert rules match the other causes.
    /// </summary>
    public Finding? FindFault(EndpointHealth endpoint)
    {
        return Findings.Where(f => f.Endpoint == endpoint.Label && (f.IsFault || IsNoticeAboutState(f)))
            .OrderBy(f => f.IsAboutJsonGateway)
            .ThenByDescending(f => f.IsFault)
            .ThenBy(f => f.IsDegradation)
            .FirstOrDefault();

        bool IsNoticeAboutState(Finding finding) => !endpoint.Traits.IsNormal && finding is { Level: Severity.Info, Cause: not null };
    }

    /// <summary>Returns whether the endpoint's state is <c>healthy</c> although a finding reports it as slow or near a limit.</summary>
    public bool IsDegraded(EndpointHealth endpoint) =>
        endpoint.IsHealthy && Findings.Any(f => f.DegradedEndpoints.Contains(endpoint.Label));

    /// <summary>
    /// Returns the findings to list, each with the text and the step to display and with its consequences. The evidence is omitted for a
    /// finding that always results from another and for a cause that was already listed.
    /// </summary>
    public IEnumerable<(Finding Finding, string Text, string StepText, IReadOnlyList<Finding> Consequences)> FormatFindings()
    {
        var listedCauses = new HashSet<string>(StringComparer.Ordinal);
        var listedSteps = new HashSet<string>(StringComparer.Ordinal) { "", FirstStep?.Text ?? "" };

        foreach (var group in Findings.GroupBy(f => f.CausedBy ?? f))
        {
            var root = group.First(f => f.CausedBy is null);
            var consequences = group.Where(f => f.CausedBy is not null).ToList();

            // The evidence of a lost quorum says which members to bring back.
            var hasUsefulEvidence = !root.IsAlwaysConsequence || root.Cause == ClusterCauses.QuorumLost;
            var isNewCause = root.Cause is null || listedCauses.Add(root.Cause.Name);
            var text = isNewCause && hasUsefulEvidence ? root.Text : root.Summary;

            var hasNewStep = !root.IsAlwaysConsequence && listedSteps.Add(GetStepText(root));
            yield return (root, text, hasNewStep ? GetStepText(root) : "", consequences);
        }
    }

    private static List<Finding> Observe(
        ClusterState state, DiagnosisMemory memory, Finding? slowRequests, IReadOnlyList<Finding> exporterFindings)
    {
        var found = ClusterFindings.Evaluate(state, memory).ToList();
        if (slowRequests is not null)
        {
            found.Add(slowRequests);
        }

        found.AddRange(TooFewVotersFinding.Evaluate(state, memory.LargerMembership));
        found.AddRange(MemberMetricsFindings.Evaluate(state, memory.Thresholds));
        foreach (var endpoint in state.Endpoints)
        {
            found.AddRange(EndpointFindings.Evaluate(endpoint, state, memory, exporterFindings));
        }

        found.AddRange(exporterFindings);

        // This comes last, because it can last for months and the first notice becomes the headline.
        found.AddRange(PausedPutsFinding.Evaluate(state));
        return UnrelatedClusterFindings.Mark(state, found);
    }

    private static List<Finding> SortForDisplay(IEnumerable<Finding> findings) => findings
        .OrderBy(f => f.Level)
        .ThenByDescending(f => f.IsAboutData)
        .ThenByDescending(f => f.IsClusterImpact) // The impact on clients precedes its explanation.
        .ToList();

    private Diagnosis ReplaceFailedClusterProbes(Finding replacement)
    {
        var findings = Findings.Where(f => !MisconfigurationFinding.IsFailedClusterProbe(f)).Append(replacement);
        return this with
        {
            Findings = [.. findings.OrderBy(f => f.Level)],
            MostUrgent = Replace(MostUrgent),
            MostUrgentFault = Replace(MostUrgentFault),
            Problem = Replace(Problem),
            ForMetrics = this,
        };

        Finding? Replace(Finding? finding) =>
            finding is not null && MisconfigurationFinding.IsFailedClusterProbe(finding) ? replacement : finding;
    }
}
