using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.SplitBrain;

/// <summary>Tracks which members claim leadership across evaluations, and which pairs of claims definitely overlap in time.</summary>
/// <param name="claimRetention">How long to keep the claim of a member that stops responding. It must exceed the sampling interval.</param>
internal sealed class LeaderClaimTracker(TimeSpan claimRetention)
{
    private readonly Dictionary<ulong, ClaimSpan> _spans = [];
    private readonly Dictionary<(ulong A, ulong B), LeaderConflict> _conflicts = [];

    public TimeSpan Retention { get; set; } = claimRetention;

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

    public void Update(ClusterView view, Instant now)
    {
        UpdateSpans(view, now);
        UpdateConflicts(now);
    }

    private void UpdateSpans(ClusterView view, Instant now)
    {
        foreach (var (id, span) in _spans.ToList())
        {
            var response = view.Members.FirstOrDefault(m => m.Status.MemberId == id);
            if (response is { Status.ClaimsLeadership: false } || now - span.LatestSample.ReceivedAt > Retention)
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

    private void UpdateConflicts(Instant now)
    {
        foreach (var (pair, conflict) in _conflicts.ToList())
        {
            if (Find(pair.A) != conflict.A || Find(pair.B) != conflict.B)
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

/// <summary>A member that is the leader according to itself or to a quorum.</summary>
/// <param name="Endpoint">The endpoint at which the member responds, last responded, or is advertised. Empty if no endpoint points to the
/// member.</param>
/// <param name="Term">
/// The highest term among the members that report this leader. A member reports the term of its last applied entry, so a new leader briefly
/// shows its predecessor's term until it applies its own first entry.
/// </param>
internal sealed record LeaderClaim(ulong MemberId, string MemberName, string Endpoint, ulong Term);
