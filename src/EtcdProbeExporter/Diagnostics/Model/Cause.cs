using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;

namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>
/// The definition of one failure mode: its name, kind, evidence, step and text. The status page, the JSON API, <c>check</c>,
/// <c>report</c> and the runbooks all use the cause that the evaluation selected. The model and the tracking know a cause only by
/// these properties.
/// </summary>
/// <remarks>"Adding a cause" in CONTRIBUTING.md lists the edits that a new cause needs.</remarks>
/// <param name="Name">The public name, which is a metric label value and therefore never changes.</param>
/// <param name="Alert">The corresponding alert, which provides the severity and the runbook.</param>
/// <param name="Action">The action that the first step takes, or that the section which it names takes.</param>
/// <param name="Target">The target of the action.</param>
internal sealed record Cause(string Name, Alert Alert, RemediationAction Action, RemediationTarget Target = RemediationTarget.None)
{
    /// <summary>How long a learner may take to start, or to catch up. It is the time after which EtcdEndpointDown fires.</summary>
    public static readonly TimeSpan JoinDuration = TimeSpan.FromMinutes(5);

    // The kind, and how the cause relates to other problems.

    public CauseKind Kind { get; init; }

    /// <summary>How well the cause explains other faults.</summary>
    public Specificity Specificity { get; init; }

    /// <summary>How a degradation can lead to this cause. <c>Attribution</c> decides whether it did.</summary>
    public SymptomKind Symptom { get; init; }

    /// <summary>Whether the cause implies that the whole cluster accepts no writes, until a later put succeeds.</summary>
    public bool StopsWrites { get; init; }

    /// <summary>Whether an alert rule matches the name, so that the metric label must always keep it.</summary>
    public bool IsMatchedByRules { get; init; }

    // The evidence. CauseCatalog.Find tests the state, the location and the conditions. Other causes are found by their own checks.

    /// <summary>
    /// The measurement that justifies the action, as listed in docs/causes.md. It is null if the definition only names an observation.
    /// The cause is then not determined, and the action must be <see cref="RemediationAction.Investigate"/>.
    /// </summary>
    public string? RequiredEvidence { get; init; }

    /// <summary>The endpoint state to which the cause applies. Null if it applies to a healthy endpoint or to the cluster.</summary>
    public EndpointState? State { get; init; }

    /// <summary>The stall locations to which the cause applies. If empty, it applies to any location.</summary>
    public IReadOnlyList<StallLocation> StallLocations { get; init; } = [];

    /// <summary>Tests the samples for this cause. Null if the state alone selects it.</summary>
    public Func<EndpointHealth, ClusterState, bool>? Condition { get; init; }

    /// <summary>Tests the evidence from outside the samples that the cause also needs. Null if it needs none.</summary>
    public Func<CauseContext, bool>? ContextCondition { get; init; }

    /// <summary>How long the cause is only a notice, because it also occurs in routine operations and affects no client.</summary>
    public TimeSpan NoticePeriod { get; init; }

    // The step. A finding whose step depends on the evidence, such as that of a slow disk, brings its own text in Finding.StepTemplate.

    /// <summary>
    /// The text of the first step. <c>StepAdvisor</c> replaces <c>{endpoint}</c>, <c>{member}</c>, <c>{node}</c> and <c>{cluster}</c>. A
    /// step never orders a change to a member or to data. It gives a read-only action, and names the section that acts in a
    /// <see cref="SectionReference"/>.
    /// </summary>
    public required string StepTemplate { get; init; }

    /// <summary>The runbook for a step that names no section, or null for that of the alert.</summary>
    public string? StepRunbook { get; init; }

    // The text.

    /// <summary>
    /// The predicate of a sentence about the ongoing fault, such as <c>is unresponsive</c>. Empty if the cause is not a fault.
    /// </summary>
    public string PresentTense { get; init; } = "";

    /// <summary>The same predicate for a resolved fault, such as <c>was unresponsive</c>.</summary>
    public string PastTense { get; init; } = "";

    /// <summary>A short form for lists of members, such as <c>down</c>. If null, the name of the endpoint state is used.</summary>
    public string? ShortText { get; init; }

    /// <summary>Formats the evidence that follows <see cref="PresentTense"/>. If null, the endpoint's state determines the text.</summary>
    public Func<EndpointHealth, ClusterState, string>? FormatEvidence { get; init; }

    // The rest follows from the definition.

    public bool HasEvidence => RequiredEvidence is not null;

    public bool IsAboutData => Kind == CauseKind.Data;

    public bool IsDegradation => Kind == CauseKind.Degradation;

    public bool IsExporterSide => Kind == CauseKind.ExporterSide;

    /// <summary>Whether the evidence identifies something to fix. Otherwise, the first step is to investigate or to wait.</summary>
    public bool IsDetermined => Action is not (RemediationAction.Investigate or RemediationAction.Wait);

    /// <summary>Whether the endpoint cannot be connected to. This also applies to a member that is restarted for another reason.</summary>
    public bool IsConnectionFailure => State is { } state && EndpointStateTraits.Get(state).IsDisconnected;

    /// <summary>The public verb of the step. Only a runbook's section changes a member, so the step itself is then to look.</summary>
    public RemediationAction Verb =>
        Action is RemediationAction.Start or RemediationAction.Restart or RemediationAction.Replace or RemediationAction.Stop
            ? RemediationAction.Investigate
            : Action;

    public Severity Level => Alert.Severity;

    public bool Matches(EndpointState state, StallLocation? location) =>
        State == state && (StallLocations.Count == 0 || (location is { } knownLocation && StallLocations.Contains(knownLocation)));

    public bool AppliesTo(CauseContext context) =>
        (Condition?.Invoke(context.Endpoint, context.State) ?? true) && (ContextCondition?.Invoke(context) ?? true);
}

/// <summary>How well a fault explains other faults, best first.</summary>
internal enum Specificity
{
    Specific,
    Vague,

    /// <summary>The fault is always the result of another fault.</summary>
    Consequence,
}
