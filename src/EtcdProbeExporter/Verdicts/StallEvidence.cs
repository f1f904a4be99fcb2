using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// Locates a stall from the member's own responses. The signatures below were observed on real members of all releases by making one
/// component hang.
/// <list type="table">
/// <item>WAL: Status responds. The raft index has stopped behind that of other members, and the applied index has stopped with it. The
/// member had a leader the whole time, and its metrics do not show it responding to that leader.</item>
/// <item>Apply: Status responds. The raft index advances, but the applied index has stopped.</item>
/// <item>Backend: Status hangs. The member's metrics show whether it is defragmenting and whether WAL fsyncs continue.</item>
/// </list>
/// </summary>
/// <param name="Site">The stall location, or null if it is not known yet or the member is not stalled.</param>
/// <param name="IsUndecided">Whether more samples are needed to decide.</param>
/// <param name="WantsMetrics">Whether the member's own metrics could narrow down the location.</param>
internal sealed record StallEvidence(StallSite? Site, bool IsUndecided = false, bool WantsMetrics = false)
{
    /// <summary>
    /// How long an index must be unchanged to count as stalled. A slow disk causes shorter pauses: with every fsync delayed by 600 ms, the
    /// raft index advances once every one to two seconds (measured).
    /// </summary>
    public static readonly TimeSpan Still = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Another member's index counts only if it was known this long before the sample. A healthy follower learns it with the next
    /// heartbeat.
    /// </summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// A working member processes a heartbeat within this time. It is shorter than the delay before a follow-up Status request.
    /// </summary>
    private static readonly TimeSpan TakenIn = TimeSpan.FromMilliseconds(200);

    private static readonly StallEvidence Undecided = new(null, IsUndecided: true);
    private static readonly StallEvidence Moves = new((StallSite?)null);

    /// <param name="others">The raft progress of the other members of the cluster.</param>
    /// <param name="now">The time of the snapshot, on the monotonic clock.</param>
    public static StallEvidence Of(
        EndpointSnapshot endpoint, Hang hang, MemberProgress? own, IReadOnlyList<MemberProgress> others, TimeSpan now)
    {
        if (endpoint.Kind is not (null or EndpointKind.Member))
        {
            // Behind a gateway or proxy, responses come from varying members or from none. Their indexes are not comparable, and the
            // metrics cannot be attributed to a member.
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
            // No other member is known, so only this one could have committed the put.
            : own.BehindSince is null && standsThroughout && hang.HoldsPut && others.Count == 0 ? log
            : own.Seen - hang.NoticedAt < Still ? Undecided
            : own.BehindSince is null && standsThroughout && hang.HoldsPut ? new StallEvidence(StallSite.Unclear)
            : Moves;
    }

    /// <summary>
    /// Evaluates a member that reports no leader while other members report one. Such a member is either partitioned or has a blocked WAL.
    /// The loop that persists the term and vote also records the leader (etcd server/etcdserver/raft.go), so a member that blocks during an
    /// election reports no leader until it unblocks.
    /// <para>The WAL is blocked if the leader's heartbeats arrive, nothing is written, and afterward the member still reports no leader
    /// while the leader still claims leadership. The leader's own claim is required because followers keep reporting a leader for several
    /// seconds after a rejoining member has forced it to step down.</para>
    /// </summary>
    /// <param name="wasFound">Whether the previous evaluation found a blocked WAL.</param>
    /// <returns>The evidence, or null if this case does not apply.</returns>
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
    /// Evaluates a single-member cluster, which counts an entry as committed before persisting it. The first hung put therefore advances
    /// the raft index but not the applied index, wherever the stall is. Only later puts are conclusive: they advance the raft index if the
    /// WAL works and leave it unchanged if the WAL is blocked (measured on 3.5).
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
    /// Evaluates a member that rejects Status, using only its metrics. A working WAL does not prove a blocked backend here, because the
    /// member may be applying a large delete.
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
            // A defragmentation that just finished explains the requests that are still waiting. If they keep hanging, the next sample
            // shows why.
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
