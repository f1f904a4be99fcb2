using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;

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
        var html = BeginPage(title, values.Context);
        html.Add($"<p class=\"ways\"><a href=\"../{query}\">Status</a> <a href=\"./{query}\">All runbooks</a></p>\n<h1>{title}</h1>\n");
        WriteCluster(html, values.Context);
        if (runbook.Alert is not null)
        {
            html.Add($"<p>{runbook.Summary}</p>\n");
        }

        if (values.Context.Notice is { } notice)
        {
            html.Add($"<p class=\"calm\">{notice}</p>\n");
        }

        WriteFirstStep(html, values.Context);
        new RunbookHtmlWriter(html, values, query).WriteBlocks(runbook.Blocks);
        return EndPage(html);
    }

    /// <summary>Renders the list of all runbooks.</summary>
    /// <param name="linkPrefix">The prefix for runbook links. It is empty if the list's URL ends with a slash.</param>
    public static string RenderIndex(RunbookContext context, string query, string linkPrefix)
    {
        var html = BeginPage("Runbooks", context);
        html.Add($"<p class=\"ways\"><a href=\"{(linkPrefix.Length > 0 ? "./" : "../")}{query}\">Status</a></p>\n<h1>Runbooks</h1>\n");
        WriteCluster(html, context);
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

    /// <summary>
    /// Names the cluster and its diagnosis in a bar that stays in view, or links to the same page for each cluster that can be selected.
    /// </summary>
    private static void WriteCluster(HtmlBuilder html, RunbookContext context)
    {
        if (context.Cluster is { } cluster)
        {
            html.Add($"<p class=\"current\">Cluster <strong>{cluster}</strong><br>{context.Headline ?? ""}</p>\n");
        }
        else if (context.Choices.Count > 0)
        {
            html.AddLiteral("<p class=\"request\">Select a cluster to fill in its addresses:");
            foreach (var choice in context.Choices)
            {
                html.Add($" <a href=\"{RunbookLink.GetQuery(choice, endpoint: null)}\">{choice}</a>");
            }

            html.AddLiteral("</p>\n");
        }
    }

    private static void WriteFirstStep(HtmlBuilder html, RunbookContext context)
    {
        if (context is not { DoNow: { } step, DoNowSection: { } section })
        {
            return;
        }

        var query = RunbookLink.GetQuery(context.Cluster, context.DoNowEndpoint);
        html.Add($"<section class=\"first\">\n<h2>{Runbook.StepTitle}</h2>\n<p>{step}</p>\n");
        html.Add($"<p><a href=\"{section.Page}{query}#{section.Anchor}\">{section.Page}: {section.FindHeading()}</a></p>\n</section>\n");
    }

    private static string GetHeading(Severity? severity) => severity switch
    {
        null => "Shared procedures",
        Severity.Critical => "Critical alerts (page)",
        Severity.Warning => "Warning alerts (ticket)",
        _ => "Other alerts",
    };

    private static HtmlBuilder BeginPage(string title, RunbookContext context) => HtmlBuilder
        .BeginPage(context.Cluster is null ? title : $"{title} ({context.Cluster})")
        .AddLiteral($"\n<style>{Style}</style>\n<style>{RunbookStyle}</style>\n</head>\n<body>\n<main class=\"runbook\">\n");

    private static string EndPage(HtmlBuilder html) =>
        html.AddLiteral("</main>\n<script>").AddLiteral(Script).AddLiteral("</script>\n</body>\n</html>\n").ToString();
}
