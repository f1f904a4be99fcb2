using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Renders a runbook as a phone-friendly page, with actions before explanations and with the cluster's own addresses filled in. Like the
/// status page, it is a single document without external assets.
/// </summary>
internal static partial class RunbookPage
{
    private static readonly string Style = ShippedFiles.ReadResource("page.css");
    private static readonly string RunbookStyle = ShippedFiles.ReadResource("runbook.css");
    private static readonly string Script = ShippedFiles.ReadResource("runbook.js");

    /// <summary>The policy allows only the page's own styles and script, identified by their hashes.</summary>
    public static readonly string ContentSecurityPolicy =
        $"default-src 'none'; style-src '{HtmlBuilder.ComputeCspHash(Style)}' '{HtmlBuilder.ComputeCspHash(RunbookStyle)}'; script-src "
            + $"'{HtmlBuilder.ComputeCspHash(Script)}'; "
            + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>Renders a runbook, or returns null if there is no runbook with that name.</summary>
    /// <param name="values">The cluster's values to substitute.</param>
    /// <param name="query">The query string to keep in links, either empty or starting with a question mark.</param>
    public static string? Render(string name, RunbookSubstitutions values, string query)
    {
        if (AlertCatalog.All.FirstOrDefault(alert => alert.Name == name) is not { } alert || ShippedFiles.FindRunbook(name) is not { } text)
        {
            return null;
        }

        var html = BeginPage(name);
        html.Add($"<p class=\"ways\"><a href=\"../{query}\">Status</a> <a href=\"./{query}\">All runbooks</a></p>\n<h1>{name}</h1>\n");
        html.Add($"<p>{values.Context.Wrong ?? alert.Summary}</p>\n");
        var sections = RunbookSections.Parse(text);
        List<RunbookStep> steps = values.Context.DoNow is { } step ? [new RunbookStep([], step)]
            : [.. RunbookSteps.ForAlert(name).Steps.Select(stepCase => stepCase with { Text = values.ExpandText(stepCase.Text) })];
        _ = values.Context is { Wrong: null, Notice: { } notice } ? html.Add($"<p class=\"calm\">{notice}</p>\n") : html;
        WriteFirstStep(html, steps, sections[^1].Title);
        foreach (var section in sections.Where(section => section.Title != RunbookSteps.SectionTitle))
        {
            html.Add($"<section class=\"part\" id=\"{GetAnchor(section.Title)}\">\n<h2>{section.Title}</h2>\n");
            WriteBlocks(html, section.Blocks, values, query);
            html.AddLiteral("</section>\n");
        }

        return EndPage(html);
    }

    /// <summary>Writes the first step, or one step per case, and a link to the commands that stop and start a member.</summary>
    private static void WriteFirstStep(HtmlBuilder html, List<RunbookStep> cases, string commandsTitle)
    {
        html.Add($"<section class=\"first\">\n<h2>{RunbookSteps.SectionTitle}</h2>\n");
        foreach (var (when, sentence) in cases)
        {
            html.AddLiteral("<p>");
            _ = cases.Count > 1 ? html.Add($"<strong>{string.Join(", ", when)}</strong>: ") : html;
            html.Add($"{sentence}</p>\n");
        }

        html.Add($"<p><small><a href=\"#{GetAnchor(commandsTitle)}\">{commandsTitle}</a></small></p>\n</section>\n");
    }

    private static string GetAnchor(string title) => title.Split(' ', ',')[0].ToLowerInvariant();

    /// <summary>Renders the list of all runbooks.</summary>
    /// <param name="linkPrefix">The prefix for runbook links. It is empty if the list's URL ends with a slash.</param>
    public static string RenderIndex(string query, string linkPrefix)
    {
        var html = BeginPage("Runbooks");
        html.Add($"<p class=\"ways\"><a href=\"{(linkPrefix.Length > 0 ? "./" : "../")}{query}\">Status</a></p>\n<h1>Runbooks</h1>\n");
        foreach (var severity in AlertCatalog.All.DistinctBy(alert => alert.Name).GroupBy(alert => alert.Severity)
            .OrderBy(group => group.Key))
        {
            html.Add($"<h2>{GetHeading(severity.Key)}</h2>\n").AddLiteral("<ul class=\"runbooks\">\n");
            foreach (var alert in severity.OrderBy(alert => alert.Name, StringComparer.Ordinal))
            {
                html.Add($"<li><a href=\"{linkPrefix}{alert.Name}{query}\">{alert.Name}</a><br>{alert.Summary}</li>\n");
            }

            html.AddLiteral("</ul>\n");
        }

        return EndPage(html);
    }

    private static string GetHeading(Severity severity) => severity switch
    {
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
        foreach (var (kind, lines) in blocks)
        {
            switch (kind)
            {
                case MarkdownBlockKind.List:
                    WriteEach("<ul>\n", "<li>", "</li>\n", "</ul>\n");
                    break;
                case MarkdownBlockKind.Commands:
                    WriteCommands(html, lines.SelectMany(values.ExpandCommand));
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
        foreach (var (kind, text) in MarkdownParser.ParseSpans(line))
        {
            _ = kind switch
            {
                MarkdownSpanKind.Code => html.Add($"<code>{values.ExpandInlineCode(text)}</code>"),
                MarkdownSpanKind.Bold => html.Add($"<strong>{text}</strong>"),
                MarkdownSpanKind.Runbook when ShippedFiles.FindRunbook(text) is not null =>
                    html.Add($"<a href=\"{text}{query}\">{text}</a>"),
                _ => html.Add($"{values.ExpandText(text)}"),
            };
        }
    }

    /// <summary>Writes commands that can be copied individually or together. Their comments are not copied.</summary>
    private static void WriteCommands(HtmlBuilder html, IEnumerable<string> lines)
    {
        html.AddLiteral("<div class=\"commands\"><button>Copy all</button>\n");
        foreach (var line in lines)
        {
            var comment = CommentRegex().Match(line);
            var command = comment.Success ? line[..comment.Index] : line;
            html.AddLiteral("<p>");
            _ = command.Length > 0 ? html.Add($"<code>{command}</code>") : html;
            _ = comment.Success ? html.Add($" <small>{comment.Groups[1].Value}</small>") : html;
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
                var name = rowIndex > 0 && column < rows[0].Count ? rows[0][column] : "";
                _ = rowIndex == 0 ? html.AddLiteral("<th>") : html.Add($"<td data-of=\"{name}\"><span>");
                writeCell(cell);
                html.AddLiteral(rowIndex == 0 ? "</th>" : "</span></td>");
            }

            html.AddLiteral(rowIndex == 0 ? "</tr></thead>\n<tbody>\n" : "</tr>\n");
        }

        html.AddLiteral("</tbody></table>\n");
    }

    [GeneratedRegex(@"(?:^|\s{2,})#\s*(.*)$")]
    private static partial Regex CommentRegex();
}
