using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Reports certificates that expire soon, using the alerts' thresholds for the remaining time and the remaining fraction of the lifetime.
/// </summary>
internal static class CertificateFindings
{
    private static readonly (double Seconds, double Share) Page = Limit("EtcdCertificateExpiring.page");
    private static readonly (double Seconds, double Share) Ticket = Limit("EtcdCertificateExpiring.ticket");

    public static IEnumerable<Finding> Of(EndpointSnapshot probes, Round round) =>
        probes is { PeerCertificate: null, PeerPortCertificate: null, ClientCertificate: null }
            ? []
            : Shown(probes, Wording.Who(probes, round.View))
                .SelectMany(shown => Expiring(shown, probes.Address.Label, round.Probes.TakenAt));

    private static IEnumerable<(Cause Cause, string Which, DateTimeOffset? Begin, DateTimeOffset End)> Shown(
        EndpointSnapshot probes, string who)
    {
        foreach (var (cause, which, shown) in new[]
        {
            (Conditions.CertificateEnds, $"the certificate of {who}", probes.PeerCertificate),
            (Conditions.PeerCertificateEnds, $"the peer certificate of {who}", probes.PeerPortCertificate),
        })
        {
            if (shown is not null)
            {
                var names = shown.Subject.Length > 0 ? $" ({shown.Subject}, issued by {shown.Issuer})" : "";
                yield return (cause, which + names, shown.NotBefore, shown.NotAfter);
            }

            if (shown?.ChainNotAfter < shown?.NotAfter)
            {
                yield return (cause, $"a CA certificate in the chain of {which}", null, shown.ChainNotAfter);
            }
        }

        if (probes.ClientCertificate is { } own)
        {
            yield return (Conditions.OwnCertificateEnds, $"the exporter's client certificate for {who}", own.NotBefore, own.NotAfter);
        }
    }

    private static IEnumerable<Finding> Expiring(
        (Cause Cause, string Which, DateTimeOffset? Begin, DateTimeOffset End) shown, string endpoint, DateTimeOffset now)
    {
        var left = shown.End - now;
        var text = $"{shown.Which} {(left <= TimeSpan.Zero ? "expired" : "expires")} at {Wording.OfMinute(shown.End)}";
        var expiry = new CertificateExpiry(shown.Cause.Name, IsCa: shown.Begin is null, shown.End, HasExpired: left <= TimeSpan.Zero);
        if (Reached(Page))
        {
            yield return Finding.Of(shown.Cause with { Alert = Alerts.CertificateExpiringPage }, endpoint, text) with { Expiry = expiry };
        }
        else if (Reached(Ticket))
        {
            yield return Finding.Of(shown.Cause, endpoint, text) with { Expiry = expiry };
        }

        bool Reached((double Seconds, double Share) limit) =>
            left.TotalSeconds < limit.Seconds && (shown.Begin is not { } begin || left / (shown.End - begin) < limit.Share);
    }

    private static (double, double) Limit(string key) => (RuleValues.Default.Of(key), RuleValues.Default.Of($"{key}_share"));
}
