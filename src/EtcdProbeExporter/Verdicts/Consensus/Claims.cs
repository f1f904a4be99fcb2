using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>Tracks which members claim leadership across evaluations, and which pairs of claims definitely overlap in time.</summary>
/// <param name="claimRetention">How long to keep the claim of a member that stops responding. It must exceed the sampling interval.</param>
internal sealed class LeaderClaimTracker(TimeSpan claimRetention)
{
    private readonly Dictionary<ulong, ClaimSpan> _spans = [];
    private readonly Dictionary<(ulong, ulong), LeaderConflict> _conflicts = [];

    public IReadOnlyCollection<ClaimSpan> Spans => _spans.Values;

    /// <summary>The pairs of claims that overlap.</summary>
    public IReadOnlyCollection<LeaderConflict> Conflicts => _conflicts.Values;

    /// <summary>Returns the member's current claim, or null if it does not claim leadership.</summary>
    public ClaimSpan? Find(ulong memberId) => _spans.GetValueOrDefault(memberId);

    public void Clear()
    {
        _spans.Clear();
        _conflicts.Clear();
    }

    public void Update(ClusterView view, TimeSpan now)
    {
        UpdateSpans(view, now);
        UpdateConflicts(now);
    }

    private void UpdateSpans(ClusterView view, TimeSpan now)
    {
        foreach (var (id, span) in _spans.ToList())
        {
            var response = view.Members.FirstOrDefault(m => m.Status.MemberId == id);
            if (response is { Status.ClaimsLeadership: false } || now - span.LatestSample.ReceivedAt > claimRetention)
            {
                _spans.Remove(id);
            }
            else if (response is null)
            {
                span.Interrupt(); // A missing response does not end the claim, because a stalled disk makes Status hang intermittently.
            }
        }

        foreach (var sample in view.Members)
        {
            if (!sample.Status.ClaimsLeadership)
            {
                continue;
            }

            if (!_spans.TryGetValue(sample.Status.MemberId, out var span))
            {
                _spans[sample.Status.MemberId] = new ClaimSpan(sample);
            }
            else if (sample.SentAt > span.LatestSample.SentAt)
            {
                span.Extend(sample);
            }
        }
    }

    private void UpdateConflicts(TimeSpan now)
    {
        foreach (var (pair, conflict) in _conflicts.ToList())
        {
            if (_spans.GetValueOrDefault(pair.Item1) != conflict.A || _spans.GetValueOrDefault(pair.Item2) != conflict.B)
            {
                _conflicts.Remove(pair);
            }
        }

        foreach (var (a, spanA) in _spans)
        {
            foreach (var (b, spanB) in _spans)
            {
                if (a < b && !_conflicts.ContainsKey((a, b)) && ClaimSpan.DefinitelyOverlap(spanA, spanB))
                {
                    _conflicts[(a, b)] = new LeaderConflict(spanA, spanB, now);
                }
            }
        }

        foreach (var conflict in _conflicts.Values)
        {
            conflict.Update(now);
        }
    }
}

/// <summary>Two members that definitely claimed leadership at the same instant, and that both still claim it.</summary>
internal sealed class LeaderConflict(ClaimSpan a, ClaimSpan b, TimeSpan since)
{
    private readonly int _initialAdvancesA = a.CommitAdvances;
    private readonly int _initialAdvancesB = b.CommitAdvances;
    private int _seenAdvancesA = a.CommitAdvances;
    private int _seenAdvancesB = b.CommitAdvances;
    private ClaimSpan? _lastToCommit;
    private TimeSpan? _sameTermSince;

    public ClaimSpan A { get; } = a;

    public ClaimSpan B { get; } = b;

    public TimeSpan Since { get; } = since;

    public bool IsSameTerm => A.Term == B.Term;

    public ulong Term => Math.Max(A.Term, B.Term);

    /// <summary>The claim with the higher term, or <see cref="B"/> if the terms are equal.</summary>
    public ClaimSpan HigherTermClaim => A.Term > B.Term ? A : B;

    /// <summary>The claims that were repeated in response to a request sent after the conflict was detected.</summary>
    public IEnumerable<ClaimSpan> RepeatedClaims => new[] { A, B }.Where(c => c.LatestSample.SentAt > Since);

    /// <summary>Returns how long both members have continuously reported the same term.</summary>
    public TimeSpan GetSameTermDuration(TimeSpan now) => _sameTermSince is { } start ? now - start : TimeSpan.Zero;

    /// <summary>Returns how many times the given claimant's commit index has advanced since the conflict was detected.</summary>
    public int GetCommitAdvances(ClaimSpan span) => span == A ? A.CommitAdvances - _initialAdvancesA : B.CommitAdvances - _initialAdvancesB;

    /// <summary>
    /// How many times the commit index of one claimant advanced after that of the other, including the very first advance. The count resets
    /// when the terms differ.
    /// </summary>
    public int CommitAlternations { get; private set; }

    /// <summary>Updates the conflict from the latest samples of both claimants.</summary>
    public void Update(TimeSpan now)
    {
        _sameTermSince = IsSameTerm ? _sameTermSince ?? now : null;
        if (!IsSameTerm)
        {
            CommitAlternations = 0;
        }

        CountAlternation(A, ref _seenAdvancesA);
        CountAlternation(B, ref _seenAdvancesB);
    }

    private void CountAlternation(ClaimSpan span, ref int seenAdvances)
    {
        if (span.CommitAdvances > seenAdvances && _lastToCommit != span)
        {
            _lastToCommit = span;
            CommitAlternations++;
        }

        seenAdvances = span.CommitAdvances;
    }
}

/// <summary>
/// An unbroken sequence of samples in which one member claims leadership. Each sample was true at some unknown instant between its request
/// and its response. The member therefore definitely claimed leadership from <see cref="FirstReceivedAt"/> to <see cref="LastSentAt"/>, and
/// at some instant during each of the first and last samples.
/// </summary>
internal sealed class ClaimSpan(StatusSample first)
{
    private readonly StatusSample _first = first;

    private bool _interrupted;

    public StatusSample LatestSample { get; private set; } = first;

    /// <summary>How many times the commit index advanced between two consecutive responses during the claim.</summary>
    public int CommitAdvances { get; private set; }

    /// <summary>When the first sample of the claim was requested.</summary>
    public TimeSpan FirstSentAt => _first.SentAt;

    public ulong MemberId => _first.Status.MemberId;

    public ulong Term => LatestSample.Status.Term;

    private TimeSpan FirstReceivedAt => _first.ReceivedAt;

    private TimeSpan LastSentAt => LatestSample.SentAt;

    public void Extend(StatusSample sample)
    {
        // An advance across a missed response proves nothing, because the member may have lost and regained leadership in between.
        if (sample.Status.RaftIndex > LatestSample.Status.RaftIndex && !_interrupted)
        {
            CommitAdvances++;
        }

        _interrupted = false;
        LatestSample = sample;
    }

    /// <summary>Records that the member did not respond to the latest request.</summary>
    public void Interrupt() => _interrupted = true;

    /// <summary>
    /// Returns whether both members definitely claimed leadership at the same instant. That is the case if the intervals in which each
    /// definitely claimed it intersect, or if a whole sample of one member lies within that interval of the other.
    /// </summary>
    public static bool DefinitelyOverlap(ClaimSpan a, ClaimSpan b) =>
        (a.FirstReceivedAt <= a.LastSentAt && b.FirstReceivedAt <= b.LastSentAt && a.FirstReceivedAt <= b.LastSentAt
            && b.FirstReceivedAt <= a.LastSentAt)
        || a.DefinitelyContains(b._first) || a.DefinitelyContains(b.LatestSample) || b.DefinitelyContains(a._first)
        || b.DefinitelyContains(a.LatestSample);

    private bool DefinitelyContains(StatusSample sample) => FirstReceivedAt <= sample.SentAt && sample.ReceivedAt <= LastSentAt;
}

/// <summary>A member that is the leader according to itself or to a quorum.</summary>
/// <param name="Endpoint">The endpoint at which the member responds, last responded, or is advertised. Empty if no endpoint points to the
/// member.</param>
/// <param name="Term">
/// The highest term among the members that report this leader. A member reports the term of its last applied entry, so a new leader briefly
/// shows its predecessor's term until it applies its own first entry.
/// </param>
internal sealed record LeaderClaim(ulong MemberId, string MemberName, string Endpoint, ulong Term);
