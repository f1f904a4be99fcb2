using System.Globalization;
using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>Formats the totals with which a report ends.</summary>
internal static class AvailabilityFormatter
{
    private const string Unknown = "unknown";

    private static readonly string[] Columns =
        ["cluster", "since", "incidents", "without writes", "not observed", "availability", "without JSON gateway"];

    public static string FormatText(IReadOnlyList<AvailabilitySummary> summaries, int width)
    {
        if (summaries.Count == 0)
        {
            return "";
        }

        var text = new StringBuilder($"\n{GetTitle(summaries)}:\n");
        var rows = GetRows(summaries).Select(cells => cells.Select(cell => new TableCell(cell)).ToList()).ToList();
        TextTableWriter.Write(text, [.. Columns.Select(c => c.ToUpperInvariant())], rows, (width, int.MaxValue), (cell, _, _) => cell);
        return text.AppendJoin("", GetNotes(summaries).Select(note => TextWrapper.Wrap(note, 0, "  ", width))).ToString();
    }

    public static string FormatMarkdown(IReadOnlyList<AvailabilitySummary> summaries)
    {
        if (summaries.Count == 0)
        {
            return "";
        }

        // As in the text, the last column appears only if it has a value.
        var count = GetRows(summaries).Any(cells => cells[^1].Length > 0) ? Columns.Length : Columns.Length - 1;
        var table = MarkdownText.FormatTable(Columns[..count], GetRows(summaries).Select(cells => cells[..count]));
        var notes = GetNotes(summaries).Select(note => $"\n{MarkdownText.Escape(note)}\n");
        return $"\n## {GetTitle(summaries)}\n\n{table}{string.Concat(notes)}";
    }

    private static string GetTitle(IReadOnlyList<AvailabilitySummary> summaries) =>
        $"Availability until {DisplayFormat.FormatTimestamp(summaries[0].Until)}";

    private static IEnumerable<string[]> GetRows(IReadOnlyList<AvailabilitySummary> summaries) =>
        summaries.Select(summary => GetCells(summary.SinceFirstRecord ?? summary));

    private static string[] GetCells(AvailabilitySummary summary) =>
    [
        summary.Cluster,
        summary.Since?.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture) ?? Unknown,
        summary.Complete ? $"{summary.Incidents}" : $"{summary.Incidents} retained",
        FormatSeconds(summary.NotWritableSeconds, summary.NotWritableIsUpperBound ? "at most " : ""),
        FormatSeconds(summary.NotObservedSeconds, ""),
        FormatShare(summary.Availability, summary.NotWritableIsUpperBound ? "at least " : ""),
        summary.JsonGatewayOutageSeconds is { } seconds ? FormatSeconds(seconds, "") : "",
    ];

    private static string FormatSeconds(double? seconds, string prefix) =>
        seconds is { } known ? prefix + DisplayFormat.FormatDuration(TimeSpan.FromSeconds(known)) : Unknown;

    /// <summary>Rounds down, so that a period with an outage never shows 100%.</summary>
    private static string FormatShare(double? share, string prefix)
    {
        if (share is not { } known)
        {
            return Unknown;
        }

        // The conversion keeps the binary rounding error, so 0.999 would otherwise become 99.899%.
        var percent = Math.Round((decimal)known * 100, 12);
        return string.Create(CultureInfo.InvariantCulture, $"{prefix}{Math.Round(percent, 3, MidpointRounding.ToZero):0.###}%");
    }

    private static IEnumerable<string> GetNotes(IReadOnlyList<AvailabilitySummary> summaries) =>
        from summary in summaries
        where !summary.Complete
        select summary.SinceFirstRecord?.Since is { } since
            ? $"{summary.Cluster}: the figures cover only the time since {DisplayFormat.FormatTimestamp(since)}, "
                + "when the record of its writes begins."
            : $"{summary.Cluster}: no total, because there is no record that its writes were probed in this period.";
}
