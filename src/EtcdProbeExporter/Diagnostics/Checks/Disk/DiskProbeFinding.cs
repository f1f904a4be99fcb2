using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>
/// Reports a problem with the disk on the exporter's node. The finding is only a note, because it is evidence for the members' own
/// findings, which provide the first step.
/// </summary>
internal static class DiskProbeFinding
{
    /// <summary>
    /// The disk is slow if one in this many writes is slow. etcd allows 1 in 100, and 1 in 10 of a few dozen writes is unlikely to be
    /// chance.
    /// </summary>
    private const int SlowWriteOneIn = 10;

    /// <summary>Returns a note, or null if the disk is healthy.</summary>
    public static Finding? Evaluate(DiskSnapshot disk, Thresholds thresholds)
    {
        var slow = disk.RecentDurations.Where(duration => duration >= thresholds.WalFsync.Threshold.Warning).ToList();
        if (disk.InFlightDuration >= DiskProbe.WriteTimeout)
        {
            return CreateNote(AlertCatalog.DiskStalled,
                $"is stalled: a write has been blocked for {DisplayFormat.FormatDuration(disk.InFlightDuration)}");
        }

        if (disk.Error is { } error)
        {
            return CreateNote(AlertCatalog.DiskStalled, $"cannot be probed: {error}");
        }

        var limit = DisplayFormat.FormatLatency(thresholds.WalFsync.Threshold.Warning);
        return slow.Count > 1 && slow.Count * SlowWriteOneIn >= disk.RecentDurations.Count
            ? CreateNote(
                AlertCatalog.WalFsyncSlowTicket,
                $"is slow: {slow.Count} of the last {disk.RecentDurations.Count} writes took {limit} or longer, up to {DisplayFormat.FormatLatency(slow.Max())}")
            : null;

        Finding CreateNote(Alert alert, string description) =>
            Finding.CreatePendingNote(alert, null, $"the disk on the exporter's node ({disk.DirectoryPath}) {description}");
    }
}
