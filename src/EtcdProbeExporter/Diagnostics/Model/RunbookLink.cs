namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>Builds links to the runbook of an alert.</summary>
internal static class RunbookLink
{
    /// <summary>The URL of the runbook on the exporter, or the command that prints it if the exporter's address is unknown.</summary>
    public static string GetUrlOrCommand(Uri? exporter, string alert, string? cluster, string? endpoint) => exporter is null
        ? GetCommand(alert)
        : $"{exporter.AbsoluteUri.TrimEnd('/')}/{GetPath(alert, cluster, endpoint)}";

    /// <summary>The command that prints the runbook embedded in the binary.</summary>
    public static string GetCommand(string alert) => $"etcd-probe-exporter runbook {alert}";

    /// <summary>Returns a path relative to the status page, because a proxy may serve the exporter under a prefix.</summary>
    public static string GetPath(string alert, string? cluster, string? endpoint) => $"runbooks/{alert}{GetQuery(cluster, endpoint)}";

    /// <summary>Returns the query string from which the runbook page determines the addresses to use in its commands.</summary>
    public static string GetQuery(string? cluster, string? endpoint)
    {
        if (cluster is null)
        {
            return "";
        }

        var query = $"?cluster={Uri.EscapeDataString(cluster)}";
        return endpoint is null ? query : $"{query}&endpoint={Uri.EscapeDataString(endpoint)}";
    }
}
