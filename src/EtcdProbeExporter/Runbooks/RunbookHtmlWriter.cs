using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace EtcdProbeExporter.Runbooks;

/// <summary>Writes parsed Markdown as HTML. The cluster's values are substituted after parsing, so they cannot become markup.</summary>
/// <param name="query">The query string to keep in links to other runbooks.</param>
internal sealed partial class RunbookHtmlWriter(HtmlBuilder html, RunbookSubstitutions values, string query)
{
    private bool _hasRequestedMembers;

    public void WriteBlocks(IEnumerable<Block> blocks)
    {
        foreach (var block in blocks)
        {
            switch (block)
            {
                case HeadingBlock heading:
                    html.Add($"<h{heading.Level} id=\"{heading.GetAnchor()}\">");
                    WriteInline(heading.Inline);
                    html.Add($"</h{heading.Level}>\n");
                    break;
                case ParagraphBlock paragraph:
                    html.AddLiteral("<p>");
                    WriteInline(paragraph.Inline);
                    html.AddLiteral("</p>\n");
                    break;
                case ListBlock list:
                    WriteList(list);
                    break;
                case CodeBlock code:
                    var lines = code.GetCommands();
                    RequestMembers(lines);
                    WriteCommands(values.ExpandBlock(lines), CommandBlock.IsScript(lines));
                    break;
                case Table table:
                    WriteTable(table.GetRows());
                    break;
            }
        }
    }

    private void WriteList(ListBlock list)
    {
        if (list.IsOrdered)
        {
            html.Add($"<ol start=\"{list.OrderedStart}\">\n");
        }
        else
        {
            html.AddLiteral("<ul>\n");
        }

        foreach (var item in list.Cast<ListItemBlock>())
        {
            html.AddLiteral("<li>");
            var text = item.FirstOrDefault() as ParagraphBlock;
            WriteInline(text?.Inline);
            WriteBlocks(item.Where(block => block != text));
            html.AddLiteral("</li>\n");
        }

        html.AddLiteral(list.IsOrdered ? "</ol>\n" : "</ul>\n");
    }

    /// <summary>Asks for the cluster's members above the first block that needs them.</summary>
    private void RequestMembers(string[] lines)
    {
        if (_hasRequestedMembers || values.FindMemberList(lines) is not { } members)
        {
            return;
        }

        _hasRequestedMembers = true;
        html.Add($"<p class=\"request\">{members.Request} <code>{members.Assignment}</code></p>\n");
    }

    /// <summary>Writes commands that can be copied individually or together. A script can only be copied as a whole.</summary>
    private void WriteCommands(IEnumerable<string> lines, bool isScript)
    {
        List<(string Command, string? Comment)> commands =
            isScript ? [(string.Join('\n', lines), null)] : [.. lines.Select(CommandBlock.SplitComment)];
        html.AddLiteral("<div class=\"commands\">");
        html.AddLiteral(commands.Exists(line => line.Command.Length > 0) ? "<button>Copy all</button>\n" : "\n");
        foreach (var (command, comment) in commands)
        {
            html.AddLiteral("<p>");
            if (command.Length > 0)
            {
                html.Add($"<code>{command}</code>");
            }

            if (comment is not null)
            {
                html.Add($" <small>{comment}</small>");
            }

            html.AddLiteral("</p>\n");
        }

        html.AddLiteral("</div>\n");
    }

    /// <summary>Writes a table. On narrow screens each row becomes a block, and each cell is prefixed with its column name.</summary>
    private void WriteTable(List<List<Inline?>> rows)
    {
        var headers = rows[0];
        html.AddLiteral("<table>\n<thead><tr>");
        foreach (var header in headers)
        {
            html.AddLiteral("<th>");
            WriteInline(header);
            html.AddLiteral("</th>");
        }

        html.AddLiteral("</tr></thead>\n<tbody>\n");
        foreach (var row in rows.Skip(1))
        {
            html.AddLiteral("<tr>");
            foreach (var (header, cell) in headers.Zip(row))
            {
                html.Add($"<td data-of=\"{header.GetText()}\"><span>");
                WriteInline(cell);
                html.AddLiteral("</span></td>");
            }

            html.AddLiteral("</tr>\n");
        }

        html.AddLiteral("</tbody></table>\n");
    }

    private void WriteInline(Inline? inline)
    {
        switch (inline)
        {
            case CodeInline code:
                html.Add($"<code>{values.ExpandInlineCode(code.Content)}</code>");
                break;
            case EmphasisInline emphasis:
                html.AddLiteral("<strong>");
                WriteChildren(emphasis);
                html.AddLiteral("</strong>");
                break;
            case LinkInline link when link.IsExternal():
                html.Add($"<a href=\"{link.Url}\" rel=\"noreferrer\">{link.GetText()}</a>");
                break;
            case LinkInline link:
                var (page, anchor) = link.GetTarget();
                WriteLink(link.GetText(), page, anchor);
                break;
            case ContainerInline container:
                WriteChildren(container);
                break;
            default:
                // A runbook's name becomes a link even without link syntax.
                foreach (var part in AlertNameRegex().Split(inline.GetText()))
                {
                    WriteLink(part, page: AlertNameRegex().IsMatch(part) ? part : "", anchor: "");
                }

                break;
        }
    }

    private void WriteChildren(ContainerInline container)
    {
        foreach (var child in container)
        {
            WriteInline(child);
        }
    }

    /// <summary>Writes a link, or only its text if the exporter does not serve the target.</summary>
    private void WriteLink(string text, string page, string anchor)
    {
        var fragment = anchor.Length > 0 ? $"#{anchor}" : "";
        if (page.Length > 0 && ShippedFiles.FindRunbook(page) is not null)
        {
            html.Add($"<a href=\"{page}{query}{fragment}\">{text}</a>");
        }
        else if (page.Length == 0 && anchor.Length > 0)
        {
            html.Add($"<a href=\"{fragment}\">{text}</a>");
        }
        else
        {
            html.Add($"{text}");
        }
    }

    [GeneratedRegex(@"\b(Etcd[A-Z][a-z]+[A-Z][A-Za-z]+)\b")]
    private static partial Regex AlertNameRegex();
}
