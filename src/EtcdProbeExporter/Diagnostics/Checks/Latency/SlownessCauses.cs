using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Latency;

/// <summary>Causes that only state that requests through an endpoint are slow. A search finds the resource behind them.</summary>
internal static class SlownessCauses
{
    private const int RecoveryTicks = 3;

    private static readonly TimeSpan MaxInFlightWhileRecovering = TimeSpan.FromMilliseconds(500);

    // The endpoint stays in the slow state until ten ticks have succeeded again.
    public static readonly Cause RecoveringFromSlow = new("slow_no_more", AlertCatalog.ProbeSlowWrites, RemediationAction.Wait)
    {
        RequiredEvidence = "The last three probes of every operation succeeded, and none of the puts was slow.",
        PresentTense = "was slow and is recovering",
        PastTense = "was slow",
        NoticePeriod = TimeSpan.FromMinutes(2), // An endpoint that was slow for longer has had more than a short event.
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => !HasFailedAgain(endpoint)
            && endpoint.Probes.Operations.All(operation => operation.InFlightDuration < MaxInFlightWhileRecovering
                && operation.RecentTicks.TakeLast(RecoveryTicks).All(tick => tick.Outcome == TickOutcome.Succeeded)),
        ContextCondition = static context =>
            WriteLatencyFinding.CountSlowPuts(context.Endpoint, RecoveryTicks, context.Thresholds) == 0,
        FormatEvidence = static (_, _) => "its last three probes completed in time",
        Symptom = SymptomKind.Slowness,
        StepTemplate = "Wait. Writes through {endpoint} are completing in time again. If they slow down again, run etcd-probe-exporter "
            + "report.",
    };

    public static readonly Cause SlowClientNetwork =
        new("slow_way", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
        {
            PresentTense = "is slow, even for requests that do not use the disk",
            PastTense = "was slow, even for requests that did not use the disk",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = IsClientNetworkSlow,
            Symptom = SymptomKind.Slowness,
            Kind = CauseKind.UndeterminedSlowness,
            StepTemplate = "Cause not determined. Requests that need no disk are also slow, so check the network path to {endpoint} and "
                + "the CPU load of node {node}.",
        };

    public static readonly Cause Slow = new("slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        PresentTense = "is slow",
        PastTense = "was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Symptom = SymptomKind.Slowness,
        Kind = CauseKind.UndeterminedSlowness,
        StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}: slow fdatasync points to its disk, "
            + "peer errors to the network, and slow applies to expensive requests.",
    };

    /// <summary>Returns the cause for slow puts through an endpoint whose state is still healthy.</summary>
    public static Cause FindForSlowPuts(EndpointHealth endpoint, ClusterState cluster) =>
        Array.Find([ProxyCauses.ProxyPartlySlow, SlowClientNetwork], cause => cause.Condition!(endpoint, cluster)) ?? Slow;

    /// <summary>
    /// Whether the network path from the exporter is slow. With a very short interval, ticks are missed before a request counts as slow.
    /// The fallback uses serializable reads and status requests, which wait for neither the WAL nor another member.
    /// </summary>
    private static bool IsClientNetworkSlow(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes.IsNetworkSlow
            ?? (HasMissedTicks(endpoint, ProbeOperation.GetLocal) && HasMissedTicks(endpoint, ProbeOperation.Status));

    private static bool HasMissedTicks(EndpointHealth endpoint, ProbeOperation operation) =>
        endpoint.Probes.FindOperation(operation)?.RecentTicks.Any(tick => tick.Outcome is TickOutcome.TimedOut or TickOutcome.Skipped)
            == true;
}
