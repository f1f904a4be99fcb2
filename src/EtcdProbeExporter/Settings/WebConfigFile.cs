using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// What the file of <c>--web.config.file</c> says: TLS, headers and passwords of the web side, as exporter-toolkit defines them for all
/// exporters of Prometheus (docs/web-configuration.md and web/tls_config.go there). What that accepts and this exporter cannot do is
/// refused by name.
/// </summary>
internal sealed partial record WebConfigFile
{
    private const string RateLimit = "rate_limit";

    /// <summary>The only headers that exporter-toolkit lets be set, with their values where these are limited (web/handler.go).</summary>
    private static readonly Dictionary<string, string[]> KnownHeaders = new()
    {
        ["Content-Security-Policy"] = [],
        ["X-Frame-Options"] = ["deny", "sameorigin"],
        ["X-Content-Type-Options"] = ["nosniff"],
        ["X-XSS-Protection"] = [],
        ["Strict-Transport-Security"] = [],
    };

    private static readonly string[] Keys =
    [
        .. TlsServerConfiguration.Keys.Select(key => $"tls_server_config.{key}"),
        "http_server_config.http2",
        .. KnownHeaders.Keys.Select(name => $"http_server_config.headers.{name}"),
        "basic_auth_users.*",
        RateLimit,
        $"{RateLimit}.*",
    ];

    /// <summary>Null: plain HTTP.</summary>
    public TlsServerConfiguration? Tls { get; private init; }

    /// <summary>Whether HTTP/2 is offered; there is none without TLS.</summary>
    public bool Http2 { get; private init; } = true;

    /// <summary>For every answer that does not set them itself.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; private init; } = new Dictionary<string, string>();

    /// <summary>User names and the bcrypt hashes of their passwords; empty: no password is asked for.</summary>
    public IReadOnlyDictionary<string, string> Users { get; private init; } = new Dictionary<string, string>();

    /// <summary>An empty file is a good one, and asks for nothing.</summary>
    /// <param name="path">Of the file; paths in it are relative to it. An empty one names none.</param>
    /// <param name="files">Reads it, and those that it names. What is returned is of no use when it finds errors.</param>
    public static WebConfigFile Read(Written path, NamedFiles files)
    {
        var values = YamlFile.OfPrometheus(path, Keys, files);
        if (values.Has(RateLimit))
        {
            files.Errors.Refuse(values.PlaceOf(RateLimit), "not supported by this exporter; remove it");
        }

        return new WebConfigFile
        {
            Tls = TlsServerConfiguration.Read(values.Below("tls_server_config"), files),
            Http2 = ValueForms.GoYamlSwitch.Read(values["http_server_config.http2"], preset: true, files.Errors),
            Headers = ReadHeaders(values.Below("http_server_config.headers"), files.Errors),
            Users = ReadUsers(values.Below("basic_auth_users"), files.Errors),
        };
    }

    private static Dictionary<string, string> ReadHeaders(WrittenValues headers, ConfigurationErrors errors)
    {
        foreach (var (name, value) in headers.Texts)
        {
            var allowed = KnownHeaders[name];
            errors.Refuse(value, allowed.Length > 0 && !allowed.Contains(value.Text) ? $"expected {string.Join(" or ", allowed)}"
                : value.Text.Any(c => c is < ' ' or > '~') ? "a header value must be a single line of printable ASCII"
                : null);
        }

        return headers.Texts.ToDictionary(header => header.Key, header => header.Value.Text);
    }

    private static Dictionary<string, string> ReadUsers(WrittenValues users, ConfigurationErrors errors)
    {
        foreach (var (name, hash) in users.Texts)
        {
            if (name.Contains(':', StringComparison.Ordinal))
            {
                errors.Refuse(hash.Origin, "a user name must not contain a colon (RFC 7617)");
            }

            if (!Bcrypt().IsMatch(hash.Text))
            {
                // Not shown: this may be the password itself.
                errors.Refuse(hash.Origin,
                    hash.Text.StartsWith("$$2", StringComparison.Ordinal)
                        ? "invalid bcrypt hash; replace each $$ with $ (only Compose files need $$)"
                        : "expected a bcrypt hash such as $2y$10$...; generate one with htpasswd -nBC 10 \"\"");
            }
        }

        return users.Texts.ToDictionary(user => user.Key, user => user.Value.Text);
    }

    [GeneratedRegex(@"\A\$2[abxy]\$(0[4-9]|[12][0-9]|3[01])\$[./A-Za-z0-9]{53}\z")]
    private static partial Regex Bcrypt();
}
