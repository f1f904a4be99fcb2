using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// Where a member hangs, from its own answers, as real members of all releases give them when one part of them is made to hang:
/// <list type="table">
/// <item>log: Status answers; its raft index stands still behind the others', and its applied index beside it; and it did not begin to
/// while it had no leader, and by its own metrics it answers none</item>
/// <item>apply: Status answers; its raft index goes on, its applied index stands still</item>
/// <item>backend: Status hangs; its own metrics show whether it defragments, and whether syncs of its log go on</item>
/// </list>
/// Pure.
/// </summary>
/// <param name="Site">Null: not known yet, or it does not hang.</param>
/// <param name="IsUndecided">Samples that are to come will decide.</param>
/// <param name="WantsMetrics">The member's own metrics can show more.</param>
internal sealed record StallEvidence(StallSite? Site, bool IsUndecided = false, bool WantsMetrics = false)
{
    /// <summary>
    /// Standing still for less is what a slow disk does: with every sync 600 ms late, the log moves once in one or two seconds (measured).
    /// </summary>
    public static readonly TimeSpan Still = TimeSpan.FromSeconds(2);

    /// <summary>The others' index must have been known that long before: a healthy follower learns it with the next heartbeat.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(1.5);

    /// <summary>A member that can has taken a heartbeat in by then; less than the time until a second look.</summary>
    private static readonly TimeSpan TakenIn = TimeSpan.FromMilliseconds(200);

    private static readonly StallEvidence Undecided = new(null, IsUndecided: true);
    private static readonly StallEvidence Moves = new((StallSite?)null);

    /// <param name="others">How far the other members of the cluster are.</param>
    /// <param name="now">On the monotonic clock: the moment of the snapshot.</param>
    public static StallEvidence Of(
        EndpointSnapshot endpoint, Hang hang, MemberProgress? own, IReadOnlyList<MemberProgress> others, TimeSpan now)
    {
        if (endpoint.Kind is not (null or EndpointKind.Member))
        {
            // One member after another answers, or none: what they say of themselves does not add up, and whose metrics these are nobody
            // knows.
            return Hang.IsComplete(endpoint) ? new StallEvidence(StallSite.Unclear) : Moves;
        }

        if (endpoint.Sample is null || own is null || own.Seen < hang.NoticedAt)
        {
            return Hang.InStatus(endpoint) ? ByItsMetrics(endpoint, hang, others)
                : endpoint.Operation(ProbeOperation.Status)?.Last?.Failure.IsWithheld() == true ? Withheld(endpoint, hang, others)
                : Undecided;
        }

        if (others.Count == 0 && own.BehindSince is not null && endpoint.Operation(ProbeOperation.Put) is { } put)
        {
            return OfTheOnlyOne(put, hang, own, now);
        }

        var ahead = others.Count > 0 && others.Max(o => o.Known.At(own.Seen - Lag)) > own.RaftIndex;
        var standsThroughout = own.RaftSince <= hang.Since;
        var log = new StallEvidence(own.WasLeaderless || endpoint.Storage?.AnswersLeader == true ? StallSite.Unclear : StallSite.Log);
        return ahead && own.LogStands >= Still ? log
            : own.ApplyStands >= Still ? new StallEvidence(StallSite.Apply)
            : own.AppliedSince > hang.NoticedAt ? Moves
            // no other member could commit it
            : own.BehindSince is null && standsThroughout && hang.HoldsPut && others.Count == 0 ? log
            : own.Seen - hang.NoticedAt < Still ? Undecided
            : own.BehindSince is null && standsThroughout && hang.HoldsPut ? new StallEvidence(StallSite.Unclear)
            : Moves;
    }

    /// <summary>
    /// Of a member that sees no leader while others have one: it is cut off, or its log hangs. The loop that saves term and vote is the one
    /// that takes note of a leader (etcd server/etcdserver/raft.go), so one that hangs in an election names none for as long as it hangs.
    /// It hangs where the leader's heartbeats arrive, nothing is written, and afterwards it still names nobody and the leader still itself:
    /// one that a returning member has made step down is named by its followers for some seconds more. Null: it misses no leader.
    /// </summary>
    /// <param name="wasFound">By the round before.</param>
    public static StallEvidence? WithoutLeader(EndpointSnapshot endpoint, IReadOnlyList<MemberProgress> members, bool wasFound)
    {
        if (endpoint is not { Kind: EndpointKind.Member, Sample: { Status.HasLeader: false } sample } || members.All(m => m.Leader == 0))
        {
            return null;
        }

        if (endpoint.Storage?.Readings is not [var before, var now] || now.HasWrittenSince(before)
            || members.Where(m => m.Leader == m.MemberId && now.HasHeardSince(before, m.Leader)).MaxBy(m => m.Seen) is not { } led)
        {
            return new StallEvidence(null, WantsMetrics: true);
        }

        var isCertain = wasFound || (sample.Sent > now.At + TakenIn && led.Seen > now.At);
        return new StallEvidence(isCertain ? StallSite.Log : null, IsUndecided: !isCertain, WantsMetrics: true);
    }

    /// <summary>
    /// A lone member counts an entry as committed before it is saved: the first put that hangs moves its raft index and leaves the applied
    /// one behind, whatever hangs. Only those after it decide: they move the index where the log goes on, and do not where it hangs
    /// (measured on 3.5).
    /// </summary>
    private static StallEvidence OfTheOnlyOne(OperationSnapshot put, Hang hang, MemberProgress own, TimeSpan now)
    {
        List<TimeSpan> sent = [.. put.Slots.Where(s => s.End == SlotEnd.TimedOut && s.Began >= hang.Since).Select(s => s.Began)];
        if (put.InFlight > TimeSpan.Zero)
        {
            sent.Add(now - put.InFlight);
        }

        return sent.Count < 2 ? Undecided
            : own.RaftSince < sent[^1] ? own.Seen - sent[^1] >= Still ? new StallEvidence(StallSite.Log) : Undecided
            : own.ApplyStands >= Still ? new StallEvidence(StallSite.Apply)
            : own.AppliedSince > hang.NoticedAt ? Moves
            : Undecided;
    }

    /// <summary>
    /// Of a member that withholds its indexes only its own metrics say more: where its log goes on, it may apply a large delete as well.
    /// </summary>
    private static StallEvidence Withheld(EndpointSnapshot endpoint, Hang hang, IReadOnlyList<MemberProgress> others) =>
        ByItsMetrics(endpoint, hang, others) switch
        {
            { Site: null } => new StallEvidence(StallSite.Unclear),
            { Site: StallSite.Database } shown => shown with { Site = StallSite.Backend },
            var shown => shown,
        };

    private static StallEvidence ByItsMetrics(EndpointSnapshot endpoint, Hang hang, IReadOnlyList<MemberProgress> others)
    {
        var sight = endpoint.Storage ?? StorageSight.None;
        var readings = sight.Readings.Where(r => r.At >= hang.Since).ToList();
        StallSite? site = readings switch
        {
            // One that has just ended held what still waits: if that does not end either, the next reading says why.
            [.., { IsDefragmenting: true }] or [.., { IsDefragmenting: true }, _] => StallSite.Defragmentation,
            [var first, var last] when last.HasWrittenSince(first) =>
                last.IsDefragmenting is null ? StallSite.Backend : StallSite.Database,
            [var first, var last] when others.Count == 0 || others.Any(o => o.Known.At(last.At) > o.Known.At(first.At)) =>
                StallSite.Disk,
            [_, ..] => StallSite.Backend,
            _ when sight.Objection is not null => StallSite.Backend,
            _ => null,
        };
        return new StallEvidence(site, site is null, WantsMetrics: true);
    }
}
