namespace EtcdProbeExporter.Settings;

/// <summary>
/// Where the members of a cluster serve their own metrics when that is not the client address: an http(s) URL in which <c>{host}</c> stands
/// for the endpoint's host (etcd's --listen-metrics-urls).
/// </summary>
internal static class MetricsUrlTemplate
{
    private const string Host = "{host}";
    private const string DefaultPath = "/metrics";

    /// <summary>That of a whole cluster.</summary>
    public static readonly ValueForm<string?> Form = new("url", written => (written.Text, Objection(written.Text))) { SecretMark = '@' };

    /// <summary>The setting of the endpoint, or else of the cluster, or else <c>/metrics</c> at the client address.</summary>
    public static Uri Resolve(ClusterConfiguration cluster, EndpointAddress endpoint) =>
        endpoint.MetricsUrl ?? Fill(cluster.MetricsUrl ?? $"{endpoint}", endpoint.Host).Url
        ?? throw new UriFormatException($"metrics_url is not a valid URL for the endpoint {endpoint}");

    /// <param name="host">Null: any, to see whether it makes a URL.</param>
    public static (Uri? Url, string? Objection) Fill(string template, string? host = null) =>
        HostAndPort.HttpUrl(template.Replace(Host, HostName.InUrl(host ?? "host"), StringComparison.Ordinal)) switch
        {
            null => (null, "expected an http:// or https:// URL, such as http://{host}:2381/metrics"),
            { UserInfo: "", Fragment: "" } url => (url.AbsolutePath == "/" ? new Uri(url, DefaultPath) : url, null),
            _ => (null, "the URL must not contain credentials or a fragment"),
        };

    private static string? Objection(string template) => template.Contains(Host, StringComparison.Ordinal) ? Fill(template).Objection
        : $"the URL must contain {Host} because each member has its own address; alternatively, set metrics_url on each endpoint";
}
