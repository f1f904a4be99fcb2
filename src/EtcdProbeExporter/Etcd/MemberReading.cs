using System.Buffers.Text;
using System.Collections.ObjectModel;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// A sample of a member's own metrics. etcd serves them from memory, so they are available even when the WAL, the backend or Status hangs.
/// </summary>
/// <param name="At">The monotonic time at which the metrics were requested.</param>
/// <param name="IsDefragmenting">The value of <c>etcd_disk_defrag_inflight</c>, or null if the metric is absent.</param>
/// <param name="LogSyncs">The number of completed WAL fsyncs (<c>etcd_disk_wal_fsync_duration_seconds_count</c>).</param>
internal sealed record MemberReading(TimeSpan At, bool? IsDefragmenting, double LogSyncs)
{
    /// <summary>
    /// The value of <c>etcd_server_proposals_committed_total</c>. It also advances with --unsafe-no-fsync, when no fsyncs are counted.
    /// </summary>
    public double Committed { get; init; }

    /// <summary>
    /// The number of reads that got no response from the leader (<c>etcd_server_slow_read_indexes_total</c>). etcd increments the counter
    /// after it logs a line, so it stops advancing if log output is blocked (etcd server/etcdserver/v3_server.go, requestCurrentIndex).
    /// </summary>
    public double SlowReads { get; init; }

    /// <summary>
    /// The number of WAL fsyncs and backend commits that took more than 64 ms, which is a bucket bound in both histograms.
    /// </summary>
    public double SlowSyncs { get; init; }

    /// <summary>The value of <c>etcd_network_peer_sent_bytes_total</c> for each peer.</summary>
    public IReadOnlyList<double> SentToPeers { get; init; } = [];

    /// <summary>The values of <c>etcd_network_peer_received_bytes_total</c>, keyed by the member ID of the sender.</summary>
    public IReadOnlyDictionary<ulong, double> ReceivedFromPeers { get; init; } = ReadOnlyDictionary<ulong, double>.Empty;

    /// <summary>
    /// The rate that separates heartbeat traffic from idle traffic. Responses to ten heartbeats per second take about 400 bytes, and
    /// keepalive traffic differs between peers by at most 40 bytes per second (measured on 3.6).
    /// </summary>
    private const double MoreThanIdle = 60;

    /// <summary>
    /// Returns whether the member responded to a leader since the other sample. A follower responds to heartbeats only after its WAL has
    /// accepted the preceding entries (etcd server/etcdserver/raft.go). A member with a hung disk therefore sends only keepalive traffic,
    /// which is the same for every peer.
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

    /// <summary>Returns whether the leader's heartbeats arrived since the other sample, whether or not the member processed them.</summary>
    public bool HasHeardSince(MemberReading other, ulong leader) =>
        ReceivedFromPeers.GetValueOrDefault(leader) - other.ReceivedFromPeers.GetValueOrDefault(leader)
        > MoreThanIdle * (At - other.At).TotalSeconds;

    /// <summary>Returns whether the WAL advanced since the other sample.</summary>
    public bool HasWrittenSince(MemberReading other) => LogSyncs > other.LogSyncs || Committed > other.Committed;

    /// <summary>Builds a sample from lines in the Prometheus text format.</summary>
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

        /// <summary>Returns the sample, or null if the lines are not the metrics of an etcd member.</summary>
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

/// <summary>The results of sampling a stalled member's storage metrics.</summary>
/// <param name="Readings">The last two samples, oldest first.</param>
/// <param name="Objection">The reason why the latest fetch failed, or null if it succeeded.</param>
internal sealed record StorageSight(IReadOnlyList<MemberReading> Readings, string? Objection)
{
    public static readonly StorageSight None = new([], null);

    /// <summary>The first sample taken since the stall began.</summary>
    private MemberReading? First { get; init; }

    /// <summary>Whether more samples are expected that may explain the stall.</summary>
    public bool IsOpen => Objection is null && Readings.Count < 2;

    /// <summary>
    /// Whether the member responds to the leader while its WAL does not advance. The WAL could accept entries, but receives none.
    /// </summary>
    public bool AnswersLeader => Readings is [var before, var now] && now.HasAnsweredSince(before) && !now.HasWrittenSince(before);

    /// <summary>Whether any read has waited for the leader since the first sample.</summary>
    public bool ReadsWait => Readings is [.., var now] && now.SlowReads > First?.SlowReads;

    /// <summary>The time between the first and the latest sample.</summary>
    public TimeSpan Lasted => Readings is [.., var now] && First is { } first ? now.At - first.At : TimeSpan.Zero;

    public StorageSight After(MemberReading reading) => new([.. Readings.TakeLast(1), reading], null) { First = First ?? reading };

    public StorageSight Without(string objection) => this with { Objection = objection };
}
