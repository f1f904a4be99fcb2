using System.Text.RegularExpressions;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// The content of <c>--web.config.file</c>: the web server's TLS settings, headers and basic authentication users. The format is that of
/// the Prometheus exporter-toolkit (docs/web-configuration.md and web/tls_config.go in that project). Keys that the toolkit accepts but
/// this exporter does not support are rejected with a specific error.
/// </summary>
internal sealed partial record WebConfigFile
{
    private const string RateLimitKey = "rate_limit";

    /// <summary>The headers that exporter-toolkit allows, with their allowed values if those are restricted (web/handler.go).</summary>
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
        RateLimitKey,
        $"{RateLimitKey}.*",
    ];

    /// <summary>The TLS settings, or null for plain HTTP.</summary>
    public TlsServerConfiguration? Tls { get; private init; }

    /// <summary>Whether HTTP/2 is offered. It requires TLS.</summary>
    public bool Http2 { get; private init; } = true;

    /// <summary>Headers that are added to every response that does not set them itself.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; private init; } = new Dictionary<string, string>();

    /// <summary>The bcrypt password hash of each user. If this is empty, authentication is disabled.</summary>
    public IReadOnlyDictionary<string, string> Users { get; private init; } = new Dictionary<string, string>();

    /// <summary>Reads the file. An empty file is valid and enables neither TLS nor authentication.</summary>
    /// <param name="path">The path of the file, or an empty value for no file. Paths in the file are relative to its directory.</param>
    /// <param name="files">Reads the file and the files that it references. The result is meaningless if errors were recorded.</param>
    public static WebConfigFile Read(RawSetting path, SettingFileReader files)
    {
        var values = YamlFile.ReadPrometheusFile(path, Keys, files);
        if (values.Has(RateLimitKey))
        {
            files.Errors.Add(values.GetOrigin(RateLimitKey), "not supported by this exporter; remove it");
        }

        return new WebConfigFile
        {
            Tls = TlsServerConfiguration.Read(values.GetSection("tls_server_config"), files),
            Http2 = ValueParsers.GoYamlSwitch.ParseOrDefault(values["http_server_config.http2"], defaultValue: true, files.Errors),
            Headers = ReadHeaders(values.GetSection("http_server_config.headers"), files.Errors),
            Users = ReadUsers(values.GetSection("basic_auth_users"), files.Errors),
        };
    }

    private static Dictionary<string, string> ReadHeaders(RawSettings headers, ConfigurationErrors errors)
    {
        foreach (var (name, value) in headers.Scalars)
        {
            var allowed = KnownHeaders[name];
            if (allowed.Length > 0 && !allowed.Contains(value.Text))
            {
                errors.Add(value, $"expected {string.Join(" or ", allowed)}");
            }
            else if (value.Text.Any(c => c is < ' ' or > '~'))
            {
                errors.Add(value, "a header value must be a single line of printable ASCII");
            }
        }

        return headers.Scalars.ToDictionary(header => header.Key, header => header.Value.Text);
    }

    private static Dictionary<string, string> ReadUsers(RawSettings users, ConfigurationErrors errors)
    {
        foreach (var (name, hash) in users.Scalars)
        {
            if (name.Contains(':', StringComparison.Ordinal))
            {
                errors.Add(hash.Origin, "a user name must not contain a colon (RFC 7617)");
            }

            if (!BcryptRegex().IsMatch(hash.Text))
            {
                // The error omits the value because it may be a plaintext password.
                errors.Add(hash.Origin,
                    hash.Text.StartsWith("$$2", StringComparison.Ordinal)
                        ? "invalid bcrypt hash; replace each $$ with $ (only Compose files need $$)"
                        : "expected a bcrypt hash such as $2y$10$...; generate one with htpasswd -nBC 10 \"\"");
            }
        }

        return users.Scalars.ToDictionary(user => user.Key, user => user.Value.Text);
    }

    [GeneratedRegex(@"\A\$2[abxy]\$(0[4-9]|[12][0-9]|3[01])\$[./A-Za-z0-9]{53}\z")]
    private static partial Regex BcryptRegex();
}
