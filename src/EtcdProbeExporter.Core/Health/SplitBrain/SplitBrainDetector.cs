using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.SplitBrain;

/// <summary>
/// Distinguishes a stale leader from a split brain. The detector is deterministic, uses no clock and performs no I/O. The caller must pass
/// it the samples of every evaluation.
/// <para>A correct raft cluster can look like a split brain in the following ways:</para>
/// <list type="bullet">
/// <item>A member reports the term of its last applied entry (etcd server/etcdserver/server.go), so a new leader shows its predecessor's
/// term until it applies its own first entry. Two claims then have the same term. This normally lasts milliseconds, but continues for as
/// long as the new leader cannot commit or lags in applying.</item>
/// <item>A partitioned leader keeps claiming leadership until check-quorum runs, which takes one to two election timeouts (raft
/// tickElection; 1 s each by default, 1.2 to 1.9 s measured).</item>
/// <item>A leader whose raft loop is blocked in fdatasync cannot step down. It claims leadership at its old term until the call returns
/// (etcd issue 13527).</item>
/// <item>A paused leader still responds as the leader when it resumes, until it learns of its successor. An overlap therefore shows a stale
/// leader only if the member repeats its claim in response to a later request.</item>
/// <item>Samples are not simultaneous, so one evaluation can contain a claim that has ended and another that began afterward. Two claims
/// are known to overlap only if one was seen both before and after the other (<see cref="ClaimSpan.DefinitelyOverlap"/>).</item>
/// </list>
/// <para>In none of these cases can the old leader keep committing. A commit needs acknowledgments from a quorum, and a quorum that has
/// elected another leader no longer sends them. Acknowledgments that were in flight arrive together when a paused process resumes, which
/// advances its commit index once or twice. Two claimants in one term therefore count as a split brain only if their commit indexes have
/// advanced alternately <see cref="MinCommitAlternations"/> times and they have shared the term for at least
/// <see cref="RaftTiming.MinProofDuration"/>, which exceeds the longest check-quorum delay.</para>
/// <para>Simulated histories show that advances without alternation are not proof. Two members that lag in applying can lose and regain
/// leadership between samples, at terms that are never reported. Each alternation would require one such leader change.</para>
/// <list type="bullet">
/// <item><c>confirmed</c>: several cluster IDs are each seen again after the second ID first appeared, two claimants in the highest term
/// commit as described above, separate clusters share their IDs (<see cref="SharedIdDetector"/>), or a linearizable read missed an
/// acknowledged write.</item>
/// <item><c>suspected</c>: two claimants share a term for <see cref="RaftTiming.MinSuspicionDuration"/> and no quorum resolves the
/// conflict, or their terms differ and the one that the cluster does not follow keeps committing.</item>
/// <item><c>stale_leader</c>: overlapping claims are seen twice and the terms or a quorum identify the stale one, or one member claims
/// leadership while a quorum reports another leader, in two evaluations at least <see cref="MinContradictionDuration"/> apart.</item>
/// </list>
/// <para>A quorum identifies the stale claimant only if no claimant reports a higher term than the quorum does. Otherwise the quorum's
/// samples predate that claimant's election. The claimant with the highest term is therefore never reported as stale.</para>
/// </summary>
/// <param name="claimRetention">How long to keep the claim of a member that stops responding. It must exceed the sampling interval.</param>
/// <param name="raftTiming">If null, etcd's default election timeout is assumed.</param>
internal sealed class SplitBrainDetector(TimeSpan claimRetention, RaftTiming? raftTiming = null)
{
    public static readonly TimeSpan MinContradictionDuration = TimeSpan.FromMilliseconds(200);

    /// <summary>How long a linearizability violation keeps the state at confirmed, so that operators have time to notice it.</summary>
    public static readonly TimeSpan ViolationRetention = TimeSpan.FromMinutes(5);

    /// <summary>The number of commit index advances that in-flight acknowledgments can no longer explain.</summary>
    public const int MinCommitAdvances = 3;

    /// <summary>How many times two claimants must alternate in committing to confirm a split brain.</summary>
    public const int MinCommitAlternations = 2 * MinCommitAdvances;

    private readonly LeaderClaimTracker _claims = new(claimRetention);
    private RaftTiming _timing = raftTiming ?? RaftTiming.Default;
    private Instant? _secondClusterSince;
    private Contradiction? _contradiction;
    private (Instant At, string Description)? _violation;

    public SplitBrainStatus Status { get; private set; } = SplitBrainStatus.None;

    /// <summary>The value of <see cref="ClusterViewContext.ClaimedSince"/> for the next cluster view.</summary>
    public IReadOnlyDictionary<ulong, Instant> ClaimedSince => _claims.Spans.ToDictionary(c => c.MemberId, c => c.FirstSentAt);

    /// <summary>Whether the latest evaluation found a conflict that calls for sampling the members again immediately.</summary>
    public bool NeedsStatusRefresh { get; private set; }

    /// <summary>Replaces the constructor's arguments after a reload.</summary>
    public void SetTiming(TimeSpan claimRetention, RaftTiming raftTiming)
    {
        _claims.Retention = claimRetention;
        _timing = raftTiming;
    }

    /// <summary>Records that a linearizable read missed a write that was acknowledged before the read began.</summary>
    public void OnLinearizabilityViolation(Instant now, string description) => _violation = (now, description);

    /// <summary>Forgets all claims. Call this after the cluster is restored or replaced, because earlier claims no longer apply.</summary>
    public void Reset()
    {
        _claims.Clear();
        _contradiction = null;
        _secondClusterSince = null;
    }

    /// <param name="withSharedId">See <see cref="SharedIdDetector.ConfirmedEndpoints"/>.</param>
    public SplitBrainStatus Evaluate(
        IReadOnlyList<EndpointHealth> endpoints, ClusterView view, Instant now, IReadOnlyList<string>? withSharedId = null)
    {
        _claims.Update(view, now);
        var hasMultipleClusters = TrackClusterIds(endpoints, view, now);
        var claimant = IsQuorumCurrent(view) ? _claims.Spans.FirstOrDefault(c => c.MemberId != view.Leader!.MemberId) : null;
        var contradicted = TrackContradiction(claimant, view, now);
        NeedsStatusRefresh = _claims.Spans.Count > 1 || view.ClusterIds.Count > 1 || claimant is not null;

        var found = DetectConfirmed(view, now, hasMultipleClusters, withSharedId ?? [])
            ?? DetectSuspected(view, now)
            ?? DetectStaleLeader(view, now, contradicted);
        if (found is null)
        {
            Status = Status.State == SplitBrainState.None ? Status : SplitBrainStatus.None with { Since = now };
        }
        else
        {
            Status = found.State == Status.State ? found with { Since = Status.Since } : found;
        }

        return Status;
    }

    /// <summary>
    /// Formats the term of the leader that replaced the stale ones. A leader reports an earlier term until it applies its first entry, so
    /// the number is shown only once it exceeds theirs.
    /// </summary>
    public static string FormatSuccessorTerm(ulong term, IEnumerable<LeaderClaim> staleClaims) =>
        staleClaims.All(claim => claim.Term < term) ? $"term {term}" : "a later term";

    /// <summary>Returns true if there are several cluster IDs and each was seen again after the second one first appeared.</summary>
    private bool TrackClusterIds(IReadOnlyList<EndpointHealth> endpoints, ClusterView view, Instant now)
    {
        if (view.ClusterIds.Count < 2)
        {
            _secondClusterSince = null;
            return false;
        }

        if (_secondClusterSince is not { } since)
        {
            _secondClusterSince = now;
            return false;
        }

        return view.ClusterIds.All(id => endpoints.Any(e => e.Probes.Sample is { } s && s.Status.ClusterId == id && s.SentAt > since));
    }

    /// <summary>Returns the claimant once a quorum has been seen twice to report the same other leader, or null until then.</summary>
    private ClaimSpan? TrackContradiction(ClaimSpan? claimant, ClusterView view, Instant now)
    {
        if (claimant is null)
        {
            _contradiction = null;
            return null;
        }

        var id = claimant.MemberId;
        var leaderId = view.Leader!.MemberId;
        if (_contradiction is not { } known || known.Claimant != id || known.Leader != leaderId)
        {
            // A claim that was last seen before the other members reported the new leader is not a contradiction.
            var followedSince = view.Members.Where(m => m.Status.Leader == leaderId).Min(m => m.SentAt);
            _contradiction = claimant.LatestSample.ReceivedAt >= followedSince ? new Contradiction(id, leaderId, now) : null;
            return null;
        }

        return now - known.Since >= MinContradictionDuration && claimant.LatestSample.SentAt > known.Since ? claimant : null;
    }

    private SplitBrainStatus? DetectConfirmed(ClusterView view, Instant now, bool hasMultipleClusters, IReadOnlyList<string> withSharedId)
    {
        if (hasMultipleClusters)
        {
            var ids = string.Join(", ", view.ClusterIds.Select(EtcdId.Format));
            return Confirmed($"the endpoints of one configured cluster report {view.ClusterIds.Count} cluster IDs: {ids}");
        }

        if (withSharedId.Count > 0)
        {
            return Confirmed(
                $"{string.Join(", ", withSharedId)} report the same cluster and member IDs but different raft logs. "
                    + "They are separate clusters, likely started with the same peer URL");
        }

        if (_violation is { } violation && now - violation.At < ViolationRetention)
        {
            return Confirmed(violation.Description);
        }

        var proven = _claims.Conflicts.FirstOrDefault(r => r.IsSameTerm && r.Term == view.MaxTerm
            && r.GetSameTermDuration(now) >= _timing.MinProofDuration && r.CommitAlternations >= MinCommitAlternations);
        return proven is null
            ? null
            : Confirmed(
                $"{FormatClaimant(proven.A, view)} and {FormatClaimant(proven.B, view)} both commit entries as leader at term {proven.Term}");

        SplitBrainStatus Confirmed(string evidence) => new(SplitBrainState.Confirmed, now, evidence, [], null);
    }

    private SplitBrainStatus? DetectSuspected(ClusterView view, Instant now)
    {
        foreach (var conflict in _claims.Conflicts)
        {
            if (conflict.IsSameTerm && conflict.GetSameTermDuration(now) >= _timing.MinSuspicionDuration
                && !IsResolvedByQuorum(conflict, view))
            {
                return Suspected(
                    $"{FormatClaimant(conflict.A, view)} and {FormatClaimant(conflict.B, view)} both claim leadership at term {conflict.Term}, and no quorum agrees on either");
            }

            var followed = GetFollowedClaim(conflict, view);
            var other = followed == conflict.A ? conflict.B : conflict.A;
            if (!conflict.IsSameTerm && now - conflict.Since >= _timing.MinProofDuration
                && conflict.GetCommitAdvances(other) >= MinCommitAdvances)
            {
                return Suspected(
                    $"{FormatClaimant(other, view)} is still committing at term {other.Term} while the cluster follows {FormatClaimant(followed, view)} at term {followed.Term}");
            }
        }

        return null;

        SplitBrainStatus Suspected(string evidence) => new(SplitBrainState.Suspected, now, evidence, [], null);
    }

    // Only the claimant that the quorum follows may commit. Without a quorum for either, only the one with the higher term may.
    private static ClaimSpan GetFollowedClaim(LeaderConflict conflict, ClusterView view)
    {
        if (conflict.A.MemberId == view.Leader?.MemberId)
        {
            return conflict.A;
        }

        return conflict.B.MemberId == view.Leader?.MemberId ? conflict.B : conflict.HigherTermClaim;
    }

    private SplitBrainStatus? DetectStaleLeader(ClusterView view, Instant now, ClaimSpan? contradicted)
    {
        // A current quorum decides who the leader is. Without one, the highest term decides, and equal terms are inconclusive.
        var isQuorumCurrent = IsQuorumCurrent(view);
        var conflicts = _claims.Conflicts.Where(r => !r.IsSameTerm || (isQuorumCurrent && IsResolvedByQuorum(r, view))).ToList();
        var leader = isQuorumCurrent ? _claims.Find(view.Leader!.MemberId) : conflicts.MaxBy(r => r.Term)?.HigherTermClaim;
        ClaimSpan?[] claimants = [.. conflicts.SelectMany(r => r.RepeatedClaims), contradicted];
        var stale = claimants.OfType<ClaimSpan>().Where(c => c != leader && !IsAhead(c, leader)).Distinct()
            .Select(c => ToLeaderClaim(c, view))
            .ToList();
        if (stale.Count == 0)
        {
            return null;
        }

        var names = string.Join(", ", stale.Select(c => $"{FormatClaimant(c)} at term {c.Term}"));
        var leaderName = leader is not null
            ? $"{FormatClaimant(leader, view)} at {FormatSuccessorTerm(leader.Term, stale)}"
            : MemberNames.Format(view.Leader!, view.MemberList);
        return new SplitBrainStatus(
            SplitBrainState.StaleLeader,
            now,
            $"stale leader: {names}; the cluster follows {leaderName}",
            stale,
            leader is null ? null : ToLeaderClaim(leader, view));
    }

    /// <summary>
    /// Returns whether a quorum reports one of the claimants or a third member as leader, and no other claimant has kept committing. The
    /// other claimants are then merely stale.
    /// </summary>
    private static bool IsResolvedByQuorum(LeaderConflict conflict, ClusterView view)
    {
        if (view.Leader is not { } leader || leader.Term < conflict.Term)
        {
            return false;
        }

        return new[] { conflict.A, conflict.B }.All(
            c => c.MemberId == leader.MemberId || conflict.GetCommitAdvances(c) < MinCommitAdvances);
    }

    // A new leader has every entry that an older leader committed. A claimant with a higher commit index than the leader is therefore not
    // stale. It reports an old term only because it is slow to apply.
    private static bool IsAhead(ClaimSpan claimant, ClaimSpan? leader) =>
        leader is not null && claimant.LatestSample.Status.RaftIndex > leader.LatestSample.Status.RaftIndex;

    /// <summary>
    /// Returns whether a quorum agrees on a leader and no other member claims leadership at a higher term than that quorum or its leader
    /// reports.
    /// </summary>
    private bool IsQuorumCurrent(ClusterView view)
    {
        if (view.Leader is not { } leader)
        {
            return false;
        }

        var term = Math.Max(leader.Term, _claims.Find(leader.MemberId)?.Term ?? 0);
        return _claims.Spans.All(c => c.MemberId == leader.MemberId || c.Term <= term);
    }

    private static LeaderClaim ToLeaderClaim(ClaimSpan span, ClusterView view) => new(
        span.MemberId, ClusterView.GetMemberName(view.MemberList, span.MemberId), span.LatestSample.Endpoint, span.Term);

    private static string FormatClaimant(ClaimSpan span, ClusterView view) => FormatClaimant(ToLeaderClaim(span, view));

    private static string FormatClaimant(LeaderClaim claim) =>
        $"{MemberNames.Format(claim.MemberName, claim.MemberId, null, null)} ({claim.Endpoint})";

    /// <summary>A member that claims leadership while a quorum reports another leader.</summary>
    private readonly record struct Contradiction(ulong Claimant, ulong Leader, Instant Since);
}

/// <summary>
/// The split-brain state, when it began on the monotonic clock, and a human-readable description of the evidence. <see cref="StaleClaims"/>
/// and <see cref="ActualLeader"/> are set only if the evidence identifies those members.
/// </summary>
internal sealed record SplitBrainStatus(
    SplitBrainState State, Instant Since, string Evidence, IReadOnlyList<LeaderClaim> StaleClaims, LeaderClaim? ActualLeader)
{
    public static readonly SplitBrainStatus None = new(SplitBrainState.None, Instant.Origin, "", [], null);
}

/// <summary>
/// The debounced split-brain state. <see cref="SplitBrainDetector"/> defines the conditions and durations for each value.
/// </summary>
internal enum SplitBrainState
{
    /// <summary>There is no evidence of more than one leader.</summary>
    None,

    /// <summary>
    /// A member still claims leadership after losing it. This affects that member's clients but does not endanger the data.
    /// </summary>
    StaleLeader,

    /// <summary>Claims have conflicted for longer than raft explains, but there is no proof of a split brain.</summary>
    Suspected,

    /// <summary>There is proof of a split brain.</summary>
    Confirmed,
}
