using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// Draws conclusions from the ticks that an endpoint missed. A tick is missed if its probe timed out or if it was skipped because the
/// previous probe was still running. The watch has no schedule of its own, so it is evaluated separately.
/// </summary>
internal static class LostSlots
{
    /// <summary>
    /// An election of one or two seconds causes one-second ticks to be skipped. This many skips in ten ticks is more than an election
    /// explains.
    /// </summary>
    public const int SkippedThatTell = 3;

    /// <summary>
    /// Returns whether some tick succeeded while one of the last ten ticks of an operation timed out or several were skipped. Missed ticks
    /// that began before <paramref name="since"/> have another explanation and are ignored.
    /// </summary>
    public static bool Enough(EndpointSnapshot endpoint, TimeSpan since) =>
        Any(endpoint, since) && ManyOrTimeouts(endpoint, since); // The first check is cheap and almost always false.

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
    /// Returns whether at least the last three linearizable read ticks were missed while every other request since the first of them
    /// succeeded. The latest put must also have taken less than a quarter of the read's duration. etcd serves linearizable reads from a
    /// dedicated loop, which blocks if nothing drains the member's log output (etcd server/etcdserver/v3_server.go: linearizableReadLoop
    /// logs every slow read).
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
    /// Returns whether the last two expected watch events failed to arrive. Events that were due before <paramref name="since"/> have
    /// another explanation and are ignored.
    /// </summary>
    public static bool InWatch(EndpointSnapshot endpoint, TimeSpan since) =>
        endpoint.Operation(ProbeOperation.Watch)?.Slots is [.., var before, var last]
        && before.Began >= since && last.Began >= since && before.End != SlotEnd.Succeeded && last.End != SlotEnd.Succeeded;

    private static IEnumerable<OperationSnapshot> Probed(EndpointSnapshot endpoint) =>
        endpoint.Operations.Where(o => o.Operation != ProbeOperation.Watch);
}
