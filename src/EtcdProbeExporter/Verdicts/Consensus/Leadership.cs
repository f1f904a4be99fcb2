using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Counts whom the voters name. Statuses are not taken at one instant, so they are not votes of one election: a status from before a
/// rival's claim may name a leader that has been deposed since (field: a hung leader's frozen word for itself and a follower's old status
/// made a quorum for it, and its successor was called stale). So a status names no leader when another member claims to lead at the same
/// visible term or a higher one, and that claim was first seen after the status was asked for. Pure.
/// </summary>
internal static class LeaderVotes
{
    /// <param name="voting">The newest sample of each member with a vote.</param>
    /// <param name="needed">How many must name the same one.</param>
    /// <param name="claimedSince">See <see cref="ViewContext.ClaimedSince"/>.</param>
    /// <returns>The one that is named, and the highest term that a sample shows that names it; null: none is.</returns>
    public static (ulong Leader, ulong Term)? Count(
        IReadOnlyList<MemberSample> voting, int needed, IReadOnlyDictionary<ulong, TimeSpan> claimedSince)
    {
        var named = MostNamed(voting, claimedSince);
        return named?.Count() >= needed ? (named.Key, named.Max(s => s.Status.Term)) : null;
    }

    /// <summary>How many name the one that is named most; parameters as above.</summary>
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

/// <summary>Keeps the history that single views do not have: who led before, which terms were seen, how long there was no leader.</summary>
internal sealed class LeadershipLedger
{
    private readonly Dictionary<string, (ulong MemberId, ulong Term)> _terms = new(StringComparer.Ordinal);
    private ulong? _maxTerm;
    private TimeSpan? _previous;

    /// <summary>Who was named last, and when that began.</summary>
    public (LeaderClaim Leader, DateTimeOffset Since)? Reign { get; private set; }

    /// <summary>Who led before that one.</summary>
    public LeaderClaim? Predecessor { get; private set; }

    /// <summary>Takes the next round and returns what changed since the one before.</summary>
    public LeadershipChanges Observe(ClusterView view, TimeSpan now, DateTimeOffset at = default)
    {
        var leaderChanged = false;
        if (view.Leader is { } leader && leader.MemberId != Reign?.Leader.MemberId) // a gap between two reigns of the same is no change
        {
            (leaderChanged, Predecessor, Reign) = (Reign is not null, Reign?.Leader, (leader, at));
        }
        var termRose = view.MaxTerm > _maxTerm;
        _maxTerm = view.MaxTerm is { } term && (_maxTerm is not { } known || term > known) ? term : _maxTerm;

        // Silence says nothing about a leader: only a round with answers can be leaderless.
        var leaderless = view.HasLeader == false && view.Members.Count > 0 && _previous is { } last ? now - last : TimeSpan.Zero;
        _previous = now;
        return new LeadershipChanges(leaderChanged, termRose, leaderless, [.. view.Members.Where(TermRose).Select(s => s.Endpoint)]);
    }

    /// <summary>The cluster was restored, or is another one: its terms begin anew.</summary>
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
/// What happened between two rounds. <paramref name="TermRoseOn"/>: endpoints whose member shows a higher term than before.
/// </summary>
internal sealed record LeadershipChanges(bool LeaderChanged, bool TermRose, TimeSpan Leaderless, IReadOnlyList<string> TermRoseOn)
{
    public static readonly LeadershipChanges None = new(false, false, TimeSpan.Zero, []);
}
