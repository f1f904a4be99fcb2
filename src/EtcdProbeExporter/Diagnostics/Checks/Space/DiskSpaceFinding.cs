using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Reports low free space on the file system of <c>disk.path</c>, using the thresholds of EtcdDiskSpaceLow.</summary>
internal static class DiskSpaceFinding
{
    /// <summary>etcd needs a few inodes for its next WAL segment and snapshot.</summary>
    private const int MinFreeInodes = 8;

    /// <summary>Returns the finding, or null if there is enough space or the free space is unknown.</summary>
    public static Finding? Evaluate(DiskSnapshot disk, Thresholds thresholds)
    {
        var page = GetThreshold("EtcdDiskSpaceLow.page");
        var ticket = GetThreshold("EtcdDiskSpaceLow.ticket");
        if (disk.Space is not { TotalBytes: > 0 } space || !IsBelow(ticket))
        {
            return null;
        }

        // A large disk can be below the critical ratio and still have room for etcd, so only the absolute limits mean full.
        var isFull = space.FreeBytes < page.Bytes || space.Inodes is { Free: < MinFreeInodes };
        var lowSpace = IsBelow(page) ? LatentCauses.DiskSpaceLow with { Alert = AlertCatalog.DiskSpaceLowPage } : LatentCauses.DiskSpaceLow;
        var cause = isFull ? LatentCauses.DiskFull : lowSpace;
        var summary = $"the disk on the exporter's node ({disk.DirectoryPath}) is {(isFull ? "almost full" : "running out of space")}";
        var evidence = $"{DisplayFormat.FormatBytes(space.FreeBytes)} of {DisplayFormat.FormatBytes(space.TotalBytes)} free";
        if (space.Inodes is { } inodes && inodes.Free < inodes.Total * ticket.Ratio)
        {
            evidence += $", {inodes.Free} of {inodes.Total} inodes free";
        }

        return Finding.Create(cause, null, summary, evidence);

        bool IsBelow((double Ratio, double Bytes) threshold) =>
            space.FreeBytes < Math.Max(threshold.Bytes, space.TotalBytes * threshold.Ratio)
                || space.Inodes?.Free < space.Inodes?.Total * threshold.Ratio;

        (double Ratio, double Bytes) GetThreshold(string key) => (thresholds[key], thresholds[$"{key}_bytes"]);
    }
}
