using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// What a client needs for TLS: whom to trust, who it is, and which name to expect. Immutable, and shared by all connections that were
/// opened with it; renewed files make new credentials.
/// </summary>
internal sealed class TlsCredentials(TlsMaterial material, PemIdentity identity)
{
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2"; // RFC 5280 section 4.2.1.12
    private const string AnyUsage = "2.5.29.37.0";

    private readonly TrustAnchors _anchors = new(identity.Roots);
    private readonly SslStreamCertificateContext? _context = identity.Context();

    /// <summary>What we show; null: none is used.</summary>
    public ShownCertificate? Certificate { get; } = identity.Certificate is { } own ? ShownCertificate.Of(own, chain: null) : null;

    /// <summary>What they were made of.</summary>
    public TlsMaterial Material => material;

    /// <summary>Credentials from PEM texts, or why they cannot be used: a sentence that names the file, and never shows what is in
    /// it.</summary>
    public static (TlsCredentials? Credentials, string? Objection) Create(TlsMaterial material)
    {
        var (identity, objections) = PemText.Identity(material.Ca, material.Certificate, material.Key);
        return objections.Count > 0
            ? (null, string.Join("; ", objections.Select(objection => objection.Text)))
            : (new TlsCredentials(material, identity), null);
    }

    /// <summary>Why a server may refuse who we are, for people; it says nothing itself, or that a certificate is bad.</summary>
    public (string Why, Obstacle Obstacle) WhyRefused(DateTimeOffset now) => identity.Certificate is not { } own
        ? ("no client certificate is configured; set --cert and --key, or cert_file and key_file", Obstacle.NoClientCertificate)
        : own.NotBefore.ToUniversalTime() > now || own.NotAfter.ToUniversalTime() < now
            ? ($"the client certificate {material.Certificate} has expired or is not yet valid; its validity period is "
                + $"{own.NotBefore.ToUniversalTime():yyyy-MM-dd HH:mm} to "
                + $"{own.NotAfter.ToUniversalTime():yyyy-MM-dd HH:mm} UTC", Obstacle.ClientCertificateExpired)
        : own.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault() is { } usage
            && !usage.EnhancedKeyUsages.Cast<Oid>().Any(use => use.Value is ClientAuthentication or AnyUsage)
            ? ($"the client certificate {material.Certificate} lacks the clientAuth extended key usage",
                Obstacle.ClientCertificateRefused)
        : ($"the server likely rejected the client certificate {material.Certificate}", Obstacle.ClientCertificateRefused);

    /// <summary>Options for one handshake. ALPN offers only h2: etcd's port must answer gRPC or be named as something else.</summary>
    public SslClientAuthenticationOptions ToOptions(string host)
    {
        var name = material.ServerName ?? host;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = name,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13, // etcd serves nothing older than 1.2
            ClientCertificateContext = _context,
            CertificateChainPolicy = _anchors.ChainPolicy(),
        };
        if (material.InsecureSkipVerify)
        {
#pragma warning disable CA5359 // What --insecure-skip-tls-verify asks for, as in etcdctl.
            options.RemoteCertificateValidationCallback = static (_, _, _, _) => true;
#pragma warning restore CA5359
        }
        else
        {
            options.RemoteCertificateValidationCallback = new ServerIdentity(name, material.Ca?.Path, _anchors).Accept;
        }

        return options;
    }
}

/// <summary>
/// What TLS credentials are made of: files as they were read, and settings. Equal by content, so that what has not changed is not made
/// again. <see cref="Certificate"/> is set exactly when <see cref="Key"/> is.
/// </summary>
internal sealed record TlsMaterial
{
    /// <summary>Null: the system's roots are trusted.</summary>
    public PemFile? Ca { get; init; }

    public PemFile? Certificate { get; init; }

    public PemFile? Key { get; init; }

    /// <summary>The name to expect instead of the endpoint's host.</summary>
    public string? ServerName { get; init; }

    public bool InsecureSkipVerify { get; init; }
}
