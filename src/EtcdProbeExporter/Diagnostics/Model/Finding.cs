using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>
/// A problem or a note, with its evidence. <paramref name="Endpoint"/> is null if the finding concerns the whole cluster.
/// A finding holds what was observed, and may have its own template for the step. <c>Diagnosis.GetStep</c> returns that step.
/// </summary>
internal sealed record Finding(Severity Level, string? Endpoint, string Summary, Alert Alert)
{
    /// <summary>The evidence for <see cref="Summary"/>, or empty. Views omit it for a repeated or secondary finding.</summary>
    public string Evidence { get; init; } = "";

    /// <summary>The summary without figures, or null if the subject and <see cref="Cause.PresentTense"/> say as much.</summary>
    public string? Headline { get; init; }

    /// <summary>The summary followed by its evidence.</summary>
    public string Text => Evidence.Length == 0 ? Summary : $"{Summary}{EvidenceSeparator} {Evidence}";

    /// <summary>The certificate that the finding warns about, or null for any other finding.</summary>
    public CertificateExpiry? Expiry { get; init; }

    /// <summary>The name of the page in <c>rules/runbooks</c> that describes the remediation.</summary>
    public string Runbook => Alert.Name;

    /// <summary>The cause, or null for a note, which requires no action.</summary>
    public Cause? Cause { get; init; }

    /// <summary>
    /// A template that replaces the step of the cause, because the evidence answers what that step leaves open. Usually null.
    /// </summary>
    public string? StepTemplate { get; init; }

    /// <summary>The ID of the member to which <see cref="StepTemplate"/> transfers leadership, or null.</summary>
    public ulong? Successor { get; init; }

    /// <summary>The resources that may still be the cause of slow requests, as a step names them. Null without the figures.</summary>
    public IReadOnlyList<string>? NotRuledOut { get; init; }

    /// <summary>The kind of client work that the evidence quotes as having grown, or null.</summary>
    public Signal? GrownWork { get; init; }

    /// <summary>How a degradation can lead to this finding. The value of a cause takes precedence.</summary>
    public SymptomKind Symptom { get => Cause?.Symptom ?? field; init; }

    /// <summary>
    /// Whether the finding opens an incident, because something is failing now or will with the next member failure. False for a problem
    /// that does not affect clients yet, such as a certificate that expires soon.
    /// </summary>
    public bool IsFault { get; init; }

    /// <summary>
    /// Whether this note describes a condition that fires its alert if it lasts. The cluster must then not be presented as healthy,
    /// although no action is required yet.
    /// </summary>
    public bool AlertsIfLasting { get; init; }

    /// <summary>What the views say in place of a first step for a notice that fires no alert. Null for any other finding.</summary>
    public string? NoticeAdvice { get; init; }

    /// <summary>Whether this note keeps the views from saying that there are no problems, although no action is required.</summary>
    public bool IsNotice => AlertsIfLasting || NoticeAdvice is not null;

    /// <summary>For how long the cause has been found on this endpoint without interruption.</summary>
    public TimeSpan Age { get; init; }

    /// <summary>The endpoints whose own latency or resource usage this finding reports as abnormal.</summary>
    public IReadOnlyList<string> DegradedEndpoints { get; init; } = [];

    /// <summary>The requests that a degradation delays, or null for any other finding.</summary>
    public Impact? Impact { get; init; }

    /// <summary>Whether a degradation no longer affects clients, and is still reported because it may return.</summary>
    public bool IsInQuietPeriod { get; init; }

    /// <summary>The degradation that explains this finding, or null. Views list the finding under it, without a step of its own.</summary>
    public Finding? CausedBy { get; init; }

    /// <summary>
    /// The cause for the metric label. The member's own degradation stands for its symptoms, which change with each probe.
    /// </summary>
    public Cause? ReportedCause
    {
        get
        {
            if (CausedBy is { IsDegradation: true } root && root.DegradedEndpoints.Contains(Endpoint) && Cause?.IsMatchedByRules != true)
            {
                return root.Cause;
            }

            return Cause;
        }
    }

    /// <summary>Whether the finding results only from a configured address that belongs to an unrelated cluster.</summary>
    public bool IsFromUnrelatedCluster { get; init; }

    /// <summary>Whether the member does not respond, and there is evidence that its data is not that of the running members.</summary>
    public bool HasOtherHistory { get; init; }

    /// <summary>Whether the endpoint fails, and the running members do not list its member.</summary>
    public bool IsUnlisted { get; init; }

    public bool IsAboutData => Cause?.IsAboutData == true && !IsFromUnrelatedCluster;

    /// <summary>Whether the finding is severe enough to page, and affects clients now.</summary>
    public bool IsCriticalFault => IsFault && Level == Severity.Critical;

    public bool IsRollback => Cause?.Kind == CauseKind.Rollback;

    public bool IsAboutJsonGateway => Cause?.Kind == CauseKind.JsonGateway;

    public bool IsExporterSide => Cause?.IsExporterSide == true;

    public bool IsDegradation => Cause?.IsDegradation == true;

    public bool IsSlowness => Impact is not null || Cause?.Symptom == SymptomKind.Slowness;

    /// <summary>Whether the cause is of a kind that always results from another fault.</summary>
    public bool IsAlwaysConsequence => Cause?.Specificity == Specificity.Consequence;

    /// <summary>Whether the finding is such a consequence for the whole cluster, such as a lost quorum.</summary>
    public bool IsClusterImpact => IsAlwaysConsequence && Endpoint is null;

    private char EvidenceSeparator => IsDegradation ? ';' : ':';

    /// <summary>Returns whether both findings report the same public cause, which can have a definition for each state.</summary>
    public bool HasSameCause(Finding other) => Cause is not null && Cause.Name == other.Cause?.Name;

    /// <summary>Creates a finding with the same severity as the alert of its cause.</summary>
    public static Finding Create(Cause cause, string? endpoint, string summary, string evidence = "") =>
        new(cause.Level, endpoint, summary, cause.Alert) { Cause = cause, Evidence = evidence };

    /// <summary>Creates a finding that opens an incident.</summary>
    public static Finding CreateFault(Cause cause, string? endpoint, string summary, string evidence = "") =>
        Create(cause, endpoint, summary, evidence) with { IsFault = true };

    /// <summary>Creates an informational finding that links to the runbook of the alert.</summary>
    public static Finding CreateNote(Alert alert, string? endpoint, string text) => new(Severity.Info, endpoint, text, alert);

    /// <summary>Creates a note about a condition that fires the alert if it lasts.</summary>
    public static Finding CreatePendingNote(Alert alert, string? endpoint, string text) =>
        CreateNote(alert, endpoint, text) with { AlertsIfLasting = true };
}

internal enum Impact
{
    None,
    SomeRequests,
    AllWrites,
}

/// <summary>Identifies a certificate warning across evaluations, so that the timeline records it once.</summary>
internal sealed record CertificateExpiry(string Cause, bool IsCa, DateTimeOffset NotAfter, bool HasExpired);
