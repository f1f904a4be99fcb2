using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders one cluster on the status page: client impact, first step and findings, then endpoints and history.</summary>
internal static class ClusterSection
{
    private const int MaxFailureRows = 12;

    public static void Write(HtmlBuilder html, ClusterReport report)
    {
        html.Add(
            $"<section class=\"cluster\">\n<h2><span class=\"badge {GetCssClass(report.Diagnosis)}\">"
                + $"{GetStatusLabel(report.Diagnosis)}</span> {report.Name}</h2>"
                + $"\n");
        if (report.Incident is { } incident)
        {
            html.Add($"<p class=\"sentence\">{incident.Sentence}</p>\n");
            html.Add($"<p>Since {TimeFormat.FormatRecent(incident.Began, report.TakenAt)} UTC{FormatDuration(incident)}.</p>\n");
        }

        if (report.Diagnosis.FirstStep is { } step)
        {
            html.Add($"<p class=\"now\"><strong>First step:</strong> {step.Text}</p>\n");
        }

        FindingList.Write(html, report.Diagnosis);
        html.Add($"<p>{DisplayFormat.FormatClusterSummary(report.State)}{FormatLeaderHistory(report.State)}</p>\n");
        if (report.State.Probes.Operations.Any(o => o.Last is not null))
        {
            html.AddLiteral("<p class=\"muted\">cluster probe: ");
            var results = report.State.Probes.Operations
                .Select(o => $"{DisplayFormat.FormatOperation(o.Operation)} {DisplayFormat.FormatLatestResult(o)}");
            html.Add($"{string.Join(", ", results)}</p>\n");
        }

        if (report.Incident is null)
        {
            StateHistorySection.Write(html, report);
        }

        EndpointCards.Write(html, report);
        if (report.Incident is not null) // During an incident, current endpoint health comes before the history.
        {
            StateHistorySection.Write(html, report);
        }

        WriteFailures(html, report.State);
        IncidentSection.Write(html, report);
        html.AddLiteral("</section>\n");
    }

    public static string GetCssClass(Diagnosis diagnosis) => diagnosis.IsHealthy ? "ok"
        : diagnosis.Findings[0].Level == Severity.Critical ? "critical" : "warning";

    public static string GetStatusLabel(Diagnosis diagnosis) => diagnosis.IsHealthy ? "healthy" : diagnosis.Findings[0].Level.Label();

    /// <summary>
    /// Formats the incident's duration, unless its summary already says how long writes failed. Two durations would be confusing.
    /// </summary>
    private static string FormatDuration(Incident incident) =>
        incident.Cost.NotWritableSeconds > 0 || incident.Cost.Endpoints.Count > 0
            ? "" : $", for {DisplayFormat.FormatDuration(incident.Duration)}";

    private static string FormatLeaderHistory(ClusterState state) =>
        (state.LeaderSince is { } since ? $"; leader since {TimeFormat.FormatRecent(since, state.TakenAt)} UTC" : "")
        + (state.PreviousLeader is { } previousLeader
            ? $" (previous leader: {MemberNames.Format(previousLeader, state.View.MemberList)})"
            : "");

    /// <summary>
    /// Writes the recent probe failures, grouped by endpoint, operation and reason, so that a repeated timeout takes only one row.
    /// </summary>
    private static void WriteFailures(HtmlBuilder html, ClusterState state)
    {
        var failures = state.Endpoints
            .SelectMany(e => e.Probes.Operations.Select(o => (Endpoint: e.Label, o.Operation, o.RecentResults)))
            .SelectMany(o => o.RecentResults.Where(p => p.Failure is not null).Select((p, i) => (
                o.Endpoint,
                o.Operation,
                Probe: p,
                // If the oldest retained probe failed, earlier probes may have failed too.
                MayHaveStartedEarlier: i == 0 && o.RecentResults.Count == OperationState.MaxRecentResults
                    && o.RecentResults[0].Failure is not null)))
            .GroupBy(f => (f.Endpoint, f.Operation, f.Probe.Failure))
            .OrderByDescending(g => g.Max(f => f.Probe.EndedAtUtc))
            .Take(MaxFailureRows)
            .ToList();
        if (failures.Count == 0)
        {
            return;
        }

        html.Add($"<details data-key=\"failures {state.Name}\">");
        html.Add($"<summary>Failures among the last {OperationState.MaxRecentResults} probes of each operation, by reason: ");
        html.Add($"{failures.Count}</summary>\n<table>\n");
        html.AddLiteral("<thead><tr><th>Endpoint</th><th>Operation</th><th>Reason</th><th>Count</th><th>First (UTC)</th><th>Last</th>"
            + "<th>Last error</th></tr></thead>\n<tbody>\n");
        foreach (var group in failures)
        {
            var (endpoint, operation, reason) = group.Key;
            var (first, last) = (group.MinBy(f => f.Probe.EndedAtUtc), group.MaxBy(f => f.Probe.EndedAtUtc).Probe);
            html.Add(
                $"<tr><th data-of=\"Endpoint\">{endpoint}</th><td data-of=\"Operation\">{DisplayFormat.FormatOperation(operation)}</td>");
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
