using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>The <c>tls_server_config</c> section of the web configuration file, with its certificates loaded.</summary>
internal sealed record TlsServerConfiguration
{
    /// <summary>All keys that exporter-toolkit accepts in this section.</summary>
    public static readonly IReadOnlyList<string> Keys =
    [
        "cert_file", "key_file", "client_auth_type", "client_ca_file", "client_allowed_sans[]", "min_version", "max_version",
        "cipher_suites[]", "prefer_server_cipher_suites", "curve_preferences", "curve_preferences[]", "cert", "key", "client_ca",
    ];

    private static readonly ValueParser<ClientAuthentication> ClientAuthTypeParser = ValueParsers.OneOf("type",
    [
        ("NoClientCert", ClientAuthentication.None),
        ("RequestClientCert", ClientAuthentication.Request),
        ("RequireAnyClientCert", ClientAuthentication.RequireAny),
        ("RequireClientCert", ClientAuthentication.RequireAny),
        ("VerifyClientCertIfGiven", ClientAuthentication.VerifyIfGiven),
        ("RequireAndVerifyClientCert", ClientAuthentication.RequireAndVerify),
    ]);

    private static readonly ValueParser<SslProtocols> VersionParser = ValueParsers.OneOf(
        "version", [("TLS12", SslProtocols.Tls12), ("TLS13", SslProtocols.Tls13)]);

    /// <summary>
    /// The suites in Go's tls.CipherSuites, the only ones that exporter-toolkit accepts. TLS 1.3 always uses its own suites.
    /// </summary>
    private static readonly ValueParser<TlsCipherSuite> CipherSuiteParser = ValueParsers.OneOf("suite", [.. new[]
    {
        TlsCipherSuite.TLS_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
    }.Select(suite => (suite.ToString(), suite))]);

    /// <summary>The server certificate, with its private key and the intermediate certificates from the same file.</summary>
    public required SslStreamCertificateContext Certificate { get; init; }

    public ClientAuthentication ClientAuthentication { get; private init; }

    /// <summary>The CAs that are trusted to sign client certificates, or null to use the system trust store.</summary>
    public X509Certificate2Collection? ClientCa { get; private init; }

    /// <summary>A client certificate must have one of these subject alternative names. An empty list allows any name.</summary>
    public IReadOnlyList<string> ClientAllowedNames { get; private init; } = [];

    public SslProtocols Protocols { get; private init; }

    /// <summary>The allowed cipher suites. An empty list selects the system defaults.</summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; private init; } = [];

    /// <summary>
    /// Reads the section. Returns null if TLS is not configured, or if the certificate is invalid, which records an error.
    /// </summary>
    public static TlsServerConfiguration? Read(RawSettings values, SettingFileReader files)
    {
        var pem = new PemSettings(values, files);
        var errors = files.Errors;
        if (!pem.IsSet("cert") && !pem.IsSet("key") && !pem.IsSet("client_ca") && !values.Has("client_auth_type"))
        {
            if (Keys.FirstOrDefault(values.Has) is { } other)
            {
                errors.AddWarning(
                    values.GetOrigin(other), "has no effect because TLS is disabled; set cert_file and key_file to enable it");
            }

            return null;
        }

        pem.RequireKeyPair();
        var identity = pem.Read("client_ca");
        var authentication = ClientAuthTypeParser.ParseOrDefault(values["client_auth_type"], ClientAuthentication.None, errors);
        var minVersion = VersionParser.ParseOrDefault(values["min_version"], SslProtocols.Tls12, errors);
        var maxVersion = VersionParser.ParseOrDefault(values["max_version"], SslProtocols.Tls13, errors);
        if (minVersion > maxVersion)
        {
            errors.Add(values.GetOrigin("min_version"), "must not be higher than max_version");
        }

        if (pem.IsSet("client_ca") && authentication == ClientAuthentication.None)
        {
            errors.Add(values.GetOrigin("client_auth_type"),
                "a client CA is set, but client certificates are not requested; use RequireAndVerifyClientCert");
        }

        var names = ReadList("client_allowed_sans", ValueParsers.Name);
        if (names.Count > 0 && authentication is not (ClientAuthentication.RequireAny or ClientAuthentication.RequireAndVerify))
        {
            errors.Add(values.GetOrigin("client_allowed_sans"),
                "applies only if client certificates are required; set client_auth_type to RequireAndVerifyClientCert");
        }

        if (values.Has("curve_preferences"))
        {
            errors.Add(values.GetOrigin("curve_preferences"),
                "not supported by this exporter; remove it and set Groups in the OpenSSL configuration instead");
        }

        // The value is only validated. Go has ignored this setting since 1.17, and so does the exporter.
        ValueParsers.GoYamlSwitch.ParseOrDefault(values["prefer_server_cipher_suites"], defaultValue: true, errors);
        var suites = ReadList("cipher_suites", CipherSuiteParser);
        return identity.CreateCertificateContext() is not { } pair ? null : new TlsServerConfiguration
        {
            Certificate = pair,
            ClientAuthentication = authentication,
            ClientCa = identity.Roots,
            ClientAllowedNames = names,
            Protocols = minVersion | maxVersion,
            CipherSuites = suites,
        };

        List<T> ReadList<T>(string name, ValueParser<T> parser) =>
            [.. values.GetItemKeys(name).Select(key => values[key]).OfType<RawSetting>()
                .Select(raw => parser.ParseOrDefault(raw, default!, errors))];
    }
}

/// <summary>The server's policy for client certificates. The members correspond to Go's tls.ClientAuthType.</summary>
internal enum ClientAuthentication
{
    None,
    Request,
    RequireAny,
    VerifyIfGiven,
    RequireAndVerify,
}
