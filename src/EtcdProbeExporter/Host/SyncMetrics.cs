using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Samples the WAL fsync durations of the voting members while writes are slow for a reason that could be a disk, and for a short time
/// afterward.
/// </summary>
internal sealed class SyncMetrics(ClusterContext cluster)
{
    private static readonly TimeSpan MostOften = TimeSpan.FromSeconds(2);

    private TimeSpan _slowAt = TimeSpan.MinValue / 2;
    private TimeSpan _askedAt = TimeSpan.MinValue / 2;
    private volatile bool _isAsking;
    private volatile QuickDisks? _newest;

    /// <summary>The latest result, or null if writes are not slow or a member could not be sampled.</summary>
    public QuickDisks? Newest => _newest;

    /// <summary>
    /// Returns the members to sample now. Returns null if no sample is due, or if a member that writes may depend on cannot be sampled.
    /// </summary>
    /// <param name="round">The cluster state, including its findings.</param>
    public IReadOnlyList<EndpointAddress>? Due(Round round)
    {
        var (now, every) = (cluster.Time.Now(), cluster.Probe.Interval.AtLeast(MostOften));
        _slowAt = round.Findings.Any(finding => MayBeDisk(finding, round)) ? now : _slowAt;
        if (now - _slowAt > every * 10 || VotersOf(round) is not { } voters)
        {
            _newest = null;
            return null;
        }

        if (_isAsking || now - _askedAt < every)
        {
            return null;
        }

        (_isAsking, _askedAt) = (true, now);
        return voters;
    }

    public async Task AskAsync(IReadOnlyList<EndpointAddress> voters, CancellationToken cancellationToken)
    {
        var readings = new Dictionary<string, MemberReading>(StringComparer.Ordinal);
        try
        {
            foreach (var voter in voters)
            {
                if (await MetricLines.AskAsync(cluster, voter, cancellationToken) is ({ } reading, _))
                {
                    readings[voter.Label] = reading;
                }
            }

            _newest = readings.Count == voters.Count ? QuickDisks.After(_newest, readings, cluster.Time.Now()) : null;
        }
        finally
        {
            _isAsking = false;
        }
    }

    private static bool MayBeDisk(Finding finding, Round round) =>
        finding.Cause is { } cause && (cause.Verb == Verb.Relieve || cause.Name == EndpointCauses.SlowPeers.Name)
            && round.Endpoint(finding.Endpoint)?.Probes.IsWaySlow == false;

    /// <summary>
    /// Returns the leader and the responsive voting members. Returns null unless every voting member is probed directly and at least two
    /// qualify, because a single member has no peers to wait for.
    /// </summary>
    private static List<EndpointAddress>? VotersOf(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Probes.Kind == EndpointKind.Member)
            && voters.Where(v => v.Answers || v.Member.Id == round.View.Leader?.MemberId).ToList() is { Count: > 1 } asked
            ? [.. asked.Select(v => v.Endpoint!.Probes.Address)]
            : null;
}
