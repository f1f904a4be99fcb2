using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Parses the subset of Markdown that the runbooks use. Blocks are a title, two levels of headings, paragraphs, lists, command blocks and
/// tables. Inline elements are code, bold text and links. Anything else is plain text, so parsing never fails.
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
                if (kind == MarkdownBlockKind.Commands)
                {
                    // A block inside a list item is indented like its fence.
                    lines.Add(next[Math.Min(GetIndent(line), GetIndent(next))..]);
                }
                else if (GetBlockKind(next) == MarkdownBlockKind.Text)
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

            if (kind == MarkdownBlockKind.Table)
            {
                lines.RemoveAll(IsDelimiterRow);
            }

            var firstNumber = kind == MarkdownBlockKind.NumberedList
                ? int.Parse(ItemNumberRegex().Match(line).Groups[1].Value, CultureInfo.InvariantCulture)
                : 1;
            blocks.Add(new MarkdownBlock(kind, lines) { FirstNumber = firstNumber });
        }

        return blocks;
    }

    /// <summary>Splits a table row into its cells. A pipe inside a cell is escaped with a backslash.</summary>
    public static IReadOnlyList<string> SplitCells(string row) =>
        [.. CellSeparatorRegex().Split(row.Trim().Trim('|')).Select(cell => cell.Trim().Replace(@"\|", "|", StringComparison.Ordinal))];

    /// <summary>Returns the anchor that GitHub generates for a heading, so that the same link works there and on the exporter.</summary>
    public static string GetAnchor(string heading) => string.Concat(
        heading.Where(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '_').Select(c => c == ' ' ? '-' : char.ToLowerInvariant(c)));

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
            yield return CreateSpan(match.Groups);
        }

        if (end < line.Length)
        {
            yield return new MarkdownSpan(MarkdownSpanKind.Text, line[end..]);
        }
    }

    private static MarkdownSpan CreateSpan(GroupCollection groups)
    {
        if (groups["code"] is { Success: true } code)
        {
            return new MarkdownSpan(MarkdownSpanKind.Code, code.Value);
        }

        if (groups["bold"] is { Success: true } bold)
        {
            return new MarkdownSpan(MarkdownSpanKind.Bold, bold.Value);
        }

        return CreateLink(groups);
    }

    private static MarkdownSpan CreateLink(GroupCollection groups)
    {
        var text = (groups["text"].Success ? groups["text"] : groups["name"]).Value.Replace("`", "", StringComparison.Ordinal);
        return groups["url"].Success
            ? new MarkdownSpan(MarkdownSpanKind.Url, text, groups["url"].Value)
            : new MarkdownSpan(MarkdownSpanKind.Runbook, text, groups["name"].Value, groups["anchor"].Value);
    }

    private static MarkdownBlockKind? GetBlockKind(string line) => line switch
    {
        _ when string.IsNullOrWhiteSpace(line) => null,
        _ when IsFence(line) => MarkdownBlockKind.Commands,
        _ when line.StartsWith("# ", StringComparison.Ordinal) => MarkdownBlockKind.Title,
        _ when line.StartsWith("## ", StringComparison.Ordinal) => MarkdownBlockKind.Section,
        _ when line.StartsWith("### ", StringComparison.Ordinal) => MarkdownBlockKind.Subsection,
        _ when line.StartsWith('|') => MarkdownBlockKind.Table,
        _ when line.StartsWith("- ", StringComparison.Ordinal) => MarkdownBlockKind.List,
        _ when ItemNumberRegex().IsMatch(line) => MarkdownBlockKind.NumberedList,
        _ => MarkdownBlockKind.Text,
    };

    private static bool ContinuesBlock(MarkdownBlockKind kind, string next) => kind switch
    {
        MarkdownBlockKind.Title or MarkdownBlockKind.Section or MarkdownBlockKind.Subsection => false,
        MarkdownBlockKind.Commands => !IsFence(next),
        MarkdownBlockKind.List or MarkdownBlockKind.NumberedList => GetBlockKind(next) == kind
            || (GetBlockKind(next) == MarkdownBlockKind.Text && next.StartsWith("  ", StringComparison.Ordinal)),
        _ => GetBlockKind(next) == kind,
    };

    private static string StripMarker(string line, MarkdownBlockKind kind) => kind switch
    {
        MarkdownBlockKind.Title or MarkdownBlockKind.List => line[2..],
        MarkdownBlockKind.Section => line[3..],
        MarkdownBlockKind.Subsection => line[4..],
        MarkdownBlockKind.NumberedList => ItemNumberRegex().Replace(line, ""),
        MarkdownBlockKind.Text => line.Trim(),
        _ => line,
    };

    private static bool IsFence(string line) => line.AsSpan().TrimStart(' ').StartsWith(Fence, StringComparison.Ordinal);

    private static int GetIndent(string line) => line.Length - line.AsSpan().TrimStart(' ').Length;

    private static bool IsDelimiterRow(string row) => row.AsSpan().Trim("|- :").IsEmpty && row.Contains('-', StringComparison.Ordinal);

    // A runbook name becomes a link even without link syntax.
    [GeneratedRegex(@"`(?<code>[^`]+)`|\*\*(?<bold>[^*]+)\*\*|\b(?<name>Etcd[A-Z][a-z]+[A-Z][A-Za-z]+)\b"
        + @"|\[(?<text>[^\]\[]+)\]\((?:(?<url>https://[^\s)]+)|(?<name>\w+)\.md(?:#(?<anchor>[\w-]+))?|#(?<anchor>[\w-]+))\)")]
    private static partial Regex InlineElementRegex();

    [GeneratedRegex(@"^([0-9]{1,2})\. ")]
    private static partial Regex ItemNumberRegex();

    [GeneratedRegex(@"(?<!\\)\|")]
    private static partial Regex CellSeparatorRegex();
}

/// <summary>A block with one line per list item, table row or command. A title, heading or paragraph has a single line.</summary>
internal sealed record MarkdownBlock(MarkdownBlockKind Kind, IReadOnlyList<string> Lines)
{
    /// <summary>The number of the first item. A numbered list that resumes after a command block does not start at 1.</summary>
    public int FirstNumber { get; init; } = 1;
}

internal enum MarkdownSpanKind
{
    Text,
    Code,
    Bold,

    /// <summary>A link to a runbook or to one of its headings.</summary>
    Runbook,

    /// <summary>A link to an HTTPS URL.</summary>
    Url,
}

/// <param name="Target">The URL or runbook name that a link points to. It is empty for a link within the page.</param>
/// <param name="Anchor">The anchor of the heading that a runbook link points to, or empty.</param>
internal readonly record struct MarkdownSpan(MarkdownSpanKind Kind, string Text, string Target = "", string Anchor = "");
