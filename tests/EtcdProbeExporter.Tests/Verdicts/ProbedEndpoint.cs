using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Builds endpoint and operation snapshots for tests. Times are in seconds.</summary>
internal static class ProbedEndpoint
{
    public static EndpointSnapshot With(params OperationSnapshot[] operations) =>
        Reported.Endpoint(1, null) with { Operations = operations };

    public static OperationSnapshot Ended(
        ProbeOperation operation, FailureReason? failure, double sent, double ended, double inFlight = 0) => new(
            operation,
            new ProbeResult
            {
                Operation = operation,
                Sent = TimeSpan.FromSeconds(sent),
                EndedAt = default,
                Duration = TimeSpan.FromSeconds(ended) - TimeSpan.FromSeconds(sent),
                Failure = failure,
                Detail = "",
            },
            null,
            TimeSpan.FromSeconds(inFlight));

    /// <summary>
    /// Builds an operation from one letter per tick, oldest first: s (succeeded), t (timed out), k (skipped) or f (failed). The ticks begin
    /// at seconds 1, 2, and so on.
    /// </summary>
    public static OperationSnapshot Slots(ProbeOperation operation, string ends) => new(operation, null, null, TimeSpan.Zero)
    {
        Slots = [.. ends.Select((e, i) => new PastSlot(
            e switch { 's' => SlotEnd.Succeeded, 't' =>
                SlotEnd.TimedOut, 'k' => SlotEnd.Skipped, _ => SlotEnd.Failed }, TimeSpan.FromSeconds(i + 1)))],
    };
}
