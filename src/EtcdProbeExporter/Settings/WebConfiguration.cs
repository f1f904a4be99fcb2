using System.Net;

namespace EtcdProbeExporter.Settings;

/// <summary>The HTTP side, set by flags only.</summary>
internal sealed record WebConfiguration
{
    private static readonly IReadOnlyList<ListenAddress> Everywhere = [new(null, 10379)];

    /// <summary>At least one.</summary>
    public IReadOnlyList<ListenAddress> ListenAddresses { get; init; } = Everywhere;

    public bool SystemdSocket { get; init; }

    public string TelemetryPath { get; init; } = "/metrics";

    public bool NativeHistogramsOnly { get; init; }

    /// <summary>Under which address others reach the exporter; null: under the one that they used.</summary>
    public Uri? ExternalUrl { get; init; }

    /// <summary>What stands before every path that is served: <c>/</c>, or <c>/etcd-probe</c>.</summary>
    public string RoutePrefix { get; init; } = "/";

    public bool EnableLifecycle { get; init; }

    /// <summary>The web configuration file (<see cref="WebConfigFile"/>); null: plain HTTP without passwords.</summary>
    public string? ConfigFile { get; init; }
}

internal static class WebSettings
{
    public static readonly SettingRows<ExporterConfiguration, WebConfiguration> Rows = new(
        new(), exporter => exporter.Web, (exporter, web) => exporter with { Web = web });

    private static readonly string[] OwnFolders = ["/-/", "/api/", "/sd/", "/runbooks"];

    public static readonly Setting ListenAddresses = Rows.Add(new Setting<ExporterConfiguration, ListenAddress>(
        "--web.listen-address", new("address", written => ListenAddress.Parse(written.Text)!), "where to serve HTTP; may be repeated",
        exporter => exporter.Web.ListenAddresses,
        (exporter, addresses) => exporter with { Web = exporter.Web with { ListenAddresses = [.. addresses.Distinct()] } })
    {
        IsRepeatable = true,
        DefaultText = $"{new WebConfiguration().ListenAddresses[0]}",
    });

    public static readonly Setting SystemdSocket = Rows.Add(
        "--web.systemd-socket", ValueForms.Switch,
        "serve on the sockets that a systemd .socket unit opens, instead of --web.listen-address",
        web => web.SystemdSocket, (web, use) => web with { SystemdSocket = use });

    public static readonly Setting TelemetryPath = Rows.Add(
        "--web.telemetry-path", new ValueForm<string>("path", FreePath), "where to serve metrics",
        web => web.TelemetryPath, (web, path) => web with { TelemetryPath = path });

    public static readonly Setting NativeHistogramsOnly = Rows.Add(
        "--metrics.native-histograms-only", ValueForms.Switch,
        "send no classic buckets where Prometheus asks for native histograms: a quarter of the series is left, "
            + "but the shipped rules about slow probe writes need the classic buckets",
        web => web.NativeHistogramsOnly,
        (web, only) => web with { NativeHistogramsOnly = only });

    public static readonly Setting ExternalUrl = Rows.Add(
        "--web.external-url", ValueForms.ExporterUrl,
        "the address under which others reach the exporter, with the path prefix that a proxy removes, if any; "
            + "the targets of /sd/etcd and the links to runbooks in the JSON are made from it",
        web => web.ExternalUrl, (web, url) => web with { ExternalUrl = url },
        otherwise: "the Host header of the request");

    public static readonly Setting RoutePrefix = Rows.Add(
        "--web.route-prefix", new ValueForm<string>("path", Prefix),
        "serve everything below this path, for a proxy that does not remove its prefix; /-/healthy and /-/ready also without it",
        web => web.RoutePrefix, (web, path) => web with { RoutePrefix = path });

    public static readonly Setting EnableLifecycle = Rows.Add(
        "--web.enable-lifecycle", ValueForms.Switch, "allow POST /-/reload; SIGHUP needs no flag",
        web => web.EnableLifecycle, (web, enable) => web with { EnableLifecycle = enable });

    public static readonly Setting ConfigFile = Rows.Add(
        "--web.config.file", ValueForms.Text("file") with { Inspect = (path, files) => WebConfigFile.Read(path, files) },
        "TLS, passwords and headers of the web side, in the file that all exporters of Prometheus share; it is read again when it changes",
        web => web.ConfigFile, (web, path) => web with { ConfigFile = path },
        otherwise: "none");

    /// <summary>A path under which nothing else is served; routes ignore case and a slash at the end.</summary>
    private static (string Path, string? Objection) FreePath(Written written)
    {
        var route = written.Text.TrimEnd('/').ToLowerInvariant();
        var isTaken = route is "/etcd/metrics" || OwnFolders.Any(folder => route.StartsWith(folder, StringComparison.Ordinal));
        return !written.Text.StartsWith('/') ? ("", "a path starts with \"/\"")
            : route.Length == 0 ? ("", "the status page is served there")
            : isTaken ? ("", "already served by the exporter")
            : Route(written.Text);
    }

    /// <summary>With or without slashes around it, as in Prometheus.</summary>
    private static (string Path, string? Objection) Prefix(Written written) => Route($"/{written.Text.Trim('/')}");

    // Braces and stars would be placeholders of a route.
    private static (string Path, string? Objection) Route(string path) => (path,
        !path.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_' or '.') ? "use letters, digits and / - _ . only"
        : path.Contains("//", StringComparison.Ordinal) ? "use single slashes"
        : null);
}

/// <summary>Where HTTP is served.</summary>
/// <param name="Address">Null: every address of the host, IPv4 and IPv6.</param>
/// <param name="Port">0 lets the system choose.</param>
internal sealed record ListenAddress(IPAddress? Address, int Port)
{
    /// <summary>As it can be written.</summary>
    public override string ToString() => Address is null ? $":{Port}" : new IPEndPoint(Address, Port).ToString();

    /// <summary>
    /// Reads <c>:10379</c>, <c>127.0.0.1:10379</c>, <c>[::1]:10379</c> or <c>localhost:10379</c> (IPv4), and an IPv4 address in brackets,
    /// for manifests that say [$(HOST_IP)]:10379.
    /// </summary>
    public static (ListenAddress? Address, string? Objection) Parse(string text)
    {
        var colon = text.LastIndexOf(':');
        if (colon < 0 || ValueForms.WholeNumber(text[(colon + 1)..]) is not (<= 65535 and int port))
        {
            return (null, "write it as :10379, 127.0.0.1:10379 or [::1]:10379");
        }

        var address = text[..colon] switch
        {
            "localhost" => "127.0.0.1",
            ['[', .. var inner, ']'] => HostName.Ipv6(inner) ?? HostName.Ipv4(inner),
            var host => HostName.Ipv4(host),
        };
        return colon == 0 ? (new ListenAddress(null, port), null)
            : address is not null ? (new ListenAddress(IPAddress.Parse(address), port), null)
            : (null, "listen on an IP address, not a name: :10379, 127.0.0.1:10379 or [::1]:10379");
    }
}
