using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// The steps of opening a connection, in order. A numeric address has no <see cref="Dns"/>, plain text no <see cref="Tls"/>.
/// </summary>
internal enum ConnectPhase
{
    Dns,
    Connect,
    Tls,
}

/// <summary>
/// One attempt to open a connection: how long each phase that happened took, which phase failed, and the certificate that the peer
/// showed. Phases that did not happen are null, never zero.
/// </summary>
internal sealed record ConnectAttempt(
    TimeSpan? Dns,
    TimeSpan? Connect,
    TimeSpan? Tls,
    ConnectPhase? FailedPhase,
    ShownCertificate? Certificate);

/// <summary>When a certificate that a peer shows, or we do, is valid, and which end comes first of those that it was verified by.</summary>
internal sealed record ShownCertificate(DateTimeOffset NotBefore, DateTimeOffset NotAfter, DateTimeOffset ChainNotAfter)
{
    /// <summary>Whose it is, as it says.</summary>
    public string Subject { get; init; } = "";

    /// <summary>Who signed it.</summary>
    public string Issuer { get; init; } = "";

    public static ShownCertificate Of(X509Certificate2 certificate, X509Chain? chain)
    {
        var ends = chain?.ChainElements.Select(element => element.Certificate.NotAfter.ToUniversalTime()) ?? [];
        var end = certificate.NotAfter.ToUniversalTime();
        return new ShownCertificate(certificate.NotBefore.ToUniversalTime(), end, ends.Append(end).Min())
        {
            Subject = PeerText.Clean(certificate.Subject, PeerText.LongestName),
            Issuer = PeerText.Clean(certificate.Issuer, PeerText.LongestName),
        };
    }
}
