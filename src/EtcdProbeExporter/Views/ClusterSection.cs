using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>Renders one cluster on the status page: client impact, first step and findings, then endpoints and history.</summary>
internal static class ClusterSection
{
    private const int FailuresShown = 12;

    public static void Write(HtmlText html, Round round)
    {
        html.Add($"<section class=\"cluster\">\n<h2><span class=\"badge {Class(round)}\">{Word(round)}</span> {round.Name}</h2>\n");
        if (round.Incident is { } open)
        {
            html.Add($"<p class=\"sentence\">{open.Sentence}</p>\n");
            html.Add($"<p>Since {PageClock.Moment(open.Began, round.At)} UTC{Duration(open)}.</p>\n");
        }

        if (round.FirstStep is { } step)
        {
            html.Add($"<p class=\"now\"><strong>Do now:</strong> {step.Text}</p>\n");
        }

        FindingList.Write(html, round);
        html.Add($"<p>{Wording.Summary(round)}{Leader(round)}</p>\n");
        if (round.Probes.Operations.Any(o => o.Last is not null))
        {
            html.AddLiteral("<p class=\"muted\">cluster probe: ");
            html.Add($"{string.Join(", ", round.Probes.Operations.Select(o => $"{Wording.Of(o.Operation)} {Wording.Of(o)}"))}</p>\n");
        }

        if (round.Incident is null)
        {
            DaySection.Write(html, round);
        }

        EndpointCards.Write(html, round);
        if (round.Incident is not null) // During an incident, current endpoint health comes before the history.
        {
            DaySection.Write(html, round);
        }

        WriteFailures(html, round);
        IncidentSection.Write(html, round);
        html.AddLiteral("</section>\n");
    }

    public static string Class(Round round) => round.IsHealthy ? "ok"
        : round.Findings[0].Level == Severity.Critical ? "critical" : "warning";

    public static string Word(Round round) => round.IsHealthy ? "healthy" : round.Findings[0].Level.Label();

    /// <summary>
    /// Formats the incident's duration, unless its summary already says how long writes failed. Two durations would be confusing.
    /// </summary>
    private static string Duration(Incident open) =>
        open.Cost.NotWritableSeconds > 0 || open.Cost.Endpoints.Count > 0 ? "" : $", for {Wording.OfSpan(open.Lasted)}";

    private static string Leader(Round round) =>
        (round.LeaderSince is { } since ? $"; leader since {PageClock.Moment(since, round.At)} UTC" : "")
        + (round.LeaderBefore is { } before
            ? $" (previous leader: {MemberNames.Of(before, round.View.MemberList)})"
            : "");

    /// <summary>
    /// Writes the recent probe failures, grouped by endpoint, operation and reason, so that a repeated timeout takes only one row.
    /// </summary>
    private static void WriteFailures(HtmlText html, Round round)
    {
        var failures = round.Endpoints
            .SelectMany(e => e.Probes.Operations.Select(o => (Endpoint: e.Label, o.Operation, o.Recent)))
            .SelectMany(o => o.Recent.Where(p => p.Failure is not null).Select((p, i) => (
                o.Endpoint,
                o.Operation,
                Probe: p,
                // If the oldest retained probe failed, earlier probes may have failed too.
                MayBeOlder: i == 0 && o.Recent.Count == OperationState.Remembered && o.Recent[0].Failure is not null)))
            .GroupBy(f => (f.Endpoint, f.Operation, f.Probe.Failure))
            .OrderByDescending(g => g.Max(f => f.Probe.EndedAt))
            .Take(FailuresShown)
            .ToList();
        if (failures.Count == 0)
        {
            return;
        }

        html.Add($"<details data-key=\"failures {round.Name}\">");
        html.Add($"<summary>Failures among the last {OperationState.Remembered} probes of each operation, by reason: ");
        html.Add($"{failures.Count}</summary>\n<table>\n");
        html.AddLiteral("<thead><tr><th>Endpoint</th><th>Operation</th><th>Reason</th><th>Count</th><th>First (UTC)</th><th>Last</th>"
            + "<th>Last error</th></tr></thead>\n<tbody>\n");
        foreach (var group in failures)
        {
            var (endpoint, operation, reason) = group.Key;
            var (first, last) = (group.MinBy(f => f.Probe.EndedAt), group.MaxBy(f => f.Probe.EndedAt).Probe);
            html.Add($"<tr><th data-of=\"Endpoint\">{endpoint}</th><td data-of=\"Operation\">{Wording.Of(operation)}</td>");
            html.Add($"<td data-of=\"Reason\">{(reason is { } known ? Wording.Of(known) : "")}</td>");
            html.Add($"<td data-of=\"Count\">{group.Count()}</td>");
            html.Add($"<td data-of=\"First (UTC)\">{PageClock.OfDay(first.Probe.EndedAt)}");
            html.Add($"{(first.MayBeOlder ? " or earlier" : "")}</td>");
            html.Add($"<td data-of=\"Last\">{PageClock.OfDay(last.EndedAt)}</td>");
            html.Add($"<td data-of=\"Detail\">after {Wording.Of(last.Duration)}{(last.Detail.Length > 0 ? ": " : "")}");
            html.Add($"{last.Detail}</td></tr>\n");
        }

        html.AddLiteral("</tbody></table></details>\n");
    }
}

/// <summary>Renders a cluster's findings, most severe first, each with its recommended action and a link to its runbook.</summary>
internal static class FindingList
{
    public static void Write(HtmlText html, Round round)
    {
        if (round.IsHealthy)
        {
            html.AddLiteral("<p>No problems found.</p>\n");
        }

        if (round.Findings.Count == 0)
        {
            return;
        }

        html.AddLiteral("<ul class=\"findings\">\n");
        foreach (var (finding, text, step) in Diagnosis.Told(round))
        {
            var level = finding.Level.Label();
            html.Add($"<li class=\"{level}\"><strong>{level}</strong> {text}");
            if (step.Length > 0)
            {
                html.Add($"<p class=\"now\"><strong>Then:</strong> {step}</p>");
            }

            var runbook = RunbookLink.Path(finding.Runbook, round.Name, finding.Endpoint);
            html.Add($" <a href=\"{runbook}\">Runbook</a> <small class=\"muted\">{finding.Runbook}</small></li>\n");
        }

        html.AddLiteral("</ul>\n");
    }
}
