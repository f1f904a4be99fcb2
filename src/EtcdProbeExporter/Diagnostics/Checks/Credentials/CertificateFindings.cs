using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Checks.Credentials;

/// <summary>
/// Reports certificates that expire soon, using the alerts' thresholds for the remaining time and the remaining fraction of the lifetime.
/// </summary>
internal static class CertificateFindings
{
    public static readonly Cause CertificateExpiring =
        new("client", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.Certificate)
        {
            RequiredEvidence = "The member's server certificate or its CA expires soon, or has expired.",
            StepTemplate = "Renew the server certificate of {endpoint}, or its CA if the CA is expiring, as the runbook describes for "
                + "your platform. etcd needs a restart only for a new CA.",
        };

    public static readonly Cause PeerCertificateExpiring =
        new("peer", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.PeerCertificate)
        {
            RequiredEvidence = "The member's peer certificate or its CA expires soon, or has expired.",
            StepTemplate = "Renew the peer certificate of member {member}, or its CA if the CA is expiring, as the runbook describes for "
                + "your platform. etcd needs a restart only for a new CA.",
        };

    public static readonly Cause ClientCertificateExpiring =
        new("exporter", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.ClientCertificate)
        {
            RequiredEvidence = "The exporter's client certificate expires soon, or has expired.",
            StepTemplate = "Renew the exporter's client certificate for cluster {cluster}. The exporter reloads the files automatically.",
        };

    public static readonly Cause CredentialsUnusable =
        new("credentials", AlertCatalog.CertificateExpiringTicket, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "The exporter's credential files have changed and cannot be loaded.",
            StepTemplate = "Correct the exporter's credential files: the CA, certificate and key must match. The exporter reloads them "
                + "automatically.",
        };

    public static IEnumerable<Finding> Evaluate(EndpointSnapshot probes, ClusterState state, Thresholds thresholds) =>
        probes is { ServerCertificate: null, PeerPortCertificate: null, ClientCertificate: null }
            ? []
            : GetCertificates(probes, DisplayFormat.FormatEndpoint(probes, state.View))
                .SelectMany(certificate => CheckExpiry(certificate, probes.Address.Label, state.Probes.TakenAtUtc, thresholds));

    // This is not a fault yet. The previously loaded credentials work until etcd stops accepting them.
    public static IEnumerable<Finding> CheckCredentials(ClusterState state) => state.CredentialErrors.Select(error => Finding.Create(
        CredentialsUnusable, null, "the credential files are unusable, so the previously loaded credentials remain in use", error));

    private static IEnumerable<(Cause Cause, string Description, DateTimeOffset? NotBefore, DateTimeOffset NotAfter)> GetCertificates(
        EndpointSnapshot probes, string endpointName)
    {
        foreach (var (cause, description, certificate) in new[]
        {
            (CertificateExpiring, $"the certificate of {endpointName}", probes.ServerCertificate),
            (PeerCertificateExpiring, $"the peer certificate of {endpointName}", probes.PeerPortCertificate),
        })
        {
            if (certificate is null)
            {
                continue;
            }

            var names = certificate.Subject.Length > 0 ? $" ({certificate.Subject}, issued by {certificate.Issuer})" : "";
            yield return (cause, description + names, certificate.NotBefore, certificate.NotAfter);

            if (certificate.ChainNotAfter < certificate.NotAfter)
            {
                yield return (cause, $"a CA certificate in the chain of {description}", null, certificate.ChainNotAfter);
            }
        }

        if (probes.ClientCertificate is { } clientCertificate)
        {
            yield return (ClientCertificateExpiring, $"the exporter's client certificate for {endpointName}",
                clientCertificate.NotBefore, clientCertificate.NotAfter);
        }
    }

    private static IEnumerable<Finding> CheckExpiry(
        (Cause Cause, string Description, DateTimeOffset? NotBefore, DateTimeOffset NotAfter) certificate, string endpoint,
        DateTimeOffset now, Thresholds thresholds)
    {
        var remaining = certificate.NotAfter - now;
        var text =
            $"{certificate.Description} {(remaining <= TimeSpan.Zero ? "expired" : "expires")} at {DisplayFormat.FormatTimestampToMinute(certificate.NotAfter)}";
        var expiry = new CertificateExpiry(
            certificate.Cause.Name, IsCa: certificate.NotBefore is null, certificate.NotAfter, HasExpired: remaining <= TimeSpan.Zero);
        if (HasReached("EtcdCertificateExpiring.page"))
        {
            var page = AlertCatalog.CertificateExpiringPage;
            yield return Finding.Create(certificate.Cause, endpoint, text) with { Alert = page, Level = page.Severity, Expiry = expiry };
        }
        else if (HasReached("EtcdCertificateExpiring.ticket"))
        {
            yield return Finding.Create(certificate.Cause, endpoint, text) with { Expiry = expiry };
        }

        bool HasReached(string key) => remaining.TotalSeconds < thresholds[key]
            && (certificate.NotBefore is not { } start || remaining / (certificate.NotAfter - start) < thresholds[$"{key}_share"]);
    }
}
