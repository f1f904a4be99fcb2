using EtcdProbeExporter.Diagnostics.Tracking;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>
/// Estimates how long a write takes under each possible leader. The leader writes its WAL while its followers do, and commits once a
/// quorum has (etcd server/etcdserver/raft.go). The member that serves the client must then have written and applied the entry too.
/// </summary>
/// <param name="Disks">The disk of each running voter. There are at least <paramref name="QuorumSize"/>.</param>
internal sealed record WriteEstimate(IReadOnlyDictionary<MemberWindow, WriteEstimate.Disk> Disks, int QuorumSize)
{
    /// <summary>Returns the estimate, or null if too few voters run, or one that may be running has no figure.</summary>
    public static WriteEstimate? Create(ClusterWindow window, Func<MemberWindow, Disk?> measureDisk)
    {
        var disks = new Dictionary<MemberWindow, Disk>();
        foreach (var voter in window.State.View.Voters ?? [])
        {
            var member = window.FindMember(voter.Member.Id);
            var isOutOfService = member is null || !window.IsRunning(member);
            if (voter.IsKnown && isOutOfService && !voter.ParticipatesInQuorum(hasLeader: true))
            {
                continue;
            }

            if (member is null || measureDisk(member) is not { } disk)
            {
                return null;
            }

            disks[member] = disk;
        }

        return window.State.View.QuorumSize is { } quorum && disks.Count >= quorum ? new WriteEstimate(disks, quorum) : null;
    }

    public TimeSpan GetCommitTime(MemberWindow leader)
    {
        var acknowledgments = Disks.Keys.Except([leader]).Select(follower => GetRoundTrip(leader, follower) + Disks[follower].Fsync);
        return acknowledgments.Order().Take(QuorumSize - 1).Append(Disks[leader].Delay).Max();
    }

    /// <summary>Returns the time that a client of the member waits. A busy member first finishes the fsync that it has begun.</summary>
    public TimeSpan GetClientTime(MemberWindow member, MemberWindow leader) =>
        GetCommitTime(leader) + GetRoundTrip(leader, member) + Disks[member].Delay;

    private static TimeSpan GetRoundTrip(MemberWindow from, MemberWindow to) =>
        from.Metrics.PeerRoundTrips.FirstOrDefault(peer => peer.PeerId == to.Endpoint.LastMemberId)?.Latency.Mean ?? TimeSpan.Zero;

    /// <param name="Fsync">The latency of a WAL fsync, which is all that a follower's acknowledgment waits for.</param>
    /// <param name="Delay">The same, or the latency of one fsync of the backend if that is longer.</param>
    public sealed record Disk(TimeSpan Fsync, TimeSpan Delay);
}
