using System.Text;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Runbooks;

/// <summary>Formats runbooks for a terminal. Prose is wrapped, but commands are not, so that they can be copied.</summary>
internal sealed class RunbookTextFormatter
{
    /// <summary>Longer lines are hard to read.</summary>
    private const int MaxWidth = 100;

    /// <summary>Replaces spaces in inline code during wrapping, which keeps the code on one line.</summary>
    private const char NonBreakingSpace = '\u00a0';

    private readonly StringBuilder _text = new();
    private readonly Runbook _runbook;
    private readonly RunbookSubstitutions _values;
    private readonly int _width;

    private RunbookTextFormatter(Runbook runbook, RunbookSubstitutions values, int width)
    {
        _runbook = runbook;
        _values = values;
        _width = Math.Min(width, MaxWidth);
    }

    /// <param name="values">The cluster's values to substitute.</param>
    public static string Format(Runbook runbook, RunbookSubstitutions values, int width) =>
        new RunbookTextFormatter(runbook, values, width).Format();

    /// <summary>Lists the name and summary of every page.</summary>
    public static string FormatIndex()
    {
        var column = Runbook.All.Max(runbook => runbook.Name.Length) + 2;
        return string.Concat(
            Runbook.All.OrderBy(runbook => runbook.Alert is null).Select(runbook => $"{runbook.Name.PadRight(column)}{runbook.Summary}\n"));
    }

    private string Format()
    {
        var context = _values.Context;
        _text.Append(_runbook.Name).Append('\n');
        AppendText(context.Wrong ?? _runbook.Summary, "");
        if (context is { Wrong: null, Notice: { } notice })
        {
            AppendText(notice, "");
        }

        if (_runbook.GetFirstStep(_values) is { } step)
        {
            _text.Append('\n').Append(RunbookSteps.SectionTitle).Append('\n');
            AppendText(step, "  ", context.DoNowCommand);
        }

        var followsHeading = false;
        foreach (var block in _runbook.Blocks)
        {
            // Blank lines around commands make them easier to select with a mouse.
            _text.Append(followsHeading && block.Kind != MarkdownBlockKind.Commands ? "" : "\n");
            AppendBlock(block);
            followsHeading = block.Kind is MarkdownBlockKind.Section or MarkdownBlockKind.Subsection;
        }

        return _text.ToString();
    }

    private void AppendBlock(MarkdownBlock block)
    {
        switch (block.Kind)
        {
            case MarkdownBlockKind.Section:
                AppendText(FormatSpans(block.Lines[0]), "");
                break;
            case MarkdownBlockKind.Subsection:
                var heading = FormatSpans(block.Lines[0]);
                AppendText(heading, "  ");
                AppendText(new string('-', Math.Clamp(_width - 2, 0, heading.Length)), "  ");
                break;
            case MarkdownBlockKind.Commands:
                // The shell recognizes the end of a here-document only at the start of a line.
                var indent = block.Lines.Any(CommandBlock.StartsHereDocument) ? "" : "    ";
                _text.AppendJoin("", block.Lines.SelectMany(_values.ExpandCommand).Select(line => $"{indent}{line}\n"));
                break;
            case MarkdownBlockKind.Table:
                AppendTable([.. block.Lines.Select(MarkdownParser.SplitCells)]);
                break;
            default:
                foreach (var (index, line) in block.Lines.Index())
                {
                    AppendText(FormatSpans(line), block.Kind switch
                    {
                        MarkdownBlockKind.List => "  - ",
                        MarkdownBlockKind.NumberedList => $"  {block.FirstNumber + index}. ",
                        _ => "  ",
                    });
                }

                break;
        }
    }

    /// <summary>Writes each row as a list item with one labeled line per further column, because cells are too long to align.</summary>
    private void AppendTable(List<IReadOnlyList<string>> rows)
    {
        foreach (var row in rows.Skip(1))
        {
            AppendText(FormatSpans(row[0]), "  - ");
            foreach (var (header, cell) in rows[0].Zip(row).Skip(1).Where(column => column.Second.Length > 0))
            {
                AppendText(FormatSpans(header.Length > 0 ? $"{header}: {cell}" : cell), "      ");
            }
        }
    }

    private string FormatSpans(string line) => string.Concat(MarkdownParser.ParseSpans(line).Select(span => span.Kind switch
    {
        MarkdownSpanKind.Code => $"`{_values.ExpandInlineCode(span.Text).Replace(' ', NonBreakingSpace)}`",
        MarkdownSpanKind.Text => _values.ExpandText(span.Text),
        MarkdownSpanKind.Runbook => FormatLink(span),
        MarkdownSpanKind.Url => $"{span.Text} ({span.Target})",
        _ => span.Text,
    }));

    /// <summary>Adds the page and heading of a link's target, unless the text of the link already names them.</summary>
    private string FormatLink(MarkdownSpan link)
    {
        var isLocal = link.Target.Length == 0;
        var heading = (isLocal ? _runbook : Runbook.Find(link.Target))?.FindHeading(link.Anchor);
        var parts = new List<string>();
        if (!isLocal && link.Target != link.Text)
        {
            parts.Add($"runbook {link.Target}");
        }

        if (heading is not null && !heading.Equals(link.Text, StringComparison.OrdinalIgnoreCase))
        {
            parts.Add($"\"{heading}\"");
        }

        var location = string.Join(", ", parts);
        return location.Length == 0 ? link.Text : $"{link.Text} ({location})";
    }

    /// <summary>Wraps plain text. Control characters in a name could otherwise forge a line or send escape sequences.</summary>
    private void AppendText(string text, string prefix, string? command = null)
    {
        var printable = string.Concat(text.Select(c => char.IsControl(c) || c is '\u2028' or '\u2029' ? '\ufffd' : c));
        var wrapped = TextWrapper.WrapBeforeCommand(printable, command, prefix.Length, new string(' ', prefix.Length), _width);
        _text.Append(prefix).Append(wrapped.Replace(NonBreakingSpace, ' '));
    }
}
