using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Probing.Results;

/// <summary>Estimates how much of a put's latency is spent in the network: to the member, the leader and a quorum, and back.</summary>
internal static class NetworkBaseline
{
    /// <summary>
    /// Returns the latency of the fastest recent linearizable read, which takes the same path as a put and writes nothing. The members'
    /// round-trip times correct it in both directions. The read may predate the current leader, which can be farther away. It also waits
    /// for a running backend commit (etcd server/storage/backend/batch_tx.go locks the read transaction) and for CPU.
    /// </summary>
    /// <param name="clientRoundTrip">The round-trip time between the exporter and the member, or null if it is unknown.</param>
    /// <param name="status">The member's latest status, or null if it is unknown.</param>
    /// <param name="memberList">The cluster's members, or null if they are unknown.</param>
    public static TimeSpan Estimate(
        TimeSpan fastestRead, TimeSpan? clientRoundTrip, MemberStatus? status, MemberMetricsStore members,
        IReadOnlyList<ClusterMember>? memberList)
    {
        if (clientRoundTrip is not { } client)
        {
            return fastestRead;
        }

        var summaries = members.Summaries.ToList();
        var baseline = fastestRead.AtLeast(client + GetPeerDelay(status, summaries));
        if (baseline - client < LatencyLimits.RecommendedFsync)
        {
            return baseline;
        }

        var peers = summaries.SelectMany(member => member.PeerRoundTrips).ToList();
        if (summaries.Exists(DelaysReads))
        {
            return baseline.AtMost(client + (2 * peers.Select(peer => peer.Usual).DefaultIfEmpty().Max()));
        }

        // The reads may be waiting for the disk of a voter without figures, so only measured round trips count as network delay.
        var hasUnseenVoter = memberList?.Any(voter => !voter.IsLearner && !summaries.Exists(seen => seen.MemberId == voter.Id)) == true;
        return hasUnseenVoter && peers.Count > 0
            ? baseline.AtMost(client + (2 * peers.Max(peer => peer.Usual.AtLeast(peer.Latency.Mean!.Value))))
            : baseline;
    }

    /// <summary>
    /// Returns the distance from the member to the leader, plus that from the leader to its nearest peer. A quorum is no closer than that.
    /// The result is zero if the distances are unknown.
    /// </summary>
    private static TimeSpan GetPeerDelay(MemberStatus? status, List<MemberMetricsSummary> members)
    {
        if (status is null || members.Find(member => member.MemberId == status.Leader)?.PeerRoundTrips is not { Count: > 0 } peers)
        {
            return TimeSpan.Zero;
        }

        var toLeader = peers.FirstOrDefault(peer => peer.PeerId == status.MemberId)?.GetDistance() ?? TimeSpan.Zero;
        return toLeader + peers.Min(peer => peer.GetDistance());
    }

    private static bool DelaysReads(MemberMetricsSummary member) => member.BackendCommit?.Mean >= LatencyLimits.RecommendedFsync
        || member.WalFsync?.Mean >= LatencyLimits.RecommendedFsync || member.ResponseTime >= LatencyLimits.ReadDelayingResponse;
}
