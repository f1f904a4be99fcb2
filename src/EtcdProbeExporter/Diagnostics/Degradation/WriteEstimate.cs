namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// Estimates how long a write takes under each possible leader. The leader writes its WAL while its followers do, and commits once a
/// quorum has (etcd server/etcdserver/raft.go). The member that serves the client must then have written and applied the entry too.
/// </summary>
/// <param name="DiskDelays">The disk latency of each running voter. There are at least <paramref name="QuorumSize"/>.</param>
internal sealed record WriteEstimate(IReadOnlyDictionary<MemberWindow, TimeSpan> DiskDelays, int QuorumSize)
{
    /// <summary>Returns the estimate, or null if too few voters run, or one that may be running has no figure.</summary>
    public static WriteEstimate? Create(ClusterWindow window, Func<MemberWindow, TimeSpan?> measureDisk)
    {
        var delays = new Dictionary<MemberWindow, TimeSpan>();
        foreach (var voter in window.State.View.Voters ?? [])
        {
            var member = window.FindMember(voter.Member.Id);
            if (voter.IsKnown && (member is null || !window.IsRunning(member)))
            {
                continue;
            }

            if (member is null || measureDisk(member) is not { } delay)
            {
                return null;
            }

            delays[member] = delay;
        }

        return window.State.View.QuorumSize is { } quorum && delays.Count >= quorum ? new WriteEstimate(delays, quorum) : null;
    }

    public TimeSpan GetCommitTime(MemberWindow leader)
    {
        var acknowledgments = DiskDelays.Where(voter => voter.Key != leader).Select(voter => GetRoundTrip(leader, voter.Key) + voter.Value);
        return acknowledgments.Order().Take(QuorumSize - 1).Append(DiskDelays[leader]).Max();
    }

    /// <summary>Returns the time that a client of the member waits. A busy member first finishes the fsync that it has begun.</summary>
    public TimeSpan GetClientTime(MemberWindow member, MemberWindow leader) =>
        GetCommitTime(leader) + GetRoundTrip(leader, member) + DiskDelays.GetValueOrDefault(member);

    private static TimeSpan GetRoundTrip(MemberWindow from, MemberWindow to) =>
        from.Metrics.PeerRoundTrips.FirstOrDefault(peer => peer.PeerId == to.Endpoint.LastMemberId)?.Latency.Mean ?? TimeSpan.Zero;
}
