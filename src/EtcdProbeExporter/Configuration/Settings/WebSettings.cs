using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

internal static class WebSettings
{
    public static readonly SettingGroup<ExporterConfiguration, WebConfiguration> Group = new(
        new(), exporter => exporter.Web, (exporter, web) => exporter with { Web = web });

    private static readonly string[] ReservedPrefixes = ["/-/", "/api/", "/sd/", "/runbooks"];

    public static readonly Setting ListenAddresses = Group.Add(new Setting<ExporterConfiguration, ListenAddress>(
        "--web.listen-address", new("address", raw => ListenAddress.Parse(raw.Text)!),
        "Address on which to serve HTTP. Can be repeated.",
        exporter => exporter.Web.ListenAddresses,
        (exporter, addresses) => exporter with { Web = exporter.Web with { ListenAddresses = [.. addresses.Distinct()] } })
    {
        IsRepeatable = true,
        DefaultText = $"{new WebConfiguration().ListenAddresses[0]}",
    });

    public static readonly Setting SystemdSocket = Group.Add(
        "--web.systemd-socket", ValueParsers.Switch,
        "Use systemd socket activation instead of --web.listen-address. Supports ports below 1024 and Unix sockets.",
        web => web.SystemdSocket, (web, use) => web with { SystemdSocket = use });

    public static readonly Setting TelemetryPath = Group.Add(
        "--web.telemetry-path", new ValueParser<string>("path", ParseTelemetryPath), "Path under which to expose metrics.",
        web => web.TelemetryPath, (web, path) => web with { TelemetryPath = path });

    public static readonly Setting NativeHistogramsOnly = Group.Add(
        "--metrics.native-histograms-only", ValueParsers.Switch,
        "Omit classic buckets when Prometheus requests native histograms. "
            + "This cuts the series count by about 40%, but the bundled alerting rules for slow probe writes require classic buckets.",
        web => web.NativeHistogramsOnly,
        (web, only) => web with { NativeHistogramsOnly = only });

    public static readonly Setting ExternalUrl = Group.Add(
        "--web.external-url", ValueParsers.ExporterUrl,
        "URL under which the exporter is externally reachable, including any path prefix that a reverse proxy strips. "
            + "Used for the /sd/etcd targets and for runbook links in JSON responses.",
        web => web.ExternalUrl, (web, url) => web with { ExternalUrl = url },
        defaultDescription: "the Host header of the request");

    public static readonly Setting RoutePrefix = Group.Add(
        "--web.route-prefix", new ValueParser<string>("path", ParseRoutePrefix),
        "Path prefix for all routes, for a reverse proxy that does not strip it. "
            + "/-/healthy and /-/ready are also served without the prefix.",
        web => web.RoutePrefix, (web, path) => web with { RoutePrefix = path });

    public static readonly Setting EnableLifecycle = Group.Add(
        "--web.enable-lifecycle", ValueParsers.Switch, "Enable reloads through POST /-/reload. SIGHUP works without this flag.",
        web => web.EnableLifecycle, (web, enable) => web with { EnableLifecycle = enable });

    public static readonly Setting ConfigFile = Group.Add(
        "--web.config.file", ValueParsers.Text("file") with { ValidateFile = (path, files) => WebConfigFile.Read(path, files) },
        "Web configuration file (TLS, basic authentication and headers) in the Prometheus exporter-toolkit format. "
            + "Changes and renewed certificates apply at the next connection or request. An invalid change is logged and ignored. "
            + "Enabling or disabling TLS requires a restart.",
        web => web.ConfigFile, (web, path) => web with { ConfigFile = path },
        defaultDescription: "none");

    /// <summary>Parses a path that must not conflict with another route. Routing ignores case and a trailing slash.</summary>
    private static (string Path, string? Error) ParseTelemetryPath(RawSetting raw)
    {
        var route = raw.Text.TrimEnd('/').ToLowerInvariant();
        var isReserved = route is "/etcd/metrics" || ReservedPrefixes.Any(prefix => route.StartsWith(prefix, StringComparison.Ordinal));
        if (!raw.Text.StartsWith('/'))
        {
            return ("", "the path must start with \"/\"");
        }

        if (route.Length == 0)
        {
            return ("", "the path is reserved for the status page");
        }

        return isReserved ? ("", "the path is reserved for another route of the exporter") : ParseRoutePath(raw.Text);
    }

    /// <summary>Parses a route prefix. As in Prometheus, leading and trailing slashes are optional.</summary>
    private static (string Path, string? Error) ParseRoutePrefix(RawSetting raw) => ParseRoutePath($"/{raw.Text.Trim('/')}");

    // The characters are restricted because a route template would treat braces and asterisks as parameters.
    private static (string Path, string? Error) ParseRoutePath(string path)
    {
        if (!path.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_' or '.'))
        {
            return (path, "the path may contain only letters, digits and \"/-_.\"");
        }

        return (path, path.Contains("//", StringComparison.Ordinal) ? "the path must not contain consecutive slashes" : null);
    }
}
