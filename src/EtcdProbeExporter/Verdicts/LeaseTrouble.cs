using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>A lease problem on an endpoint that accepts writes. The member names are the values of the <c>trouble</c> label.</summary>
internal enum LeaseTrouble
{
    /// <summary>Keep-alives fail, so clients that renew leases through this endpoint lose them.</summary>
    NotRenewed,

    /// <summary>A lease expired before its TTL elapsed, without its holder knowing.</summary>
    EndedEarly,

    /// <summary>An abandoned lease does not expire, so the keys attached to it are not deleted.</summary>
    NeverEnds,
}

/// <summary>Detects lease problems from the probe results of one endpoint.</summary>
internal static class LeaseTroubles
{
    /// <summary>How long an early expiry is reported. The holder of an affected lease may take this long to notice.</summary>
    public static readonly TimeSpan Remembered = TimeSpan.FromMinutes(10);

    private const int KeepAlivesThatTell = 3;

    public static LeaseTrouble? Of(EndpointSnapshot endpoint) => endpoint.Lease switch
    {
        null => null,
        var lease when IsNotRenewed(lease.KeepAlives, endpoint.Operation(ProbeOperation.Put)) => LeaseTrouble.NotRenewed,
        { SinceEndedEarly: { } since } when since < Remembered => LeaseTrouble.EndedEarly,
        { Overdue: not null } => LeaseTrouble.NeverEnds,
        _ => null,
    };

    /// <summary>Returns whether at least the last three keep-alives failed while every put since the first of them succeeded.</summary>
    private static bool IsNotRenewed(OperationSnapshot keepAlives, OperationSnapshot? put)
    {
        if (keepAlives.Slots is not [.., { End: not SlotEnd.Succeeded }] || put is null)
        {
            return false; // This is the common case.
        }

        var lost = keepAlives.Slots.Reverse().TakeWhile(s => s.End != SlotEnd.Succeeded).ToList();
        return lost.Count >= KeepAlivesThatTell
            && put.Slots.Where(s => s.Began >= lost[^1].Began).ToList() is { Count: > 1 } puts
            && puts.TrueForAll(s => s.End == SlotEnd.Succeeded);
    }
}
