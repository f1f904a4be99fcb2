using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports;

/// <summary>The words that the status page and <c>check</c> use between "healthy" and "warning".</summary>
internal static class StatusWording
{
    /// <summary>The label of a notice, and of a cluster that has nothing worse.</summary>
    public const string Notice = "notice";

    /// <summary>The label of an endpoint whose state is healthy although a finding reports it as slow or near a limit.</summary>
    public const string Degraded = "degraded";

    /// <summary>Returns the first notice, or null if there is none or something worse.</summary>
    public static Finding? FindNotice(Diagnosis diagnosis) =>
        diagnosis.IsHealthy ? diagnosis.Findings.FirstOrDefault(f => f.IsNotice) : null;

    /// <summary>
    /// Returns what takes the place of the first step if a cluster has only notices. It promises no alert, because the exporter does not
    /// know which rules are loaded, and their ranges are longer than its own window.
    /// </summary>
    public static string GetNoticeSentence(Diagnosis diagnosis) =>
        FindNotice(diagnosis)?.NoticeAdvice ?? "No action is required yet. Check again in a few minutes.";

    /// <summary>
    /// Returns the headline of the ongoing incident, or else the finding that the first step addresses. Null if there is no problem.
    /// </summary>
    public static string? GetProblem(ClusterReport report)
    {
        var diagnosis = report.Diagnosis;
        if (report.Incident is { HasOngoingFault: true } incident)
        {
            return GetHeadline(incident, diagnosis);
        }

        var finding = diagnosis.MostUrgent ?? FindNotice(diagnosis) ?? diagnosis.Findings.FirstOrDefault(f => f.Level != Severity.Info);
        return finding?.Summary;
    }

    /// <summary>Returns the headline of an ongoing incident, with any evidence about data in place of one of its sentences.</summary>
    public static string GetHeadline(Incident incident, Diagnosis diagnosis, bool isSingleEvaluation = false)
    {
        if (FindDataEvidence(diagnosis) is not { } evidence || incident.Cause.Definition == RestoreFinding.RolledBack)
        {
            return IncidentHeadline.FormatLive(incident, IncidentHeadline.MaxLiveSentences, isSingleEvaluation);
        }

        var faults = IncidentHeadline.FormatLive(incident, IncidentHeadline.MaxLiveSentences - 1, isSingleEvaluation);
        return diagnosis.MostUrgent is { IsCriticalFault: true } ? $"{faults} {evidence}." : $"{evidence}. {faults}";
    }

    /// <summary>Describes a consistency violation or a rollback, which outlasts its row. Null if there is none.</summary>
    public static string? FindDataEvidence(Diagnosis diagnosis) =>
        diagnosis.MostUrgent is { IsAboutData: true, IsFault: false, Cause: { } cause }
            ? $"The cluster {cause.PresentTense}"
            : diagnosis.Findings.FirstOrDefault(finding => finding.IsRollback)?.Headline;

    public static bool IsNotice(Finding finding) => finding is { Level: Severity.Info, IsNotice: true };

    public static string GetLabel(Finding finding) => IsNotice(finding) ? Notice : finding.Level.Label();
}
