using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Compares a member's own measurements with the default thresholds of the alerts. Findings and highlighted table cells both use it, so
/// they agree. Each method returns the severity of the alert whose threshold is exceeded, or null.
/// </summary>
internal static class MemberThresholds
{
    public static readonly LatencyThreshold WalFsync = new(GetDuration("EtcdWalFsyncSlow.ticket"), GetDuration("EtcdWalFsyncSlow.page"));

    public static readonly LatencyThreshold BackendCommit =
        new(GetDuration("EtcdBackendCommitSlow.ticket"), GetDuration("EtcdBackendCommitSlow.page"));

    public static readonly LatencyThreshold PeerRoundTrip = new(GetDuration("EtcdPeerNetworkSlow.ticket"), TimeSpan.MaxValue);

    public static readonly double QuotaLowRatio = RuleValues.Default.GetNumber("EtcdDatabaseQuotaLow.ticket");

    /// <summary>etcd keeps this many files for itself. Clients get the rest (server/embed/etcd.go, reservedInternalFDNum).</summary>
    public const int ReservedFiles = 150;

    private const int OutlierFactor = 4;

    /// <summary>A pause normally takes about a millisecond.</summary>
    private static readonly TimeSpan LongGcPause = TimeSpan.FromMilliseconds(20);

    /// <summary>A member normally serves its metrics in about 10 ms.</summary>
    private static readonly TimeSpan SlowResponse = TimeSpan.FromMilliseconds(75);

    private static readonly double OpenFilesRatio = RuleValues.Default.GetNumber("EtcdOpenFilesHigh.ticket");

    private static readonly double QuotaFullRatio = RuleValues.Default.GetNumber("EtcdDatabaseFillingUp.page");

    public static Severity? EvaluatePeerRoundTrip(PeerRoundTrip peer) => peer.IsSinceStart ? null : PeerRoundTrip.Evaluate(peer.Latency);

    public static Severity? EvaluateOpenFiles(MemberMetricsSummary metrics) =>
        metrics is { OpenFiles: { } open, MaxOpenFiles: > ReservedFiles and var max } && open > OpenFilesRatio * (max - ReservedFiles)
            ? Severity.Warning
            : null;

    public static Severity? EvaluateQuota(long? size, long? quota) => quota is not > 0 ? null
        : size > quota * QuotaFullRatio ? Severity.Critical
        : size >= quota * QuotaLowRatio ? Severity.Warning
        : null;

    public static bool HasLongGcPauses(MemberMetricsSummary member) => member.MeanGcPause >= LongGcPause;

    public static bool RespondsSlowly(MemberMetricsSummary member, IEnumerable<MemberMetricsSummary?> cluster) =>
        IsSlowResponse(ExcludeCommitWait(member.ResponseTime, member), cluster);

    /// <summary>
    /// Returns the part of a /metrics response time that a slow disk cannot explain. Two gauges each wait for a running backend commit if
    /// a delete started it (etcd server/storage/mvcc: revMu in kvstore.go and kvstore_txn.go; backend/batch_tx.go, Unlock).
    /// </summary>
    public static TimeSpan? ExcludeCommitWait(TimeSpan? responseTime, MemberMetricsSummary member)
    {
        var commit = new[] { member.BackendCommit?.Mean, member.RecentBackendCommit?.Mean }.Max() ?? TimeSpan.Zero;
        return member.Deletes == 0 ? responseTime : (responseTime - (2 * commit))?.AtLeast(TimeSpan.Zero);
    }

    /// <summary>The response time includes one round trip from the exporter, so another member must be much faster.</summary>
    public static bool IsSlowResponse(TimeSpan? responseTime, IEnumerable<MemberMetricsSummary?> cluster) =>
        responseTime >= SlowResponse && responseTime >= OutlierFactor * cluster.Min(other => other?.ResponseTime);

    private static TimeSpan GetDuration(string setting) => TimeSpan.FromSeconds(RuleValues.Default.GetNumber(setting));
}

/// <summary>The p99 latencies at which an alert warns and pages.</summary>
internal sealed record LatencyThreshold(TimeSpan Warning, TimeSpan Critical)
{
    /// <summary>
    /// Returns the severity of the p99, or null if it is below the thresholds. A window has so few observations that the p99 is often the
    /// slowest one, so a single outlier counts only if it raises the mean to the warning threshold.
    /// </summary>
    public Severity? Evaluate(LatencyHistogram? latency) =>
        latency?.P99 is not { } p99 || p99 < Warning || !(latency.Mean >= Warning || IsRepeatedlyAbove(latency, Warning)) ? null
        : p99 >= Critical ? Severity.Critical
        : Severity.Warning;

    /// <summary>Returns the severity that does not rest on a single outlier, or null if there is none.</summary>
    public Severity? EvaluateSustained(LatencyHistogram? latency) => latency is null ? null
        : IsRepeatedlyAbove(latency, Critical) ? Severity.Critical
        : IsRepeatedlyAbove(latency, Warning) ? Severity.Warning
        : null;

    // A very slow disk may complete only one operation. The mean without the slowest covers the bucket that contains the threshold.
    private static bool IsRepeatedlyAbove(LatencyHistogram latency, TimeSpan threshold) => latency.P99 >= threshold
        && (latency.Count == 1 || latency.CountAbove(threshold) > 1 || latency.MeanWithoutSlowest >= threshold);
}
