using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>Causes for a member that follows no leader, or has only just found one.</summary>
internal static class LeaderCauses
{
    /// <summary>See <see cref="MemberProgress.WasLeaderless"/>.</summary>
    public static readonly TimeSpan CatchUpGracePeriod = TimeSpan.FromSeconds(30);

    public static readonly Cause Rejoining = new("rejoins", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        RequiredEvidence = "The member regained its leader, or its disk recovered, less than 30s ago.",
        PresentTense = "is not completing writes yet",
        PastTense = "did not complete writes while it was catching up",
        ShortText = "catching up",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Undetermined],
        Specificity = Specificity.Vague,
        Condition = static (endpoint, cluster) =>
            endpoint.PreviousState == EndpointState.NoLeader && endpoint.StateDuration < CatchUpGracePeriod
                && cluster.Probes.IsWritable == true && !HasFailedAgain(endpoint),
        Symptom = SymptomKind.Failure,
        FormatEvidence = StallMessages.DescribeFailures,
        StepTemplate = "Wait 30 seconds. Member {member} is likely catching up with the leader. If its writes still stall then, read its "
            + "log output.",
    };

    // The state persists until each failed probe has been repeated, which is one interval later.
    public static readonly Cause LeaderChanged = new("leader_changed", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        RequiredEvidence = "The member has reported a leader since its last failed request.",
        PresentTense = "failed requests while it waited for a leader, and now has one",
        PastTense = "failed requests while it waited for a leader",
        ShortText = "leader changed",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Consequence,
        Condition = static (endpoint, cluster) => HasClusterLeader(cluster) && HasRegainedLeader(endpoint),
        Symptom = SymptomKind.Failure,
        StepTemplate = "Wait for the next probes. Member {member} has a leader again. If its requests still fail, read its log output.",
    };

    // A partition and a disk that stalled during an election look the same without the member's metrics.
    public static readonly Cause NotFollowingLeader = new("no_leader", AlertCatalog.EndpointNoLeader, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Vague,
        Condition = static (_, cluster) => HasClusterLeader(cluster),
        Symptom = SymptomKind.Failure,
        StepTemplate = "Cause not determined. Read the log output of member {member} for peer connection errors (port 2380) and slow "
            + "fdatasync.",
    };

    public static readonly Cause Leaderless = new("no_leader", AlertCatalog.NoLeader, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StepTemplate = ClusterCauses.NoLeader.StepTemplate,
    };

    /// <summary>
    /// Whether the cluster has a leader, even if the exporter cannot reach it. Writes from before the members failed do not show that, and
    /// would delay the report of an outage.
    /// </summary>
    private static bool HasClusterLeader(ClusterState cluster) =>
        cluster.View.HasLeader ?? (cluster.View.HasEffectiveLeader && !QuorumMessages.IsLastSuccessOutdated(cluster));

    /// <summary>
    /// Whether the member has reported a leader, or served a request that needs one, since it last reported having none. A "leader changed"
    /// error does not count as having none: a member fails its pending reads with it when it learns of a new leader (etcd
    /// server/etcdserver/v3_server.go, leaderChangedNotifier).
    /// </summary>
    private static bool HasRegainedLeader(EndpointHealth endpoint)
    {
        var sample = endpoint.Probes.Sample;
        var rejectedAt = GetLatestFailures(endpoint).Where(last => last.Failure == FailureReason.NoLeader)
            .Select(last => (Instant?)last.EndedAt);
        Instant? reportedAt = sample is { Status.HasLeader: false } ? sample.ReceivedAt : null;
        var leaderlessAt = rejectedAt.Append(reportedAt).Max();
        return (sample is { Status.HasLeader: true } && IsAfterLeaderLoss(sample.SentAt))
            || endpoint.Probes.Operations.Any(
                o => o is { Operation: ProbeOperation.Put or ProbeOperation.Get, Last: { Succeeded: true } last }
                    && IsAfterLeaderLoss(last.SentAt));

        bool IsAfterLeaderLoss(Instant sentAt) => leaderlessAt is not { } at || sentAt > at;
    }
}
