using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders a cluster's retained incidents, newest first, each with a summary, a chart, its impact and its timeline.</summary>
internal static class IncidentSection
{
    public static void Write(HtmlBuilder html, ClusterReport report)
    {
        if (report.RecordedSince is null && report.Incidents.Count == 0)
        {
            return;
        }

        html.Add($"<h3>{RecentIncidents.FormatHeading(report)}</h3>\n");
        if (RecentIncidents.Count(report) > 0)
        {
            var now = report.TakenAt;
            IncidentChart.Write(html, report.Incidents, now - RecentIncidents.Window, now, at => TimeFormat.FormatRecent(at, now));
        }

        foreach (var incident in report.Incidents.Reverse())
        {
            var isOpen = incident.Ended is null;
            var isOngoing = incident.HasOngoingFault;
            var formatTime = TimeFormat.CreateIncidentFormatter(incident, report.TakenAt);
            html.Add($"<details class=\"incident\" data-key=\"{incident.Id}\"").AddLiteral(isOpen ? " open" : "");
            var cssClass = isOngoing ? incident.Level : "ok";
            var statusLabel = GetStatusLabel(incident, report);
            html.Add($"><summary><span class=\"badge {cssClass}\">{statusLabel}</span> <span class=\"muted\">");
            html.Add($"{FormatPeriod(incident, report.TakenAt)} ({IncidentDuration.Format(incident)})");
            html.Add($"</span> {(isOngoing ? "" : incident.Sentence)}</summary>\n"); // An ongoing incident leads the cluster's section.
            WriteRows(html, incident, formatTime);
            foreach (var changes in (incident.WhatChanged ?? []).Where(changes => !isOngoing || !IsShownAbove(changes, report)))
            {
                html.Add($"<details class=\"minor\" data-key=\"changes {incident.Id} {changes.Since ?? incident.Began}\" open>");
                html.Add($"<summary>{ChangeWording.GetTitle(changes)}</summary>\n");
                ChangeSection.Write(html, changes);
                html.AddLiteral("</details>\n");
            }

            WriteEvents(html, incident, formatTime);
            html.AddLiteral("</details>\n");
        }
    }

    /// <summary>Formats the start and end to the second. An incident of an earlier day has its date.</summary>
    public static string FormatPeriod(Incident incident, DateTimeOffset now)
    {
        var isToday = incident.Began.UtcDateTime.Date == now.UtcDateTime.Date;
        var began = isToday ? TimeFormat.FormatTimeOfDay(incident.Began) : incident.Began.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss");
        return incident.Ended is { } ended ? $"{began} to {TimeFormat.CreateIncidentFormatter(incident, now)(ended)}" : $"since {began}";
    }

    private static bool IsShownAbove(ChangeSummary changes, ClusterReport report) =>
        report.Changes is { } current && current.Since == changes.Since;

    private static string GetStatusLabel(Incident incident, ClusterReport report)
    {
        if (incident.Ended is not null)
        {
            return "resolved";
        }

        if (incident.IsEndUnobserved && !report.State.Probes.IsFirstRoundComplete)
        {
            return "not probed yet";
        }

        return incident.HasOngoingFault ? "ongoing" : "recovering";
    }

    private static void WriteRows(HtmlBuilder html, Incident incident, Func<DateTimeOffset, string> formatTime)
    {
        html.Add($"<div class=\"rows\" id=\"{incident.Id}\">\n"); // A link to this ID expands the enclosing details element.
        LabeledValue.WriteList(html, "values", IncidentImpact.Describe(incident).Select(cost => new LabeledValue(cost.Label, cost.Value)));
        IncidentChart.Write(html, [incident], incident.Began, incident.KnownUntil, formatTime);
        html.AddLiteral("<ol class=\"events\">\n");
        foreach (var row in IncidentRow.Create(incident, formatTime))
        {
            html.Add($"<li><span class=\"muted\">{row.Period}</span> ");
            html.Add($"<span>{row.Text}<small class=\"muted\">{row.Evidence}</small></span></li>\n");
        }

        html.AddLiteral("</ol></div>\n");
    }

    private static void WriteEvents(HtmlBuilder html, Incident incident, Func<DateTimeOffset, string> formatTime)
    {
        if (incident.Timeline.Count == 0)
        {
            return; // A degradation need not change any state.
        }

        html.Add($"<details class=\"minor\" data-key=\"timeline {incident.Id}\"><summary>Timeline</summary>\n<ol class=\"events\">\n");
        foreach (var (index, timelineEvent) in incident.Timeline.Index())
        {
            if (index == IncidentFactory.LeadingEvents && incident.EventsLeftOut > 0)
            {
                html.Add($"<li class=\"muted\">{incident.EventsLeftOut} events omitted</li>\n");
            }

            html.Add($"<li><span class=\"muted\">{formatTime(timelineEvent.At)}</span> {timelineEvent.Text}</li>\n");
        }

        html.AddLiteral("</ol>\n</details>\n");
    }
}
