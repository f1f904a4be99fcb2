using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace EtcdProbeExporter.Common.Certificates;

/// <summary>The path and content of a PEM file. The content may be a secret and is never printed.</summary>
internal sealed record PemFile(string Path, string Text)
{
    /// <summary>PEM blocks are ASCII (RFC 7468), but the comments between them can have any encoding. Latin-1 accepts every byte.</summary>
    public static Encoding Encoding => Encoding.Latin1;

    public override string ToString() => Path;
}

/// <summary>The trusted CAs and the local certificate for one side of a TLS connection.</summary>
/// <param name="Roots">The trusted CAs, or null to use the system trust store.</param>
/// <param name="Certificate">The certificate with its private key, or null if no certificate is presented.</param>
/// <param name="Chain">The certificates that link it to a root.</param>
internal sealed record PemIdentity(X509Certificate2Collection? Roots, X509Certificate2? Certificate, X509Certificate2Collection? Chain)
{
    /// <summary>Creates the certificate context for a handshake. Returns null if there is no certificate.</summary>
    public SslStreamCertificateContext? CreateCertificateContext() =>
        Certificate is null ? null : SslStreamCertificateContext.Create(Certificate, Chain, offline: true);
}
