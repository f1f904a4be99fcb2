using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// The certificate that the member behind an endpoint shows the other members. When it expires the cluster falls apart, and no client ever
/// meets it. It takes a TLS handshake and nothing more, once an hour: where peers must show a certificate of their own, etcd logs ours as
/// rejected.
/// </summary>
internal sealed class PeerPort(KnownMember member, ClusterContext cluster)
{
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);
    private static readonly TimeSpan Shortest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan UntilMemberIsKnown = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private volatile ShownCertificate? _certificate;

    /// <summary>What was shown last; null: nothing yet, or members speak plain text to each other.</summary>
    public ShownCertificate? Certificate => _certificate;

    /// <summary>Returns after how long another look is due.</summary>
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
            return _certificate is null ? Shortest : AfterFailure; // what was shown before has not changed its end
        }

        _certificate = shown;
        return NextLook(shown.NotAfter - cluster.Time.GetUtcNow());
    }

    /// <summary>One that lives for an hour is renewed within minutes: its successor must be seen before its own end is an alert.</summary>
    internal static TimeSpan NextLook(TimeSpan left) => (left / 10).AtLeast(Shortest).AtMost(Longest);

    private static Uri? Secured(IEnumerable<string> urls) => urls
        .Select(url => Uri.TryCreate(url, UriKind.Absolute, out var address) ? address : null)
        .FirstOrDefault(address => address?.Scheme == Uri.UriSchemeHttps);

    /// <summary>What is shown there; null: no certificate, or nobody answers.</summary>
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
            // Members may trust another CA than clients do: what was shown counts, whether it convinced us or not.
        }

        return shown;
    }
}
