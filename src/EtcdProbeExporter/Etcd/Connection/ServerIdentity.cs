using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Validates a server certificate with the same rules as Go clients, and produces errors that identify the certificate. Unlike Go, .NET
/// falls back to the common name if the certificate has no subject alternative name.
/// </summary>
/// <param name="host">The host name or IP address that the certificate must match.</param>
/// <param name="caFile">The path of the CA file, or null if the system trust store is used.</param>
internal sealed class ServerIdentity(string host, string? caFile, TrustAnchors anchors)
{
    public const string NoAlternativeName = "the certificate has no subject alternative name; Go clients such as etcdctl also reject it";

    private const string SubjectAlternativeName = "2.5.29.17";

    private const int LongestName = 60; // The limit is low because one message contains several names.

    private const int MostNames = 3;

    /// <summary>
    /// Returns true, or throws <see cref="AuthenticationException"/> with the reason. The handshake preserves only the exception message.
    /// </summary>
    public bool Accept(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        var shown = certificate as X509Certificate2;
        errors = anchors.End(chain) ? errors & ~SslPolicyErrors.RemoteCertificateChainErrors : errors;
        if (errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateNameMismatch
            && shown is not null && !shown.Extensions.Any(e => e.Oid?.Value == SubjectAlternativeName))
        {
            // Go has rejected these certificates since 1.15: "relies on legacy Common Name field" (crypto/x509 verify.go).
            throw new CertificateRefusedException(NoAlternativeName, Obstacle.CertificateOfAnotherName);
        }

        return errors == SslPolicyErrors.None
            ? true
            : throw (shown is null
                ? new CertificateRefusedException("the server did not present a certificate", null)
                : Objection(shown, chain, errors));
    }

    private CertificateRefusedException Objection(X509Certificate2 shown, X509Chain? chain, SslPolicyErrors errors)
    {
        foreach (var element in chain?.ChainElements ?? Enumerable.Empty<X509ChainElement>())
        {
            if (element.ChainElementStatus.Any(s => s.Status.HasFlag(X509ChainStatusFlags.NotTimeValid)))
            {
                var certificate = element.Certificate;
                return new CertificateRefusedException(
                    $"certificate {Name(certificate.Subject)} (issuer {Name(certificate.Issuer)}) has expired or is not yet valid "
                        + $"(valid from {Moment(certificate.NotBefore)} to {Moment(certificate.NotAfter)})",
                    Obstacle.CertificateExpired);
            }
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors))
        {
            var statuses = chain?.ChainStatus.Select(s => s.Status).Distinct().ToList() ?? [];
            return new CertificateRefusedException(
                statuses.TrueForAll(s => s is X509ChainStatusFlags.PartialChain or X509ChainStatusFlags.UntrustedRoot)
                ? $"server certificate signed by unknown authority: {Name(shown.Subject)} (issuer {Name(shown.Issuer)}, "
                    + $"valid until {Moment(shown.NotAfter)}) does not chain to a CA in {caFile ?? "the system trust store"}. "
                    + "Set the CA with --cacert or ca_file"
                : $"server certificate {Name(shown.Subject)} (issuer {Name(shown.Issuer)}) is invalid: {string.Join(", ", statuses)}",
                Obstacle.CertificateUntrusted);
        }

        return new CertificateRefusedException(
            $"server certificate {Name(shown.Subject)} is valid for {Names(shown)}, not {host}", Obstacle.CertificateOfAnotherName);
    }

    private static string Names(X509Certificate2 shown)
    {
        var names = shown.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(e => e.EnumerateDnsNames().Concat(e.EnumerateIPAddresses().Select(ip => ip.ToString()))).ToList();
        var some = string.Join(", ", names.Take(MostNames).Select(n => PeerText.Clean(n, LongestName)));
        return names.Count == 0 ? "no host names" : names.Count > MostNames ? $"{some} and {names.Count - MostNames} more" : some;
    }

    private static string Name(string subject) => PeerText.Clean(subject, LongestName);

    private static string Moment(DateTime at) => at.ToUniversalTime().ToString("yyyy-MM-dd HH:mm 'UTC'");
}

/// <summary>Thrown when the exporter rejects the server certificate.</summary>
internal sealed class CertificateRefusedException(string why, Obstacle? obstacle) : AuthenticationException(why)
{
    public Obstacle? Obstacle { get; } = obstacle;
}
