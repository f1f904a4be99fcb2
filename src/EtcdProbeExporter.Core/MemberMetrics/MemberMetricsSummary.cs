using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.MemberMetrics;

/// <summary>
/// A member's own measurements over about the last minute, computed from its <see cref="MemberMetricsHistory"/>. A value is null if the
/// member's release lacks the metric. Rates, counts and latencies are also null until there are two samples.
/// </summary>
internal sealed record MemberMetricsSummary
{
    /// <summary>How long the figures of a sample are current. It allows for the longest routine interval and delay.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(3);

    /// <summary>The time of the latest sample, on the monotonic clock.</summary>
    public Instant SampledAt { get; init; }

    /// <inheritdoc cref="MemberMetricsSample.MemberId"/>
    public ulong? MemberId { get; init; }

    /// <inheritdoc cref="MemberMetricsSample.Uptime"/>
    public TimeSpan? Uptime { get; init; }

    /// <summary>The time that the rates, counts and latencies cover. It is zero if there is only one sample.</summary>
    public TimeSpan Window { get; init; }

    /// <summary>The WAL fsyncs that completed in the window. An fsync that is still running appears in no metric.</summary>
    public LatencyHistogram? WalFsync { get; init; }

    /// <summary>The WAL fsyncs since the process started.</summary>
    public LatencyHistogram? TotalWalFsync { get; init; }

    public LatencyHistogram? BackendCommit { get; init; }

    /// <summary>The part of <see cref="WalFsync"/> from the last few seconds in which any fsync completed.</summary>
    public LatencyHistogram? RecentWalFsync { get; init; }

    /// <summary>The part of <see cref="BackendCommit"/> from the last few seconds in which any commit completed.</summary>
    public LatencyHistogram? RecentBackendCommit { get; init; }

    /// <summary>A lower bound of the time since the last fsync completed, or null if none did in the window.</summary>
    public TimeSpan? TimeSinceFsync { get; init; }

    /// <summary>A lower bound of the time since the last backend commit completed, or null if none did in the window.</summary>
    public TimeSpan? TimeSinceCommit { get; init; }

    /// <summary>The readings from which the comparison with the time before a problem is made.</summary>
    public SignalHistory Signals { get; init; } = SignalHistory.Empty;

    /// <summary>The round-trip time to each peer, including peers that have since been removed from the cluster.</summary>
    public IReadOnlyList<PeerRoundTrip> PeerRoundTrips { get; init; } = [];

    /// <summary>Whether the signals' mean round-trip time still includes the wait for a member that did not respond.</summary>
    public bool MeanRoundTripIncludesSilence { get; init; }

    public double? PeerReceivedBytesPerSecond { get; init; }

    /// <summary>The CPU seconds used per second.</summary>
    public double? CpuCores { get; init; }

    /// <summary>
    /// The mean garbage collection pause, or null if there was none. A pause needs only CPU, so it grows when the process waits for CPU.
    /// </summary>
    public TimeSpan? MeanGcPause { get; init; }

    /// <summary>
    /// The fastest of the last three metrics requests, which need neither the disk nor the peers. Packet loss delays only some of them.
    /// </summary>
    public TimeSpan? ResponseTime { get; init; }

    /// <summary>
    /// The time beyond the network delay that a fifth of the metrics requests in the window took, and at least two. Null if there were too
    /// few.
    /// </summary>
    public TimeSpan? RecurringResponseTime { get; init; }

    public TimeSpan? FastestResponseTime { get; init; }

    public TimeSpan? LatestResponseTime { get; init; }

    /// <summary>The median TCP handshake of the last three metrics requests, or the latest one if that took longer.</summary>
    public TimeSpan NetworkDelay { get; init; }

    public long? ResidentMemoryBytes { get; init; }

    /// <summary>The raft proposals that the member saw committed per second.</summary>
    public double? WritesPerSecond { get; init; }

    /// <summary>The rate of <see cref="MemberMetricsSample.SlowRequests"/> per minute.</summary>
    public double? SlowRequestsPerMinute { get; init; }

    public SlowRequestTrend SlowRequestTrend { get; init; } = SlowRequestTrend.None;

    /// <summary>Whether the window has an fsync of over a second.</summary>
    public bool HasLongFsync => WalFsync?.CountAbove(LongFsync.MinLength) > 0;

    /// <summary>The longest such fsync in the window, or null if there is none.</summary>
    public LongFsync? LongestFsync { get; init; }

    /// <summary>Whether the window has such an fsync, and a separate one occurred in the last few minutes.</summary>
    public bool HasRecurringLongFsyncs { get; init; }

    public long? LeaderChanges { get; init; }

    /// <summary>The heartbeats that the member sent late while it was the leader.</summary>
    public long? LateHeartbeats { get; init; }

    public long? SnapshotSendFailures { get; init; }

    /// <summary>The delete operations applied, including those for expired leases.</summary>
    public long? Deletes { get; init; }

    /// <summary>Whether the member began or finished sending a snapshot in the window, as it does for a backup.</summary>
    public bool HasSentSnapshot { get; init; }

    /// <summary>
    /// The peers to which the member is sending a snapshot, or has sent one so recently that they may still be applying it.
    /// </summary>
    public IReadOnlyList<ulong> SnapshotReceivers { get; init; } = [];

    /// <summary>The lowest number of slow watchers in any sample of the window, which ignores watchers that only catch up.</summary>
    public long? SlowWatchers { get; init; }

    /// <summary>The lowest number of undelivered watch events in any sample of the window.</summary>
    public long? PendingWatchEvents { get; init; }

    public long? OpenFiles { get; init; }

    public long? MaxOpenFiles { get; init; }

    public long? DbSizeBytes { get; init; }

    public long? Keys { get; init; }

    /// <inheritdoc cref="MemberMetricsSample.CompactRevision"/>
    public long? CompactRevision { get; init; }

    /// <summary>The backend quota, or null if it is disabled.</summary>
    public long? QuotaBytes { get; init; }

    /// <summary>Returns only the values about limits, which stay relevant longer than rates and latencies.</summary>
    public MemberMetricsSummary GetLimits() =>
        new() { SampledAt = SampledAt, OpenFiles = OpenFiles, MaxOpenFiles = MaxOpenFiles, QuotaBytes = QuotaBytes };
}
