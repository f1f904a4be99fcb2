using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What the disk beside the exporter does. It is evidence for what the members' own findings say, which tell what to do: no more than a
/// note. Pure.
/// </summary>
internal static class DiskFinding
{
    /// <summary>One in a hundred is what etcd allows; one in ten of a few dozen is no chance any more.</summary>
    private const int SlowOf = 10;

    /// <summary>Null: it is as it should be.</summary>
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
