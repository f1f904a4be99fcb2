using System.Buffers.Text;
using System.Collections.ObjectModel;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// A sample of a member's own metrics. etcd serves them from memory, so they are available even when the WAL, the backend or Status hangs.
/// </summary>
/// <param name="RequestedAt">The monotonic time at which the metrics were requested.</param>
/// <param name="IsDefragmenting">The value of <c>etcd_disk_defrag_inflight</c>, or null if the metric is absent.</param>
/// <param name="WalFsyncs">The number of completed WAL fsyncs (<c>etcd_disk_wal_fsync_duration_seconds_count</c>).</param>
internal sealed record MemberMetricsSample(Instant RequestedAt, bool? IsDefragmenting, double WalFsyncs)
{
    /// <summary>
    /// The value of <c>etcd_server_proposals_committed_total</c>. It also advances with --unsafe-no-fsync, when no fsyncs are counted.
    /// </summary>
    public double CommittedProposals { get; init; }

    /// <summary>
    /// The number of reads that got no response from the leader (<c>etcd_server_slow_read_indexes_total</c>). etcd increments the counter
    /// after it logs a line, so it stops advancing if log output is blocked (etcd server/etcdserver/v3_server.go, requestCurrentIndex).
    /// </summary>
    public double SlowReads { get; init; }

    /// <summary>
    /// The number of WAL fsyncs and backend commits that took more than 64 ms, which is a bucket bound in both histograms.
    /// </summary>
    public double SlowDiskOperations { get; init; }

    /// <summary>The value of <c>etcd_server_quota_backend_bytes</c>, or null if the metric is absent or the quota is disabled.</summary>
    public long? QuotaBytes { get; init; }

    /// <summary>The value of <c>etcd_server_has_leader</c>, or null if the metric is absent.</summary>
    public bool? HasLeader { get; init; }

    /// <summary>The value of <c>process_start_time_seconds</c>, or null if the metric is absent.</summary>
    public double? StartTimeSeconds { get; init; }

    /// <summary>The value of <c>etcd_network_peer_sent_bytes_total</c> for each peer.</summary>
    public IReadOnlyList<double> SentToPeers { get; init; } = [];

    /// <summary>The values of <c>etcd_network_peer_received_bytes_total</c>, keyed by the member ID of the sender.</summary>
    public IReadOnlyDictionary<ulong, double> ReceivedFromPeers { get; init; } = ReadOnlyDictionary<ulong, double>.Empty;

    /// <summary>
    /// The rate that separates heartbeat traffic from idle traffic. Responses to ten heartbeats per second take about 400 bytes, and
    /// keepalive traffic differs between peers by at most 40 bytes per second (measured on 3.6).
    /// </summary>
    private const double MaxIdleBytesPerSecond = 60;

    /// <summary>
    /// Returns whether the member responded to a leader since the other sample. A follower responds to heartbeats only after its WAL has
    /// accepted the preceding entries (etcd server/etcdserver/raft.go). A member with a hung disk therefore sends only keepalive traffic,
    /// which is the same for every peer.
    /// </summary>
    public bool HasRespondedToLeaderSince(MemberMetricsSample other)
    {
        if (SentToPeers.Count < 2 || SentToPeers.Count != other.SentToPeers.Count)
        {
            return false;
        }

        var sent = SentToPeers.Zip(other.SentToPeers, (current, previous) => current - previous).ToList();
        return sent.Max() - sent.Min() > MaxIdleBytesPerSecond * (RequestedAt - other.RequestedAt).TotalSeconds;
    }

    /// <summary>Returns whether the leader's heartbeats arrived since the other sample, whether or not the member processed them.</summary>
    public bool HasReceivedHeartbeatsSince(MemberMetricsSample other, ulong leader) =>
        ReceivedFromPeers.GetValueOrDefault(leader) - other.ReceivedFromPeers.GetValueOrDefault(leader)
        > MaxIdleBytesPerSecond * (RequestedAt - other.RequestedAt).TotalSeconds;

    /// <summary>Returns whether the WAL advanced since the other sample.</summary>
    public bool HasWalAdvancedSince(MemberMetricsSample other) =>
        WalFsyncs > other.WalFsyncs || CommittedProposals > other.CommittedProposals;

    /// <summary>Builds a sample from lines in the Prometheus text format.</summary>
    internal sealed class Builder
    {
        private bool? _defragmenting;
        private bool? _hasLeader;
        private double? _startTime;
        private double? _walFsyncs;
        private double _committed;
        private double _slowReads;
        private double? _quota;
        private double _backendCommits;
        private double _fastDiskOperations;
        private readonly List<double> _sent = [];
        private readonly Dictionary<ulong, double> _received = [];

        public void AddLine(ReadOnlySpan<byte> line)
        {
            _defragmenting = ParseValue(line, "etcd_disk_defrag_inflight "u8) is { } inFlight ? inFlight > 0 : _defragmenting;
            _hasLeader = ParseValue(line, "etcd_server_has_leader "u8) is { } hasLeader ? hasLeader > 0 : _hasLeader;
            _startTime = ParseValue(line, "process_start_time_seconds "u8) is { } start && double.IsFinite(start) ? start : _startTime;
            _committed = ParseValue(line, "etcd_server_proposals_committed_total "u8) ?? _committed;
            _walFsyncs = ParseValue(line, "etcd_disk_wal_fsync_duration_seconds_count "u8) ?? _walFsyncs;
            _slowReads = ParseValue(line, "etcd_server_slow_read_indexes_total "u8) ?? _slowReads;
            _quota = ParseValue(line, "etcd_server_quota_backend_bytes "u8) ?? _quota;
            _backendCommits = ParseValue(line, "etcd_disk_backend_commit_duration_seconds_count "u8) ?? _backendCommits;
            _fastDiskOperations += ParseValue(line, "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.064\"} "u8)
                ?? ParseValue(line, "etcd_disk_backend_commit_duration_seconds_bucket{le=\"0.064\"} "u8) ?? 0;
            if (line.StartsWith("etcd_network_peer_sent_bytes_total{"u8) && ParseLabeledValue(line) is { } sent)
            {
                _sent.Add(sent);
            }

            var receivedPrefix = "etcd_network_peer_received_bytes_total{From=\""u8;
            if (line.StartsWith(receivedPrefix) && Utf8Parser.TryParse(line[receivedPrefix.Length..], out ulong id, out _, 'x')
                && ParseLabeledValue(line) is { } received)
            {
                _received[id] = received;
            }
        }

        /// <summary>Returns the sample, or null if the lines are not the metrics of an etcd member.</summary>
        public MemberMetricsSample? Build(Instant requestedAt) =>
            _walFsyncs is { } fsyncs
                ? new MemberMetricsSample(requestedAt, _defragmenting, fsyncs)
                {
                    CommittedProposals = _committed,
                    HasLeader = _hasLeader,
                    StartTimeSeconds = _startTime,
                    SlowReads = _slowReads,
                    SlowDiskOperations = fsyncs + _backendCommits - _fastDiskOperations,
                    QuotaBytes = _quota > 0 ? (long)_quota : null,
                    SentToPeers = _sent,
                    ReceivedFromPeers = _received,
                }
                : null;

        private static double? ParseLabeledValue(ReadOnlySpan<byte> line) => ParseValue(line[(line.LastIndexOf((byte)' ') + 1)..], []);

        private static double? ParseValue(ReadOnlySpan<byte> line, ReadOnlySpan<byte> name) =>
            line.StartsWith(name) && Utf8Parser.TryParse(line[name.Length..], out double value, out _) ? value : null;
    }
}
