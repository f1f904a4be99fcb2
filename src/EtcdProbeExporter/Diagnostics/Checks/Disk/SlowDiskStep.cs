using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>
/// The step for a slow disk, with the quickest relief first: transfer leadership, move the pinned clients, and then repair the disk. The
/// repair follows from the finding's evidence. The moves follow from the figures of each evaluation.
/// </summary>
/// <param name="SlowestEndpoints">The members with the slowest disks, between which the headline does not distinguish.</param>
/// <param name="MayBePausing">Whether so few fsyncs are slow that the process may be pausing instead.</param>
internal sealed record SlowDiskStep(IReadOnlyList<string> SlowestEndpoints, bool MayBePausing = false) : IWindowStep
{
    private const string CheckForPauses =
        "Check the disk, the CPU load and the memory pressure of node {node}, and the CPU limit of member {member}. "
        + "Only some of its fsyncs are slow, which a process that pauses also reports.";

    private const string CheckSharedStorage = "They may share storage, so check the host, the datastore or the volumes' limits.";

    public static SlowDiskStep Create(MemberWindow suspect, IEnumerable<MemberWindow> slowest, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var metrics = suspect.Metrics;
        var isMostlyFast = fsync.GetExpectedWait(metrics) < fsync.Threshold.Warning;
        return new SlowDiskStep(
            [.. slowest.Select(member => member.Label)],
            MayBePausing: isMostlyFast && fsync.GetSeverity(metrics) == Severity.Warning && !metrics.HasLongFsync);
    }

    public (string Template, ulong? Successor) Format(Finding finding, ClusterWindow window)
    {
        if (MayBePausing)
        {
            return (Join([finding.GrownWork?.Check, CheckForPauses]), null);
        }

        var relief = DiskRelief.Find(finding.DegradedEndpoints, SlowestEndpoints, window);
        return (Join(DescribeReliefAndRepair(finding, relief)), relief.Successor?.Endpoint.LastMemberId);
    }

    private static string Join(IEnumerable<string?> sentences) => string.Join(' ', sentences.OfType<string>());

    private IEnumerable<string?> DescribeReliefAndRepair(Finding finding, DiskRelief relief)
    {
        if (relief.Successor is { } successor)
        {
            yield return $"Transfer leadership to {successor.Name} (etcdctl move-leader).";
        }

        if (relief.ToLeave.Count > 0)
        {
            var noun = relief.ToLeave.Count == 1 ? "member" : "members";
            var names = DisplayFormat.JoinNames([.. relief.ToLeave.Select(member => member.Name)]);
            yield return $"Move clients that are pinned to {noun} {names} to {relief.Destination?.Name ?? "the faster members"}.";
        }

        // The text is a metric label and members can have long names, so it names the slow member only once.
        var owner = relief.ToLeave.Count == 0 ? "member {member} on node {node}" : "node {node}";
        var areSlowTogether = SlowestEndpoints.Any(endpoint => endpoint != finding.Endpoint);
        yield return (areSlowTogether, finding.GrownWork) switch
        {
            (false, null) => $"Reduce other I/O on the disk of {owner}: find the process or the limit that slows it.",
            (false, { } work) => $"{work.Check} Check the disk of {owner} for a throughput limit and other I/O.",
            (true, null) => $"Reduce other I/O on the slow disks. {CheckSharedStorage}",
            (true, { } work) => $"{work.Check} Several disks are slow. {CheckSharedStorage}",
        };
    }
}
