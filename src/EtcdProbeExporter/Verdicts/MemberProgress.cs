using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// How far the member behind an endpoint has come by its own word, and since when it stands there. A fold over its samples. Moments are on
/// the monotonic clock: of asking for a sample, but for <see cref="Known"/>.
/// </summary>
internal sealed record MemberProgress
{
    public required ulong MemberId { get; init; }

    public required ulong ClusterId { get; init; }

    public required ulong Term { get; init; }

    /// <summary>The first sample that showed this term was asked for then.</summary>
    public required TimeSpan TermSince { get; init; }

    public required ulong RaftIndex { get; init; }

    public required TimeSpan RaftSince { get; init; }

    public required ulong AppliedIndex { get; init; }

    public required TimeSpan AppliedSince { get; init; }

    /// <summary>Since when the applied index is one and the same, and behind the raft index; null: it is not.</summary>
    public required TimeSpan? BehindSince { get; init; }

    /// <summary>When the newest sample was asked for.</summary>
    public required TimeSpan Seen { get; init; }

    /// <summary>What we have known of its raft index, and since when.</summary>
    public required KnownIndex Known { get; init; }

    /// <summary>
    /// It has seen no leader since its log stands still. What it misses may not have reached it yet: after a cut its peers' connections
    /// for entries may need 20 s more than those for heartbeats, which name the leader (measured on 3.5). One whose log hangs goes on
    /// naming the leader it had (etcd server/etcdserver/raft.go: both need the same loop).
    /// </summary>
    public bool WasLeaderless { get; init; }

    /// <summary>Whom it names; 0: nobody.</summary>
    public ulong Leader { get; init; }

    /// <summary>For how long its log has stood still.</summary>
    public TimeSpan LogStands => Seen - RaftSince;

    /// <summary>For how long it has had entries to apply and applied none.</summary>
    public TimeSpan ApplyStands => BehindSince is { } since ? Seen - since : TimeSpan.Zero;

    /// <summary>Without a new sample nothing changes; another member behind the endpoint begins anew.</summary>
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
            // The first heartbeat may move the index: it commits what had arrived before the cut (etcd-io/raft raft.go, sendHeartbeat).
            WasLeaderless = !status.HasLeader || past is { Leader: 0 } || (!goesOn && past!.WasLeaderless),
            Known = goesOn ? KnownIndex.After(past?.Known, sample.Received, status.RaftIndex) : past!.Known,
        };
    }
}

/// <summary>
/// A member's raft index as we knew it from a moment on, and what we knew before. Each value holds the one before it: every round of every
/// endpoint adds one, and copying them all would be the largest part of what a round leaves behind.
/// </summary>
internal sealed class KnownIndex
{
    /// <summary>How many values count.</summary>
    public const int Kept = 32;

    private readonly TimeSpan _since;
    private readonly ulong _raftIndex;
    private readonly KnownIndex? _before;
    private readonly int _length;

    private KnownIndex(TimeSpan since, ulong raftIndex, KnownIndex? before) =>
        (_since, _raftIndex, _before, _length) = (since, raftIndex, before, (before?._length ?? 0) + 1);

    public static KnownIndex After(KnownIndex? before, TimeSpan since, ulong raftIndex) =>
        new(since, raftIndex, before is { _length: 2 * Kept } ? before.Newest(Kept) : before); // else the oldest would never go

    /// <summary>The newest value that we knew at a moment; 0 when we knew none, or it is too long ago.</summary>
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
