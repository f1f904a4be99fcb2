using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing.Optional;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Lifecycle;

/// <summary>Causes for a member that has been started but does not serve clients, or does not stay up.</summary>
internal static class StartupCauses
{
    /// <summary>When a member begins to respond, its earlier writes are still timing out. A longer stall has another cause.</summary>
    private static readonly TimeSpan MaxStallAfterSnapshot = TimeSpan.FromSeconds(20);

    // The member serves no clients until it has applied the snapshot (etcd server/embed/serve.go waits for ReadyNotify).
    public static readonly Cause CatchingUp = new("catching_up", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        RequiredEvidence = "The leader is sending the member a snapshot, or the member is a new learner that has not responded yet.",
        PresentTense = "is catching up",
        PastTense = "was catching up",
        ShortText = "catching up",
        State = EndpointState.Unresponsive,
        Condition = IsReceivingSnapshot,
        FormatEvidence = static (endpoint, cluster) => IsReceivingSnapshot(endpoint, cluster)
            ? "the leader is sending it a snapshot"
            : "the new learner has not responded to a request yet",
        StepTemplate = "Leave member {member} running, because a restart begins the transfer again. If it does not finish, check the disk "
            + "of node {node} and its network path to the leader.",
    };

    public static readonly Cause ApplyingSnapshot = CatchingUp with
    {
        State = EndpointState.WriteStalled,
        Condition = static (endpoint, cluster) => IsReceivingSnapshot(endpoint, cluster)
            && endpoint.PreviousState == EndpointState.Unresponsive && endpoint.StateDuration < MaxStallAfterSnapshot,
    };

    // A learner has no vote and no clients. Its first requests pass through several states while they time out or complete.
    public static readonly Cause LearnerCatchingUp = CatchingUp with
    {
        State = null,
        NoticePeriod = Cause.JoinDuration,
        Condition = static (endpoint, cluster) =>
            IsNewLearner(endpoint, cluster) && (IsReceivingSnapshot(endpoint, cluster) || MayHaveJustJoined(endpoint, cluster)),
    };

    // The peer port shows only that the process runs. Without the member's metrics, the other members must show that it has not joined.
    public static readonly Cause NotJoined = new("not_joined", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        RequiredEvidence = "The member's metrics or peer port responds, its client port does not, and it follows no leader.",
        PresentTense = "is running but has not joined the cluster",
        PastTense = "was running but had not joined the cluster",
        ShortText = "running, not joined",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, cluster) => IsRunningWithoutServing(endpoint) && FollowsNoLeader(endpoint, cluster),
        StepTemplate = "Check that the other members are running. If they are, look up the last log lines of member {member} under "
            + "{MemberWillNotStart: Find the cause}. Do not restart it.",
    };

    // The member may be catching up, or something in front of its client port may be holding the connections.
    public static readonly Cause RunningNotServing = new("not_serving", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is running but does not respond on its client port",
        PastTense = "was running but did not respond on its client port",
        ShortText = "running, not serving",
        State = EndpointState.Unresponsive,
        Condition = static (endpoint, _) => IsRunningWithoutServing(endpoint),
        StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}, which may be catching up or exiting. "
            + "Also check its listen address and the firewall.",
    };

    // A firewall that rejects, a changed listen address and a process that exits soon after each start look the same.
    public static readonly Cause RefusingClients = RunningNotServing with
    {
        PresentTense = "refuses client connections, although its peers receive its messages",
        PastTense = "refused client connections, although its peers received its messages",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, cluster) =>
            !endpoint.Restarts.IsRepeated && IsRefusing(endpoint) && IsAliveForPeers(endpoint, cluster),
    };

    public static readonly Cause RestartingRepeatedly = new("restarting", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "has gone down repeatedly",
        PastTense = "went down repeatedly",
        ShortText = "down repeatedly",
        State = EndpointState.Unreachable,
        Condition = static (endpoint, _) => endpoint is { Restarts.IsRepeated: true, Probes.NewConnectionError: null }
            && !HasProblem(endpoint, ConnectionProblem.HostUnreachable)
            && !StaysDownAfterStalls(endpoint),
        Symptom = SymptomKind.Exit,
        StepTemplate = "Cause not determined. Check the kernel log of node {node} for an OOM kill. Otherwise, look up the last log lines "
            + "of member {member} under {MemberWillNotStart: Find the cause}.",
    };

    public static readonly Cause RestartedInTurn = RestartingRepeatedly with { State = null, NoticePeriod = TimeSpan.MaxValue };

    /// <summary>The leader's transfer does not end when the receiver hangs.</summary>
    private static bool IsReceivingSnapshot(EndpointHealth endpoint, ClusterState cluster)
    {
        if (cluster.View.FindMember(endpoint.Probes) is not { } member)
        {
            return false;
        }

        var leaderMetrics = cluster.FindEndpoint(cluster.View.Leader?.Endpoint)?.Probes.Metrics;
        if (leaderMetrics is null || !leaderMetrics.SnapshotReceivers.Contains(member.Id))
        {
            return false;
        }

        var isHung = endpoint.State == EndpointState.Unresponsive && IsProcessHung(endpoint, cluster);
        return !isHung;
    }

    private static bool FollowsNoLeader(EndpointHealth endpoint, ClusterState cluster)
    {
        if (endpoint.Probes.Process?.HasLeader is { } hasLeader)
        {
            return !hasLeader;
        }

        return !cluster.View.HasEffectiveLeader || cluster.PeerTraffic?.IsAlive(endpoint) == false;
    }

    private static bool IsNewLearner(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint is { Progress: null, PreviousState: not EndpointState.Learner, State: not EndpointState.Foreign }
        && cluster.View.MemberList?.FirstOrDefault(endpoint.PointsTo) is { IsLearner: true };

    /// <summary>A one-off check does not know for how long the member has been unresponsive.</summary>
    private static bool MayHaveJustJoined(EndpointHealth endpoint, ClusterState cluster) =>
        !cluster.IsSingleCheck && endpoint.StateDuration < Cause.JoinDuration;

    /// <summary>Whether another port of the member responds, and nothing shows a network problem on the client port.</summary>
    private static bool IsRunningWithoutServing(EndpointHealth endpoint) =>
        endpoint.Probes is { Process.IsRunning: true, AcceptsConnections: not false, HasLateResponses: false };

    /// <summary>A slow disk explains the exits, but not why nothing restarts the member. That member must be started.</summary>
    private static bool StaysDownAfterStalls(EndpointHealth endpoint) =>
        endpoint.Restarts.FollowDiskStalls && endpoint.StateDuration >= DiskProgress.MaxInterruption;
}
