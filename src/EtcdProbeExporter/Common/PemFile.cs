using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Common;

/// <summary>One PEM file as it was read. Its text may hold a secret: it is never printed.</summary>
internal sealed record PemFile(string Path, string Text)
{
    public override string ToString() => Path;
}

/// <param name="Roots">Null: those of the system.</param>
/// <param name="Certificate">With its key; null: none is shown.</param>
/// <param name="Chain">What leads from it to a root.</param>
internal sealed record PemIdentity(X509Certificate2Collection? Roots, X509Certificate2? Certificate, X509Certificate2Collection? Chain)
{
    /// <summary>What is shown in a handshake; null: nothing.</summary>
    public SslStreamCertificateContext? Context() =>
        Certificate is null ? null : SslStreamCertificateContext.Create(Certificate, Chain, offline: true);
}

/// <summary>
/// Reads PEM as strictly as a renewal needs it: .NET's own reader skips a block that is cut off, so that half a bundle would be taken for a
/// whole one, and an empty file for "trust no authority". Objections are sentences that name the file.
/// </summary>
internal static class PemText
{
    private const string Begin = "-----BEGIN CERTIFICATE-----";
    private const string Ed25519 = "1.3.101.112"; // RFC 8410 section 3

    /// <summary>
    /// Whom a client trusts and who it is, by its files, or all that is wrong with them. What is judged before a start, at it and at each
    /// renewal is judged here.
    /// </summary>
    /// <param name="ca">Null: the system's roots are trusted.</param>
    /// <param name="certificate">Null: the client shows none.</param>
    public static (PemIdentity Identity, IReadOnlyList<(PemFile File, string Text)> Objections) Identity(
        PemFile? ca, PemFile? certificate, PemFile? key)
    {
        var objections = new List<(PemFile, string)>();
        var roots = ca is null ? null : Good(ca, Certificates(ca));
        var chain = certificate is null ? null : Good(certificate, Certificates(certificate));
        var pair = chain is null || key is null ? null : Good(key, KeyPair(certificate!, key));
        return (new PemIdentity(roots, pair, chain), objections);

        T? Good<T>(PemFile file, (T? Value, string? Objection) read)
        {
            if (read.Objection is { } objection)
            {
                objections.Add((file, objection));
            }

            return read.Value;
        }
    }

    /// <summary>All certificates of a file, in order; at least one.</summary>
    public static (X509Certificate2Collection? Certificates, string? Objection) Certificates(PemFile file)
    {
        var found = new X509Certificate2Collection();
        try
        {
            found.ImportFromPem(file.Text);
        }
        catch (CryptographicException e)
        {
            return (null, $"{file.Path}: cannot parse a certificate: {e.Message}");
        }

        var announced = file.Text.AsSpan().Count(Begin);
        return announced switch
        {
            0 => (null, $"{file.Path}: no PEM certificate found"),
            _ when found.Count < announced =>
                (null, $"{file.Path}: the file is truncated or corrupt; parsed {found.Count} of {announced} certificates"),
            _ => (found, null),
        };
    }

    /// <summary>The first certificate of a file together with its private key.</summary>
    public static (X509Certificate2? Pair, string? Objection) KeyPair(PemFile certificate, PemFile key)
    {
        if (key.Text.Contains("ENCRYPTED", StringComparison.Ordinal))
        {
            // Go's tls.LoadX509KeyPair, which etcdctl uses, takes no encrypted key either.
            return (
                null,
                $"{key.Path}: encrypted private keys are not supported; decrypt the key with openssl pkey "
                    + "and make it readable only by the exporter");
        }

        try
        {
            return (X509Certificate2.CreateFromPem(certificate.Text, key.Text), null);
        }
        catch (ArgumentException)
        {
            return (null, $"{key.Path}: the private key does not match the certificate in {certificate.Path}");
        }
        catch (CryptographicException e)
        {
            return (null, $"{key.Path}: {KeyObjection(certificate, key, e)}");
        }
    }

    private static string KeyObjection(PemFile certificate, PemFile key, CryptographicException e)
    {
        if (!key.Text.Contains("PRIVATE KEY-----", StringComparison.Ordinal))
        {
            return "no PEM private key found";
        }

        var (all, _) = Certificates(certificate);
        var algorithm = all is [var first, ..] ? first.PublicKey.Oid.Value : null;
        return algorithm == Ed25519
            ? "Ed25519 keys are not supported by .NET; use ECDSA P-256 or RSA"
            : IsKey(key.Text) ? $"the private key does not match the certificate in {certificate.Path} (different key type)"
            : $"the private key is invalid or truncated: {e.Message}";
    }

    /// <summary>It can be read by itself.</summary>
    private static bool IsKey(string text)
    {
        using var rsa = RSA.Create();
        using var ecdsa = ECDsa.Create();
        return Reads(rsa) || Reads(ecdsa);

        bool Reads(AsymmetricAlgorithm algorithm)
        {
            try
            {
                algorithm.ImportFromPem(text);
                return true;
            }
            catch (Exception e) when (e is CryptographicException or ArgumentException)
            {
                return false;
            }
        }
    }
}

/// <summary>The certificates of a CA file, and whom they vouch for: the same as for programs in Go.</summary>
/// <param name="certificates">Null: those of the system.</param>
internal sealed class TrustAnchors(X509Certificate2Collection? certificates)
{
    /// <summary>How a chain is built from them.</summary>
    public X509ChainPolicy ChainPolicy()
    {
        var policy = new X509ChainPolicy
        {
            // Go checks no revocation lists, and neither a probe nor a scrape must depend on a third server.
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        if (certificates is not null)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(certificates);
            policy.ExtraStore.AddRange(certificates); // what is no root of its own is still one of those that lead to the peer's
        }

        return policy;
    }

    /// <summary>
    /// Go takes each certificate of the CA file for an anchor, be it an intermediate CA or the peer's own (crypto/x509 verify.go: a chain
    /// ends at any certificate of the pool); .NET only those that are signed by themselves, and calls a chain to another one partial.
    /// </summary>
    public bool End(X509Chain? chain) =>
        chain is not null && certificates is not null
        && chain.ChainStatus.All(s => s.Status == X509ChainStatusFlags.PartialChain)
        && chain.ChainElements.Any(e => certificates.Any(a => a.RawDataMemory.Span.SequenceEqual(e.Certificate.RawDataMemory.Span)));
}
