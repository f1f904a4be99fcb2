using System.Text;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Runbooks;

/// <summary>Formats runbooks for a terminal. Prose is wrapped, but commands are not, so that they can be copied.</summary>
internal static class RunbookTextFormatter
{
    /// <summary>Longer lines are hard to read.</summary>
    private const int MaxWidth = 100;

    /// <summary>Replaces spaces in inline code during wrapping, which keeps the code on one line.</summary>
    private const char NonBreakingSpace = '\u00a0';

    /// <summary>Formats a runbook, or returns null if there is no runbook with that name.</summary>
    /// <param name="values">The cluster's values to substitute.</param>
    public static string? Format(string name, RunbookSubstitutions values, int width)
    {
        if (AlertCatalog.All.FirstOrDefault(alert => alert.Name == name) is not { } alert
            || ShippedFiles.FindRunbook(name) is not { } runbook)
        {
            return null;
        }

        var text = new StringBuilder(name).Append('\n');
        var context = values.Context;
        AppendLine(text, context.Wrong ?? alert.Summary, "", "");
        if (context.Notice is { } notice && context.Wrong is null)
        {
            AppendLine(text, notice, "", "");
        }

        foreach (var section in RunbookSections.Parse(runbook))
        {
            text.Append('\n').Append(section.Title).Append('\n');
            MarkdownBlock? previous = null;
            foreach (var block in section.Title == RunbookSteps.SectionTitle && context.DoNow is { } step
                ? [new MarkdownBlock(MarkdownBlockKind.Text, [step])]
                : section.Blocks)
            {
                // Blank lines around commands make them easier to select with a mouse.
                var needsBlankLine = previous is not null
                    && (previous.Kind == MarkdownBlockKind.Commands || block.Kind == MarkdownBlockKind.Commands);
                text.Append(needsBlankLine ? "\n" : "");
                AppendBlock(block);
                previous = block;
            }
        }

        return text.ToString();

        void AppendBlock(MarkdownBlock block)
        {
            switch (block.Kind)
            {
                case MarkdownBlockKind.Commands:
                    text.AppendJoin("", block.Lines.SelectMany(values.ExpandCommand).Select(line => $"    {line}\n"));
                    break;
                case MarkdownBlockKind.List:
                    AppendLines(block.Lines, "  - ", "    ");
                    break;
                case MarkdownBlockKind.Table:
                    AppendLines(block.Lines.Skip(1).Select(FormatRow), "  - ", "    ");
                    break;
                default:
                    AppendLines(block.Lines, "  ", "  ");
                    break;
            }
        }

        void AppendLines(IEnumerable<string> lines, string firstIndent, string hangingIndent)
        {
            foreach (var line in lines)
            {
                AppendLine(text, line, firstIndent, hangingIndent);
            }
        }

        void AppendLine(StringBuilder output, string line, string firstIndent, string hangingIndent)
        {
            var content = string.Concat(MarkdownParser.ParseSpans(line).Select(span => span.Kind switch
            {
                MarkdownSpanKind.Code => $"`{values.ExpandInlineCode(span.Text).Replace(' ', NonBreakingSpace)}`",
                MarkdownSpanKind.Text => values.ExpandText(span.Text),
                _ => span.Text,
            }));
            output.Append(firstIndent).Append(
                TextWrapper.Wrap(content, firstIndent.Length, hangingIndent, Math.Min(width, MaxWidth)).Replace(NonBreakingSpace, ' '));
        }
    }

    private static string FormatRow(string row) => string.Join("; ", MarkdownParser.SplitCells(row).Where(cell => cell.Length > 0));

    /// <summary>Lists the name and summary of every runbook.</summary>
    public static string FormatIndex()
    {
        var alerts = AlertCatalog.All.DistinctBy(alert => alert.Name).OrderBy(alert => alert.Name, StringComparer.Ordinal).ToList();
        var column = alerts.Max(alert => alert.Name.Length) + 2;
        return string.Concat(alerts.Select(alert => $"{alert.Name.PadRight(column)}{alert.Summary}\n"));
    }
}
