using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Common.Certificates;

/// <summary>The trusted certificates of a CA file, with the same trust semantics as Go's crypto/x509.</summary>
/// <param name="certificates">The trusted certificates, or null to use the system trust store.</param>
internal sealed class TrustAnchors(X509Certificate2Collection? certificates)
{
    /// <summary>Creates a policy that builds chains to these certificates.</summary>
    public X509ChainPolicy CreateChainPolicy()
    {
        var policy = new X509ChainPolicy
        {
            // Go does not check revocation lists, and probes and scrapes must not depend on a third-party server.
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        if (certificates is not null)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(certificates);
            policy.ExtraStore.AddRange(certificates); // Intermediate CAs in the file may be needed to build the peer's chain.
        }

        return policy;
    }

    /// <summary>
    /// Returns whether a chain reaches a trusted certificate and has no error other than being partial. Go treats every certificate in the
    /// CA file as a trust anchor, even an intermediate CA or the peer's own certificate (crypto/x509 verify.go: a chain ends at any
    /// certificate in the pool). .NET accepts only self-signed anchors and reports other chains as partial.
    /// </summary>
    public bool IsAnchored(X509Chain? chain) =>
        chain is not null
        && chain.ChainStatus.All(s => s.Status == X509ChainStatusFlags.PartialChain)
        && chain.ChainElements.Any(e => Contains(e.Certificate));

    /// <summary>Returns whether the CA file contains exactly this certificate.</summary>
    public bool Contains(X509Certificate2 certificate) =>
        certificates is not null && certificates.Any(anchor => anchor.RawDataMemory.Span.SequenceEqual(certificate.RawDataMemory.Span));
}
