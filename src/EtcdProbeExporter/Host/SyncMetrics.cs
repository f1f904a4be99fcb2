using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Host;

/// <summary>Asks all voters how long their syncs take, while writes are slow for a reason that may be a disk, and a little after.</summary>
internal sealed class SyncMetrics(ClusterContext cluster)
{
    private static readonly TimeSpan MostOften = TimeSpan.FromSeconds(2);

    private TimeSpan _slowAt = TimeSpan.MinValue / 2;
    private TimeSpan _askedAt = TimeSpan.MinValue / 2;
    private volatile bool _isAsking;
    private volatile QuickDisks? _newest;

    /// <summary>Null: nothing is slow, or not all could be asked.</summary>
    public QuickDisks? Newest => _newest;

    /// <summary>Who is to be asked now; null: nobody has to, or one of those that writes may wait for cannot.</summary>
    /// <param name="round">With its findings.</param>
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

    /// <summary>The leader and those that answer, where all voters are probed by their own addresses. One alone has no peers.</summary>
    private static List<EndpointAddress>? VotersOf(Round round) =>
        round.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Probes.Kind == EndpointKind.Member)
            && voters.Where(v => v.Answers || v.Member.Id == round.View.Leader?.MemberId).ToList() is { Count: > 1 } asked
            ? [.. asked.Select(v => v.Endpoint!.Probes.Address)]
            : null;
}
