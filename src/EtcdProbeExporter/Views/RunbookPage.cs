using System.Text.RegularExpressions;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Renders a runbook as a phone-friendly page, with actions before explanations and with the cluster's own addresses filled in. Like the
/// status page, it is a single document without external assets.
/// </summary>
internal static partial class RunbookPage
{
    private static readonly string Style = ShippedFiles.Read("page.css");
    private static readonly string OwnStyle = ShippedFiles.Read("runbook.css");
    private static readonly string Script = ShippedFiles.Read("runbook.js");

    /// <summary>The policy allows only the page's own styles and script, identified by their hashes.</summary>
    public static readonly string ContentSecurityPolicy =
        $"default-src 'none'; style-src '{HtmlText.Hash(Style)}' '{HtmlText.Hash(OwnStyle)}'; script-src '{HtmlText.Hash(Script)}'; "
            + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>Renders a runbook, or returns null if there is no runbook with that name.</summary>
    /// <param name="values">The cluster's values to substitute.</param>
    /// <param name="query">The query string to keep in links, either empty or starting with a question mark.</param>
    public static string? Of(string name, RunbookValues values, string query)
    {
        if (Alerts.All.FirstOrDefault(alert => alert.Name == name) is not { } alert || ShippedFiles.Runbook(name) is not { } text)
        {
            return null;
        }

        var html = Begin(name);
        html.Add($"<p class=\"ways\"><a href=\"../{query}\">Status</a> <a href=\"./{query}\">All runbooks</a></p>\n<h1>{name}</h1>\n");
        html.Add($"<p>{values.Facts.Wrong ?? alert.Summary}</p>\n");
        var sections = RunbookSections.Of(text);
        List<Advice> advice = values.Facts.DoNow is { } step ? [new Advice([], step)]
            : [.. DoNow.Of(name).Cases.Select(one => one with { Sentence = values.Text(one.Sentence) })];
        _ = values.Facts is { Wrong: null, Notice: { } notice } ? html.Add($"<p class=\"calm\">{notice}</p>\n") : html;
        WriteDoNow(html, advice, sections[^1].Title);
        foreach (var section in sections.Where(section => section.Title != DoNow.Section))
        {
            html.Add($"<section class=\"part\" id=\"{Id(section.Title)}\">\n<h2>{section.Title}</h2>\n");
            Write(html, section.Blocks, values, query);
            html.AddLiteral("</section>\n");
        }

        return End(html);
    }

    /// <summary>Writes the first step, or one step per case, and a link to the commands that stop and start a member.</summary>
    private static void WriteDoNow(HtmlText html, List<Advice> cases, string commands)
    {
        html.Add($"<section class=\"first\">\n<h2>{DoNow.Section}</h2>\n");
        foreach (var (when, sentence) in cases)
        {
            html.AddLiteral("<p>");
            _ = cases.Count > 1 ? html.Add($"<strong>{string.Join(", ", when)}</strong>: ") : html;
            html.Add($"{sentence}</p>\n");
        }

        html.Add($"<p><small><a href=\"#{Id(commands)}\">{commands}</a></small></p>\n</section>\n");
    }

    private static string Id(string title) => title.Split(' ', ',')[0].ToLowerInvariant();

    /// <summary>Renders the list of all runbooks.</summary>
    /// <param name="folder">The prefix for runbook links. It is empty if the list's URL ends with a slash.</param>
    public static string List(string query, string folder)
    {
        var html = Begin("Runbooks");
        html.Add($"<p class=\"ways\"><a href=\"{(folder.Length > 0 ? "./" : "../")}{query}\">Status</a></p>\n<h1>Runbooks</h1>\n");
        foreach (var severity in Alerts.All.DistinctBy(alert => alert.Name).GroupBy(alert => alert.Severity).OrderBy(group => group.Key))
        {
            html.Add($"<h2>{Heading(severity.Key)}</h2>\n").AddLiteral("<ul class=\"runbooks\">\n");
            foreach (var alert in severity.OrderBy(alert => alert.Name, StringComparer.Ordinal))
            {
                html.Add($"<li><a href=\"{folder}{alert.Name}{query}\">{alert.Name}</a><br>{alert.Summary}</li>\n");
            }

            html.AddLiteral("</ul>\n");
        }

        return End(html);
    }

    private static string Heading(Severity severity) => severity switch
    {
        Severity.Critical => "Critical alerts (page)",
        Severity.Warning => "Warning alerts (ticket)",
        _ => "Other alerts",
    };

    private static HtmlText Begin(string title) => HtmlText.Page(title)
        .AddLiteral($"\n<style>{Style}</style>\n<style>{OwnStyle}</style>\n</head>\n<body>\n<main class=\"runbook\">\n");

    private static string End(HtmlText html) =>
        html.AddLiteral("</main>\n<script>").AddLiteral(Script).AddLiteral("</script>\n</body>\n</html>\n").ToString();

    /// <summary>Writes Markdown blocks as HTML.</summary>
    public static void Write(HtmlText html, IEnumerable<MarkdownBlock> blocks, RunbookValues values, string query)
    {
        foreach (var (kind, lines) in blocks)
        {
            switch (kind)
            {
                case MarkdownKind.List:
                    Each("<ul>\n", "<li>", "</li>\n", "</ul>\n");
                    break;
                case MarkdownKind.Commands:
                    WriteCommands(html, lines.SelectMany(values.Commands));
                    break;
                case MarkdownKind.Table:
                    WriteTable(html, [.. lines.Select(Markdown.Cells)], line => WriteLine(html, line, values, query));
                    break;
                default:
                    Each("", "<p>", "</p>\n", "");
                    break;
            }

            void Each(string first, string before, string after, string last)
            {
                html.AddLiteral(first);
                foreach (var line in lines)
                {
                    html.AddLiteral(before);
                    WriteLine(html, line, values, query);
                    html.AddLiteral(after);
                }

                html.AddLiteral(last);
            }
        }
    }

    private static void WriteLine(HtmlText html, string line, RunbookValues values, string query)
    {
        foreach (var (kind, text) in Markdown.Spans(line))
        {
            _ = kind switch
            {
                SpanKind.Code => html.Add($"<code>{values.Code(text)}</code>"),
                SpanKind.Bold => html.Add($"<strong>{text}</strong>"),
                SpanKind.Runbook when ShippedFiles.Runbook(text) is not null => html.Add($"<a href=\"{text}{query}\">{text}</a>"),
                _ => html.Add($"{values.Text(text)}"),
            };
        }
    }

    /// <summary>Writes commands that can be copied individually or together. Their comments are not copied.</summary>
    private static void WriteCommands(HtmlText html, IEnumerable<string> lines)
    {
        html.AddLiteral("<div class=\"commands\"><button>Copy all</button>\n");
        foreach (var line in lines)
        {
            var remark = Remark().Match(line);
            var command = remark.Success ? line[..remark.Index] : line;
            html.AddLiteral("<p>");
            _ = command.Length > 0 ? html.Add($"<code>{command}</code>") : html;
            _ = remark.Success ? html.Add($" <small>{remark.Groups[1].Value}</small>") : html;
            html.AddLiteral("</p>\n");
        }

        html.AddLiteral("</div>\n");
    }

    /// <summary>Writes a table. On narrow screens each row becomes a block, and each cell is prefixed with its column name.</summary>
    private static void WriteTable(HtmlText html, IReadOnlyList<IReadOnlyList<string>> rows, Action<string> write)
    {
        if (rows.Count == 0)
        {
            return;
        }

        html.AddLiteral("<table>\n");
        foreach (var (number, row) in rows.Index())
        {
            html.AddLiteral(number == 0 ? "<thead><tr>" : "<tr>");
            foreach (var (column, cell) in row.Index())
            {
                var name = number > 0 && column < rows[0].Count ? rows[0][column] : "";
                _ = number == 0 ? html.AddLiteral("<th>") : html.Add($"<td data-of=\"{name}\"><span>");
                write(cell);
                html.AddLiteral(number == 0 ? "</th>" : "</span></td>");
            }

            html.AddLiteral(number == 0 ? "</tr></thead>\n<tbody>\n" : "</tr>\n");
        }

        html.AddLiteral("</tbody></table>\n");
    }

    [GeneratedRegex(@"(?:^|\s{2,})#\s*(.*)$")]
    private static partial Regex Remark();
}
