using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Reports low free space on the file system of <c>disk.path</c>, using the thresholds of EtcdDiskSpaceLow.</summary>
internal static class DiskSpaceFinding
{
    /// <summary>etcd needs a few inodes for its next WAL segment and snapshot.</summary>
    private const int MinFreeInodes = 8;

    private static readonly (double Ratio, double Bytes) PageThreshold = GetThreshold("EtcdDiskSpaceLow.page");
    private static readonly (double Ratio, double Bytes) TicketThreshold = GetThreshold("EtcdDiskSpaceLow.ticket");

    /// <summary>Returns the finding, or null if there is enough space or the free space is unknown.</summary>
    public static Finding? Evaluate(DiskSnapshot disk)
    {
        if (disk.Space is not { TotalBytes: > 0 } space || !IsBelow(TicketThreshold))
        {
            return null;
        }

        // A large disk can be below the critical ratio and still have room for etcd, so only the absolute limits mean full.
        var isFull = space.FreeBytes < PageThreshold.Bytes || space.Inodes is { Free: < MinFreeInodes };
        var cause = isFull ? LatentCauses.DiskFull
            : IsBelow(PageThreshold) ? LatentCauses.DiskSpaceLow with { Alert = AlertCatalog.DiskSpaceLowPage }
            : LatentCauses.DiskSpaceLow;
        return Finding.Create(
            cause,
            null,
            $"the disk on the exporter's node ({disk.DirectoryPath}) is {(isFull ? "almost full" : "running out of space")}",
            $"{DisplayFormat.FormatBytes(space.FreeBytes)} of {DisplayFormat.FormatBytes(space.TotalBytes)} free"
                + (space.Inodes is var (free, total) && free < total * TicketThreshold.Ratio ? $", {free} of {total} inodes free" : ""));

        bool IsBelow((double Ratio, double Bytes) threshold) =>
            space.FreeBytes < Math.Max(threshold.Bytes, space.TotalBytes * threshold.Ratio)
                || space.Inodes?.Free < space.Inodes?.Total * threshold.Ratio;
    }

    private static (double, double) GetThreshold(string key) =>
        (RuleValues.Default.GetNumber(key), RuleValues.Default.GetNumber($"{key}_bytes"));
}
