using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>The validity period of a server or client certificate, and the earliest expiration in its chain.</summary>
internal sealed record CertificateValidity(DateTimeOffset NotBefore, DateTimeOffset NotAfter, DateTimeOffset ChainNotAfter)
{
    /// <summary>The sanitized subject name.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The sanitized issuer name.</summary>
    public string Issuer { get; init; } = "";

    public static CertificateValidity FromCertificate(X509Certificate2 certificate, X509Chain? chain)
    {
        var chainExpirations = chain?.ChainElements.Select(element => element.Certificate.NotAfter.ToUniversalTime()) ?? [];
        var notAfter = certificate.NotAfter.ToUniversalTime();
        return new CertificateValidity(certificate.NotBefore.ToUniversalTime(), notAfter, chainExpirations.Append(notAfter).Min())
        {
            Subject = UntrustedText.Sanitize(certificate.Subject, UntrustedText.MaxNameLength),
            Issuer = UntrustedText.Sanitize(certificate.Issuer, UntrustedText.MaxNameLength),
        };
    }
}
