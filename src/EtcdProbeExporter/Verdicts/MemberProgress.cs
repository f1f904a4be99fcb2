using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The raft progress that the member behind an endpoint reports, and when each value last changed. Times are on the monotonic clock and
/// refer to when a Status request was sent, except in <see cref="Known"/>, which uses the time of the response.
/// </summary>
internal sealed record MemberProgress
{
    public required ulong MemberId { get; init; }

    public required ulong ClusterId { get; init; }

    public required ulong Term { get; init; }

    /// <summary>When the first sample that showed this term was requested.</summary>
    public required TimeSpan TermSince { get; init; }

    public required ulong RaftIndex { get; init; }

    public required TimeSpan RaftSince { get; init; }

    public required ulong AppliedIndex { get; init; }

    public required TimeSpan AppliedSince { get; init; }

    /// <summary>Since when the applied index has been unchanged and behind the raft index, or null if it is not behind.</summary>
    public required TimeSpan? BehindSince { get; init; }

    /// <summary>When the latest sample was requested.</summary>
    public required TimeSpan Seen { get; init; }

    /// <summary>The member's recent raft indexes and when the exporter learned each of them.</summary>
    public required KnownIndex Known { get; init; }

    /// <summary>
    /// Whether the member has reported no leader at some point since its raft index stopped advancing. If so, the missing entries may not
    /// have reached it yet. After a partition, the peer connections for entries can take 20 s longer to recover than those for heartbeats,
    /// which identify the leader (measured on 3.5). In contrast, a member with a blocked WAL keeps reporting its last leader, because one
    /// loop handles both (etcd server/etcdserver/raft.go).
    /// </summary>
    public bool WasLeaderless { get; init; }

    /// <summary>The ID of the leader that the member reports, or 0 if it reports none.</summary>
    public ulong Leader { get; init; }

    /// <summary>How long the raft index has been unchanged.</summary>
    public TimeSpan LogStands => Seen - RaftSince;

    /// <summary>How long the member has had entries to apply without applying any.</summary>
    public TimeSpan ApplyStands => BehindSince is { } since ? Seen - since : TimeSpan.Zero;

    /// <summary>
    /// Returns the progress after a sample. Nothing changes unless the sample is new. Tracking restarts if a different member responds at
    /// the endpoint.
    /// </summary>
    public static MemberProgress? After(MemberProgress? before, MemberSample? sample)
    {
        if (sample is null || sample.Sent <= before?.Seen)
        {
            return before;
        }

        var (status, sent) = (sample.Status, sample.Sent);
        var past = before?.MemberId == status.MemberId && before.ClusterId == status.ClusterId ? before : null;
        var goesOn = past is null || past.RaftIndex != status.RaftIndex;
        var applies = past is null || past.AppliedIndex != status.RaftAppliedIndex;
        return new MemberProgress
        {
            MemberId = status.MemberId,
            ClusterId = status.ClusterId,
            Term = status.Term,
            TermSince = past is not null && past.Term == status.Term ? past.TermSince : sent,
            RaftIndex = status.RaftIndex,
            RaftSince = goesOn ? sent : past!.RaftSince,
            AppliedIndex = status.RaftAppliedIndex,
            AppliedSince = applies ? sent : past!.AppliedSince,
            BehindSince = status.RaftAppliedIndex >= status.RaftIndex ? null : applies ? sent : past!.BehindSince ?? sent,
            Seen = sent,
            Leader = status.Leader,
            // The first heartbeat may advance the index, because it commits entries that arrived before the partition (etcd-io/raft
            // raft.go, sendHeartbeat).
            WasLeaderless = !status.HasLeader || past is { Leader: 0 } || (!goesOn && past!.WasLeaderless),
            Known = goesOn ? KnownIndex.After(past?.Known, sample.Received, status.RaftIndex) : past!.Known,
        };
    }
}

/// <summary>
/// The recent raft indexes of a member, each with the time at which the exporter learned it. This is an immutable linked list, newest
/// first. Every evaluation of every endpoint adds a value, so copying an array would dominate the allocations of an evaluation.
/// </summary>
internal sealed class KnownIndex
{
    /// <summary>The number of values that a lookup considers.</summary>
    public const int Kept = 32;

    private readonly TimeSpan _since;
    private readonly ulong _raftIndex;
    private readonly KnownIndex? _before;
    private readonly int _length;

    private KnownIndex(TimeSpan since, ulong raftIndex, KnownIndex? before) =>
        (_since, _raftIndex, _before, _length) = (since, raftIndex, before, (before?._length ?? 0) + 1);

    public static KnownIndex After(KnownIndex? before, TimeSpan since, ulong raftIndex) =>
        new(since, raftIndex, before is { _length: 2 * Kept } ? before.Newest(Kept) : before); // Trimming frees the oldest.

    /// <summary>Returns the latest index that was known at the given time, or 0 if none was known or the time is too far back.</summary>
    public ulong At(TimeSpan moment)
    {
        var known = this;
        for (var i = 0; i < Kept && known is not null; i++)
        {
            if (known._since <= moment)
            {
                return known._raftIndex;
            }

            known = known._before;
        }

        return 0;
    }

    private KnownIndex Newest(int count) => new(_since, _raftIndex, count == 1 ? null : _before?.Newest(count - 1));
}
