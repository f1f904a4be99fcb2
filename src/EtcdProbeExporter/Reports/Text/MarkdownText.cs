namespace EtcdProbeExporter.Reports.Text;

/// <summary>Formats untrusted text as Markdown.</summary>
internal static class MarkdownText
{
    public static string FormatTable(string[] columns, IEnumerable<string[]> rows)
    {
        IEnumerable<string[]> lines = [columns, [.. columns.Select(_ => "---")], .. rows];
        return string.Concat(lines.Select(cells => $"| {string.Join(" | ", cells.Select(Escape))} |\n"));
    }

    /// <summary>Escapes text from members or network errors so that it cannot break a table or inject HTML, links or images.</summary>
    public static string Escape(string text) => text
        .Replace("\n", " ", StringComparison.Ordinal)
        .Replace("\\", "\\\\", StringComparison.Ordinal)
        .Replace("](", "]\\(", StringComparison.Ordinal)
        .Replace("|", "\\|", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal);
}
