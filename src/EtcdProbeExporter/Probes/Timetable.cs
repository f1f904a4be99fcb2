using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// When in the interval each call to a cluster is due. Calls that begin together wait for each other, here and in etcd, and that would be
/// told as etcd's latency. So the interval is cut into equal shares, one for each place at least. A share holds one call of each kind, one
/// after the other, each for another place. Pure.
/// </summary>
/// <param name="endpoints">How many are configured: they have the places from 1 on, and those that are discovered the next ones.</param>
/// <param name="discovers">The member list says whom to probe: a new member is then seen as soon as any other change.</param>
internal sealed class Timetable(string cluster, int endpoints, TimeSpan interval, bool discovers = false)
{
    /// <summary>The place of the probes that go through any endpoint.</summary>
    public const int ClusterPlace = 0;

    /// <summary>Its multiples, less their whole part, keep furthest apart.</summary>
    private const double GoldenRatio = 0.6180339887;

    private readonly double _origin = SlotSchedule.PhaseOf(cluster);
    private readonly int _shares = ((endpoints / 8) + 1) * 8; // so that an eighth of the interval is whole shares

    /// <summary>
    /// The calls of one place are spread over the interval, so that one of them meets a fault soon. In a share those get most room that
    /// need other members.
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

    /// <summary>Where that is not asked for in every interval, the places take turns.</summary>
    public SlotPace OfMemberList(int place)
    {
        var every = discovers ? interval : MemberListProbe.Every(interval);
        return new(every, (place + Phase(place, eighths: 7, inShare: 0.9)) * (interval / every) % 1);
    }

    /// <summary>
    /// Of what an endpoint does once in so many slots, and not before the last of them: hundreds would else do it in the same interval.
    /// </summary>
    /// <param name="every">0: never.</param>
    /// <param name="spread">Over so many slots the first turns lie, if that is more: those after them keep their distance.</param>
    public static bool IsTurnOf(int place, Slot slot, int every, int spread) =>
        every > 0 && slot.Number - ((place - 1) % Math.Max(every, spread)) is >= 0 and var own && own % every == every - 1;

    private double Phase(int place, int eighths, double inShare)
    {
        // This step has no factor in common with the number of shares: it comes to each of them once, and a few places lie far apart.
        var share = (long)place * ((_shares / 2) - 1) % _shares;
        var beside = place / _shares * GoldenRatio; // more were discovered than there are shares
        return (_origin + (eighths / 8.0) + ((share + beside + inShare) / _shares)) % 1;
    }
}
