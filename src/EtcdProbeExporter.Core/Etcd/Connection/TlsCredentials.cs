using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common.Certificates;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// The client's TLS configuration: trusted CAs, the client certificate and the expected server name. Instances are immutable and shared
/// between connections. Changed files produce a new instance.
/// </summary>
internal sealed class TlsCredentials(TlsMaterial material, PemIdentity identity)
{
    private const string ClientAuthOid = "1.3.6.1.5.5.7.3.2"; // RFC 5280 section 4.2.1.12
    private const string AnyUsageOid = "2.5.29.37.0";

    private readonly TrustAnchors _anchors = new(identity.Roots);
    private readonly SslStreamCertificateContext? _context = identity.CreateCertificateContext();

    /// <summary>The client certificate, or null if none is configured.</summary>
    public CertificateValidity? Certificate { get; } = identity.Certificate is { } clientCertificate
        ? CertificateValidity.FromCertificate(clientCertificate, chain: null) : null;

    /// <summary>The CN of the client certificate, which etcd uses as the user name. Null if no certificate is configured.</summary>
    public string? CommonName { get; } = identity.Certificate?.GetNameInfo(X509NameType.SimpleName, forIssuer: false);

    /// <summary>The files and settings that these credentials were created from.</summary>
    public TlsMaterial Material => material;

    /// <summary>Creates credentials from PEM text, or returns an error. The error names the file but never includes its contents.</summary>
    public static (TlsCredentials? Credentials, string? Error) Create(TlsMaterial material)
    {
        var (identity, errors) = PemParser.ParseIdentity(material.Ca, material.Certificate, material.Key);
        return errors.Count > 0
            ? (null, string.Join("; ", errors.Select(error => error.Text)))
            : (new TlsCredentials(material, identity), null);
    }

    /// <summary>
    /// Explains why a server likely rejected the client. The server itself gives no reason, or reports only a bad certificate.
    /// </summary>
    public (string Reason, ConnectionProblem Problem) ExplainRejection(DateTimeOffset now)
    {
        if (identity.Certificate is not { } clientCertificate)
        {
            return (
                "no client certificate is configured; set --cert and --key, or cert_file and key_file",
                ConnectionProblem.NoClientCertificate);
        }

        var notBefore = clientCertificate.NotBefore.ToUniversalTime();
        var notAfter = clientCertificate.NotAfter.ToUniversalTime();
        if (notBefore > now || notAfter < now)
        {
            return (
                $"the client certificate {material.Certificate} has expired or is not yet valid; its validity period is {notBefore:yyyy-MM-dd HH:mm} to {notAfter:yyyy-MM-dd HH:mm} UTC",
                ConnectionProblem.ClientCertificateExpired);
        }

        var usage = clientCertificate.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault();
        if (usage is not null && !usage.EnhancedKeyUsages.Cast<Oid>().Any(use => use.Value is ClientAuthOid or AnyUsageOid))
        {
            return (
                $"the client certificate {material.Certificate} lacks the clientAuth extended key usage",
                ConnectionProblem.ClientCertificateRejected);
        }

        return ($"the server likely rejected the client certificate {material.Certificate}", ConnectionProblem.ClientCertificateRejected);
    }

    /// <summary>
    /// Creates the options for one handshake. ALPN offers only h2, so that a port without HTTP/2 is detected during the handshake.
    /// </summary>
    public SslClientAuthenticationOptions CreateClientOptions(string host)
    {
        var name = material.ServerName ?? host;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = name,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13, // etcd supports nothing older than TLS 1.2.
            ClientCertificateContext = _context,
            CertificateChainPolicy = _anchors.CreateChainPolicy(),
        };
        if (material.InsecureSkipVerify)
        {
#pragma warning disable CA5359 // The user requested this with --insecure-skip-tls-verify, as in etcdctl.
            options.RemoteCertificateValidationCallback = static (_, _, _, _) => true;
#pragma warning restore CA5359
        }
        else
        {
            options.RemoteCertificateValidationCallback = new ServerCertificateValidator(name, material.Ca?.Path, _anchors).Validate;
        }

        return options;
    }
}

/// <summary>
/// The file contents and settings from which TLS credentials are created. Value equality lets callers skip re-creating unchanged
/// credentials. <see cref="Certificate"/> and <see cref="Key"/> are either both set or both null.
/// </summary>
internal sealed record TlsMaterial
{
    /// <summary>The CA file, or null to use the system trust store.</summary>
    public PemFile? Ca { get; init; }

    public PemFile? Certificate { get; init; }

    public PemFile? Key { get; init; }

    /// <summary>The name to expect instead of the endpoint's host.</summary>
    public string? ServerName { get; init; }

    public bool InsecureSkipVerify { get; init; }
}
