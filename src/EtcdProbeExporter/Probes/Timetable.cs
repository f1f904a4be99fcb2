using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Staggers the requests to one cluster over the probe interval. Simultaneous requests queue behind each other, in the exporter and in
/// etcd, which inflates the measured latency.
/// </summary>
/// <remarks>
/// The interval is divided into equal slices, with at least one slice per position. Each slice holds one request of each kind in sequence,
/// each for a different position. Batching would be cheaper but less accurate: in one run with 300 endpoints at a 1 s interval, ticks 2 ms
/// apart on one thread used 20% less CPU, but put latency was 1.24 times that of a Go prober.
/// </remarks>
/// <param name="endpoints">
/// The number of configured endpoints. Their positions start at 1, and discovered endpoints take the following positions.
/// </param>
/// <param name="discovers">
/// Whether member discovery is enabled. The member list is then polled every interval, so that a new member is detected as quickly as any
/// other change.
/// </param>
internal sealed class Timetable(string cluster, int endpoints, TimeSpan interval, bool discovers = false)
{
    /// <summary>The position of the cluster probe.</summary>
    public const int ClusterPlace = 0;

    /// <summary>The fractional parts of multiples of the golden ratio are spread as evenly as possible.</summary>
    private const double GoldenRatio = 0.6180339887;

    private readonly double _origin = SlotSchedule.PhaseOf(cluster);

    // A multiple of 8, so that an eighth of the interval is a whole number of slices.
    private readonly int _shares = ((endpoints / 8) + 1) * 8;

    /// <summary>
    /// Returns the schedule of an operation. The operations of one position are spread over the interval, so that one of them detects a
    /// fault quickly. Within a slice, operations that involve other members get the most time.
    /// </summary>
    public SlotPace Of(int place, ProbeOperation operation) => new(interval, operation switch
    {
        ProbeOperation.Put => Phase(place, eighths: 0, inShare: 0),
        ProbeOperation.Get => Phase(place, eighths: 2, inShare: 0.35),
        ProbeOperation.Lease => Phase(place, eighths: 3, inShare: 0.55),
        ProbeOperation.GetLocal => Phase(place, eighths: 4, inShare: 0.72),
        ProbeOperation.Status => Phase(place, eighths: 6, inShare: 0.81),
        _ => throw new ArgumentOutOfRangeException(nameof(operation), operation, "the operation has no schedule"),
    });

    /// <summary>Returns the schedule of the member list poll. If it does not run in every interval, the positions take turns.</summary>
    public SlotPace OfMemberList(int place)
    {
        var every = discovers ? interval : MemberListProbe.Every(interval);
        return new(every, (place + Phase(place, eighths: 7, inShare: 0.9)) * (interval / every) % 1);
    }

    /// <summary>
    /// Returns whether an endpoint should run an occasional task on this tick. Endpoints take turns, so that hundreds of them do not run
    /// the task in the same interval. No turn comes before the last tick of the first period.
    /// </summary>
    /// <param name="every">The period in ticks, or 0 to never run the task.</param>
    /// <param name="spread">
    /// The number of ticks over which the first turns are spread, if that is more than the period. Later turns keep their offsets.
    /// </param>
    public static bool IsTurnOf(int place, Slot slot, int every, int spread) =>
        every > 0 && slot.Number - ((place - 1) % Math.Max(every, spread)) is >= 0 and var own && own % every == every - 1;

    private double Phase(int place, int eighths, double inShare)
    {
        // The step is coprime with the slice count, so it visits every slice once and keeps consecutive positions far apart.
        var share = (long)place * ((_shares / 2) - 1) % _shares;
        var beside = place / _shares * GoldenRatio; // Nonzero only if discovery has added more endpoints than there are slices.
        return (_origin + (eighths / 8.0) + ((share + beside + inShare) / _shares)) % 1;
    }
}
