using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// A time window in which no member's metrics show a slow fsync. From outside, a write that waits for a disk looks the same as one that
/// waits for the peer network. A write that was slow within this window did not wait for a disk.
/// </summary>
/// <param name="Readings">The latest sample of each member, keyed by endpoint.</param>
/// <param name="From">The start of the window, on the monotonic clock.</param>
/// <param name="Until">The end of the window, which is the time of the second-latest samples. etcd counts an fsync only when it completes,
/// and those that were running at that time have completed since.</param>
internal sealed record QuickDisks(IReadOnlyDictionary<string, MemberReading> Readings, TimeSpan From, TimeSpan Until)
{
    /// <summary>A put that takes this long cannot be explained by several normal fsyncs.</summary>
    private static readonly TimeSpan Waited = TimeSpan.FromMilliseconds(400);

    /// <summary>
    /// Extends the window. The window restarts if an fsync was slow or may still be running, or if a new endpoint is sampled.
    /// </summary>
    /// <param name="now">The time by which all members had responded.</param>
    public static QuickDisks After(QuickDisks? before, IReadOnlyDictionary<string, MemberReading> readings, TimeSpan now) =>
        before is not null && readings.All(r => before.Readings.TryGetValue(r.Key, out var last) && IsQuick(last, r.Value))
            ? new(readings, before.From, before.Readings.Values.Min(reading => reading.At))
            : new(readings, now, now);

    /// <summary>
    /// Returns whether one of the endpoint's recent puts was slow within this window, and not because of the network path to the endpoint.
    /// A backend commit in progress appears in no metric but blocks Status, so Status must be responsive too.
    /// </summary>
    public bool SawWriteWait(EndpointSnapshot endpoint) => endpoint.IsWaySlow != true
        && endpoint.Operation(ProbeOperation.Status) is { Last.Failure: not FailureReason.Timeout } status && status.InFlight < Waited
        && endpoint.Operation(ProbeOperation.Put)?.Recent.TakeLast(OperationState.JudgedSlots)
            .Any(put => put.Duration >= Waited && put.Sent >= From && put.Sent + Waited <= Until) == true;

    private static bool IsQuick(MemberReading before, MemberReading now) =>
        now.SlowSyncs == before.SlowSyncs && (now.HasWrittenSince(before) || now.HasAnsweredSince(before));
}
