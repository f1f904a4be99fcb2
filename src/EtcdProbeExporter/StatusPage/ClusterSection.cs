using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders one cluster on the status page: key facts and the first step, then endpoints, metrics, findings and history.
/// </summary>
internal static class ClusterSection
{
    private const int MaxFailureRows = 12;

    public static void Write(HtmlBuilder html, ClusterReport report)
    {
        html.Add($"<section class=\"cluster\" data-key=\"{report.Name}\">\n<h2>{report.Name} ");
        html.Add($"<span class=\"badge {GetCssClass(report.Diagnosis)}\">{GetStatusLabel(report.Diagnosis)}</span></h2>\n");
        LabeledValue.WriteList(html, "facts", ClusterFacts.Create(report));
        WriteFirstStep(html, report);
        if (report.Changes is { } changes)
        {
            html.Add($"<h3>{ChangeWording.GetTitle(changes)}</h3>\n");
            ChangeSection.Write(html, changes);
        }

        EndpointSection.Write(html, report);
        WriteFailures(html, report.State);
        if (CurrentMetricsTable.Create(report.Diagnosis) is { } metrics)
        {
            html.Add($"<h3>{metrics.Title}</h3>\n");
            MemberMetricsSection.Write(html, metrics, $"metrics {report.Name}");
        }

        FindingList.Write(html, report.Diagnosis);
        IncidentSection.Write(html, report);
        html.AddLiteral("</section>\n");
    }

    public static string GetCssClass(Diagnosis diagnosis) => diagnosis switch
    {
        { IsAllClear: true } => "ok",
        { IsHealthy: true } => StatusWording.Notice,
        _ => diagnosis.Findings[0].Level == Severity.Critical ? "critical" : "warning",
    };

    public static string GetStatusLabel(Diagnosis diagnosis) => diagnosis switch
    {
        { IsAllClear: true } => "healthy",
        { IsHealthy: true } => StatusWording.Notice,
        _ => diagnosis.Findings[0].Level.Label(),
    };

    /// <summary>Writes the main problem and the first step. An incident that is recovering appears only in the list of incidents.</summary>
    private static void WriteFirstStep(HtmlBuilder html, ClusterReport report)
    {
        var diagnosis = report.Diagnosis;
        if (diagnosis.IsAllClear && diagnosis.FirstStep is null)
        {
            return;
        }

        html.Add($"<div class=\"callout\" data-level=\"{GetCssClass(diagnosis)}\">");
        html.Add($"<p class=\"sentence\">{StatusWording.GetProblem(report)}</p>\n");
        if (diagnosis.FirstStep is { } step)
        {
            var textBeforeCommand = step.Text[..^(step.Command?.Length ?? 0)];
            html.Add($"<p class=\"now\"><strong>First step:</strong> {textBeforeCommand}</p>\n");
            if (step.Command is { } command)
            {
                html.Add($"<pre>{command}</pre>\n");
            }

            var section = RunbookSection.ForStep(step);
            var path = RunbookLink.GetPath(section.Page, report.Name, step.Endpoint);
            html.Add($"<p><a href=\"{path}#{section.Anchor}\">{section.Page} runbook: {section.FindHeading()}</a></p>\n");
        }
        else if (diagnosis.IsHealthy)
        {
            html.Add($"<p>{StatusWording.GetNoticeSentence(diagnosis)}</p>\n");
        }

        html.AddLiteral("</div>\n");
    }

    /// <summary>
    /// Writes the recent probe failures, grouped by endpoint, operation and reason, so that a repeated timeout takes only one row.
    /// </summary>
    private static void WriteFailures(HtmlBuilder html, ClusterState state)
    {
        var operations = state.Endpoints
            .SelectMany(e => e.Probes.Operations.Select(o => (Endpoint: e.Label, o.Operation, o.RecentResults)));
        var failedProbes = operations
            .SelectMany(o => o.RecentResults.Where(p => p.Failure is not null).Select((p, i) => (
                o.Endpoint,
                o.Operation,
                Probe: p,
                // If the oldest retained probe failed, earlier probes may have failed too.
                MayHaveStartedEarlier: i == 0 && o.RecentResults.Count == OperationState.MaxRecentResults
                    && o.RecentResults[0].Failure is not null)));
        var failures = failedProbes
            .GroupBy(f => (f.Endpoint, f.Operation, f.Probe.Failure))
            .OrderByDescending(g => g.Max(f => f.Probe.EndedAtUtc))
            .Take(MaxFailureRows)
            .ToList();
        if (failures.Count == 0)
        {
            return;
        }

        html.Add($"<details class=\"minor\" data-key=\"failures {state.Name}\">");
        html.Add($"<summary>Failures among the last {OperationState.MaxRecentResults} probes of each operation</summary>\n<table>\n");
        html.AddLiteral("<thead><tr><th>Endpoint</th><th>Operation</th><th>Reason</th><th>Count</th><th>First (UTC)</th><th>Last</th><th>Last error</th></tr></thead>\n"
            + "<tbody>\n");
        foreach (var group in failures)
        {
            var (endpoint, operation, reason) = group.Key;
            var first = group.MinBy(f => f.Probe.EndedAtUtc);
            var last = group.MaxBy(f => f.Probe.EndedAtUtc).Probe;
            html.Add($"<tr data-key=\"{endpoint} {operation} {reason?.ToString()}\"><th data-of=\"Endpoint\">{endpoint}</th>");
            html.Add($"<td data-of=\"Operation\">{DisplayFormat.FormatOperation(operation)}</td>");
            html.Add($"<td data-of=\"Reason\">{(reason is { } failureReason ? DisplayFormat.FormatReason(failureReason) : "")}</td>");
            html.Add($"<td data-of=\"Count\">{group.Count()}</td>");
            html.Add($"<td data-of=\"First (UTC)\">{TimeFormat.FormatTimeOfDay(first.Probe.EndedAtUtc)}");
            html.Add($"{(first.MayHaveStartedEarlier ? " or earlier" : "")}</td>");
            html.Add($"<td data-of=\"Last\">{TimeFormat.FormatTimeOfDay(last.EndedAtUtc)}</td>");
            html.Add($"<td data-of=\"Detail\">after {DisplayFormat.FormatLatency(last.Duration)}{(last.Detail.Length > 0 ? ": " : "")}");
            html.Add($"{last.Detail}</td></tr>\n");
        }

        html.AddLiteral("</tbody></table></details>\n");
    }
}
