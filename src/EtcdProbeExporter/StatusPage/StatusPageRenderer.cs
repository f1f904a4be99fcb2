using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders the status page as a single document without external assets. The page works without JavaScript, and with JavaScript it
/// refreshes its content every two seconds. <see cref="ContentSecurityPolicy"/> restricts what it can run or load. All links are relative,
/// because a proxy may serve the page under a path prefix.
/// </summary>
/// <param name="version">The exporter's version.</param>
/// <param name="telemetryPath">The target of the metrics link.</param>
internal sealed class StatusPageRenderer(string version, string telemetryPath)
{
    private static readonly string Style = ShippedFiles.ReadResource("page.css");
    private static readonly string Script = ShippedFiles.ReadResource("page.js");

    /// <summary>The policy allows only the page's own style and script, identified by their hashes, and same-origin requests.</summary>
    public static readonly string ContentSecurityPolicy =
        $"default-src 'none'; style-src '{HtmlBuilder.ComputeCspHash(Style)}'; script-src '{HtmlBuilder.ComputeCspHash(Script)}'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    public ShardConfiguration Shard { get; init; } = new();

    /// <summary>Renders the page. If the requested cluster does not exist, the page says so and lists the clusters.</summary>
    /// <param name="clusters">The cluster reports, in configuration order.</param>
    /// <param name="clusterName">The name of the requested cluster, or null for all clusters.</param>
    /// <param name="configuration">The effective configuration as text, with secrets already redacted.</param>
    public string Render(IReadOnlyList<ClusterReport> clusters, string? clusterName, string configuration)
    {
        var selected = clusterName is null ? clusters : [.. clusters.Where(c => c.Name == clusterName)];
        var unknownName = selected.Count == 0 ? clusterName : null;
        var html = HtmlBuilder.BeginPage(unknownName is null ? FormatTitle(selected) : "Cluster not found");
        html.AddLiteral("\n<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>\n<style>").AddLiteral(Style)
            .AddLiteral("</style>\n</head>\n<body class=\"status\">\n");
        html.AddLiteral("<p id=\"stale\" role=\"alert\"></p>\n<main id=\"status\">\n<header><h1>etcd probe exporter</h1>");
        var evaluatedAt = FormatEvaluationTime(unknownName is null ? selected : clusters);
        html.Add($"<p class=\"muted\">version {version}, as of <time>{evaluatedAt}</time></p></header>\n");
        if (Shard.IsSharded)
        {
            var scope = clusters.Count == 0 ? "No clusters are assigned to it." : "The clusters of other shards are not shown.";
            html.Add($"<p class=\"muted\">This exporter is {Shard.ToString()}. {scope}</p>\n");
        }

        if (unknownName is not null)
        {
            WriteNotFound(html, unknownName, clusters);
        }
        else if (selected.Count == 1)
        {
            html.AddLiteral(clusters.Count > 1 ? "<p><a href=\"./\">All clusters</a></p>\n" : "");
            ClusterSection.Write(html, selected[0]);
        }
        else if (selected.Count > 0)
        {
            OverviewSection.Write(html, selected);
        }

        html.AddLiteral("</main>\n<footer>\n");
        html.Add($"<p><a href=\"{telemetryPath.TrimStart('/')}\">Metrics</a> ");
        var query = selected is [var only] ? OverviewSection.GetClusterUrl(only) : "";
        html.Add($"<a href=\"api/v1/status\">Status as JSON</a> <a href=\"api/v1/incidents{query}\">Incidents as JSON</a> ");
        html.Add($"<a href=\"sd/etcd\">Prometheus targets</a> <a href=\"runbooks/{query}\">Runbooks</a></p>\n");
        html.Add($"<details data-key=\"configuration\"><summary>Effective configuration</summary><pre>{configuration}</pre>");
        html.AddLiteral("</details>\n");
        html.AddLiteral("</footer>\n<script>").AddLiteral(Script).AddLiteral("</script>\n</body>\n</html>\n");
        return html.ToString();
    }

    private void WriteNotFound(HtmlBuilder html, string name, IReadOnlyList<ClusterReport> clusters)
    {
        var owner = Shard.DescribeOtherOwner(name) is { } description ? $"; {description}" : "";
        html.Add($"<p class=\"fleet\">Cluster not found</p>\n<p>This exporter does not probe a cluster named <strong>{name}</strong>");
        html.Add($"{owner}.</p>\n<p><a href=\"./\">All clusters</a></p>\n<ul>\n");
        foreach (var cluster in clusters)
        {
            html.Add($"<li><a href=\"{OverviewSection.GetClusterUrl(cluster)}\">{cluster.Name}</a></li>\n");
        }

        html.AddLiteral("</ul>\n");
    }

    /// <summary>Builds a title that identifies the clusters and their health in a browser tab.</summary>
    private static string FormatTitle(IReadOnlyList<ClusterReport> clusters)
    {
        var unhealthy = clusters.Where(c => !c.Diagnosis.IsHealthy).Select(c => c.Name).ToList();
        var label = unhealthy.Count > 0 ? "PROBLEM" : "NOTICE";
        var names = unhealthy.Count > 0 ? unhealthy : clusters.Where(c => !c.Diagnosis.IsAllClear).Select(c => c.Name).ToList();
        return names.Count switch
        {
            0 => $"OK: {(clusters.Count == 1 ? clusters[0].Name : $"{clusters.Count} clusters")}",
            <= 3 => $"{label}: {string.Join(", ", names)}",
            var n => $"{label}: {n} of {clusters.Count} clusters",
        };
    }

    private static string FormatEvaluationTime(IReadOnlyList<ClusterReport> clusters) =>
        clusters.Count > 0 ? DisplayFormat.FormatTimestamp(clusters.Max(c => c.TakenAt)) : "never";
}
