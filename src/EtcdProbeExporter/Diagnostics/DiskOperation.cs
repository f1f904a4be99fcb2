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
}
