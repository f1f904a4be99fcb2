using System.Text;
using EtcdProbeExporter.Common;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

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
    private bool _hasRequestedMembers;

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
        AppendText(_runbook.Summary, "");
        if (context.DescribeCluster() is { } cluster)
        {
            AppendText(cluster, "");
        }

        if (context.Headline is { } headline)
        {
            AppendText(headline, "");
        }

        if (context.Notice is { } notice)
        {
            AppendText(notice, "");
        }

        if (context.DoNow is { } step)
        {
            _text.Append('\n').Append(Runbook.StepTitle).Append('\n');
            AppendText(step, "  ", context.DoNowCommand);
            if (context.DoNowSection is { } section && section.FindHeading() is { } heading
                && !step.Contains($"\"{heading}\"", StringComparison.Ordinal))
            {
                AppendText($"See \"{heading}\" in the runbook {section.Page}.", "  ");
            }
        }

        AppendBlocks(_runbook.Blocks);
        return _text.ToString();
    }

    private void AppendBlocks(IEnumerable<Block> blocks)
    {
        var followsHeading = false;
        foreach (var block in blocks)
        {
            // Blank lines around commands make them easier to select with a mouse.
            _text.Append(followsHeading && block is not CodeBlock ? "" : "\n");
            AppendBlock(block);
            followsHeading = block is HeadingBlock;
        }
    }

    private void AppendBlock(Block block)
    {
        switch (block)
        {
            case HeadingBlock { Level: 2 } section:
                AppendText(FormatInline(section.Inline), "");
                break;
            case HeadingBlock subsection:
                var heading = FormatInline(subsection.Inline);
                AppendText(heading, "  ");
                AppendText(new string('-', Math.Clamp(_width - 2, 0, heading.Length)), "  ");
                break;
            case CodeBlock code:
                var lines = code.GetCommands();
                RequestMembers(lines);

                // The shell recognizes the end of a here-document only at the start of a line.
                var indent = lines.Any(CommandBlock.StartsHereDocument) ? "" : "    ";
                _text.AppendJoin("", _values.ExpandBlock(lines).Select(line => $"{indent}{line}\n"));
                break;
            case Table table:
                AppendTable([.. table.GetRows().Select(row => row.ConvertAll(FormatInline))]);
                break;
            case ListBlock list:
                AppendList(list);
                break;
            case ParagraphBlock paragraph:
                AppendText(FormatInline(paragraph.Inline), "  ");
                break;
        }
    }

    /// <summary>Asks for the cluster's members above the first block that needs them.</summary>
    private void RequestMembers(string[] lines)
    {
        if (_hasRequestedMembers || _values.FindMemberList(lines) is not { } members)
        {
            return;
        }

        _hasRequestedMembers = true;
        AppendText($"{members.Request} `{members.Assignment}`", "  ");
        _text.Append('\n');
    }

    private void AppendList(ListBlock list)
    {
        foreach (var item in list.Cast<ListItemBlock>())
        {
            var text = item.FirstOrDefault() as ParagraphBlock;
            AppendText(FormatInline(text?.Inline), list.IsOrdered ? $"  {item.Order}. " : "  - ");
            AppendBlocks(item.Where(block => block != text));
            if (item.LastChild != text && item != list.LastChild)
            {
                _text.Append('\n');
            }
        }
    }

    /// <summary>Writes each row as a list item with one labeled line per further column, because cells are too long to align.</summary>
    private void AppendTable(List<List<string>> rows)
    {
        foreach (var row in rows.Skip(1))
        {
            AppendText(row[0], "  - ");
            foreach (var (header, cell) in rows[0].Zip(row).Skip(1).Where(column => column.Second.Length > 0))
            {
                AppendText(header.Length > 0 ? $"{header}: {cell}" : cell, "      ");
            }
        }
    }

    private string FormatInline(Inline? inline) => inline switch
    {
        CodeInline code => $"`{_values.ExpandInlineCode(code.Content).Replace(' ', NonBreakingSpace)}`",
        LinkInline link => link.IsExternal() ? $"{link.GetText()} ({link.Url})" : FormatLink(link),
        ContainerInline container => string.Concat(container.Select(FormatInline)),
        _ => inline.GetText(),
    };

    /// <summary>Adds the page and heading of a link's target, unless the text of the link already names them.</summary>
    private string FormatLink(LinkInline link)
    {
        var text = link.GetText();
        var (page, anchor) = link.GetTarget();
        var isLocal = page.Length == 0;
        var heading = (isLocal ? _runbook : Runbook.Find(page))?.FindHeading(anchor);
        var parts = new List<string>();
        if (!isLocal && page != text)
        {
            parts.Add($"runbook {page}");
        }

        if (heading is not null && !heading.Equals(text, StringComparison.OrdinalIgnoreCase))
        {
            parts.Add($"\"{heading}\"");
        }
        else if (heading is not null && isLocal)
        {
            parts.Add("see that section"); // Otherwise, a step that links to its details would look complete.
        }

        var location = string.Join(", ", parts);
        return location.Length == 0 ? text : $"{text} ({location})";
    }

    /// <summary>Wraps plain text. Control characters in a name could otherwise forge a line or send escape sequences.</summary>
    private void AppendText(string text, string prefix, string? command = null)
    {
        var printable = string.Concat(text.Select(c => UntrustedText.IsControlOrLineSeparator(c) ? '\ufffd' : c));
        var wrapped = TextWrapper.WrapBeforeCommand(printable, command, prefix.Length, new string(' ', prefix.Length), _width);
        _text.Append(prefix).Append(wrapped.Replace(NonBreakingSpace, ' '));
    }
}
