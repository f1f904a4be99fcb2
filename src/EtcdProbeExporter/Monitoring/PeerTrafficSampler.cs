using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// While any endpoint is unresponsive, samples a responsive member's metrics to see whether it still receives traffic from its peers.
/// </summary>
internal sealed class PeerTrafficSampler(ClusterContext cluster)
{
    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(2);

    private Instant? _lastFetchAt;
    private Instant? _turnAt; // The reserved turn. It outlives a recovery, so that a flapping member holds at most one.
    private volatile PeerTrafficSamples? _latest;

    /// <summary>The latest samples, or null if the fetch failed or all endpoints are responsive.</summary>
    public PeerTrafficSamples? Latest => _latest;

    /// <summary>
    /// Returns the member to sample now, preferably the leader. Returns null if no sample is due or no member can provide one.
    /// </summary>
    public EndpointSnapshot? GetDueMember(ClusterState state)
    {
        if (!state.Endpoints.Any(e => e.Traits.HasNoResponse))
        {
            _latest = null;
            return null;
        }

        var now = cluster.Time.Now();
        var hasRecentFetch = _lastFetchAt is { } lastFetchAt && now - lastFetchAt < SampleInterval;
        var due = hasRecentFetch ? null : state.Endpoints.Select(e => e.Probes)
            .Where(probes => probes is { Status: not null, Kind: EndpointKind.Member }).MaxBy(probes => probes.Status!.ClaimsLeadership);
        if (due is null || now < (_turnAt ??= cluster.Limits.PeerTrafficFetches.Reserve(now)))
        {
            return null;
        }

        (_lastFetchAt, _turnAt) = (now, null);
        return due;
    }

    public async Task SampleAsync(EndpointSnapshot member, CancellationToken cancellationToken)
    {
        var (reporterId, leader) = (member.Status!.MemberId, member.Status.Leader);
        var (sample, _) = await MetricLineReader.FetchSampleAsync(cluster, member.Address, cancellationToken);
        var previous = _latest is { Samples: [.., var last] } existing && last.MemberId == reporterId ? existing : PeerTrafficSamples.None;
        _latest = sample is null
            ? null : previous.Add(new PeerTrafficSample(sample.RequestedAt, reporterId, leader, sample.ReceivedFromPeers));
    }
}
