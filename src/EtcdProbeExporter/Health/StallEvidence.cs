using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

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
/// <param name="Location">The stall location, or null if it is not known yet or the member is not stalled.</param>
/// <param name="IsUndecided">Whether more samples are needed to decide.</param>
/// <param name="NeedsMetrics">Whether the member's own metrics could narrow down the location.</param>
internal sealed record StallEvidence(StallLocation? Location, bool IsUndecided = false, bool NeedsMetrics = false)
{
    /// <summary>
    /// How long an index must be unchanged to count as stalled. A slow disk causes shorter pauses: with every fsync delayed by 600 ms, the
    /// raft index advances once every one to two seconds (measured).
    /// </summary>
    public static readonly TimeSpan MinStallDuration = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Another member's index counts only if it was known this long before the sample. A healthy follower learns it with the next
    /// heartbeat.
    /// </summary>
    private static readonly TimeSpan MaxReplicationLag = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// A working member processes a heartbeat within this time. It is shorter than the delay before a follow-up Status request.
    /// </summary>
    private static readonly TimeSpan HeartbeatProcessingTime = TimeSpan.FromMilliseconds(200);

    private static readonly StallEvidence Undecided = new(null, IsUndecided: true);
    private static readonly StallEvidence NotStalled = new((StallLocation?)null);

    /// <param name="others">The raft progress of the other members of the cluster.</param>
    /// <param name="now">The time of the snapshot, on the monotonic clock.</param>
    public static StallEvidence Evaluate(
        EndpointSnapshot endpoint, Hang hang, MemberProgress? progress, IReadOnlyList<MemberProgress> others, TimeSpan now)
    {
        if (endpoint.Kind is not (null or EndpointKind.Member))
        {
            // Behind a gateway or proxy, responses come from varying members or from none. Their indexes are not comparable, and the
            // metrics cannot be attributed to a member.
            return Hang.AreAllTicksMissed(endpoint) ? new StallEvidence(StallLocation.Unclear) : NotStalled;
        }

        if (endpoint.Sample is null || progress is null || progress.SampledAt < hang.NoticedAt)
        {
            return Hang.IsStatusHung(endpoint) ? EvaluateFromMetrics(endpoint, hang, others)
                : endpoint.FindOperation(ProbeOperation.Status)?.Last?.Failure.IsStatusDenied() == true
                    ? EvaluateWithoutStatus(endpoint, hang, others)
                : Undecided;
        }

        if (others.Count == 0 && progress.BehindSince is not null && endpoint.FindOperation(ProbeOperation.Put) is { } put)
        {
            return EvaluateSingleMember(put, hang, progress, now);
        }

        var isBehindOthers = others.Count > 0
            && others.Max(o => o.IndexHistory.GetIndexAt(progress.SampledAt - MaxReplicationLag)) > progress.RaftIndex;
        var isUnchangedSinceHang = progress.RaftIndexSince <= hang.Since;
        var walStall = new StallEvidence(progress.WasLeaderless || endpoint.Storage?.IsRespondingWithoutWrites == true
            ? StallLocation.Unclear : StallLocation.Log);
        return isBehindOthers && progress.RaftStallDuration >= MinStallDuration ? walStall
            : progress.ApplyStallDuration >= MinStallDuration ? new StallEvidence(StallLocation.Apply)
            : progress.AppliedIndexSince > hang.NoticedAt ? NotStalled
            // No other member is known, so only this one could have committed the put.
            : progress.BehindSince is null && isUnchangedSinceHang && hang.IncludesPut && others.Count == 0 ? walStall
            : progress.SampledAt - hang.NoticedAt < MinStallDuration ? Undecided
            : progress.BehindSince is null && isUnchangedSinceHang && hang.IncludesPut ? new StallEvidence(StallLocation.Unclear)
            : NotStalled;
    }

    /// <summary>
    /// Evaluates a member that reports no leader while other members report one. Such a member is either partitioned or has a blocked WAL.
    /// The loop that persists the term and vote also records the leader (etcd server/etcdserver/raft.go), so a member that blocks during an
    /// election reports no leader until it unblocks.
    /// <para>The WAL is blocked if the leader's heartbeats arrive, nothing is written, and afterward the member still reports no leader
    /// while the leader still claims leadership. The leader's own claim is required because followers keep reporting a leader for several
    /// seconds after a rejoining member has forced it to step down.</para>
    /// </summary>
    /// <param name="wasWalStalled">Whether the previous evaluation found a blocked WAL.</param>
    /// <returns>The evidence, or null if this case does not apply.</returns>
    public static StallEvidence? EvaluateWithoutLeader(EndpointSnapshot endpoint, IReadOnlyList<MemberProgress> members, bool wasWalStalled)
    {
        if (endpoint is not { Kind: EndpointKind.Member, Sample: { Status.HasLeader: false } sample } || members.All(m => m.Leader == 0))
        {
            return null;
        }

        if (endpoint.Storage?.Samples is not [var previous, var latest] || latest.HasWalAdvancedSince(previous)
            || members.Where(m => m.Leader == m.MemberId && latest.HasReceivedHeartbeatsSince(previous, m.Leader))
                .MaxBy(m => m.SampledAt) is not { } leader)
        {
            return new StallEvidence(null, NeedsMetrics: true);
        }

        var isCertain = wasWalStalled
            || (sample.SentAt > latest.RequestedAt + HeartbeatProcessingTime && leader.SampledAt > latest.RequestedAt);
        return new StallEvidence(isCertain ? StallLocation.Log : null, IsUndecided: !isCertain, NeedsMetrics: true);
    }

    /// <summary>
    /// Evaluates a single-member cluster, which counts an entry as committed before persisting it. The first hung put therefore advances
    /// the raft index but not the applied index, wherever the stall is. Only later puts are conclusive: they advance the raft index if the
    /// WAL works and leave it unchanged if the WAL is blocked (measured on 3.5).
    /// </summary>
    private static StallEvidence EvaluateSingleMember(OperationSnapshot put, Hang hang, MemberProgress progress, TimeSpan now)
    {
        List<TimeSpan> putTimes =
            [.. put.RecentTicks.Where(s => s.Outcome == TickOutcome.TimedOut && s.StartedAt >= hang.Since).Select(s => s.StartedAt)];
        if (put.InFlightDuration > TimeSpan.Zero)
        {
            putTimes.Add(now - put.InFlightDuration);
        }

        return putTimes.Count < 2 ? Undecided
            : progress.RaftIndexSince < putTimes[^1] ? progress.SampledAt - putTimes[^1] >= MinStallDuration
                ? new StallEvidence(StallLocation.Log) : Undecided
            : progress.ApplyStallDuration >= MinStallDuration ? new StallEvidence(StallLocation.Apply)
            : progress.AppliedIndexSince > hang.NoticedAt ? NotStalled
            : Undecided;
    }

    /// <summary>
    /// Evaluates a member that rejects Status, using only its metrics. A working WAL does not prove a blocked backend here, because the
    /// member may be applying a large delete.
    /// </summary>
    private static StallEvidence EvaluateWithoutStatus(EndpointSnapshot endpoint, Hang hang, IReadOnlyList<MemberProgress> others) =>
        EvaluateFromMetrics(endpoint, hang, others) switch
        {
            { Location: null } => new StallEvidence(StallLocation.Unclear),
            { Location: StallLocation.Database } evidence => evidence with { Location = StallLocation.Backend },
            var evidence => evidence,
        };

    private static StallEvidence EvaluateFromMetrics(EndpointSnapshot endpoint, Hang hang, IReadOnlyList<MemberProgress> others)
    {
        var storage = endpoint.Storage ?? StorageSamples.None;
        var samples = storage.Samples.Where(r => r.RequestedAt >= hang.Since).ToList();
        StallLocation? location = samples switch
        {
            // A defragmentation that just finished explains the requests that are still waiting. If they keep hanging, the next sample
            // shows why.
            [.., { IsDefragmenting: true }] or [.., { IsDefragmenting: true }, _] => StallLocation.Defragmentation,
            [var first, var last] when last.HasWalAdvancedSince(first) =>
                last.IsDefragmenting is null ? StallLocation.Backend : StallLocation.Database,
            [var first, var last] when others.Count == 0
                || others.Any(o => o.IndexHistory.GetIndexAt(last.RequestedAt) > o.IndexHistory.GetIndexAt(first.RequestedAt)) =>
                StallLocation.Disk,
            [_, ..] => StallLocation.Backend,
            _ when storage.Error is not null => StallLocation.Backend,
            _ => null,
        };
        return new StallEvidence(location, location is null, NeedsMetrics: true);
    }
}
