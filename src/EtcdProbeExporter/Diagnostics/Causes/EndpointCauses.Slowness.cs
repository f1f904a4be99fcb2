using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for an endpoint that serves requests, but slowly.
internal static partial class EndpointCauses
{
    private const int RecoveryTicks = 3;
    private const int MuchSlower = 4;

    private static readonly TimeSpan MaxInFlightWhileRecovering = TimeSpan.FromMilliseconds(500);

    // The endpoint stays in the slow state until ten ticks have succeeded again.
    public static readonly Cause RecoveringFromSlow = new("slow_no_more", AlertCatalog.ProbeSlowWrites, RemediationAction.Wait)
    {
        RequiredEvidence = "The last three probes of every operation succeeded, and none of the puts took a second.",
        PresentTense = "was slow and is recovering",
        PastTense = "was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
        Condition = static (endpoint, _) => !endpoint.Probes.SlowPuts.IsStillSlow && endpoint.Probes.Operations.All(
            operation => operation.InFlightDuration < MaxInFlightWhileRecovering
                && operation.RecentTicks.TakeLast(RecoveryTicks).All(tick => tick.Outcome == TickOutcome.Succeeded)),
    };

    public static readonly Cause SlowClientNetwork =
        new("slow_way", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
        {
            PresentTense = "is slow, even for requests that do not use the disk",
            PastTense = "was slow, even for requests that did not use the disk",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = IsClientNetworkSlow,
        };

    // A write through any member waits for the disk of a slow leader.
    public static readonly Cause SlowLeader = new("slow_with_leader", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
    {
        PresentTense = "is slow, and so is the leader",
        PastTense = "was slow, and so was the leader",
        State = EndpointState.Slow,
        Specificity = Specificity.Consequence,
        Condition = static (endpoint, cluster) => cluster.View.Leader?.Endpoint is { } leader && leader != endpoint.Label
            && cluster.FindEndpoint(leader)?.State is EndpointState.Slow or EndpointState.WriteStalled,
    };

    public static readonly Cause SlowPeerNetwork =
        new("slow_peers", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
        {
            PresentTense = "is slow, although no disk is slow",
            PastTense = "was slow, although no disk was slow",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = IsSlowDespiteFastDisks,
        };

    public static readonly Cause SlowDisk =
        new("slow_disk", AlertCatalog.ProbeSlowWrites, RemediationAction.Relieve, RemediationTarget.Disk)
        {
            RequiredEvidence = "The member's metrics show fsyncs or commits above 64 ms.",
            PresentTense = "is slow",
            PastTense = "was slow",
            State = EndpointState.Slow,
            Specificity = Specificity.Vague,
            Condition = HasSlowDisk,
        };

    public static readonly Cause Slow = new("slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Look)
    {
        PresentTense = "is slow",
        PastTense = "was slow",
        State = EndpointState.Slow,
        Specificity = Specificity.Vague,
    };

    /// <summary>
    /// Whether the member's metrics recently showed a slow fsync or commit. A lack of CPU must not explain it, and no other member's disk
    /// may be much slower, because that disk comes first.
    /// </summary>
    public static bool HasSlowDisk(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes.Metrics is { HasSlowDiskOperations: true } metrics
        && !MemberThresholds.IsExplainedByCpu(GetDiskLatency(metrics), metrics, cluster.Endpoints.Select(e => e.Probes.Metrics))
        && !cluster.Endpoints.Any(other => GetDiskLatency(other.Probes.Metrics) > MuchSlower * GetDiskLatency(metrics));

    /// <summary>Whether a write through the endpoint was delayed while the metrics of all members showed fast fsyncs.</summary>
    public static bool IsSlowDespiteFastDisks(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.HealthyFsyncs?.ContainsSlowPut(endpoint.Probes) == true;

    /// <summary>
    /// Whether the network path from the exporter is slow. With a very short interval, ticks are missed before a request counts as slow.
    /// The fallback uses serializable reads and status requests, which wait for neither the WAL nor another member.
    /// </summary>
    private static bool IsClientNetworkSlow(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes.IsNetworkSlow
            ?? (HasMissedTicks(endpoint, ProbeOperation.GetLocal) && HasMissedTicks(endpoint, ProbeOperation.Status));

    private static TimeSpan? GetDiskLatency(MemberMetricsSummary? metrics) =>
        new[] { metrics?.RecentWalFsync?.P99, metrics?.RecentBackendCommit?.P99 / 2 }.Max(); // A commit has two fsyncs.

    private static bool HasMissedTicks(EndpointHealth endpoint, ProbeOperation operation) =>
        endpoint.Probes.FindOperation(operation)?.RecentTicks.Any(tick => tick.Outcome is TickOutcome.TimedOut or TickOutcome.Skipped)
            == true;
}
