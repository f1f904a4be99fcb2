using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.Space;

/// <summary>Reports low free space on the file system of <c>disk.path</c>, using the thresholds of EtcdDiskSpaceLow.</summary>
internal static class DiskSpaceFinding
{
    /// <summary>etcd needs a few inodes for its next WAL segment and snapshot.</summary>
    private const int MinFreeInodes = 8;

    public static readonly Cause DiskSpaceLow =
        new("disk_space_low", AlertCatalog.DiskSpaceLowTicket, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "The file system of disk.path is running out of space or inodes.",
            StepTemplate = "Free up space on the file system that holds etcd's data directory, or expand it. Do not delete files in the "
                + "data directory.",
        };

    public static readonly Cause DiskFull =
        new("disk_full", AlertCatalog.DiskSpaceLowPage, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "The file system of disk.path is almost full.",
            StepTemplate = DiskSpaceLow.StepTemplate,
        };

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
        var cause = isFull ? DiskFull : DiskSpaceLow;
        var alert = IsBelow(page) ? AlertCatalog.DiskSpaceLowPage : cause.Alert;
        var summary = $"the disk on the exporter's node ({disk.DirectoryPath}) is {(isFull ? "almost full" : "running out of space")}";
        var evidence = $"{DisplayFormat.FormatBytes(space.FreeBytes)} of {DisplayFormat.FormatBytes(space.TotalBytes)} free";
        if (space.Inodes is { } inodes && inodes.Free < inodes.Total * ticket.Ratio)
        {
            evidence += $", {inodes.Free} of {inodes.Total} inodes free";
        }

        return Finding.Create(cause, null, summary, evidence) with { Alert = alert, Level = alert.Severity };

        bool IsBelow((double Ratio, double Bytes) threshold) =>
            space.FreeBytes < Math.Max(threshold.Bytes, space.TotalBytes * threshold.Ratio)
                || space.Inodes?.Free < space.Inodes?.Total * threshold.Ratio;

        (double Ratio, double Bytes) GetThreshold(string key) => (thresholds[key], thresholds[$"{key}_bytes"]);
    }
}
