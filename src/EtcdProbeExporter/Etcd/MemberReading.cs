using System.Buffers.Text;
using System.Collections.ObjectModel;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// What a member's own metrics say at one moment; they are answered from memory, also while log, database and Status hang.
/// </summary>
/// <param name="At">When they were asked for, on the monotonic clock.</param>
/// <param name="IsDefragmenting"><c>etcd_disk_defrag_inflight</c>.</param>
/// <param name="LogSyncs"><c>etcd_disk_wal_fsync_duration_seconds_count</c>: syncs of the log that have ended.</param>
internal sealed record MemberReading(TimeSpan At, bool? IsDefragmenting, double LogSyncs)
{
    /// <summary>How far its own log is committed. It goes on where etcd runs with --unsafe-no-fsync, and no sync is counted.</summary>
    public double Committed { get; init; }

    /// <summary>
    /// <c>etcd_server_slow_read_indexes_total</c>: reads that got no answer from the leader. It is counted behind a line of the log, so it
    /// stands still where nobody takes that (etcd server/etcdserver/v3_server.go, requestCurrentIndex).
    /// </summary>
    public double SlowReads { get; init; }

    /// <summary>Syncs of the log and commits of the database that took more than 64 ms, an edge of both histograms.</summary>
    public double SlowSyncs { get; init; }

    /// <summary><c>etcd_network_peer_sent_bytes_total</c>, for each other member.</summary>
    public IReadOnlyList<double> SentToPeers { get; init; } = [];

    /// <summary><c>etcd_network_peer_received_bytes_total</c>, by the id of who sent them.</summary>
    public IReadOnlyDictionary<ulong, double> ReceivedFromPeers { get; init; } = ReadOnlyDictionary<ulong, double>.Empty;

    /// <summary>
    /// Bytes a second: answers to ten heartbeats are some 400, and what holds connections open differs by 40 at most (measured on 3.6).
    /// </summary>
    private const double MoreThanIdle = 60;

    /// <summary>
    /// Whether it answered a leader since the other reading. A follower answers heartbeats only when its log has taken what came before
    /// (etcd server/etcdserver/raft.go), so one whose disk hangs sends every member the same: the few bytes that hold a connection open.
    /// </summary>
    public bool HasAnsweredSince(MemberReading other)
    {
        if (SentToPeers.Count < 2 || SentToPeers.Count != other.SentToPeers.Count)
        {
            return false;
        }

        var sent = SentToPeers.Zip(other.SentToPeers, (now, before) => now - before).ToList();
        return sent.Max() - sent.Min() > MoreThanIdle * (At - other.At).TotalSeconds;
    }

    /// <summary>Whether the heartbeats of that member have arrived since the other reading, taken in or not.</summary>
    public bool HasHeardSince(MemberReading other, ulong leader) =>
        ReceivedFromPeers.GetValueOrDefault(leader) - other.ReceivedFromPeers.GetValueOrDefault(leader)
        > MoreThanIdle * (At - other.At).TotalSeconds;

    /// <summary>Whether its log went on since the other reading.</summary>
    public bool HasWrittenSince(MemberReading other) => LogSyncs > other.LogSyncs || Committed > other.Committed;

    /// <summary>Collects the lines that matter from an exposition in text.</summary>
    internal sealed class Reader
    {
        private bool? _defragmenting;
        private double? _logSyncs;
        private double _committed;
        private double _slowReads;
        private double _commits;
        private double _quickSyncs;
        private readonly List<double> _sent = [];
        private readonly Dictionary<ulong, double> _received = [];

        public void Add(ReadOnlySpan<byte> line)
        {
            _defragmenting = Value(line, "etcd_disk_defrag_inflight "u8) is { } inFlight ? inFlight > 0 : _defragmenting;
            _committed = Value(line, "etcd_server_proposals_committed_total "u8) ?? _committed;
            _logSyncs = Value(line, "etcd_disk_wal_fsync_duration_seconds_count "u8) ?? _logSyncs;
            _slowReads = Value(line, "etcd_server_slow_read_indexes_total "u8) ?? _slowReads;
            _commits = Value(line, "etcd_disk_backend_commit_duration_seconds_count "u8) ?? _commits;
            _quickSyncs += Value(line, "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.064\"} "u8)
                ?? Value(line, "etcd_disk_backend_commit_duration_seconds_bucket{le=\"0.064\"} "u8) ?? 0;
            if (line.StartsWith("etcd_network_peer_sent_bytes_total{"u8) && AfterLabels(line) is { } sent)
            {
                _sent.Add(sent);
            }

            var from = "etcd_network_peer_received_bytes_total{From=\""u8;
            if (line.StartsWith(from) && Utf8Parser.TryParse(line[from.Length..], out ulong id, out _, 'x') && AfterLabels(line) is { } got)
            {
                _received[id] = got;
            }
        }

        /// <summary>Null: these are not the metrics of an etcd member.</summary>
        public MemberReading? Read(TimeSpan at) =>
            _logSyncs is { } syncs
                ? new MemberReading(at, _defragmenting, syncs)
                {
                    Committed = _committed,
                    SlowReads = _slowReads,
                    SlowSyncs = syncs + _commits - _quickSyncs,
                    SentToPeers = _sent,
                    ReceivedFromPeers = _received,
                }
                : null;

        private static double? AfterLabels(ReadOnlySpan<byte> line) => Value(line[(line.LastIndexOf((byte)' ') + 1)..], []);

        private static double? Value(ReadOnlySpan<byte> line, ReadOnlySpan<byte> name) =>
            line.StartsWith(name) && Utf8Parser.TryParse(line[name.Length..], out double value, out _) ? value : null;
    }
}

/// <summary>
/// What asking a member for its storage metrics has brought: the last two readings, oldest first, and why the newest question was not
/// answered (null: it was).
/// </summary>
internal sealed record StorageSight(IReadOnlyList<MemberReading> Readings, string? Objection)
{
    public static readonly StorageSight None = new([], null);

    /// <summary>Since it hangs.</summary>
    private MemberReading? First { get; init; }

    /// <summary>More is to come that may show why it hangs.</summary>
    public bool IsOpen => Objection is null && Readings.Count < 2;

    /// <summary>Its log would take entries, and gets none.</summary>
    public bool AnswersLeader => Readings is [var before, var now] && now.HasAnsweredSince(before) && !now.HasWrittenSince(before);

    /// <summary>Its reads wait for a leader.</summary>
    public bool ReadsWait => Readings is [.., var now] && now.SlowReads > First?.SlowReads;

    /// <summary>For how long it has been asked.</summary>
    public TimeSpan Lasted => Readings is [.., var now] && First is { } first ? now.At - first.At : TimeSpan.Zero;

    public StorageSight After(MemberReading reading) => new([.. Readings.TakeLast(1), reading], null) { First = First ?? reading };

    public StorageSight Without(string objection) => this with { Objection = objection };
}
