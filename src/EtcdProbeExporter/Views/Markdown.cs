using System.Text.RegularExpressions;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Parses the subset of Markdown that the runbooks use. Blocks are a title, section headings, paragraphs, hyphen lists, command blocks and
/// tables. Inline elements are code, bold text and links to other runbooks. Anything else is plain text, so parsing never fails.
/// </summary>
internal static partial class Markdown
{
    private const string Fence = "```";

    public static IReadOnlyList<MarkdownBlock> Read(string text)
    {
        var blocks = new List<MarkdownBlock>();
        var rest = new Queue<string>(text.ReplaceLineEndings("\n").Split('\n'));
        while (rest.TryDequeue(out var line))
        {
            if (KindOf(line) is not { } kind)
            {
                continue;
            }

            List<string> lines = kind == MarkdownKind.Commands ? [] : [Content(line, kind)];
            while (rest.TryPeek(out var next) && GoesOn(kind, next))
            {
                rest.Dequeue();
                if (kind == MarkdownKind.Text || (kind == MarkdownKind.List && !IsItem(next)))
                {
                    lines[^1] += " " + next.Trim();
                }
                else
                {
                    lines.Add(Content(next, kind));
                }
            }

            if (kind == MarkdownKind.Commands)
            {
                rest.TryDequeue(out _); // Skip the closing fence.
            }

            blocks.Add(new MarkdownBlock(kind, kind == MarkdownKind.Table ? [.. lines.Where(row => !IsRule(row))] : lines));
        }

        return blocks;
    }

    /// <summary>Splits a table row into its cells.</summary>
    public static IReadOnlyList<string> Cells(string row) => row.Trim().Trim('|').Split('|', StringSplitOptions.TrimEntries);

    /// <summary>Splits a line into its inline elements, in order.</summary>
    public static IEnumerable<MarkdownSpan> Spans(string line)
    {
        var end = 0;
        foreach (Match found in Marked().Matches(line))
        {
            if (found.Index > end)
            {
                yield return new MarkdownSpan(SpanKind.Text, line[end..found.Index]);
            }

            end = found.Index + found.Length;
            yield return found.Groups["code"] is { Success: true } code ? new MarkdownSpan(SpanKind.Code, code.Value)
                : found.Groups["bold"] is { Success: true } bold ? new MarkdownSpan(SpanKind.Bold, bold.Value)
                : new MarkdownSpan(SpanKind.Runbook, found.Groups["name"].Value);
        }

        if (end < line.Length)
        {
            yield return new MarkdownSpan(SpanKind.Text, line[end..]);
        }
    }

    private static MarkdownKind? KindOf(string line) => line switch
    {
        _ when string.IsNullOrWhiteSpace(line) => null,
        _ when line.StartsWith(Fence, StringComparison.Ordinal) => MarkdownKind.Commands,
        _ when line.StartsWith("# ", StringComparison.Ordinal) => MarkdownKind.Title,
        _ when line.StartsWith("## ", StringComparison.Ordinal) => MarkdownKind.Section,
        _ when line.StartsWith('|') => MarkdownKind.Table,
        _ when IsItem(line) => MarkdownKind.List,
        _ => MarkdownKind.Text,
    };

    private static bool GoesOn(MarkdownKind kind, string next) => kind switch
    {
        MarkdownKind.Title or MarkdownKind.Section => false,
        MarkdownKind.Commands => !next.StartsWith(Fence, StringComparison.Ordinal),
        MarkdownKind.List => KindOf(next) == MarkdownKind.List
            || (KindOf(next) == MarkdownKind.Text && next.StartsWith("  ", StringComparison.Ordinal)),
        _ => KindOf(next) == kind,
    };

    private static string Content(string line, MarkdownKind kind) => kind switch
    {
        MarkdownKind.Title or MarkdownKind.List => line[2..],
        MarkdownKind.Section => line[3..],
        _ => line,
    };

    private static bool IsItem(string line) => line.StartsWith("- ", StringComparison.Ordinal);

    private static bool IsRule(string row) => row.AsSpan().Trim("|- :").IsEmpty && row.Contains('-', StringComparison.Ordinal);

    // A runbook name becomes a link even without link syntax.
    [GeneratedRegex(
        @"`(?<code>[^`]+)`|\*\*(?<bold>[^*]+)\*\*|\[[^\]\[]+\]\((?<name>\w+)\.md\)|\b(?<name>Etcd[A-Z][a-z]+[A-Z][A-Za-z]+)\b")]
    private static partial Regex Marked();
}

internal enum MarkdownKind
{
    Title,
    Section,

    /// <summary>A paragraph.</summary>
    Text,
    List,
    Commands,
    Table,
}

/// <summary>A block with one line per list item, table row or command. A title, heading or paragraph has a single line.</summary>
internal sealed record MarkdownBlock(MarkdownKind Kind, IReadOnlyList<string> Lines);

internal enum SpanKind
{
    Text,
    Code,
    Bold,

    /// <summary>The name of a runbook.</summary>
    Runbook,
}

internal readonly record struct MarkdownSpan(SpanKind Kind, string Text);

/// <summary>Splits a runbook into sections and puts those needed first (what to do and what not to do) at the top.</summary>
internal static class RunbookSections
{
    private const string Variables = "Set these variables first";

    private static readonly string[] First = [DoNow.Section, Variables, "Remedy", "Do not"];

    public static IReadOnlyList<RunbookSection> Of(string runbook)
    {
        var sections = new List<RunbookSection>();
        foreach (var block in Markdown.Read(runbook).Where(block => block.Kind != MarkdownKind.Title))
        {
            if (block.Kind == MarkdownKind.Section)
            {
                sections.Add(new RunbookSection(block.Lines[0], []));
            }
            else if (sections.Count > 0)
            {
                sections[^1].Blocks.Add(block);
            }
        }

        MoveVariables(sections);
        return [.. sections.OrderBy(section => Array.IndexOf(First, section.Title) is >= 0 and var rank ? rank : First.Length)];
    }

    /// <summary>
    /// Moves the first block of variable assignments into its own section. The remedy uses them too, and would otherwise precede them.
    /// </summary>
    private static void MoveVariables(List<RunbookSection> sections)
    {
        foreach (var blocks in sections.Select(section => section.Blocks))
        {
            var place = blocks.FindIndex(block => block.Kind == MarkdownKind.Commands && IsVariable(block.Lines[0]));
            if (place >= 0)
            {
                var lines = blocks[place].Lines;
                var (set, others) = (lines.TakeWhile(IsVariable), lines.SkipWhile(IsVariable));
                sections.Add(new RunbookSection(Variables, [new MarkdownBlock(MarkdownKind.Commands, [.. set])]));
                blocks.RemoveAt(place);
                blocks.InsertRange(place, others.Any() ? [new MarkdownBlock(MarkdownKind.Commands, [.. others])] : []);
                return;
            }
        }

        static bool IsVariable(string line) => line.StartsWith("export ", StringComparison.Ordinal);
    }
}

internal sealed record RunbookSection(string Title, List<MarkdownBlock> Blocks);
