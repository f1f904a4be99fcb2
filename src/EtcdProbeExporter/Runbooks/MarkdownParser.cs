using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Parses the subset of Markdown that the runbooks use. Blocks are a title, section headings, paragraphs, hyphen lists, command blocks and
/// tables. Inline elements are code, bold text and links to other runbooks. Anything else is plain text, so parsing never fails.
/// </summary>
internal static partial class MarkdownParser
{
    private const string Fence = "```";

    public static IReadOnlyList<MarkdownBlock> Parse(string text)
    {
        var blocks = new List<MarkdownBlock>();
        var remaining = new Queue<string>(text.ReplaceLineEndings("\n").Split('\n'));
        while (remaining.TryDequeue(out var line))
        {
            if (GetBlockKind(line) is not { } kind)
            {
                continue;
            }

            List<string> lines = kind == MarkdownBlockKind.Commands ? [] : [StripMarker(line, kind)];
            while (remaining.TryPeek(out var next) && ContinuesBlock(kind, next))
            {
                remaining.Dequeue();
                if (kind == MarkdownBlockKind.Text || (kind == MarkdownBlockKind.List && !IsListItem(next)))
                {
                    lines[^1] += " " + next.Trim();
                }
                else
                {
                    lines.Add(StripMarker(next, kind));
                }
            }

            if (kind == MarkdownBlockKind.Commands)
            {
                remaining.TryDequeue(out _); // Skip the closing fence.
            }

            blocks.Add(new MarkdownBlock(kind, kind == MarkdownBlockKind.Table ? [.. lines.Where(row => !IsDelimiterRow(row))] : lines));
        }

        return blocks;
    }

    /// <summary>Splits a table row into its cells.</summary>
    public static IReadOnlyList<string> SplitCells(string row) => row.Trim().Trim('|').Split('|', StringSplitOptions.TrimEntries);

    /// <summary>Splits a line into its inline elements, in order.</summary>
    public static IEnumerable<MarkdownSpan> ParseSpans(string line)
    {
        var end = 0;
        foreach (Match match in InlineElementRegex().Matches(line))
        {
            if (match.Index > end)
            {
                yield return new MarkdownSpan(MarkdownSpanKind.Text, line[end..match.Index]);
            }

            end = match.Index + match.Length;
            yield return match.Groups["code"] is { Success: true } code ? new MarkdownSpan(MarkdownSpanKind.Code, code.Value)
                : match.Groups["bold"] is { Success: true } bold ? new MarkdownSpan(MarkdownSpanKind.Bold, bold.Value)
                : new MarkdownSpan(MarkdownSpanKind.Runbook, match.Groups["name"].Value);
        }

        if (end < line.Length)
        {
            yield return new MarkdownSpan(MarkdownSpanKind.Text, line[end..]);
        }
    }

    private static MarkdownBlockKind? GetBlockKind(string line) => line switch
    {
        _ when string.IsNullOrWhiteSpace(line) => null,
        _ when line.StartsWith(Fence, StringComparison.Ordinal) => MarkdownBlockKind.Commands,
        _ when line.StartsWith("# ", StringComparison.Ordinal) => MarkdownBlockKind.Title,
        _ when line.StartsWith("## ", StringComparison.Ordinal) => MarkdownBlockKind.Section,
        _ when line.StartsWith('|') => MarkdownBlockKind.Table,
        _ when IsListItem(line) => MarkdownBlockKind.List,
        _ => MarkdownBlockKind.Text,
    };

    private static bool ContinuesBlock(MarkdownBlockKind kind, string next) => kind switch
    {
        MarkdownBlockKind.Title or MarkdownBlockKind.Section => false,
        MarkdownBlockKind.Commands => !next.StartsWith(Fence, StringComparison.Ordinal),
        MarkdownBlockKind.List => GetBlockKind(next) == MarkdownBlockKind.List
            || (GetBlockKind(next) == MarkdownBlockKind.Text && next.StartsWith("  ", StringComparison.Ordinal)),
        _ => GetBlockKind(next) == kind,
    };

    private static string StripMarker(string line, MarkdownBlockKind kind) => kind switch
    {
        MarkdownBlockKind.Title or MarkdownBlockKind.List => line[2..],
        MarkdownBlockKind.Section => line[3..],
        _ => line,
    };

    private static bool IsListItem(string line) => line.StartsWith("- ", StringComparison.Ordinal);

    private static bool IsDelimiterRow(string row) => row.AsSpan().Trim("|- :").IsEmpty && row.Contains('-', StringComparison.Ordinal);

    // A runbook name becomes a link even without link syntax.
    [GeneratedRegex(
        @"`(?<code>[^`]+)`|\*\*(?<bold>[^*]+)\*\*|\[[^\]\[]+\]\((?<name>\w+)\.md\)|\b(?<name>Etcd[A-Z][a-z]+[A-Z][A-Za-z]+)\b")]
    private static partial Regex InlineElementRegex();
}

/// <summary>A block with one line per list item, table row or command. A title, heading or paragraph has a single line.</summary>
internal sealed record MarkdownBlock(MarkdownBlockKind Kind, IReadOnlyList<string> Lines);

internal enum MarkdownSpanKind
{
    Text,
    Code,
    Bold,

    /// <summary>The name of a runbook.</summary>
    Runbook,
}

internal readonly record struct MarkdownSpan(MarkdownSpanKind Kind, string Text);

internal sealed record RunbookSection(string Title, List<MarkdownBlock> Blocks);
