using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>Tracks which members claim leadership across evaluations, and which pairs of claims definitely overlap in time.</summary>
/// <param name="memory">How long to keep the claim of a member that stops responding. It must exceed the sampling interval.</param>
internal sealed class Claims(TimeSpan memory)
{
    private readonly Dictionary<ulong, ClaimSpan> _spans = [];
    private readonly Dictionary<(ulong, ulong), Rivalry> _rivalries = [];

    public IReadOnlyCollection<ClaimSpan> Spans => _spans.Values;

    /// <summary>The pairs of claims that overlap.</summary>
    public IReadOnlyCollection<Rivalry> Rivalries => _rivalries.Values;

    /// <summary>Returns the member's current claim, or null if it does not claim leadership.</summary>
    public ClaimSpan? Of(ulong memberId) => _spans.GetValueOrDefault(memberId);

    public void Clear()
    {
        _spans.Clear();
        _rivalries.Clear();
    }

    public void Follow(ClusterView view, TimeSpan now)
    {
        FollowSpans(view, now);
        FollowRivalries(now);
    }

    private void FollowSpans(ClusterView view, TimeSpan now)
    {
        foreach (var (id, span) in _spans.ToList())
        {
            var answer = view.Members.FirstOrDefault(m => m.Status.MemberId == id);
            if (answer is { Status.ClaimsLeadership: false } || now - span.Last.Received > memory)
            {
                _spans.Remove(id);
            }
            else if (answer is null)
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
            else if (sample.Sent > span.Last.Sent)
            {
                span.Extend(sample);
            }
        }
    }

    private void FollowRivalries(TimeSpan now)
    {
        foreach (var (pair, rivalry) in _rivalries.ToList())
        {
            if (_spans.GetValueOrDefault(pair.Item1) != rivalry.A || _spans.GetValueOrDefault(pair.Item2) != rivalry.B)
            {
                _rivalries.Remove(pair);
            }
        }

        foreach (var (a, spanOfA) in _spans)
        {
            foreach (var (b, spanOfB) in _spans)
            {
                if (a < b && !_rivalries.ContainsKey((a, b)) && ClaimSpan.SurelyOverlap(spanOfA, spanOfB))
                {
                    _rivalries[(a, b)] = new Rivalry(spanOfA, spanOfB, now);
                }
            }
        }

        foreach (var rivalry in _rivalries.Values)
        {
            rivalry.Observe(now);
        }
    }
}

/// <summary>Two members that definitely claimed leadership at the same instant, and that both still claim it.</summary>
internal sealed class Rivalry(ClaimSpan a, ClaimSpan b, TimeSpan since)
{
    private readonly int _risesOfA = a.CommitRises;
    private readonly int _risesOfB = b.CommitRises;
    private int _seenRisesOfA = a.CommitRises;
    private int _seenRisesOfB = b.CommitRises;
    private ClaimSpan? _lastToRise;
    private TimeSpan? _sameTermSince;

    public ClaimSpan A { get; } = a;

    public ClaimSpan B { get; } = b;

    public TimeSpan Since { get; } = since;

    public bool SameTerm => A.Term == B.Term;

    public ulong Term => Math.Max(A.Term, B.Term);

    /// <summary>The claim with the higher term, or <see cref="B"/> if the terms are equal.</summary>
    public ClaimSpan Higher => A.Term > B.Term ? A : B;

    /// <summary>The claims that were repeated in response to a request sent after the conflict was detected.</summary>
    public IEnumerable<ClaimSpan> SeenAgain => new[] { A, B }.Where(c => c.Last.Sent > Since);

    /// <summary>Returns how long both members have continuously reported the same term.</summary>
    public TimeSpan SameTermFor(TimeSpan now) => _sameTermSince is { } start ? now - start : TimeSpan.Zero;

    /// <summary>Returns how many times the given claimant's commit index has advanced since the conflict was detected.</summary>
    public int CommitRisesOf(ClaimSpan span) => span == A ? A.CommitRises - _risesOfA : B.CommitRises - _risesOfB;

    /// <summary>
    /// How many times the commit index of one claimant advanced after that of the other, including the very first advance. The count resets
    /// when the terms differ.
    /// </summary>
    public int Turns { get; private set; }

    /// <summary>Updates the conflict from the latest samples of both claimants.</summary>
    public void Observe(TimeSpan now)
    {
        _sameTermSince = SameTerm ? _sameTermSince ?? now : null;
        if (!SameTerm)
        {
            Turns = 0;
        }

        Turn(A, ref _seenRisesOfA);
        Turn(B, ref _seenRisesOfB);
    }

    private void Turn(ClaimSpan span, ref int seen)
    {
        if (span.CommitRises > seen && _lastToRise != span)
        {
            _lastToRise = span;
            Turns++;
        }

        seen = span.CommitRises;
    }
}

/// <summary>
/// An unbroken sequence of samples in which one member claims leadership. Each sample was true at some unknown instant between its request
/// and its response. The member therefore definitely claimed leadership from <see cref="FirstReceived"/> to <see cref="LastSent"/>, and at
/// some instant during each of the first and last samples.
/// </summary>
internal sealed class ClaimSpan(MemberSample first)
{
    private readonly MemberSample _first = first;

    private bool _interrupted;

    public MemberSample Last { get; private set; } = first;

    /// <summary>How many times the commit index advanced between two consecutive responses during the claim.</summary>
    public int CommitRises { get; private set; }

    /// <summary>When the first sample of the claim was requested.</summary>
    public TimeSpan FirstSent => _first.Sent;

    public ulong MemberId => _first.Status.MemberId;

    public ulong Term => Last.Status.Term;

    private TimeSpan FirstReceived => _first.Received;

    private TimeSpan LastSent => Last.Sent;

    public void Extend(MemberSample sample)
    {
        // An advance across a missed response proves nothing, because the member may have lost and regained leadership in between.
        if (sample.Status.RaftIndex > Last.Status.RaftIndex && !_interrupted)
        {
            CommitRises++;
        }

        _interrupted = false;
        Last = sample;
    }

    /// <summary>Records that the member did not respond to the latest request.</summary>
    public void Interrupt() => _interrupted = true;

    /// <summary>
    /// Returns whether both members definitely claimed leadership at the same instant. That is the case if the intervals in which each
    /// definitely claimed it intersect, or if a whole sample of one member lies within that interval of the other.
    /// </summary>
    public static bool SurelyOverlap(ClaimSpan a, ClaimSpan b) =>
        (a.FirstReceived <= a.LastSent && b.FirstReceived <= b.LastSent && a.FirstReceived <= b.LastSent && b.FirstReceived <= a.LastSent)
        || a.SurelyContains(b._first) || a.SurelyContains(b.Last) || b.SurelyContains(a._first) || b.SurelyContains(a.Last);

    private bool SurelyContains(MemberSample sample) => FirstReceived <= sample.Sent && sample.Received <= LastSent;
}

/// <summary>A member that is the leader according to itself or to a quorum.</summary>
/// <param name="Endpoint">The endpoint at which the member responds, last responded, or is advertised. Empty if no endpoint points to the
/// member.</param>
/// <param name="Term">
/// The highest term among the members that report this leader. A member reports the term of its last applied entry, so a new leader briefly
/// shows its predecessor's term until it applies its own first entry.
/// </param>
internal sealed record LeaderClaim(ulong MemberId, string MemberName, string Endpoint, ulong Term);
