using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Reports certificates that expire soon, using the alerts' thresholds for the remaining time and the remaining fraction of the lifetime.
/// </summary>
internal static class CertificateFindings
{
    public static IEnumerable<Finding> Evaluate(EndpointSnapshot probes, ClusterState state, Thresholds thresholds) =>
        probes is { ServerCertificate: null, PeerPortCertificate: null, ClientCertificate: null }
            ? []
            : GetCertificates(probes, DisplayFormat.FormatEndpoint(probes, state.View))
                .SelectMany(certificate => CheckExpiry(certificate, probes.Address.Label, state.Probes.TakenAtUtc, thresholds));

    private static IEnumerable<(Cause Cause, string Description, DateTimeOffset? NotBefore, DateTimeOffset NotAfter)> GetCertificates(
        EndpointSnapshot probes, string endpointName)
    {
        foreach (var (cause, description, certificate) in new[]
        {
            (LatentCauses.CertificateExpiring, $"the certificate of {endpointName}", probes.ServerCertificate),
            (LatentCauses.PeerCertificateExpiring, $"the peer certificate of {endpointName}", probes.PeerPortCertificate),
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
            yield return (LatentCauses.ClientCertificateExpiring, $"the exporter's client certificate for {endpointName}",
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
            yield return Finding.Create(certificate.Cause with { Alert = AlertCatalog.CertificateExpiringPage }, endpoint, text) with
            {
                Expiry = expiry,
            };
        }
        else if (HasReached("EtcdCertificateExpiring.ticket"))
        {
            yield return Finding.Create(certificate.Cause, endpoint, text) with { Expiry = expiry };
        }

        bool HasReached(string key) => remaining.TotalSeconds < thresholds[key]
            && (certificate.NotBefore is not { } start || remaining / (certificate.NotAfter - start) < thresholds[$"{key}_share"]);
    }
}
