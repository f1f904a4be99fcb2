using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Reports a problem with the disk on the exporter's node. The finding is only a note, because it is evidence for the members' own
/// findings, which provide the first step.
/// </summary>
internal static class DiskFinding
{
    /// <summary>
    /// The disk is slow if one in this many writes is slow. etcd allows 1 in 100, and 1 in 10 of a few dozen writes is unlikely to be
    /// chance.
    /// </summary>
    private const int SlowOf = 10;

    /// <summary>Returns a note, or null if the disk is healthy.</summary>
    public static Finding? Of(DiskSnapshot disk)
    {
        var slow = disk.Recent.Where(took => took >= SyncedFile.Recommended).ToList();
        if (disk.InFlight >= DiskProbe.Deadline)
        {
            return Note(Alerts.DiskStalled, $"is stalled: a write has been blocked for {Wording.OfSpan(disk.InFlight)}");
        }

        if (disk.Trouble is { } trouble)
        {
            return Note(Alerts.DiskStalled, $"cannot be probed: {trouble}");
        }

        var limit = Wording.Of(SyncedFile.Recommended);
        return slow.Count > 1 && slow.Count * SlowOf >= disk.Recent.Count
            ? Note(
                Alerts.WalFsyncSlowTicket,
                $"is slow: {slow.Count} of the last {disk.Recent.Count} writes took {limit} or longer, up to {Wording.Of(slow.Max())}")
            : null;

        Finding Note(Alert alert, string what) =>
            Finding.Note(alert, null, $"the disk on the exporter's node ({disk.Folder}) {what}");
    }
}
