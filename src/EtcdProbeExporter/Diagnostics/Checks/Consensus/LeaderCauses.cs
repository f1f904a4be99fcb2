using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for a member that is not part of the cluster or does not follow its leader.
internal static partial class EndpointCauses
{
    /// <summary>See <see cref="MemberProgress.WasLeaderless"/>.</summary>
    private static readonly TimeSpan CatchUpGracePeriod = TimeSpan.FromSeconds(30);

    // A member on the same host that has not started yet is likely the replacement, which will use the same endpoint.
    public static readonly Cause Removed =
        new("removed", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The member that last responded at the endpoint is not in the member list.",
            PresentTense = "was removed from the cluster but is still probed",
            PastTense = "was removed from the cluster but was still probed",
            ShortText = "removed",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
            Condition = static (endpoint, cluster) => endpoint is { LastMemberId: { } id, PreviousState: not EndpointState.Foreign }
                && cluster.View is { MemberList: { Count: > 0 } list }
                && list.All(member => member.Id != id && !IsUnstartedOnHost(member, endpoint)),
            FormatEvidence = static (_, cluster) => QuorumMessages.DescribeSize(cluster.View),
            StepRunbook = Cause.StartupRunbook,
            StartsMember = true,
        };

    // Members that lose their data and bootstrap again form an empty cluster. This member may then hold the only copy of the data.
    public static readonly Cause InOriginalCluster = new("original_cluster", AlertCatalog.MemberListMismatch, RemediationAction.Investigate)
    {
        RequiredEvidence = "The member kept its cluster ID, while most endpoints changed to a new one.",
        PresentTense = "is in the original cluster, but the other endpoints form a new one",
        PastTense = "was in the original cluster, but the other endpoints formed a new one",
        State = EndpointState.Foreign,
        Condition = static (endpoint, cluster) => cluster.PreviousClusterId is { } id && endpoint.Metadata?.ClusterId == id,
        Kind = CauseKind.Data,
        OtherAlerts = [AlertCatalog.SplitBrainPage],
    };

    public static readonly Cause ForeignCluster =
        new("foreign", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The endpoint reports another cluster ID.",
            PresentTense = "belongs to another cluster",
            PastTense = "belonged to another cluster",
            State = EndpointState.Foreign,
            Kind = CauseKind.Data,
            OtherAlerts = [AlertCatalog.SplitBrainPage],
        };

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
        FormatEvidence = EndpointFindings.DescribeFailures,
    };

    // After its disk recovers, a member responds to heartbeats before it receives the entries that it missed.
    public static readonly Cause RejoiningAfterDiskStall = Rejoining with
    {
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true },
        ContextCondition = static context => context.Memory.StalledDisks.TryGetValue(context.Endpoint.Label, out var diagnosedAt)
            && context.State.Probes.TakenAt - diagnosedAt < CatchUpGracePeriod,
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
        Condition = static (endpoint, cluster) => cluster.View.HasLeader == true && HasRegainedLeader(endpoint),
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause PartitionedFromPeers =
        new("cut_from_peers", AlertCatalog.EndpointDown, RemediationAction.Repair, RemediationTarget.PeerNetwork)
        {
            RequiredEvidence = "A quorum has a leader, and the member's metrics show no heartbeats from it.",
            PresentTense = "has no leader",
            PastTense = "had no leader",
            State = EndpointState.NoLeader,
            Specificity = Specificity.Vague,
            Condition = static (endpoint, cluster) => cluster.View is { HasLeader: true, Leader: { } leader }
                && endpoint.Probes.Storage?.Samples is [var previous, var current]
                && !current.HasReceivedHeartbeatsSince(previous, leader.MemberId),
            Symptom = SymptomKind.BriefOutage,
            OtherAlerts = [AlertCatalog.TermDivergence],
        };

    // A partition and a disk that stalled during an election look the same without the member's metrics.
    public static readonly Cause NotFollowingLeader = new("no_leader", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Vague,
        Condition = static (_, cluster) => cluster.View.HasLeader == true,
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause Leaderless = new("no_leader", AlertCatalog.NoLeader, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        State = EndpointState.NoLeader,
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StartsMember = true,
    };

    // A stale claim is a symptom. If the disk is the cause, the finding for the stall has the evidence and the step.
    public static readonly Cause StaleLeader =
        new("stale_leader", AlertCatalog.StaleLeader, RemediationAction.Investigate)
        {
            PresentTense = "is a stale leader",
            PastTense = "was a stale leader",
            Specificity = Specificity.Consequence,
            Symptom = SymptomKind.Failure,
        };

    /// <summary>
    /// Whether the endpoint has never responded, and every listed member is at another one. This is how a removed member looks to an
    /// exporter that started after the removal, and to a one-off check.
    /// </summary>
    public static bool IsUnlisted(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes is { LastMemberId: null, Kind: null }
        && cluster.View.MemberList is { Count: > 0 } list
        && list.All(member => !endpoint.PointsTo(member) && cluster.Endpoints.Any(other => other.PointsTo(member)));

    private static bool IsUnstartedOnHost(ClusterMember member, EndpointHealth endpoint) => member.NeverStarted
        && member.PeerUrls.Any(url => Uri.TryCreate(url, UriKind.Absolute, out var peer) && peer.Host == endpoint.Probes.Address.Uri.Host);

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
