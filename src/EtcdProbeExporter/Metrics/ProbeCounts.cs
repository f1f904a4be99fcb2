using System.Net;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// What of probes counts, for endpoints and for clusters: where the values of their metrics come from. Pure. What there is at the begin has
/// methods of its own: their closures would be made for each probe.
/// </summary>
internal static class ProbeCounts
{
    private static readonly (ConnectPhase Phase, string Label, Func<ConnectAttempt, TimeSpan?> Took)[] Phases =
    [
        (ConnectPhase.Dns, "dns", attempt => attempt.Dns),
        (ConnectPhase.Connect, "connect", attempt => attempt.Connect),
        (ConnectPhase.Tls, "tls", attempt => attempt.Tls),
    ];

    public static IEnumerable<Sample> Attempts(TargetEvent told) => told.Happened switch
    {
        null => told.Target.All.Select(operation => new Sample(0, operation.Label())),
        ProbeEvent.Finished { Result: var result } => [new Sample(1, result.Operation.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Failures(TargetEvent told) => told.Happened switch
    {
        null => PossibleFailures(told.Target),
        ProbeEvent.Finished { Result: { Failure: { } reason } failed } => [new Sample(1, failed.Operation.Label(), reason.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Skipped(TargetEvent told) => told.Happened switch
    {
        null => PossibleSkips(told.Target),
        ProbeEvent.Skipped skipped => [new Sample(1, skipped.Operation.Label(), skipped.Reason.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Durations(TargetEvent told) => told.Happened switch
    {
        null => told.Target.Operations.Select(operation => new Sample(null, operation.Label())),
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: not ProbeOperation.Watch } result } =>
            [new Sample(result.Duration.TotalSeconds, result.Operation.Label())],
        _ => [],
    };

    public static IEnumerable<Sample> Excesses(TargetEvent told) => told.Happened switch
    {
        null => told.Target.Operations.Contains(ProbeOperation.Put) ? [new Sample(null)] : [],
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: ProbeOperation.Put } result } =>
            [new Sample(result.Excess.TotalSeconds)],
        _ => [],
    };

    public static IEnumerable<Sample> Deliveries(TargetEvent told) => told.Happened switch
    {
        null => told.Target.Watches ? [new Sample(null)] : [],
        ProbeEvent.Finished { Result: { Failure: null, IsThrottled: false, Operation: ProbeOperation.Watch } result } =>
            [new Sample(result.Duration.TotalSeconds)],
        _ => [],
    };

    public static IEnumerable<Sample> Connects(TargetEvent told) => told.Happened switch
    {
        null => PhasesOf(told.Target).Select(phase => new Sample(null, phase.Label)),
        ProbeEvent.Connected { Attempt: var attempt } => Took(PhasesOf(told.Target), attempt),
        _ => [],
    };

    public static IEnumerable<Sample> Lags(TargetEvent told) => told.Happened switch
    {
        null => [new Sample(null)],
        ProbeEvent.Started started => [new Sample(started.Lag.TotalSeconds)],
        _ => [],
    };

    private static IEnumerable<Sample> PossibleFailures(ProbeTarget target) =>
        from operation in target.All
        from reason in EnumLabels.All<FailureReason>()
        where Possible.Has(reason, operation, target.Address)
        select new Sample(0, operation.Label(), reason.Label());

    private static IEnumerable<Sample> PossibleSkips(ProbeTarget target) =>
        from operation in target.All
        from reason in EnumLabels.All<SkipReason>()
        where Possible.Has(reason, operation)
        select new Sample(0, operation.Label(), reason.Label());

    private static IEnumerable<(ConnectPhase Phase, string Label, Func<ConnectAttempt, TimeSpan?> Took)> PhasesOf(ProbeTarget target) =>
        Phases.Where(phase => Possible.Has(phase.Phase, target.Address!));

    private static IEnumerable<Sample> Took(
        IEnumerable<(ConnectPhase Phase, string Label, Func<ConnectAttempt, TimeSpan?> Took)> phases, ConnectAttempt attempt) =>
        from phase in phases
        let took = phase.Took(attempt)
        where took is not null
        select new Sample(took.Value.TotalSeconds, phase.Label);
}

/// <summary>What is probed: an endpoint, or a cluster through any of them.</summary>
/// <param name="Operations">Without the watch.</param>
/// <param name="Watches">Whether events are due there.</param>
/// <param name="Address">Null: any.</param>
internal sealed record ProbeTarget(IReadOnlyList<ProbeOperation> Operations, bool Watches, EndpointAddress? Address)
{
    public IEnumerable<ProbeOperation> All => Watches ? Operations.Append(ProbeOperation.Watch) : Operations;

    public static ProbeTarget Of(ProbeConfiguration probe, EndpointAddress address) =>
        new(
            [.. EndpointCalls.OperationsOf(probe), .. Enumerable.Repeat(ProbeOperation.Lease, EndpointProber.HoldsLease(probe) ? 1 : 0)],
            EndpointProber.Watches(probe),
            address);

    public static ProbeTarget Of(ProbeConfiguration probe) => new(FailoverProber.OperationsOf(probe), false, null);
}

/// <summary>Something happened in the probes of a target.</summary>
/// <param name="Happened">
/// What; null: it is probed from now on. Then everything that can happen there is counted 0 times, because <c>increase()</c> misses the
/// first event of a series that appears with it.
/// </param>
internal readonly record struct TargetEvent(ProbeTarget Target, ProbeEvent? Happened);

/// <summary>What can happen where: what cannot has no series. Pure.</summary>
internal static class Possible
{
    /// <param name="address">Where; null: through any endpoint.</param>
    public static bool Has(FailureReason reason, ProbeOperation operation, EndpointAddress? address) => reason switch
    {
        FailureReason.Dns => address is null || Has(ConnectPhase.Dns, address),
        FailureReason.Tls => address is null || address.IsTls,
        FailureReason.NoSpace => operation is ProbeOperation.Put or ProbeOperation.Lease,
        FailureReason.LeaderChanged or FailureReason.Learner or FailureReason.TooManyRequests or FailureReason.ClusterMismatch =>
            operation is ProbeOperation.Put or ProbeOperation.Get or ProbeOperation.Lease,
        FailureReason.NoLeader => operation is not (ProbeOperation.GetLocal or ProbeOperation.Status),
        FailureReason.Corrupt => operation is not (ProbeOperation.Status or ProbeOperation.Watch),
        _ => true,
    };

    /// <summary>Only writes are held back. A watch has no slots: only a pause of our own makes its events worthless.</summary>
    public static bool Has(SkipReason reason, ProbeOperation operation) => reason switch
    {
        SkipReason.Paused => true,
        SkipReason.InFlight => operation != ProbeOperation.Watch,
        _ => operation == ProbeOperation.Put,
    };

    public static bool Has(ConnectPhase phase, EndpointAddress address) => phase switch
    {
        ConnectPhase.Dns => !IPAddress.TryParse(address.Host, out _),
        ConnectPhase.Tls => address.IsTls,
        _ => true,
    };
}
