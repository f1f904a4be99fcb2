using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>
/// As in etcdctl, every certificate in the CA file is a trust anchor. Vault and corporate PKIs distribute the issuing CA instead of the
/// root.
/// </summary>
public sealed class TrustedCertificatesTests
{
    private const string ServerAuth = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuth = "1.3.6.1.5.5.7.3.2";

    [Theory]
    [InlineData("root", null)]
    [InlineData("issuing", null)]
    [InlineData("server", null)]
    [InlineData("other", "server certificate signed by unknown authority: CN=server (issuer CN=issuing* does not chain to a CA in ca.crt*")]
    public async Task Any_certificate_in_the_chain_can_be_a_trust_anchor(string trusted, string? error)
    {
        using var root = Sign("root", null);
        using var issuing = Sign("issuing", root);
        using var server = Sign("server", issuing);
        using var other = Sign("other", null);
        var ca = new[] { root, issuing, server, other }.Single(c => c.Subject == $"CN={trusted}");
        var (credentials, loadError) = TlsCredentials.Create(new TlsMaterial { Ca = new PemFile("ca.crt", ca.ExportCertificatePem()) });
        loadError.Should().BeNull();

        var handshakeError = await HandshakeAsync(credentials!, SslStreamCertificateContext.Create(server, [issuing], offline: true));

        (handshakeError ?? "no error").Should().Match(error ?? "no error");
    }

    [Theory]
    [InlineData(true, "127.0.0.1", 0, ServerAuth, "no error")]
    [InlineData(false, "127.0.0.1", 0, ServerAuth, "*unknown authority* does not chain to a CA in ca.crt")]
    [InlineData(true, "127.0.0.2", 0, ServerAuth, "*is valid for 127.0.0.2, not 127.0.0.1")]
    [InlineData(true, "127.0.0.1", -2, ServerAuth, "*has expired or is not yet valid*")]
    [InlineData(true, "127.0.0.1", 2, ServerAuth, "*has expired or is not yet valid*")]
    [InlineData(true, "127.0.0.1", 0, ClientAuth, "*lacks the serverAuth*")]
    public async Task Auto_tls_certificate_is_trusted_only_if_it_is_in_the_CA_file_and_valid(
        bool isInFile, string address, int shiftDays, string usage, string expected)
    {
        using var sibling = CreateAutoTls("127.0.0.1", 0, ServerAuth);
        using var server = CreateAutoTls(address, shiftDays, usage);
        var pem = sibling.ExportCertificatePem() + "\n" + (isInFile ? server.ExportCertificatePem() : "");
        var (credentials, _) = TlsCredentials.Create(new TlsMaterial { Ca = new PemFile("ca.crt", pem) });

        var error = await HandshakeAsync(credentials!, SslStreamCertificateContext.Create(server, [], offline: true));

        (error ?? "no error").Should().Match(expected);
    }

    [Fact]
    public void Key_with_a_different_algorithm_is_reported_as_a_mismatch()
    {
        using var certificate = Sign("own", null);
        using var rsa = RSA.Create(2048);

        var (_, error) = TlsCredentials.Create(new TlsMaterial
        {
            Certificate = new PemFile("tls.crt", certificate.ExportCertificatePem()),
            Key = new PemFile("tls.key", rsa.ExportPkcs8PrivateKeyPem()),
        });

        error.Should().Be("tls.key: the private key does not match the certificate in tls.crt (different key type)");
    }

    /// <summary>Creates a certificate like those of etcd's --auto-tls: self-signed, not a CA, and always with the same subject.</summary>
    private static X509Certificate2 CreateAutoTls(string address, int shiftDays, string usage)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("O=etcd", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(address));
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], false));
        var middle = DateTimeOffset.UtcNow.AddDays(shiftDays);
        using var signed = request.CreateSelfSigned(middle.AddDays(-1), middle.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(signed.Export(X509ContentType.Pkcs12), null, X509KeyStorageFlags.Exportable);
    }

    private static X509Certificate2 Sign(string name, X509Certificate2? issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(name != "server", false, 0, true));
        var now = DateTimeOffset.UtcNow;
        if (issuer is null)
        {
            return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        }

        using var withoutKey = request.Create(issuer, now.AddHours(-1), issuer.NotAfter, RandomNumberGenerator.GetBytes(8));
        using var signed = withoutKey.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(signed.Export(X509ContentType.Pkcs12), null, X509KeyStorageFlags.Exportable);
    }

    /// <summary>Returns the reason why the client rejected the server, or null if the handshake succeeded.</summary>
    private static async Task<string?> HandshakeAsync(TlsCredentials credentials, SslStreamCertificateContext server)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var accepted = await listener.AcceptTcpClientAsync();
        await using var serverStream = new SslStream(accepted.GetStream());
        await using var clientStream = new SslStream(client.GetStream());
        var serverHandshake = serverStream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions
        {
            ServerCertificateContext = server,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
        });
        try
        {
            await clientStream.AuthenticateAsClientAsync(credentials.CreateClientOptions("127.0.0.1"));
            await serverHandshake;
            return null;
        }
        catch (AuthenticationException e)
        {
            return (e.InnerException ?? e).Message;
        }
    }
}
