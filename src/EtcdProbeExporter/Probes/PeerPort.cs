using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Fetches the certificate that a member presents on its peer port. Its expiry breaks the cluster, but clients never see it. The probe
/// performs only a TLS handshake, and normally only once an hour, because etcd logs a rejected connection if it requires peer certificates.
/// </summary>
internal sealed class PeerPort(KnownMember member, ClusterContext cluster)
{
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);
    private static readonly TimeSpan Shortest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan UntilMemberIsKnown = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private volatile ShownCertificate? _certificate;

    /// <summary>The latest certificate, or null if none has been fetched or peers do not use TLS.</summary>
    public ShownCertificate? Certificate => _certificate;

    /// <summary>Fetches the certificate. Returns the delay until the next check.</summary>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        if (member.Server.Kind != EndpointKind.Member || member.List.List?.FirstOrDefault(m => m.Id == member.LastId) is not { } itself)
        {
            return UntilMemberIsKnown;
        }

        if (Secured(itself.PeerUrls) is not { } address)
        {
            _certificate = null;
            return Longest;
        }

        if (await HandshakeAsync(address, cluster, cancellationToken) is not { } shown)
        {
            return _certificate is null ? Shortest : AfterFailure; // The expiry of the known certificate still applies.
        }

        _certificate = shown;
        return NextLook(shown.NotAfter - cluster.Time.GetUtcNow());
    }

    /// <summary>
    /// Returns the delay until the next check. A certificate that is valid for only an hour is renewed within minutes, and its replacement
    /// must be seen before the old expiry triggers an alert.
    /// </summary>
    internal static TimeSpan NextLook(TimeSpan left) => (left / 10).AtLeast(Shortest).AtMost(Longest);

    private static Uri? Secured(IEnumerable<string> urls) => urls
        .Select(url => Uri.TryCreate(url, UriKind.Absolute, out var address) ? address : null)
        .FirstOrDefault(address => address?.Scheme == Uri.UriSchemeHttps);

    /// <summary>Returns the certificate that the server presents, or null if it presents none or is unreachable.</summary>
    public static async Task<ShownCertificate?> HandshakeAsync(Uri address, ClusterContext cluster, CancellationToken cancellationToken)
    {
        ShownCertificate? shown = null;
        var patience = cluster.Probe.Timeout.AtMost(Patience);
        var dialer = new Dialer(address, cluster.Credentials.Tls, patience, cluster.Time, attempt => shown = attempt.Certificate)
        {
            Lookup = cluster.Lookup,
        };
        try
        {
            await using var connection = (await dialer.DialAsync(cancellationToken)).Stream;
        }
        catch (ConnectionEndedException)
        {
            // Peers may use a different CA than clients, so the certificate is reported even if validation failed.
        }

        return shown;
    }
}
