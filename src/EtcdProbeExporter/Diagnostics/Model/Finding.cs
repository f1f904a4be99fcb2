using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// A problem or a note, with its evidence. <paramref name="Endpoint"/> is null if the finding concerns the whole cluster.
/// <paramref name="Runbook"/> is the name of the corresponding alert, whose page in <c>rules/runbooks</c> describes the remediation.
/// </summary>
internal sealed record Finding(Severity Level, string? Endpoint, string Summary, string Runbook)
{
    /// <summary>The evidence for <see cref="Summary"/>, or empty. Views omit it for a repeated or secondary finding.</summary>
    public string Evidence { get; init; } = "";

    /// <summary>The summary without figures, or null if the subject and <see cref="Cause.PresentTense"/> say as much.</summary>
    public string? Headline { get; init; }

    /// <summary>The summary followed by its evidence.</summary>
    public string Text => Evidence.Length == 0 ? Summary : $"{Summary}{EvidenceSeparator} {Evidence}";

    /// <summary>The certificate that the finding warns about, or null for any other finding.</summary>
    public CertificateExpiry? Expiry { get; init; }

    public string GetRunbookUrl(Uri? exporter) => RunbookLink.GetUrlOrCommand(exporter, Runbook, Cluster, Endpoint);

    /// <summary>The name of the cluster, or null until <see cref="Diagnosis"/> sets it.</summary>
    public string? Cluster { get; init; }

    /// <summary>The cause, or null for a note, which requires no action.</summary>
    public Cause? Cause { get; init; }

    /// <summary>
    /// A template that replaces the step of the cause, because the evidence answers what that step leaves open. Usually null.
    /// </summary>
    public string? StepTemplate { get; init; }

    /// <summary>The resources that may still be the cause of slow requests, as a step names them. Null without the figures.</summary>
    public IReadOnlyList<string>? NotRuledOut { get; init; }

    /// <summary>The kind of client work that the evidence quotes as having grown, or null.</summary>
    public Signal? GrownWork { get; init; }

    /// <summary>The recommended first step, or null if there is none.</summary>
    public FirstStep? Step { get; init; }

    /// <summary>The text of <see cref="Step"/> with the endpoint and member filled in, or empty if there is no step.</summary>
    public string StepText => Step?.Text ?? "";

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

    /// <summary>The degradation that explains this finding, or null. Views list the finding under it, without a step of its own.</summary>
    public Finding? CausedBy { get; init; }

    /// <summary>
    /// The cause for the metric label. The member's own degradation stands for its symptoms, which change with each probe.
    /// </summary>
    public Cause? ReportedCause
    {
        get
        {
            if (CausedBy is { IsDegradation: true } root && root.DegradedEndpoints.Contains(Endpoint) && !IsMatchedByRules(Cause))
            {
                return root.Cause;
            }

            return Cause;
        }
    }

    /// <summary>Whether the finding results only from a configured address that belongs to an unrelated cluster.</summary>
    public bool IsFromUnrelatedCluster { get; init; }

    public bool IsAboutData => Cause?.IsAboutData == true && !IsFromUnrelatedCluster;

    /// <summary>Whether the finding is severe enough to page, and affects clients now.</summary>
    public bool IsCriticalFault => IsFault && Level == Severity.Critical;

    public bool IsRollback => Cause == ClusterCauses.RolledBack;

    public bool IsDegradation => Cause?.IsDegradation == true;

    public bool IsSlowness => Impact is not null || Cause?.Symptom == SymptomKind.Slowness;

    /// <summary>Whether the cause is of a kind that always results from another fault.</summary>
    public bool IsAlwaysConsequence => Cause?.Specificity == Specificity.Consequence;

    /// <summary>Whether the finding is such a consequence for the whole cluster, such as a lost quorum.</summary>
    public bool IsClusterImpact => IsAlwaysConsequence && Endpoint is null;

    private char EvidenceSeparator => IsDegradation ? ';' : ':';

    /// <summary>Returns whether an alert rule matches the cause's name, so that the metric label must always keep it.</summary>
    public static bool IsMatchedByRules(Cause? cause) => cause == EndpointCauses.EntriesNotAppended;

    /// <summary>Creates a finding with the same severity as the alert of its cause.</summary>
    public static Finding Create(Cause cause, string? endpoint, string summary, string evidence = "") =>
        new(cause.Level, endpoint, summary, cause.Alert.Name) { Cause = cause, Evidence = evidence };

    /// <summary>Creates a finding that opens an incident.</summary>
    public static Finding CreateFault(Cause cause, string? endpoint, string summary, string evidence = "") =>
        Create(cause, endpoint, summary, evidence) with { IsFault = true };

    /// <summary>Creates an informational finding that links to the runbook of the alert.</summary>
    public static Finding CreateNote(Alert alert, string? endpoint, string text) => new(Severity.Info, endpoint, text, alert.Name);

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
