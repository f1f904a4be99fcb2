using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>The words with which the status page and <c>check</c> present what changed.</summary>
internal static class ChangeWording
{
    public static string GetTitle(ChangeSummary summary) =>
        summary.Since is { } since ? $"What changed since {TimeFormat.FormatTimeOfDay(since)} UTC" : "What changed";

    /// <summary>Returns what the comparison covers, or why it has no changes.</summary>
    public static string GetNote(ChangeSummary summary) => summary switch
    {
        { Since: null } => "Unknown: there is no sample of the members' metrics from before the problem.",
        { Members: [] } => "Unknown: there is no sample of the members' metrics from during the problem.",
        { Changes: [] } => $"No signal moved significantly on {DisplayFormat.JoinFirst(summary.Members)}.",
        _ => $"Compared on {DisplayFormat.JoinFirst(summary.Members)}. A change can be a cause or a consequence.",
    };

    /// <summary>Returns the changes, each with what to check unless an earlier one says the same.</summary>
    public static IEnumerable<(string Text, string Check)> GetRows(ChangeSummary summary)
    {
        var checks = new HashSet<string>(StringComparer.Ordinal);
        return summary.Changes.Select(change => (change.Text, checks.Add(change.Check) ? change.Check : ""));
    }

    /// <summary>Formats the summary for a terminal.</summary>
    public static string FormatText(ChangeSummary summary, int width)
    {
        var rows = GetRows(summary).Select(row => Wrap(row.Text, "  ") + (row.Check.Length > 0 ? Wrap(row.Check, "    ") : ""));
        return $"{GetTitle(summary)}\n{string.Concat(rows)}{Wrap(GetNote(summary), "  ")}";

        string Wrap(string text, string prefix) => prefix + TextWrapper.Wrap(text, prefix.Length, prefix, width);
    }
}
