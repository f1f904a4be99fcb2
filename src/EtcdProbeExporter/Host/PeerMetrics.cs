using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Host;

/// <summary>
/// While any endpoint is unresponsive, samples a responsive member's metrics to see whether it still receives traffic from its peers.
/// </summary>
internal sealed class PeerMetrics(ClusterContext cluster)
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(2);

    private TimeSpan _askedAt = TimeSpan.MinValue / 2;
    private volatile PeerSight? _newest;

    /// <summary>The latest samples, or null if the fetch failed or all endpoints are responsive.</summary>
    public PeerSight? Newest => _newest;

    /// <summary>
    /// Returns the member to sample now, preferably the leader. Returns null if no sample is due or no member can provide one.
    /// </summary>
    public EndpointSnapshot? Due(Round round)
    {
        if (!round.Endpoints.Any(e => e.Traits.IsSilent))
        {
            _newest = null;
            return null;
        }

        var now = cluster.Time.Now();
        var due = now - _askedAt < Every ? null : round.Endpoints.Select(e => e.Probes)
            .Where(probes => probes is { Status: not null, Kind: EndpointKind.Member }).MaxBy(probes => probes.Status!.ClaimsLeadership);
        _askedAt = due is null ? _askedAt : now;
        return due;
    }

    public async Task AskAsync(EndpointSnapshot member, CancellationToken cancellationToken)
    {
        var (by, leader) = (member.Status!.MemberId, member.Status.Leader);
        var (reading, _) = await MetricLines.AskAsync(cluster, member.Address, cancellationToken);
        var before = _newest is { Readings: [.., var last] } known && last.By == by ? known : PeerSight.None;
        _newest = reading is null ? null : before.After(new PeerReading(reading.At, by, leader, reading.ReceivedFromPeers));
    }
}
