using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Converts probe events to samples for the endpoint and cluster metrics. When probing starts, every possible series is initialized to 0,
/// because <c>increase()</c> misses an event that creates its series. The initialization is in separate methods, because its closures would
/// otherwise be allocated for every probe.
/// </summary>
internal static class ProbeCounters
{
    public static IEnumerable<Sample> Attempts(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened => opened.Operations.Select(operation => new Sample(0, operation.Label())),
        ProbeEvent.Finished { Result: var result } => [new Sample(1, result.Operation.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Failures(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened => InitializeFailures(opened),
        ProbeEvent.Finished { Result: { Failure: { } reason } failed } => [new Sample(1, failed.Operation.Label(), reason.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Skipped(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened => InitializeSkips(opened),
        ProbeEvent.Skipped skipped => [new Sample(1, skipped.Operation.Label(), skipped.Reason.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Durations(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened =>
            opened.Operations.Except([ProbeOperation.Watch]).Select(operation => new Sample(null, operation.Label())),
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: not ProbeOperation.Watch } result } =>
            [new Sample(result.Duration.TotalSeconds, result.Operation.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> PutExcesses(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened => opened.Operations.Contains(ProbeOperation.Put) ? [new Sample(null)] : [],
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: ProbeOperation.Put } result } =>
            [new Sample(result.ExcessLatency.TotalSeconds)],
        _ => [],
    };

    public static IEnumerable<Sample> WatchDeliveries(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted opened => opened.Operations.Contains(ProbeOperation.Watch) ? [new Sample(null)] : [],
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: ProbeOperation.Watch } result } =>
            [new Sample(result.Duration.TotalSeconds)],
        _ => [],
    };

    public static IEnumerable<Sample> ConnectDurations(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted { Address: { } address } => InitializePhases(address),
        ProbeEvent.ConnectAttempted { Attempt: var attempt } =>
        [
            .. ObservePhase(ConnectPhase.Dns, attempt.Dns), .. ObservePhase(ConnectPhase.Connect, attempt.Connect),
            .. ObservePhase(ConnectPhase.Tls, attempt.Tls),
        ],
        _ => [],
    };

    public static IEnumerable<Sample> SchedulerLags(ProbeEvent probeEvent) => probeEvent switch
    {
        ProbeEvent.ProbingStarted => [new Sample(null)],
        ProbeEvent.Started started => [new Sample(started.Lag.TotalSeconds)],
        _ => [],
    };

    private static IEnumerable<Sample> InitializeFailures(ProbeEvent.ProbingStarted opened) =>
        from operation in opened.Operations
        from reason in EnumLabels.All<FailureReason>()
        where ValidLabelSets.CanOccur(reason, operation, opened.Address)
        select new Sample(0, operation.Label(), reason.Label());

    private static IEnumerable<Sample> InitializeSkips(ProbeEvent.ProbingStarted opened) =>
        from operation in opened.Operations
        from reason in EnumLabels.All<SkipReason>()
        where ValidLabelSets.CanOccur(reason, operation)
        select new Sample(0, operation.Label(), reason.Label());

    private static IEnumerable<Sample> InitializePhases(EndpointAddress address) =>
        from phase in EnumLabels.All<ConnectPhase>()
        where ValidLabelSets.CanOccur(phase, address)
        select new Sample(null, phase.Label());

    private static IEnumerable<Sample> ObservePhase(ConnectPhase phase, TimeSpan? duration) =>
        duration is { } known ? [new Sample(known.TotalSeconds, phase.Label())] : [];
}
