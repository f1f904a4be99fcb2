using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Membership;

/// <summary>Causes for endpoints and member lists that do not match.</summary>
internal static class MembershipCauses
{
    public static readonly Cause NotInMemberList =
        new("not_in_member_list", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "An endpoint points to a member that is not in the member list.",
            StepTemplate = "Correct the exporter's configuration only if the member was removed on purpose: delete its endpoint. "
                + "Otherwise, follow {MemberWillNotStart: Replace a member}.",
        };

    public static readonly Cause NeverStarted =
        new("never_started", AlertCatalog.MemberListMismatch, RemediationAction.Start)
        {
            RequiredEvidence = "A member was added but has never started.",
            StepTemplate = "Read the log output of member {member}, which has never started, then follow "
                + "{EtcdMemberListMismatch: Mitigation}. Keep any old data.",
        };

    // Unlike a voting member, a learner does not raise the quorum size.
    public static readonly Cause LearnerNeverStarted = NeverStarted with { NoticePeriod = Cause.JoinDuration };

    public static readonly Cause LearnerStatusMismatch = new("learner_disagrees", AlertCatalog.MemberListMismatch, RemediationAction.Wait)
    {
        RequiredEvidence = "A member and the member list disagree on whether it is a learner.",
        NoticePeriod = ClusterState.MembershipChangeDuration,
        StepTemplate = "Wait a few minutes for the promotion to complete. If the member still disagrees with the member list, read its "
            + "log output.",
    };

    public static readonly Cause DuplicateMember =
        new("duplicate_member", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "Two endpoints point to the same member.",
            StepTemplate = "Correct the exporter's configuration: list each member once, by its own address and not through a load "
                + "balancer.",
        };

    public static readonly Cause MemberListsDiffer = new("lists_differ", AlertCatalog.MemberListMismatch, RemediationAction.Investigate)
    {
        RequiredEvidence = "The members report different member lists, or the list exceeds the discovery limit.",
        StepTemplate = "Run etcdctl member list against each member, and read the log output of the member whose list differs. Do not add "
            + "or remove members until they agree.",
    };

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
            IsMatchedByRules = true,
            StepTemplate = "Correct the exporter's configuration only if the removal was intended: remove {endpoint}. If it was an "
                + "accident, as by a pod's stop hook, follow {MemberWillNotStart: Replace a member}.",
        };

    // A member exits when it learns of its removal. One that is cut off from its peers keeps running.
    public static readonly Cause RemovedWhilePartitioned = Removed with { State = EndpointState.NoLeader };

    // Members that lose their data and bootstrap again form an empty cluster. This member may then hold the only copy of the data.
    public static readonly Cause InOriginalCluster = new("original_cluster", AlertCatalog.MemberListMismatch, RemediationAction.Investigate)
    {
        RequiredEvidence = "The member kept its cluster ID, while most endpoints changed to a new one.",
        PresentTense = "is in the original cluster, but the other endpoints form a new one",
        PastTense = "was in the original cluster, but the other endpoints formed a new one",
        State = EndpointState.Foreign,
        Condition = static (endpoint, cluster) => cluster.PreviousClusterId is { } id && endpoint.Metadata?.ClusterId == id,
        StepRunbook = AlertCatalog.SplitBrainPage.Name,
        Kind = CauseKind.Data,
        StepTemplate = "Check whether the other members were restored on purpose. If not, they likely lost their data: stop all writing "
            + "clients and back up the data directory on node {node}.",
    };

    public static readonly Cause ForeignCluster =
        new("foreign", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The endpoint reports another cluster ID.",
            PresentTense = "belongs to another cluster",
            PastTense = "belonged to another cluster",
            State = EndpointState.Foreign,
            Kind = CauseKind.Data,
            StepTemplate = "Correct the address in the exporter's configuration. If the address is right, that member was started as a "
                + "separate cluster: keep clients from writing to it.",
        };

    /// <summary>Returns whether the cause is <see cref="NeverStarted"/> or its variant for a learner.</summary>
    public static bool IsNeverStarted(Cause? cause) => cause == NeverStarted || cause == LearnerNeverStarted;

    /// <summary>A member publishes its client URLs when it starts. After a restore, etcd 3.7 already lists its name before that.</summary>
    private static bool IsUnstartedOnHost(ClusterMember member, EndpointHealth endpoint) => member.ClientUrls.Count == 0
        && member.PeerUrls.Any(url => Uri.TryCreate(url, UriKind.Absolute, out var peer) && peer.Host == endpoint.Probes.Address.Uri.Host);
}
