using EtcdProbeExporter.Common;
using EtcdProbeExporter.Incidents;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders a cluster's recent incidents, newest first, each with a summary, a chart, its impact and its timeline.</summary>
internal static class IncidentSection
{
    public const int MaxIncidents = 5;

    private const int MaxEvents = 30;

    public static void Write(HtmlBuilder html, ClusterReport report)
    {
        if (report.Incidents.Count == 0)
        {
            return;
        }

        html.AddLiteral("<h3>Incidents</h3>\n");
        foreach (var incident in report.Incidents.Reverse().Take(MaxIncidents))
        {
            var isOpen = incident.Ended is null;
            html.Add($"<details class=\"incident\" data-key=\"{incident.Id}\"").AddLiteral(isOpen ? " open" : "");
            var (cssClass, statusLabel) = IncidentHeadline.HasOngoingFault(incident)
                ? (incident.Level, "ongoing") : ("ok", isOpen ? "recovering" : "resolved");
            html.Add($"><summary><span class=\"badge {cssClass}\">{statusLabel}</span> ");
            var began = TimeFormat.FormatRecent(incident.Began, report.TakenAt);
            html.Add(
                $"{(incident.Ended is { } ended ? $"{began} to {TimeFormat.FormatRecent(ended, report.TakenAt)}: " : $"since {began}")}");
            html.Add($"{(isOpen ? "" : incident.Sentence)}");
            html.AddLiteral("</summary>\n");
            IncidentChart.Write(html, incident, report.TakenAt);
            html.Add($"<p>{IncidentReportFormatter.FormatImpact(incident)}</p>\n");
            if (incident.EndedBy is { } end)
            {
                html.Add($"<p>Ended by: {end}</p>\n");
            }

            WriteEvents(html, incident, TimeFormat.CreateIncidentFormatter(incident, report.TakenAt));
            html.AddLiteral("</details>\n");
        }
    }

    private static void WriteEvents(HtmlBuilder html, Incident incident, Func<DateTimeOffset, string> formatTime)
    {
        html.AddLiteral("<ol class=\"events\">\n");
        foreach (var timelineEvent in incident.Timeline.Take(MaxEvents))
        {
            html.Add($"<li><span class=\"muted\">{formatTime(timelineEvent.At)}</span> {timelineEvent.Text}</li>\n");
        }

        html.AddLiteral("</ol>\n");
        if (incident.Timeline.Count + incident.EventsLeftOut - MaxEvents is > 0 and var omittedCount)
        {
            var eventsUrl = $"api/v1/events?cluster={Uri.EscapeDataString(incident.Cluster)}";
            html.Add($"<p class=\"muted\">and {omittedCount} more: <a href=\"{eventsUrl}\">all events</a></p>\n");
        }
    }
}
