using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The share of slots that an endpoint lost: ran out of time, or were skipped because an earlier probe still ran. Its watch has no slots.
/// </summary>
internal static class LostSlots
{
    /// <summary>An election of one or two seconds makes slots of one second wait; that many in ten are more than an election.</summary>
    public const int SkippedThatTell = 3;

    /// <summary>
    /// Some of the last ten were lost while others succeeded. Slots that began before <paramref name="since"/> are explained by something
    /// else.
    /// </summary>
    public static bool Enough(EndpointSnapshot endpoint, TimeSpan since) =>
        Any(endpoint, since) && ManyOrTimeouts(endpoint, since); // what nearly no endpoint passes comes first

    private static bool ManyOrTimeouts(EndpointSnapshot endpoint, TimeSpan since) =>
        endpoint.Operations.Any(o => o.Slots.Any(s => s.End == SlotEnd.Succeeded))
        && Probed(endpoint).Any(o =>
            o.Slots.Any(s => s.End == SlotEnd.TimedOut && s.Began >= since)
            || o.Slots.Count(s => s.End == SlotEnd.Skipped && s.Began >= since) >= SkippedThatTell);

    public static bool Any(EndpointSnapshot endpoint, TimeSpan since)
    {
        for (var i = 0; i < endpoint.Operations.Count; i++)
        {
            var slots = endpoint.Operations[i].Slots;
            for (var j = 0; j < slots.Count && endpoint.Operations[i].Operation != ProbeOperation.Watch; j++)
            {
                if (slots[j].End is SlotEnd.TimedOut or SlotEnd.Skipped && slots[j].Began >= since)
                {
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>
    /// The last three linearizable reads or more ended in nothing, and whatever else was sent since the first of them was served, puts in a
    /// quarter of the time that the reads had: one loop of a member serves these reads alone, and hangs where the member's log is not read
    /// (etcd server/etcdserver/v3_server.go: linearizableReadLoop logs each that was slow).
    /// </summary>
    public static bool InReads(EndpointSnapshot endpoint, TimeSpan since)
    {
        if (endpoint.Operation(ProbeOperation.Get) is not { Last: { Failure: FailureReason.Timeout } read } gets
            || gets.Slots.Reverse().TakeWhile(s => s.End is SlotEnd.TimedOut or SlotEnd.Skipped).ToList() is not { Count: >= 3 } lost
            || (lost.Count(s => s.End == SlotEnd.TimedOut) < 2 && lost.Count < OperationState.JudgedSlots) || lost[^1].Began < since)
        {
            return false;
        }

        return endpoint.Operation(ProbeOperation.Put)?.Last is { Succeeded: true } put && put.Duration * 4 < read.Duration
            && endpoint.Operations.Where(o => o.Operation is not (ProbeOperation.Get or ProbeOperation.Watch))
                .All(o => o.Slots.Where(s => s.Began >= lost[^1].Began).All(s => s.End == SlotEnd.Succeeded));
    }

    /// <summary>
    /// The last two events that were due did not come. Those that were due before <paramref name="since"/> are explained by something else.
    /// </summary>
    public static bool InWatch(EndpointSnapshot endpoint, TimeSpan since) =>
        endpoint.Operation(ProbeOperation.Watch)?.Slots is [.., var before, var last]
        && before.Began >= since && last.Began >= since && before.End != SlotEnd.Succeeded && last.End != SlotEnd.Succeeded;

    private static IEnumerable<OperationSnapshot> Probed(EndpointSnapshot endpoint) =>
        endpoint.Operations.Where(o => o.Operation != ProbeOperation.Watch);
}
