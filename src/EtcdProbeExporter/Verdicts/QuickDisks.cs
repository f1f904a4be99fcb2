using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// A time in which no member's disk was slow, by their own metrics. From outside, a write that waits for a disk looks like one that waits
/// for a packet between members; one that waited in this time did not wait for a disk. A fold over readings, pure.
/// </summary>
/// <param name="Readings">The newest one of each member, by its endpoint.</param>
/// <param name="From">On the monotonic clock.</param>
/// <param name="Until">Of the readings before the newest: a sync is counted when it ends, and those of that time have ended.</param>
internal sealed record QuickDisks(IReadOnlyDictionary<string, MemberReading> Readings, TimeSpan From, TimeSpan Until)
{
    /// <summary>More than several syncs take that are not slow.</summary>
    private static readonly TimeSpan Waited = TimeSpan.FromMilliseconds(400);

    /// <summary>It begins anew where a sync was slow, or may still be under way, and where other members are asked.</summary>
    /// <param name="now">When all had answered.</param>
    public static QuickDisks After(QuickDisks? before, IReadOnlyDictionary<string, MemberReading> readings, TimeSpan now) =>
        before is not null && readings.All(r => before.Readings.TryGetValue(r.Key, out var last) && IsQuick(last, r.Value))
            ? new(readings, before.From, before.Readings.Values.Min(reading => reading.At))
            : new(readings, now, now);

    /// <summary>
    /// Whether one of the endpoint's last puts waited in this time, and not on its way there. A commit of the database that has not ended
    /// is in no metric, but holds up the status.
    /// </summary>
    public bool SawWriteWait(EndpointSnapshot endpoint) => endpoint.IsWaySlow != true
        && endpoint.Operation(ProbeOperation.Status) is { Last.Failure: not FailureReason.Timeout } status && status.InFlight < Waited
        && endpoint.Operation(ProbeOperation.Put)?.Recent.TakeLast(OperationState.JudgedSlots)
            .Any(put => put.Duration >= Waited && put.Sent >= From && put.Sent + Waited <= Until) == true;

    private static bool IsQuick(MemberReading before, MemberReading now) =>
        now.SlowSyncs == before.SlowSyncs && (now.HasWrittenSince(before) || now.HasAnsweredSince(before));
}
