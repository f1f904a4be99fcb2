using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>Where the runbook of an alert is.</summary>
internal static class RunbookLink
{
    /// <summary>At the exporter's own address, or where they are published if that is not known.</summary>
    public static Uri Url(Uri? exporter, string alert, string? cluster, string? endpoint) => exporter is null
        ? new($"{RulesText.PublishedRunbooks}{alert}.md")
        : new($"{exporter.ToString().TrimEnd('/')}/{Path(alert, cluster, endpoint)}");

    /// <summary>Relative to the status page: a proxy may serve it under a path of its own.</summary>
    public static string Path(string alert, string? cluster, string? endpoint) => $"runbooks/{alert}{Query(cluster, endpoint)}";

    /// <summary>By this the exporter's page of a runbook knows whose addresses belong into its commands.</summary>
    public static string Query(string? cluster, string? endpoint) => cluster is null ? ""
        : $"?cluster={Uri.EscapeDataString(cluster)}{(endpoint is null ? "" : $"&endpoint={Uri.EscapeDataString(endpoint)}")}";
}
