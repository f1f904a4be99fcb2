using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// A period in which operations on an endpoint time out. <paramref name="Since"/> is when the first of them was sent, and
/// <paramref name="NoticedAt"/> is when the timeout revealed the hang.
/// </summary>
/// <param name="HoldsPut">Whether a put is among the operations, which means that there was an entry to commit.</param>
internal sealed record Hang(TimeSpan Since, TimeSpan NoticedAt, bool HoldsPut)
{
    /// <summary>The longest time that a response served from memory is expected to take.</summary>
    public static readonly TimeSpan Prompt = TimeSpan.FromSeconds(1);

    /// <summary>Returns the hang of operations that need consensus or the backend, or null if there is none.</summary>
    public static Hang? Of(EndpointSnapshot endpoint) => (OfWrites(endpoint), OfDatabase(endpoint)) switch
    {
        (null, var database) => database,
        (var writes, null) => writes,
        var (writes, database) =>
            new Hang(writes.Since.AtMost(database.Since), writes.NoticedAt.AtMost(database.NoticedAt), writes.HoldsPut),
    };

    /// <summary>
    /// Returns a hang if the latest put timed out, or if the latest linearizable read timed out and no put has succeeded since that read
    /// was sent.
    /// </summary>
    public static Hang? OfWrites(EndpointSnapshot endpoint)
    {
        var (put, get) = (endpoint.Operation(ProbeOperation.Put)?.Last, endpoint.Operation(ProbeOperation.Get)?.Last);
        return put is { Failure: FailureReason.Timeout } write ? From(write)
            : get is { Failure: FailureReason.Timeout } read && !(put is { Succeeded: true } done && done.Ended >= read.Sent) ? From(read)
            : null;
    }

    /// <summary>Adds a newer observation of the same hang, keeping the original times.</summary>
    public Hang With(Hang found) => found.HoldsPut ? this with { HoldsPut = true } : this;

    /// <summary>
    /// Returns whether the hang has outlasted the grace period, with at least two hung puts and no successful put since it began. One put
    /// is not enough, because it may have been forwarded to a leader that has since been replaced.
    /// </summary>
    public bool HasLasted(EndpointSnapshot endpoint, TimeSpan patience, TimeSpan now)
    {
        if (!HoldsPut || now - NoticedAt < patience || endpoint.Operation(ProbeOperation.Put) is not { } put)
        {
            return false;
        }

        var since = put.Slots.Where(s => s.Began >= Since).ToList();
        return since.TrueForAll(s => s.End != SlotEnd.Succeeded)
            && since.Count(s => s.End == SlotEnd.TimedOut) + (put.InFlight >= Prompt ? 1 : 0) >= 2;
    }

    /// <summary>
    /// Returns whether the last ten put ticks all timed out or were skipped. Linearizable reads are used if puts are not probed.
    /// </summary>
    public static bool IsComplete(EndpointSnapshot endpoint)
    {
        var slots = (endpoint.Operation(ProbeOperation.Put) ?? endpoint.Operation(ProbeOperation.Get))?.Slots ?? [];
        return slots.Count >= OperationState.JudgedSlots && slots.All(s => s.End is SlotEnd.TimedOut or SlotEnd.Skipped);
    }

    /// <summary>Returns whether the latest Status request timed out or the current one is overdue.</summary>
    public static bool InStatus(EndpointSnapshot endpoint) => endpoint.Operation(ProbeOperation.Status) is { } status
        && (status.Last is { Failure: FailureReason.Timeout } || status.InFlight >= Prompt);

    /// <summary>Returns whether the current Status request is overdue although the previous one did not time out.</summary>
    public static bool AwaitsStatus(EndpointSnapshot endpoint) => endpoint.Operation(ProbeOperation.Status) is { } status
        && status.Last is not { Failure: FailureReason.Timeout } && status.InFlight >= Prompt;

    /// <summary>
    /// Returns a hang if Status and the serializable read both timed out, and no put or linearizable read has succeeded since the first of
    /// them was sent.
    /// </summary>
    private static Hang? OfDatabase(EndpointSnapshot endpoint)
    {
        if (endpoint.Operation(ProbeOperation.Status)?.Last is not { Failure: FailureReason.Timeout } status
            || endpoint.Operation(ProbeOperation.GetLocal)?.Last is not { Failure: FailureReason.Timeout } read)
        {
            return null;
        }

        var since = status.Sent.AtMost(read.Sent);
        return ServesSince(ProbeOperation.Put) || ServesSince(ProbeOperation.Get)
            ? null
            : new Hang(since, status.Ended.AtLeast(read.Ended), HoldsPut: false);

        bool ServesSince(ProbeOperation operation) =>
            endpoint.Operation(operation)?.Last is { Succeeded: true } last && last.Ended >= since;
    }

    private static Hang From(ProbeResult result) => new(result.Sent, result.Ended, result.Operation == ProbeOperation.Put);
}
