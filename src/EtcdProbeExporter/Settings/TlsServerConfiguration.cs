using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Settings;

/// <summary>The <c>tls_server_config</c> section of the web configuration file, with its certificates loaded.</summary>
internal sealed record TlsServerConfiguration
{
    /// <summary>All keys that exporter-toolkit accepts in this section.</summary>
    public static readonly IReadOnlyList<string> Keys =
    [
        "cert_file", "key_file", "client_auth_type", "client_ca_file", "client_allowed_sans[]", "min_version", "max_version",
        "cipher_suites[]", "prefer_server_cipher_suites", "curve_preferences", "curve_preferences[]", "cert", "key", "client_ca",
    ];

    private static readonly ValueForm<ClientAuthentication> ClientAuthTypes = ValueForms.OneOf("type",
    [
        ("NoClientCert", ClientAuthentication.None),
        ("RequestClientCert", ClientAuthentication.Request),
        ("RequireAnyClientCert", ClientAuthentication.RequireAny),
        ("RequireClientCert", ClientAuthentication.RequireAny),
        ("VerifyClientCertIfGiven", ClientAuthentication.VerifyIfGiven),
        ("RequireAndVerifyClientCert", ClientAuthentication.RequireAndVerify),
    ]);

    private static readonly ValueForm<SslProtocols> Versions = ValueForms.OneOf(
        "version", [("TLS12", SslProtocols.Tls12), ("TLS13", SslProtocols.Tls13)]);

    /// <summary>
    /// The suites in Go's tls.CipherSuites, the only ones that exporter-toolkit accepts. TLS 1.3 always uses its own suites.
    /// </summary>
    private static readonly ValueForm<TlsCipherSuite> Suites = ValueForms.OneOf("suite", [.. new[]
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
    public static TlsServerConfiguration? Read(WrittenValues values, NamedFiles files)
    {
        var (pem, errors) = (new PemSettings(values, files), files.Errors);
        if (!pem.IsGiven("cert") && !pem.IsGiven("key") && !pem.IsGiven("client_ca") && !values.Has("client_auth_type"))
        {
            if (Keys.FirstOrDefault(values.Has) is { } other)
            {
                errors.Warn(values.PlaceOf(other), "has no effect because TLS is disabled; set cert_file and key_file to enable it");
            }

            return null;
        }

        pem.RequirePair();
        var identity = pem.Read("client_ca");
        var authentication = ClientAuthTypes.Read(values["client_auth_type"], ClientAuthentication.None, errors);
        var least = Versions.Read(values["min_version"], SslProtocols.Tls12, errors);
        var most = Versions.Read(values["max_version"], SslProtocols.Tls13, errors);
        if (least > most)
        {
            errors.Refuse(values.PlaceOf("min_version"), "must not be higher than max_version");
        }

        if (pem.IsGiven("client_ca") && authentication == ClientAuthentication.None)
        {
            errors.Refuse(values.PlaceOf("client_auth_type"),
                "a client CA is set, but client certificates are not requested; use RequireAndVerifyClientCert");
        }

        var names = Values("client_allowed_sans", ValueForms.Name);
        if (names.Count > 0 && authentication is not (ClientAuthentication.RequireAny or ClientAuthentication.RequireAndVerify))
        {
            errors.Refuse(values.PlaceOf("client_allowed_sans"),
                "applies only if client certificates are required; set client_auth_type to RequireAndVerifyClientCert");
        }

        if (values.Has("curve_preferences"))
        {
            errors.Refuse(values.PlaceOf("curve_preferences"),
                "not supported by this exporter; remove it and set Groups in the OpenSSL configuration instead");
        }

        // The value is only validated. Go has ignored this setting since 1.17, and so does the exporter.
        ValueForms.GoYamlSwitch.Read(values["prefer_server_cipher_suites"], true, errors);
        var suites = Values("cipher_suites", Suites);
        return identity.Context() is not { } pair ? null : new TlsServerConfiguration
        {
            Certificate = pair,
            ClientAuthentication = authentication,
            ClientCa = identity.Roots,
            ClientAllowedNames = names,
            Protocols = least | most,
            CipherSuites = suites,
        };

        List<T> Values<T>(string name, ValueForm<T> form) =>
            [.. values.Items(name).Select(key => values[key]).OfType<Written>().Select(written => form.Read(written, default!, errors))];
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
