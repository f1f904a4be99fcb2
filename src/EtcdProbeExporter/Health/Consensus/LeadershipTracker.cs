using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>Tracks what a single cluster view cannot show: the previous leader, term increases, and time without a leader.</summary>
internal sealed class LeadershipTracker
{
    private readonly Dictionary<string, (ulong MemberId, ulong Term)> _terms = new(StringComparer.Ordinal);
    private ulong? _maxTerm;
    private TimeSpan? _lastUpdatedAt;

    /// <summary>The most recent leader that a quorum agreed on and when it was first seen, or null if there has been none.</summary>
    public (LeaderClaim Leader, DateTimeOffset Since)? LastLeader { get; private set; }

    /// <summary>The leader before <see cref="LastLeader"/>, or null if there was none.</summary>
    public LeaderClaim? PreviousLeader { get; private set; }

    /// <summary>Processes the next cluster view and returns the changes since the previous one.</summary>
    public LeadershipChanges Update(ClusterView view, TimeSpan now, DateTimeOffset at = default)
    {
        var leaderChanged = false;
        if (view.Leader is { } leader && leader.MemberId != LastLeader?.Leader.MemberId) // Re-election after a gap is not a change.
        {
            (leaderChanged, PreviousLeader, LastLeader) = (LastLeader is not null, LastLeader?.Leader, (leader, at));
        }
        var termIncreased = view.MaxTerm > _maxTerm;
        _maxTerm = view.MaxTerm is { } term && (_maxTerm is not { } known || term > known) ? term : _maxTerm;

        // Time counts as leaderless only while members respond, because a lack of responses says nothing about the leader.
        var leaderlessDuration = view.HasLeader == false && view.Members.Count > 0 && _lastUpdatedAt is { } last
            ? now - last : TimeSpan.Zero;
        _lastUpdatedAt = now;
        return new LeadershipChanges(
            leaderChanged, termIncreased, leaderlessDuration, [.. view.Members.Where(RecordTermAndCheckIncrease).Select(s => s.Endpoint)]);
    }

    /// <summary>Forgets all leaders and terms. Call this after the cluster is restored or replaced, because its terms start over.</summary>
    public void Reset()
    {
        _terms.Clear();
        (LastLeader, PreviousLeader, _maxTerm) = (null, null, null);
    }

    private bool RecordTermAndCheckIncrease(StatusSample sample)
    {
        var (member, term) = (sample.Status.MemberId, sample.Status.Term);
        var increased = _terms.TryGetValue(sample.Endpoint, out var known) && known.MemberId == member && term > known.Term;
        _terms[sample.Endpoint] = (member, term);
        return increased;
    }
}

/// <summary>
/// The leadership changes between two evaluations. <paramref name="TermIncreasedEndpoints"/> lists the endpoints whose member reports a
/// higher term than before.
/// </summary>
internal sealed record LeadershipChanges(
    bool LeaderChanged, bool TermIncreased, TimeSpan LeaderlessDuration, IReadOnlyList<string> TermIncreasedEndpoints)
{
    public static readonly LeadershipChanges None = new(false, false, TimeSpan.Zero, []);
}
