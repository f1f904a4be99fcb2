using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Renders a runbook as a phone-friendly page, with the first step at the top and with the cluster's own addresses filled in. Like the
/// status page, it is a single document without external assets.
/// </summary>
internal static class RunbookPage
{
    private static readonly string Style = ShippedFiles.ReadResource("page.css");
    private static readonly string RunbookStyle = ShippedFiles.ReadResource("runbook.css");
    private static readonly string Script = ShippedFiles.ReadResource("runbook.js");

    /// <summary>The policy allows only the page's own styles and script, identified by their hashes.</summary>
    public static readonly string ContentSecurityPolicy =
        $"default-src 'none'; style-src '{HtmlBuilder.ComputeCspHash(Style)}' '{HtmlBuilder.ComputeCspHash(RunbookStyle)}'; script-src '{HtmlBuilder.ComputeCspHash(Script)}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>Renders the page of an alert or a shared procedure.</summary>
    /// <param name="values">The cluster's values to substitute.</param>
    /// <param name="query">The query string to keep in links, either empty or starting with a question mark.</param>
    public static string Render(Runbook runbook, RunbookSubstitutions values, string query)
    {
        var title = runbook.Alert is null ? runbook.Summary : runbook.Name;
        var html = BeginPage(title);
        html.Add($"<p class=\"ways\"><a href=\"../{query}\">Status</a> <a href=\"./{query}\">All runbooks</a></p>\n<h1>{title}</h1>\n");
        if (runbook.Alert is not null)
        {
            html.Add($"<p>{values.Context.Wrong ?? runbook.Summary}</p>\n");
        }

        if (values.Context is { Wrong: null, Notice: { } notice })
        {
            html.Add($"<p class=\"calm\">{notice}</p>\n");
        }

        if (runbook.GetFirstStep(values) is { } step)
        {
            html.Add($"<section class=\"first\">\n<h2>{RunbookSteps.SectionTitle}</h2>\n<p>{step}</p>\n");
            html.AddLiteral("<p><small><a href=\"#diagnosis\">Diagnosis</a> <a href=\"#mitigation\">Mitigation</a>");

            // A name alone can be an ordinary word, as in "Restore connectivity".
            var named = Runbook.All.Where(page => page.Alert is null && step.Contains($"runbook {page.Name}", StringComparison.Ordinal));
            foreach (var shared in named)
            {
                html.Add($" <a href=\"{shared.Name}{query}\">{shared.Name}</a>");
            }

            html.AddLiteral("</small></p>\n</section>\n");
        }

        WriteBlocks(html, runbook.Blocks, values, query);
        return EndPage(html);
    }

    /// <summary>Renders the list of all runbooks.</summary>
    /// <param name="linkPrefix">The prefix for runbook links. It is empty if the list's URL ends with a slash.</param>
    public static string RenderIndex(string query, string linkPrefix)
    {
        var html = BeginPage("Runbooks");
        html.Add($"<p class=\"ways\"><a href=\"{(linkPrefix.Length > 0 ? "./" : "../")}{query}\">Status</a></p>\n<h1>Runbooks</h1>\n");
        foreach (var group in Runbook.All.OrderBy(runbook => runbook.Alert is null).ThenBy(runbook => runbook.Alert?.Severity)
            .GroupBy(runbook => GetHeading(runbook.Alert?.Severity)))
        {
            html.Add($"<h2>{group.Key}</h2>\n").AddLiteral("<ul class=\"runbooks\">\n");
            foreach (var runbook in group)
            {
                html.Add($"<li><a href=\"{linkPrefix}{runbook.Name}{query}\">{runbook.Name}</a><br>{runbook.Summary}</li>\n");
            }

            html.AddLiteral("</ul>\n");
        }

        return EndPage(html);
    }

    private static string GetHeading(Severity? severity) => severity switch
    {
        null => "Shared procedures",
        Severity.Critical => "Critical alerts (page)",
        Severity.Warning => "Warning alerts (ticket)",
        _ => "Other alerts",
    };

    private static HtmlBuilder BeginPage(string title) => HtmlBuilder.BeginPage(title)
        .AddLiteral($"\n<style>{Style}</style>\n<style>{RunbookStyle}</style>\n</head>\n<body>\n<main class=\"runbook\">\n");

    private static string EndPage(HtmlBuilder html) =>
        html.AddLiteral("</main>\n<script>").AddLiteral(Script).AddLiteral("</script>\n</body>\n</html>\n").ToString();

    /// <summary>Writes Markdown blocks as HTML.</summary>
    public static void WriteBlocks(HtmlBuilder html, IEnumerable<MarkdownBlock> blocks, RunbookSubstitutions values, string query)
    {
        foreach (var block in blocks)
        {
            var (kind, lines) = block;
            switch (kind)
            {
                case MarkdownBlockKind.Section or MarkdownBlockKind.Subsection:
                    var tag = kind == MarkdownBlockKind.Section ? "h2" : "h3";
                    html.Add($"<{tag} id=\"{MarkdownParser.GetAnchor(lines[0])}\">");
                    WriteEach(listStart: "", itemStart: "", itemEnd: "", listEnd: $"</{tag}>\n");
                    break;
                case MarkdownBlockKind.NumberedList:
                    html.Add($"<ol start=\"{block.FirstNumber}\">\n");
                    WriteEach("", "<li>", "</li>\n", "</ol>\n");
                    break;
                case MarkdownBlockKind.List:
                    WriteEach("<ul>\n", "<li>", "</li>\n", "</ul>\n");
                    break;
                case MarkdownBlockKind.Commands:
                    WriteCommands(html, lines.SelectMany(values.ExpandCommand), CommandBlock.IsScript(lines));
                    break;
                case MarkdownBlockKind.Table:
                    WriteTable(html, [.. lines.Select(MarkdownParser.SplitCells)], line => WriteLine(html, line, values, query));
                    break;
                default:
                    WriteEach("", "<p>", "</p>\n", "");
                    break;
            }

            void WriteEach(string listStart, string itemStart, string itemEnd, string listEnd)
            {
                html.AddLiteral(listStart);
                foreach (var line in lines)
                {
                    html.AddLiteral(itemStart);
                    WriteLine(html, line, values, query);
                    html.AddLiteral(itemEnd);
                }

                html.AddLiteral(listEnd);
            }
        }
    }

    private static void WriteLine(HtmlBuilder html, string line, RunbookSubstitutions values, string query)
    {
        foreach (var (kind, text, target, anchor) in MarkdownParser.ParseSpans(line))
        {
            var fragment = anchor.Length > 0 ? $"#{anchor}" : "";
            _ = kind switch
            {
                MarkdownSpanKind.Code => html.Add($"<code>{values.ExpandInlineCode(text)}</code>"),
                MarkdownSpanKind.Bold => html.Add($"<strong>{text}</strong>"),
                MarkdownSpanKind.Url => html.Add($"<a href=\"{target}\" rel=\"noreferrer\">{text}</a>"),
                MarkdownSpanKind.Runbook when target.Length == 0 => html.Add($"<a href=\"{fragment}\">{text}</a>"),
                MarkdownSpanKind.Runbook when ShippedFiles.FindRunbook(target) is not null =>
                    html.Add($"<a href=\"{target}{query}{fragment}\">{text}</a>"),
                _ => html.Add($"{values.ExpandText(text)}"),
            };
        }
    }

    /// <summary>Writes commands that can be copied individually or together. A script can only be copied as a whole.</summary>
    private static void WriteCommands(HtmlBuilder html, IEnumerable<string> lines, bool isScript)
    {
        html.AddLiteral("<div class=\"commands\"><button>Copy all</button>\n");
        IEnumerable<(string, string?)> commands = isScript ? [(string.Join('\n', lines), null)] : lines.Select(CommandBlock.SplitComment);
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
    private static void WriteTable(HtmlBuilder html, IReadOnlyList<IReadOnlyList<string>> rows, Action<string> writeCell)
    {
        if (rows.Count == 0)
        {
            return;
        }

        html.AddLiteral("<table>\n");
        foreach (var (rowIndex, row) in rows.Index())
        {
            html.AddLiteral(rowIndex == 0 ? "<thead><tr>" : "<tr>");
            foreach (var (column, cell) in row.Index())
            {
                if (rowIndex == 0)
                {
                    html.AddLiteral("<th>");
                }
                else
                {
                    var name = column < rows[0].Count ? rows[0][column] : "";
                    html.Add($"<td data-of=\"{name}\"><span>");
                }

                writeCell(cell);
                html.AddLiteral(rowIndex == 0 ? "</th>" : "</span></td>");
            }

            html.AddLiteral(rowIndex == 0 ? "</tr></thead>\n<tbody>\n" : "</tr>\n");
        }

        html.AddLiteral("</tbody></table>\n");
    }
}
