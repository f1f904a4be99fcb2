using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Fetches the certificate that a member presents on its peer port. Its expiry breaks the cluster, but clients never see it. The probe
/// performs only a TLS handshake, and normally only once an hour, because etcd logs a rejected connection if it requires peer certificates.
/// </summary>
internal sealed class PeerCertificateProbe(EndpointContext endpoint) : IOptionalProbe
{
    private static readonly TimeSpan MaxInterval = TimeSpan.FromHours(1);
    private static readonly TimeSpan MinInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MinExpiredInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan UnknownMemberRetryInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxHandshakeTimeout = TimeSpan.FromSeconds(2);

    private volatile PeerCertificateResult? _latest; // Null if none has been fetched or peers do not verify certificates.
    private ClusterMember? _self; // Kept while the member is down, because it cannot rejoin with an expired certificate.

    public void AddLoops(LoopGroup loops) =>
        loops.AddRecurring(endpoint.CreateErrorBoundary(ExporterComponent.Connection, "peer port check"), CheckAsync);

    public object? GetResult() => _latest;

    public Task RunOnceAsync(CancellationToken cancellationToken) => CheckAsync(cancellationToken);

    /// <summary>Fetches the certificate. Returns the delay until the next check.</summary>
    public async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        if (endpoint.Member.MemberList.Members is { } members)
        {
            _self = members.FirstOrDefault(m => m.Id == endpoint.Member.LastId);
        }

        if (endpoint.Kind != EndpointKind.Member || _self is not { } self)
        {
            return UnknownMemberRetryInterval;
        }

        if (FindHttpsUrl(self.PeerUrls) is not { } address)
        {
            _latest = null;
            return MaxInterval;
        }

        if (await FetchCertificateAsync(address, endpoint.Cluster, cancellationToken) is not { } certificate)
        {
            // The expiry of the known certificate still applies.
            return _latest?.Certificate is { } known ? GetNextCheckDelay(known, endpoint.Cluster).AtMost(RetryInterval) : MinInterval;
        }

        // etcd reuses its generated certificates after they expire and never verifies them, so their dates are irrelevant (etcd
        // client/pkg/transport/listener.go: SelfCert, ClientConfig).
        if (certificate.IsPeerAutoTls)
        {
            _latest = null;
            return MaxInterval;
        }

        _latest = new PeerCertificateResult(certificate);
        return GetNextCheckDelay(certificate, endpoint.Cluster);
    }

    /// <summary>
    /// Returns the delay until the next check. A certificate that is close enough to page is checked every minute, so that its renewal
    /// prevents or ends the page. An expired certificate is checked at the probe interval, because an operator is waiting to see the
    /// renewal.
    /// </summary>
    internal static TimeSpan GetNextCheckDelay(CertificateValidity certificate, ClusterContext cluster)
    {
        var timeToExpiry = certificate.ChainNotAfter - cluster.Time.GetUtcNow();
        var timeToPage = timeToExpiry - GetPagingPeriod(certificate, cluster.Configuration.Rules.CertificatePage);
        var usualDelay = (timeToExpiry / 10).AtMost(timeToPage).AtLeast(MinInterval).AtMost(MaxInterval);
        var expiredDelay = cluster.Probe.Interval.AtLeast(MinExpiredInterval);
        return usualDelay.AtMost(timeToExpiry.AtLeast(expiredDelay));
    }

    /// <summary>Returns how long before the expiry EtcdCertificateExpiring pages. The lifetime of a CA is not known.</summary>
    private static TimeSpan GetPagingPeriod(CertificateValidity certificate, CertificatePageThreshold threshold)
    {
        if (certificate.ChainNotAfter < certificate.NotAfter)
        {
            return threshold.Remaining;
        }

        var lifetime = certificate.NotAfter - certificate.NotBefore;
        return threshold.Remaining.AtMost(lifetime * threshold.LifetimeShare);
    }

    public static TimeSpan GetHandshakeTimeout(ClusterContext cluster) => cluster.Probe.Timeout.AtMost(MaxHandshakeTimeout);

    public static Uri? FindHttpsUrl(IEnumerable<string> urls) => urls
        .Select(url => Uri.TryCreate(url, UriKind.Absolute, out var address) ? address : null)
        .FirstOrDefault(address => address?.Scheme == Uri.UriSchemeHttps);

    /// <summary>Returns the certificate that the server presents, or null if it presents none or is unreachable.</summary>
    public static async Task<CertificateValidity?> FetchCertificateAsync(
        Uri address, ClusterContext cluster, CancellationToken cancellationToken)
    {
        CertificateValidity? certificate = null;
        var timeout = GetHandshakeTimeout(cluster);
        var dialer = new Dialer(address, cluster.Credentials.Tls, timeout, cluster.Time, attempt => certificate = attempt.Certificate)
        {
            Resolver = cluster.Resolver,
        };
        try
        {
            await using var connection = (await dialer.DialAsync(cancellationToken)).Stream;
        }
        catch (ConnectionEndedException)
        {
            // Peers may use a different CA than clients, so the certificate is reported even if validation failed.
        }

        return certificate;
    }
}

/// <summary>The certificate that a member presents on its peer port.</summary>
internal sealed record PeerCertificateResult(CertificateValidity Certificate);
