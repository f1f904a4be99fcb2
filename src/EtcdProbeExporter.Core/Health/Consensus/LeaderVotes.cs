using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Counts which leader the voting members report. Samples are not simultaneous, so they are not votes in one election: a sample taken
/// before a rival's claim may report a leader that has since been deposed. In one observed case, a hung leader's vote for itself and a
/// follower's old sample formed a quorum, and the real leader was reported as stale.
/// <para>A sample is therefore ignored if a member other than the leader it reports claims leadership at the same or a higher term, and
/// that claim was first seen after the sample was requested.</para>
/// </summary>
internal static class LeaderVotes
{
    /// <param name="voterSamples">The latest sample of each voting member.</param>
    /// <param name="requiredVotes">The number of members that must report the same leader.</param>
    /// <param name="claimedSince">See <see cref="ClusterViewContext.ClaimedSince"/>.</param>
    /// <returns>The leader and the highest term among the samples that report it, or null if no leader has enough votes.</returns>
    public static (ulong Leader, ulong Term)? FindLeader(
        IReadOnlyList<StatusSample> voterSamples, int requiredVotes, IReadOnlyDictionary<ulong, Instant> claimedSince)
    {
        var votes = GetLargestVoteGroup(voterSamples, claimedSince);
        return votes is not null && votes.Count() >= requiredVotes ? (votes.Key, votes.Max(s => s.Status.Term)) : null;
    }

    /// <summary>
    /// Returns the number of votes for the most reported leader. The parameters are the same as for <see cref="FindLeader"/>.
    /// </summary>
    public static int GetMaxVoteCount(IReadOnlyList<StatusSample> voterSamples, IReadOnlyDictionary<ulong, Instant> claimedSince) =>
        GetLargestVoteGroup(voterSamples, claimedSince)?.Count() ?? 0;

    private static IGrouping<ulong, StatusSample>? GetLargestVoteGroup(
        IReadOnlyList<StatusSample> voterSamples, IReadOnlyDictionary<ulong, Instant> claimedSince)
    {
        var claims = voterSamples.Where(s => s.Status.ClaimsLeadership).ToList();
        return voterSamples.Where(s => s.Status.HasLeader && claims.TrueForAll(c => !Supersedes(c, s, claimedSince)))
            .GroupBy(s => s.Status.Leader)
            .MaxBy(g => g.Count());
    }

    private static bool Supersedes(StatusSample claim, StatusSample vote, IReadOnlyDictionary<ulong, Instant> claimedSince)
    {
        var rival = claim.Status;
        var since = claimedSince.TryGetValue(rival.MemberId, out var first) ? first : claim.SentAt;
        return rival.MemberId != vote.Status.Leader && rival.Term >= vote.Status.Term && vote.SentAt < since;
    }
}
