using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Probing;

/// <summary>Estimates how much of a put's latency is spent in the network: to the member, the leader and a quorum, and back.</summary>
internal static class NetworkBaseline
{
    /// <summary>A disk with this mean latency noticeably delays reads. etcd recommends a p99 below it.</summary>
    private static readonly TimeSpan SlowDiskLatency = TimeSpan.FromMilliseconds(10);

    /// <summary>A member normally serves its metrics in about 10 ms.</summary>
    private static readonly TimeSpan SlowResponseTime = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Returns the latency of the fastest recent linearizable read, which takes the same path as a put and writes nothing. A read does wait
    /// for a running backend commit (etcd server/storage/backend/batch_tx.go locks the read transaction) and for CPU. If a member's metrics
    /// show such delays, the result is therefore limited to the round-trip times, which need no disk. They are not used otherwise, because
    /// etcd smooths the peer RTT starting from zero, so it is too low for about a minute after a start.
    /// </summary>
    /// <param name="clientRoundTrip">The round-trip time between the exporter and the member, or null if it is unknown.</param>
    public static TimeSpan Estimate(TimeSpan fastestRead, TimeSpan? clientRoundTrip, MemberMetricsStore members)
    {
        // The first test spares most puts the rest.
        if (clientRoundTrip is not { } client || fastestRead - client < SlowDiskLatency)
        {
            return fastestRead;
        }

        var summaries = members.Summaries.ToList();
        if (!summaries.Exists(DelaysReads))
        {
            return fastestRead;
        }

        var peer = summaries.Max(member => member.UsualPeerRoundTrip) ?? TimeSpan.Zero;
        return fastestRead.AtMost(client + (2 * peer));
    }

    private static bool DelaysReads(MemberMetricsSummary member) => member.BackendCommit?.Mean >= SlowDiskLatency
        || member.WalFsync?.Mean >= SlowDiskLatency || member.ResponseTime >= SlowResponseTime;
}
