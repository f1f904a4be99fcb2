using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// The client settings for querying an exporter that uses TLS or basic authentication. They are read from <c>--http.config.file</c>, in the
/// format of promtool and amtool. Only the keys that have a counterpart in the web configuration file are supported.
/// </summary>
internal sealed record HttpClientConfiguration
{
    private static readonly string[] Keys =
    [
        "basic_auth.username", "basic_auth.password", "basic_auth.password_file",
        "tls_config.ca_file", "tls_config.cert_file", "tls_config.key_file", "tls_config.server_name", "tls_config.insecure_skip_verify",
    ];

    /// <summary>The basic authentication credentials, or null to send none.</summary>
    public (string Name, string Password)? User { get; init; }

    /// <summary>
    /// The credentials to retry with if an unauthenticated request is rejected. They may be etcd's credentials, so they are never sent
    /// unencrypted over a network.
    /// </summary>
    public AuthConfiguration? FallbackUser { private get; init; }

    /// <summary>The trusted CAs, or null to use the system trust store.</summary>
    public X509Certificate2Collection? Ca { get; private init; }

    /// <summary>The name of the CA bundle in error messages.</summary>
    public string CaName { get; private init; } = "ca_file";

    public SslStreamCertificateContext? Certificate { get; private init; }

    /// <summary>The name to verify the server certificate against, or null to use the URL's host.</summary>
    public string? ServerName { get; private init; }

    public bool InsecureSkipVerify { get; init; }

    /// <param name="path">The path of the file, or an empty value for no file. Paths in the file are relative to its directory.</param>
    /// <param name="files">Reads the file and the files that it references. The result is meaningless if errors were recorded.</param>
    public static HttpClientConfiguration Read(RawSetting path, SettingFileReader files)
    {
        var values = YamlFile.ReadPrometheusFile(path, Keys, files);
        var pem = new PemSettings(values.GetSection("tls_config"), files);
        var username = values["basic_auth.username"]?.Text ?? "";
        var password = values["basic_auth.password"]?.Text
            ?? (values["basic_auth.password_file"] is { } file ? ReadPassword(file, files) : null);
        (string Name, string Password)? user = values.Has("basic_auth") ? (username, password ?? "") : null;
        if (pem.IsSet("cert") || pem.IsSet("key"))
        {
            pem.RequireKeyPair();
        }

        var identity = pem.Read();
        return new HttpClientConfiguration
        {
            User = user,
            Ca = identity.Roots,
            Certificate = identity.CreateCertificateContext(),
            ServerName = values["tls_config.server_name"]?.Text,
            InsecureSkipVerify =
                ValueParsers.GoYamlSwitch.ParseOrDefault(values["tls_config.insecure_skip_verify"], defaultValue: false, files.Errors),
        };
    }

    /// <summary>Creates a configuration from those of etcd's TLS files that can be read. The system's root CAs are also trusted.</summary>
    public static HttpClientConfiguration FromEtcdTls(TlsConfiguration etcd, FileReader readFile)
    {
        var paths = new RawSettings();
        paths.Add("ca_file", new RawSetting(etcd.CaFile ?? "", new SettingOrigin("")));
        paths.Add("cert_file", new RawSetting(etcd.CertFile ?? "", new SettingOrigin("")));
        paths.Add("key_file", new RawSetting(etcd.KeyFile ?? "", new SettingOrigin("")));
        var client = new HttpClientConfiguration { InsecureSkipVerify = etcd.InsecureSkipVerify }
            .WithCertificates(paths, new SettingFileReader(readFile, new ConfigurationErrors()));
        using var systemStore = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        return client.Ca is null ? client : client with { Ca = [.. client.Ca, .. systemStore.Certificates] };
    }

    /// <summary>Returns a copy in which the etcdctl-style TLS and authentication flags override the current values.</summary>
    public HttpClientConfiguration WithFlags(IReadOnlyDictionary<string, IReadOnlyList<string>> flags, SettingFileReader files)
    {
        // Environment variables are ignored because the ETCDCTL_ variables hold credentials for etcd.
        var commandLine = CommandLineSettings.Read([.. TlsSettings.Group.All, .. AuthSettings.Group.All], flags, _ => null, files.Errors);
        var client = WithCertificates(commandLine.GetSection("tls"), files);
        var cert = GetIfSet(TlsSettings.CertFile);
        var key = GetIfSet(TlsSettings.KeyFile);
        if ((cert is null) != (key is null))
        {
            files.Errors.Add((cert ?? key)!.Origin, "--cert and --key must be set together");
        }

        var user = GetIfSet(AuthSettings.Username);
        var password = commandLine[AuthSettings.Password];
        if (user is not null && password is null)
        {
            files.Errors.Add(user, "no password is set for this user; use name:password or --password");
        }

        return client with
        {
            User = user is null || password is null ? User : (user.Text, password.Text),
            InsecureSkipVerify =
                ValueParsers.Switch.ParseOrDefault(commandLine[TlsSettings.InsecureSkipVerify], InsecureSkipVerify, files.Errors),
        };

        RawSetting? GetIfSet(Setting setting) => commandLine[setting] is { IsEmptyFlag: false } raw ? raw : null;
    }

    /// <summary>
    /// Returns a copy that uses <see cref="FallbackUser"/>, or null if there are no fallback credentials that may be sent to the URL.
    /// </summary>
    public HttpClientConfiguration? WithFallbackUser(Uri url) =>
        User is null && FallbackUser is { Password: { } password } && (url.Scheme == Uri.UriSchemeHttps || url.IsLoopback)
            ? this with { User = (FallbackUser.Username, password) }
            : null;

    private static string? ReadPassword(RawSetting path, SettingFileReader files)
    {
        // prometheus/common trims the content too.
        if (files.Read(path)?.Trim() is not { Length: > 0 } content)
        {
            return null;
        }

        var (password, error) = AuthConfiguration.ParsePasswordFile(content);
        files.Errors.Add(path, error);
        return password;
    }

    private HttpClientConfiguration WithCertificates(RawSettings paths, SettingFileReader files)
    {
        var identity = new PemSettings(paths, files).Read();
        var name = identity.Roots is null ? CaName : paths["ca_file"]!.Text;
        return this with { Ca = identity.Roots ?? Ca, CaName = name, Certificate = identity.CreateCertificateContext() ?? Certificate };
    }
}
