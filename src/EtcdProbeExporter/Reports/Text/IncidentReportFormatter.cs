using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>Formats the rows and the cost of incidents for the <c>report</c> subcommand, as terminal text or as Markdown.</summary>
internal static class IncidentReportFormatter
{
    private const string NoIncidents = "No incidents were recorded.\n";

    /// <param name="now">The time as of which the incidents are reported.</param>
    public static string FormatText(IReadOnlyList<Incident> incidents, DateTimeOffset now, int width)
    {
        var text = new StringBuilder();
        foreach (var incident in incidents)
        {
            text.Append(text.Length > 0 ? "\n" : "");
            AppendLine($"{incident.Cluster}: ", incident.Sentence);
            foreach (var (label, value) in GetFacts(incident, now))
            {
                AppendLine($"  {label}: ", value);
            }

            foreach (var row in IncidentRow.Create(incident, TimeFormat.CreateIncidentFormatter(incident, now)))
            {
                AppendLine($"  {row.Period}  ", row.Text + row.Evidence);
            }
        }

        return incidents.Count > 0 ? text.ToString() : NoIncidents;

        void AppendLine(string prefix, string value) => text.Append(prefix).Append(TextWrapper.Wrap(value, prefix.Length, "    ", width));
    }

    /// <inheritdoc cref="FormatText"/>
    public static string FormatMarkdown(IReadOnlyList<Incident> incidents, DateTimeOffset now)
    {
        var text = new StringBuilder("# etcd incidents\n");
        foreach (var incident in incidents)
        {
            text.Append($"\n## {MarkdownText.Escape(incident.Cluster)}, {DisplayFormat.FormatTimestampToMinute(incident.Began)}\n\n");
            text.Append($"{MarkdownText.Escape(incident.Sentence)}\n\n");
            text.AppendJoin("", GetFacts(incident, now).Select(fact => $"- {MarkdownText.Escape($"{fact.Label}: {fact.Value}")}\n"));
            var rows = IncidentRow.Create(incident, TimeFormat.CreateIncidentFormatter(incident, now));
            text.Append('\n');
            text.Append(MarkdownText.FormatTable(["UTC", "fault"], rows.Select(row => new[] { row.Period, row.Text + row.Evidence })));
        }

        return text.Append(incidents.Count > 0 ? "" : $"\n{NoIncidents}").ToString();
    }

    private static IEnumerable<(string Label, string Value)> GetFacts(Incident incident, DateTimeOffset now) =>
        IncidentImpact.Describe(incident).Prepend(("When", FormatPeriod(incident, now)));

    private static string FormatPeriod(Incident incident, DateTimeOffset now)
    {
        var began = DisplayFormat.FormatTimestamp(incident.Began);
        var duration = IncidentDuration.Format(incident);
        if (incident.Ended is { } end)
        {
            return $"{began} to {DisplayFormat.FormatTimestamp(end)}, {duration}";
        }

        var status = incident.HasOngoingFault ? "ongoing" : "recovering";
        return $"since {began}, for {duration}, {status} as of {DisplayFormat.FormatTimestamp(now)}";
    }
}
