using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Configuration;

/// <summary>Tests the parsing and validation of the web configuration file.</summary>
public sealed class WebConfigFileTests : IDisposable
{
    private const string Hash = "$2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a"; // The crypt(3) hash of "secret".

    private readonly TestCertificates _certificates = new();

    public WebConfigFileTests()
    {
        _certificates.Sign("server").Certificate.Dispose();
    }

    private string Path => System.IO.Path.Combine(_certificates.DirectoryPath, "web.yml");

    [Theory]
    [InlineData("")]
    [InlineData("# nothing\r\n")]
    [InlineData("{}")]
    [InlineData("tls_server_config:\nbasic_auth_users:\nhttp_server_config:\n")]
    [InlineData("tls_server_config: { cert_file: '', key_file: \"\", cipher_suites: [] }")]
    public void Empty_file_enables_neither_TLS_nor_authentication(string text)
    {
        var (file, errors) = Read(text);

        errors.Should().BeEmpty();
        (file.Tls, file.Users.Count, file.Headers.Count).Should().Be((null, 0, 0));
    }

    [Fact]
    public void Zero_filled_file_is_rejected_instead_of_disabling_authentication() =>
        Read(new string('\0', 50)).Errors.Should().ContainSingle().Which.Should().Contain(Path).And.Contain("NUL characters");

    /// <summary>Uses the example from the exporter-toolkit documentation, which is commonly copied for node_exporter.</summary>
    [Theory]
    [InlineData("\n", false, "\"")]
    [InlineData("\r\n", true, "")]
    [InlineData("\r\n", false, "'")]
    public void Node_exporter_example_is_read_with_any_line_endings_and_quoting(string lineEnd, bool withByteOrderMark, string quote)
    {
        var text = $"""
            tls_server_config:
              cert_file: {quote}server.pem{quote}
              key_file: {quote}server-key.pem{quote}

            basic_auth_users:
              alice: {quote}{Hash}{quote}
              {quote}bob{quote}: {Hash}

            """.ReplaceLineEndings(lineEnd);
        File.WriteAllText(Path, text, new UTF8Encoding(withByteOrderMark));

        var (file, errors) = Read(RegularFile.ReadAllText(Path));

        errors.Should().BeEmpty();
        file.Tls!.Certificate.TargetCertificate.Subject.Should().Be("CN=server");
        file.Tls.Protocols.Should().Be(SslProtocols.Tls12 | SslProtocols.Tls13);
        file.Http2.Should().BeTrue();
        file.Users.Should().Equal(new Dictionary<string, string> { ["alice"] = Hash, ["bob"] = Hash });
    }

    [Fact]
    public void Every_supported_key_is_read()
    {
        var (file, errors) = Read("""
            tls_server_config:
              cert_file: server.pem
              key_file: server-key.pem
              client_auth_type: RequireAndVerifyClientCert
              client_ca_file: ca.pem
              client_allowed_sans: [prometheus.example.com]
              min_version: TLS13
              max_version: TLS13
              cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]
              prefer_server_cipher_suites: false
            http_server_config:
              http2: no
              headers:
                X-Frame-Options: deny
                Strict-Transport-Security: max-age=31536000
                Content-Security-Policy: ""
            """);

        errors.Should().BeEmpty();
        file.Tls!.ClientAuthentication.Should().Be(ClientAuthentication.RequireAndVerify);
        file.Tls.ClientCa!.Single().Subject.Should().Be("CN=test CA");
        file.Tls.ClientAllowedNames.Should().Equal("prometheus.example.com");
        file.Tls.Protocols.Should().Be(SslProtocols.Tls13);
        file.Tls.CipherSuites.Should().Equal(TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256);
        file.Http2.Should().BeFalse();
        file.Headers.Should().HaveCount(2).And.Contain("X-Frame-Options", "deny");
    }

    [Fact]
    public void Inline_certificate_and_key_are_accepted()
    {
        var (file, errors) =
            Read($"tls_server_config:\n  cert: |\n    {ReadIndented("server.pem")}\n  key: |\n    {ReadIndented("server-key.pem")}\n");

        errors.Should().BeEmpty();
        file.Tls!.Certificate.TargetCertificate.HasPrivateKey.Should().BeTrue();

        string ReadIndented(string name) =>
            File.ReadAllText(System.IO.Path.Combine(_certificates.DirectoryPath, name)).ReplaceLineEndings("\n    ");
    }

    [Fact]
    public void All_errors_are_reported_with_line_and_key_and_without_passwords()
    {
        var (_, errors) = Read("""
            tls_server_config:
              cert_file: missing.pem
              key_file: server-key.pem
              client_auth_type: Always
              min_version: TLS10
              cipher_suites: [TLS_RSA_WITH_RC4_128_SHA]
              curve_preferences: [X25519]
              certfile: x
            http_server_config:
              headers: { X-Frame-Options: never, Server: x }
            basic_auth_users:
              alice: hunter2
              bob: $$2y$$05$$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a
            rate_limit: { interval: 1s }
            """);

        errors.Should().BeEquivalentTo(
            $"{Path}:2: tls_server_config.cert_file \"missing.pem\": no such file (resolved to {_certificates.DirectoryPath}/missing.pem)",
            $"{Path}:4: tls_server_config.client_auth_type \"Always\": expected one of NoClientCert, RequestClientCert, "
                + "RequireAnyClientCert, RequireClientCert, VerifyClientCertIfGiven, RequireAndVerifyClientCert",
            $"{Path}:5: tls_server_config.min_version \"TLS10\": expected one of TLS12, TLS13",
            errors.Single(error => error.Contains("cipher_suites[0] \"TLS_RSA_WITH_RC4_128_SHA\": expected one of TLS_AES_128_GCM")),
            $"{Path}:7: tls_server_config.curve_preferences: not supported by this exporter; remove it and set Groups in the "
                + "OpenSSL configuration instead",
            $"{Path}:8: tls_server_config.certfile: unknown key; did you mean \"cert_file\"?",
            $"{Path}:10: http_server_config.headers.X-Frame-Options \"never\": expected deny or sameorigin",
            errors.Single(error => error.Contains("headers.Server: unknown key; expected one of Content-Security-Policy, ")),
            $"{Path}:12: basic_auth_users.alice: expected a bcrypt hash such as $2y$10$...; generate one with "
                + "htpasswd -nBC 10 \"\"",
            $"{Path}:13: basic_auth_users.bob: invalid bcrypt hash; replace each $$ with $ (only Compose files need $$)",
            $"{Path}:14: rate_limit: not supported by this exporter; remove it");
    }

    [Theory]
    [InlineData("cert_file: server.pem", "tls_server_config.key_file: is missing; both a certificate and its key are required")]
    [InlineData("client_auth_type: RequireAnyClientCert", "tls_server_config.cert_file: is missing")]
    [InlineData("cert_file: server.pem, key_file: other-key.pem", "the private key does not match the certificate in ")]
    [InlineData("cert_file: server.pem, key_file: server-key.pem, client_ca_file: ca.pem", "client certificates are not requested")]
    [InlineData("cert_file: server.pem, key_file: server-key.pem, client_allowed_sans: [a]", "set client_auth_type to Require")]
    [InlineData("cert_file: server.pem, key_file: server-key.pem, min_version: TLS13, max_version: TLS12",
        "must not be higher than max_version")]
    [InlineData("cert_file: server.pem, cert: x, key_file: server-key.pem", "set cert or cert_file, not both")]
    public void Incomplete_or_inconsistent_TLS_settings_are_rejected(string tls, string expectedError)
    {
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        File.WriteAllText(System.IO.Path.Combine(_certificates.DirectoryPath, "other-key.pem"), other.ExportPkcs8PrivateKeyPem());

        Read($"tls_server_config: {{ {tls} }}").Errors.Should().Contain(error => error.Contains(expectedError));
    }

    /// <summary>
    /// This matches exporter-toolkit (web/tls_config.go: IsEnabled). The warning tells operators that traffic is unencrypted.
    /// </summary>
    [Theory]
    [InlineData("min_version: TLS12")]
    [InlineData("cert_file: '', cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256], prefer_server_cipher_suites: true")]
    [InlineData("curve_preferences: [X25519], client_allowed_sans: [a]")]
    public void Tls_settings_without_a_certificate_leave_TLS_disabled_with_a_warning(string tls)
    {
        var errors = new ConfigurationErrors();
        var file = Read($"tls_server_config: {{ {tls} }}", errors);

        errors.Errors.Should().BeEmpty();
        file.Tls.Should().BeNull();
        errors.Warnings.Should().ContainSingle().Which.Should().EndWith(
            "has no effect because TLS is disabled; set cert_file and key_file to enable it");
    }

    [Fact]
    public void Invalid_file_fails_startup_but_does_not_block_a_reload()
    {
        var text = "tls_config: {}";
        var loader = new ConfigurationLoader(new Flags { { "--web.config.file", "/web.yml" } }, _ => null, (_, _) => text);

        loader.Load().Errors.Should().ContainSingle().Which.ToString().Should().StartWith("/web.yml:1: tls_config: unknown key");
        loader.Reload().Errors.Should().BeEmpty();
    }

    public void Dispose() => _certificates.Dispose();

    private (WebConfigFile File, List<string> Errors) Read(string text)
    {
        var errors = new ConfigurationErrors();
        var file = Read(text, errors);
        return (file, [.. errors.Errors.Select(error => error.ToString())]);
    }

    private WebConfigFile Read(string text, ConfigurationErrors errors) => WebConfigFile.Read(
        new RawSetting(Path, new SettingOrigin("--web.config.file")),
        new SettingFileReader((path, encoding) => path == Path ? text : RegularFile.ReadAllText(path, encoding), errors));
}
