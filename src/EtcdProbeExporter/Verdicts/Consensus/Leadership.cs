using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Counts which leader the voting members report. Samples are not simultaneous, so they are not votes in one election: a sample taken
/// before a rival's claim may report a leader that has since been deposed. In one observed case, a hung leader's vote for itself and a
/// follower's old sample formed a quorum, and the real leader was reported as stale.
/// <para>A sample is therefore ignored if a member other than the leader it reports claims leadership at the same or a higher term, and
/// that claim was first seen after the sample was requested.</para>
/// </summary>
internal static class LeaderVotes
{
    /// <param name="voting">The latest sample of each voting member.</param>
    /// <param name="needed">The number of members that must report the same leader.</param>
    /// <param name="claimedSince">See <see cref="ViewContext.ClaimedSince"/>.</param>
    /// <returns>The leader and the highest term among the samples that report it, or null if no leader has enough votes.</returns>
    public static (ulong Leader, ulong Term)? Count(
        IReadOnlyList<MemberSample> voting, int needed, IReadOnlyDictionary<ulong, TimeSpan> claimedSince)
    {
        var named = MostNamed(voting, claimedSince);
        return named?.Count() >= needed ? (named.Key, named.Max(s => s.Status.Term)) : null;
    }

    /// <summary>Returns the number of votes for the most reported leader. The parameters are the same as for <see cref="Count"/>.</summary>
    public static int Most(IReadOnlyList<MemberSample> voting, IReadOnlyDictionary<ulong, TimeSpan> claimedSince) =>
        MostNamed(voting, claimedSince)?.Count() ?? 0;

    private static IGrouping<ulong, MemberSample>? MostNamed(
        IReadOnlyList<MemberSample> voting, IReadOnlyDictionary<ulong, TimeSpan> claimedSince)
    {
        var claims = voting.Where(s => s.Status.ClaimsLeadership).ToList();
        return voting.Where(s => s.Status.HasLeader && claims.TrueForAll(c => !Outdates(c, s, claimedSince)))
            .GroupBy(s => s.Status.Leader)
            .MaxBy(g => g.Count());
    }

    private static bool Outdates(MemberSample claim, MemberSample vote, IReadOnlyDictionary<ulong, TimeSpan> claimedSince)
    {
        var rival = claim.Status;
        var since = claimedSince.TryGetValue(rival.MemberId, out var first) ? first : claim.Sent;
        return rival.MemberId != vote.Status.Leader && rival.Term >= vote.Status.Term && vote.Sent < since;
    }
}

/// <summary>Tracks what a single cluster view cannot show: the previous leader, term increases, and time without a leader.</summary>
internal sealed class LeadershipLedger
{
    private readonly Dictionary<string, (ulong MemberId, ulong Term)> _terms = new(StringComparer.Ordinal);
    private ulong? _maxTerm;
    private TimeSpan? _previous;

    /// <summary>The most recent leader that a quorum agreed on and when it was first seen, or null if there has been none.</summary>
    public (LeaderClaim Leader, DateTimeOffset Since)? Reign { get; private set; }

    /// <summary>The leader before <see cref="Reign"/>, or null if there was none.</summary>
    public LeaderClaim? Predecessor { get; private set; }

    /// <summary>Processes the next cluster view and returns the changes since the previous one.</summary>
    public LeadershipChanges Observe(ClusterView view, TimeSpan now, DateTimeOffset at = default)
    {
        var leaderChanged = false;
        if (view.Leader is { } leader && leader.MemberId != Reign?.Leader.MemberId) // Re-election after a gap is not a change.
        {
            (leaderChanged, Predecessor, Reign) = (Reign is not null, Reign?.Leader, (leader, at));
        }
        var termRose = view.MaxTerm > _maxTerm;
        _maxTerm = view.MaxTerm is { } term && (_maxTerm is not { } known || term > known) ? term : _maxTerm;

        // Time counts as leaderless only while members respond, because a lack of responses says nothing about the leader.
        var leaderless = view.HasLeader == false && view.Members.Count > 0 && _previous is { } last ? now - last : TimeSpan.Zero;
        _previous = now;
        return new LeadershipChanges(leaderChanged, termRose, leaderless, [.. view.Members.Where(TermRose).Select(s => s.Endpoint)]);
    }

    /// <summary>Forgets all leaders and terms. Call this after the cluster is restored or replaced, because its terms start over.</summary>
    public void Restart()
    {
        _terms.Clear();
        (Reign, Predecessor, _maxTerm) = (null, null, null);
    }

    private bool TermRose(MemberSample sample)
    {
        var (member, term) = (sample.Status.MemberId, sample.Status.Term);
        var rose = _terms.TryGetValue(sample.Endpoint, out var known) && known.MemberId == member && term > known.Term;
        _terms[sample.Endpoint] = (member, term);
        return rose;
    }
}

/// <summary>
/// The leadership changes between two evaluations. <paramref name="TermRoseOn"/> lists the endpoints whose member reports a higher term
/// than before.
/// </summary>
internal sealed record LeadershipChanges(bool LeaderChanged, bool TermRose, TimeSpan Leaderless, IReadOnlyList<string> TermRoseOn)
{
    public static readonly LeadershipChanges None = new(false, false, TimeSpan.Zero, []);
}
