using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd;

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

    /// <summary>etcd keeps this many files for itself. Clients get the rest (server/embed/etcd.go, reservedInternalFDNum).</summary>
    public const int ReservedFiles = 150;

    private static readonly double OpenFilesRatio = 0.8;

    private static readonly double QuotaLowRatio = RuleValues.Default.GetNumber("EtcdDatabaseQuotaLow.ticket");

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
        latency?.P99 is not { } p99 || p99 < Warning || (latency.CountFromBucketOf(Warning) < 2 && latency.Mean < Warning) ? null
        : p99 >= Critical ? Severity.Critical
        : Severity.Warning;
}
