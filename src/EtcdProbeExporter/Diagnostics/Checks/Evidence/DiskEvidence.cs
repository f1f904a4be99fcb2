using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Tracking;

namespace EtcdProbeExporter.Diagnostics.Checks.Evidence;

/// <summary>Tells a search whether the disks can be ruled out.</summary>
internal static class DiskEvidence
{
    /// <summary>A resource is ruled out if the slow requests take this many times as long as it does.</summary>
    public const int RuleOutFactor = 8;

    public static bool HasCriticalFsyncs(ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        return window.Members.Any(member => fsync.IsStillSlow(member.Metrics)
            && fsync.GetSeverity(member.Metrics) == Severity.Critical
            && !CpuEvidence.MayBeCpuDelay(fsync.GetP99(member.Metrics), member, window));
    }

    /// <summary>
    /// Whether fsyncs complete, the latest fsyncs and commits are far faster than the delay, and none in the window was about as long.
    /// Unknown figures rule out nothing.
    /// </summary>
    public static bool HasFastDisk(MemberWindow member, TimeSpan delay) =>
        member.Metrics is { RecentWalFsync.Count: > 0 } metrics
        && new[] { metrics.RecentWalFsync, metrics.RecentBackendCommit }.All(latency => !(latency?.CountAbove(delay / RuleOutFactor) > 0))
        && new[] { metrics.WalFsync, metrics.BackendCommit }.All(latency => !(latency?.CountAbove(delay / 2) > 0));
}
