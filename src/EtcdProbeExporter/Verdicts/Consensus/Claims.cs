using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>Who claims to lead, since when, and which two claims surely overlap: a fold over rounds.</summary>
/// <param name="memory">How long a claim is remembered of a member that does not answer; longer than samples are apart.</param>
internal sealed class Claims(TimeSpan memory)
{
    private readonly Dictionary<ulong, ClaimSpan> _spans = [];
    private readonly Dictionary<(ulong, ulong), Rivalry> _rivalries = [];

    public IReadOnlyCollection<ClaimSpan> Spans => _spans.Values;

    /// <summary>Pairs of claims that overlap.</summary>
    public IReadOnlyCollection<Rivalry> Rivalries => _rivalries.Values;

    /// <summary>The claim of a member; null: it claims nothing.</summary>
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
                span.Interrupt(); // no answer is no denial: a stalled disk makes Status hang now and then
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

/// <summary>Two members that surely claimed leadership at one instant and both still do.</summary>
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

    /// <summary>The claimant with the higher term; of equal terms, <see cref="B"/>.</summary>
    public ClaimSpan Higher => A.Term > B.Term ? A : B;

    /// <summary>Who of the two claimed in an answer to a question that was sent since.</summary>
    public IEnumerable<ClaimSpan> SeenAgain => new[] { A, B }.Where(c => c.Last.Sent > Since);

    /// <summary>How long both have shown the same term without a break.</summary>
    public TimeSpan SameTermFor(TimeSpan now) => _sameTermSince is { } start ? now - start : TimeSpan.Zero;

    /// <summary>How often the commit index of one of the two rose since the rivalry began.</summary>
    public int CommitRisesOf(ClaimSpan span) => span == A ? A.CommitRises - _risesOfA : B.CommitRises - _risesOfB;

    /// <summary>How often the right to say "I have committed" went from one to the other while both showed the same term.</summary>
    public int Turns { get; private set; }

    /// <summary>Looks at the newest samples of both.</summary>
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
/// An unbroken row of samples in which one member claims to lead. A sample was true at one unknown instant between sending and receiving,
/// so the member surely claimed from <see cref="FirstReceived"/> to <see cref="LastSent"/>, and at some instant within the first and the
/// last sample each.
/// </summary>
internal sealed class ClaimSpan(MemberSample first)
{
    private readonly MemberSample _first = first;

    private bool _interrupted;

    public MemberSample Last { get; private set; } = first;

    /// <summary>How often the commit index was seen to rise while the member claimed.</summary>
    public int CommitRises { get; private set; }

    /// <summary>When the first sample of the claim was asked for: before that, it was not seen.</summary>
    public TimeSpan FirstSent => _first.Sent;

    public ulong MemberId => _first.Status.MemberId;

    public ulong Term => Last.Status.Term;

    private TimeSpan FirstReceived => _first.Received;

    private TimeSpan LastSent => Last.Sent;

    public void Extend(MemberSample sample)
    {
        // What happened while it did not answer proves nothing: it may have lost the leadership and won it again.
        if (sample.Status.RaftIndex > Last.Status.RaftIndex && !_interrupted)
        {
            CommitRises++;
        }

        _interrupted = false;
        Last = sample;
    }

    /// <summary>The member did not answer the newest question.</summary>
    public void Interrupt() => _interrupted = true;

    /// <summary>
    /// Whether the two members claimed at one and the same instant, for certain: their sure spans meet, or one's whole sample lies within
    /// the other's sure span.
    /// </summary>
    public static bool SurelyOverlap(ClaimSpan a, ClaimSpan b) =>
        (a.FirstReceived <= a.LastSent && b.FirstReceived <= b.LastSent && a.FirstReceived <= b.LastSent && b.FirstReceived <= a.LastSent)
        || a.SurelyContains(b._first) || a.SurelyContains(b.Last) || b.SurelyContains(a._first) || b.SurelyContains(a.Last);

    private bool SurelyContains(MemberSample sample) => FirstReceived <= sample.Sent && sample.Received <= LastSent;
}

/// <summary>A member leads, by its own word or by that of a quorum.</summary>
/// <param name="Endpoint">Where it answers, or answered last, or what it advertises; empty when no endpoint leads to it.</param>
/// <param name="Term">
/// The highest of those who say so. That is the term of the last entry that they applied: a new leader shows its predecessor's for the
/// moments until its first own entry is applied.
/// </param>
internal sealed record LeaderClaim(ulong MemberId, string MemberName, string Endpoint, ulong Term);
