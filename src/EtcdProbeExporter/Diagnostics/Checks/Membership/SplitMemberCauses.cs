using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics.Checks.Membership;

/// <summary>
/// Causes for a member that has become a separate cluster. No text says which side is right, because the majority may be the side that has
/// lost its data.
/// </summary>
internal static class SplitMemberCauses
{
    private const string StepWithoutQuorum =
        "Check whether member {member} was restored on purpose. If so, remove the lost members from the exporter's endpoints. "
        + "With discovery, list that member there and restart the exporter. "
        + "Otherwise, keep clients from writing to that member, and follow the runbook EtcdSplitBrain.";

    public static readonly Cause SplitOff = new("split_off", AlertCatalog.SplitBrainPage, RemediationAction.Investigate)
    {
        RequiredEvidence = "The endpoint reports another cluster ID, and one member was seen there or alone advertises it.",
        PresentTense = "is in a separate cluster (split brain)",
        PastTense = "was in a separate cluster (split brain)",
        State = EndpointState.Foreign,
        Kind = CauseKind.Data,
        Condition = HasSplitOff,
        StepTemplate = "Check whether {endpoint} was reassigned. If not, keep clients from writing to member {member}, keep every "
            + "member's data, and compare both sides before you replace any member, as the runbook EtcdSplitBrain describes.",
    };

    // The kind is not Data, because no client can write to this member.
    public static readonly Cause DownAfterSplit = new("down_after_split", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        RequiredEvidence = "The member does not respond. It last did so as split_off or original_cluster.",
        PresentTense = "is down after a split brain",
        PastTense = "was down after a split brain",
        ShortText = "down after a split brain",
        State = EndpointState.Unreachable,
        Condition = HasSplitOff,
        StepTemplate = "Keep the data of member {member}, which may have writes that the others lack. Follow "
            + "{EtcdSplitBrain: Copy and compare the data}.",
    };

    public static readonly Cause UnresponsiveAfterSplit = DownAfterSplit with
    {
        PresentTense = "is unresponsive after a split brain",
        PastTense = "was unresponsive after a split brain",
        ShortText = "unresponsive after a split brain",
        State = EndpointState.Unresponsive,
    };

    /// <summary>
    /// Returns the step for <see cref="SplitOff"/> if the other members have lost their quorum, or null. The survivor of such an outage is
    /// usually restored on purpose, but the exporter accepts a new cluster ID only from a majority of its endpoints.
    /// </summary>
    public static string? FindStepWithoutQuorum(ClusterView view)
    {
        // An election alone must not change the step.
        var isQuorumLost = !view.HasEffectiveLeader && view.RespondingVoterCount < view.QuorumSize;
        return isQuorumLost ? StepWithoutQuorum : null;
    }

    private static bool HasSplitOff(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.View.FindSplitMember(endpoint.Probes) is not null;
}
