using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Cli.CheckDisk;

/// <summary>Summarizes the fdatasync latencies, and determines whether the disk is fast enough for etcd's WAL.</summary>
/// <param name="Stalls">The number of calls that took longer than <see cref="StallLength"/>.</param>
internal sealed record DiskAssessment(TimeSpan Median, TimeSpan P99, TimeSpan Max, int Stalls)
{
    /// <summary>The default length from which EtcdWalFsyncSlow counts an fsync as a stall. It is half the election timeout.</summary>
    public static readonly TimeSpan StallLength = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether the disk passes. A stall is one call among thousands, so the p99 does not show it.</summary>
    public bool IsFastEnough => P99 < LatencyLimits.RecommendedFsync && Stalls == 0;

    /// <param name="fsyncDurations">The fdatasync durations. There must be at least one.</param>
    public static DiskAssessment FromLatencies(IEnumerable<TimeSpan> fsyncDurations)
    {
        var sorted = fsyncDurations.Order().ToList();
        var stalls = sorted.Count(duration => duration > StallLength);
        return new(GetQuantile(0.5), GetQuantile(0.99), sorted[^1], stalls);

        // The nearest-rank method always returns a measured value and never interpolates.
        TimeSpan GetQuantile(double quantile) => sorted[(int)Math.Ceiling(quantile * sorted.Count) - 1];
    }
}
