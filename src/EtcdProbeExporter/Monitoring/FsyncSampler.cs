using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Samples the WAL fsync durations of the voting members while writes are slow for a reason that could be a disk, and for a short time
/// afterward.
/// </summary>
internal sealed class FsyncSampler(ClusterContext cluster)
{
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(2);

    private Instant? _lastSlowAt;
    private Instant? _lastFetchAt;
    private volatile bool _isSampling;
    private volatile HealthyFsyncWindow? _latest;

    /// <summary>The latest result, or null if writes are not slow or a member could not be sampled.</summary>
    public HealthyFsyncWindow? Latest => _latest;

    /// <summary>
    /// Returns the members to sample now. Returns null if no sample is due, or if a member that writes may depend on cannot be sampled.
    /// </summary>
    /// <param name="isSlowDiskSuspected">Whether writes are currently slow for a reason that could be a disk.</param>
    public IReadOnlyList<EndpointAddress>? GetDueMembers(ClusterState state, bool isSlowDiskSuspected)
    {
        var (now, interval) = (cluster.Time.Now(), cluster.Probe.Interval.AtLeast(MinInterval));
        _lastSlowAt = isSlowDiskSuspected ? now : _lastSlowAt;
        if (_lastSlowAt is not { } lastSlowAt || now - lastSlowAt > interval * 10 || GetVotersToSample(state) is not { } voters)
        {
            _latest = null;
            return null;
        }

        if (_isSampling || (_lastFetchAt is { } lastFetchAt && now - lastFetchAt < interval))
        {
            return null;
        }

        (_isSampling, _lastFetchAt) = (true, now);
        return voters;
    }

    public async Task SampleAsync(IReadOnlyList<EndpointAddress> voters, CancellationToken cancellationToken)
    {
        var samples = new Dictionary<string, MemberMetricsSample>(StringComparer.Ordinal);
        try
        {
            foreach (var voter in voters)
            {
                if (await MetricLineReader.FetchSampleAsync(cluster, voter, cancellationToken) is ({ } sample, _))
                {
                    samples[voter.Label] = sample;
                }
            }

            _latest = samples.Count == voters.Count ? HealthyFsyncWindow.Update(_latest, samples, cluster.Time.Now()) : null;
        }
        finally
        {
            _isSampling = false;
        }
    }

    /// <summary>
    /// Returns the leader and the responsive voting members. Returns null unless every voting member is probed directly and at least two
    /// qualify, because a single member has no peers to wait for.
    /// </summary>
    private static List<EndpointAddress>? GetVotersToSample(ClusterState state) =>
        state.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Probes.Kind == EndpointKind.Member)
            && voters.Where(v => v.IsResponding || v.Member.Id == state.View.Leader?.MemberId).ToList() is { Count: > 1 } selected
            ? [.. selected.Select(v => v.Endpoint!.Probes.Address)]
            : null;
}
