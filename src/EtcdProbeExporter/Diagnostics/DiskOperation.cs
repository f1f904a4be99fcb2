using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>One of the two disk operations that etcd measures.</summary>
/// <param name="Recommended">The p99 that etcd recommends staying below (etcd FAQ, "Performance").</param>
internal sealed record DiskOperation(
    string Name,
    LatencyThreshold Threshold,
    TimeSpan Recommended,
    Func<MemberMetricsSummary, LatencyHistogram?> InWindow,
    Func<MemberMetricsSummary, LatencyHistogram?> Recent)
{
    public static readonly DiskOperation WalFsync =
        new("WAL fsync", MemberThresholds.WalFsync, SyncedFile.RecommendedMaxP99, m => m.WalFsync, m => m.RecentWalFsync);

    public static readonly DiskOperation BackendCommit = new(
        "backend commit", MemberThresholds.BackendCommit, TimeSpan.FromMilliseconds(25), m => m.BackendCommit, m => m.RecentBackendCommit);

    /// <summary>
    /// Returns the operations of the window or of the last few seconds, whichever are slower. On a busy member, the few operations that a
    /// very slow disk completes are less than a hundredth of the window at first.
    /// </summary>
    public LatencyHistogram? GetSlower(MemberMetricsSummary metrics) =>
        Threshold.EvaluateSustained(Recent(metrics)) == Severity.Critical && Recent(metrics)!.P99 > 2 * InWindow(metrics)?.P99
            ? Recent(metrics)
            : InWindow(metrics);
}
