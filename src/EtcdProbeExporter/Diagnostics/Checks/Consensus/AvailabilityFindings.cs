using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>Reports a cluster that fails requests, or has no quorum or no leader.</summary>
internal static class AvailabilityFindings
{
    public static IEnumerable<Finding> Evaluate(ClusterState state, Func<CauseContext, Cause?> findCause)
    {
        var view = state.View;
        var put = state.Probes.GetClusterFailure(ProbeOperation.Put);
        var get = state.Probes.GetClusterFailure(ProbeOperation.Get);
        if (StallMessages.DescribeClusterApplyStall(state) is { } nothingApplied)
        {
            yield return Finding.CreateFault(ClusterCauses.ApplyStalled, null, nothingApplied);
        }

        if (StallMessages.DescribeClusterCommitStall(state) is { } nothingCommitted)
        {
            yield return Finding.CreateFault(ClusterCauses.CommitStalled, null, nothingCommitted);
        }

        // The cluster probe keeps a failure until its next tick. The exporter's user may be denied only that probe's key.
        if (put is { } write && (write.IsExporterSpecific || !state.Probes.HasWrittenSince(write.EndedAt)))
        {
            yield return Finding.CreateFault(
                ClusterCauses.WritesFailing, null, "writes fail on all endpoints", DisplayFormat.FormatFailure(write));
        }

        if (get is { Succeeded: false } read)
        {
            yield return Finding.CreateFault(
                ClusterCauses.ReadsFailing, null, "linearizable reads fail on all endpoints", DisplayFormat.FormatFailure(read));
        }

        if (view.FailureTolerance < 0)
        {
            // A member that responds and completes no write may only be overloaded, and may still vote.
            var summary = view.RespondingVoterCount < view.QuorumSize ? "quorum lost" : "quorum may be lost";
            yield return Finding.CreateFault(ClusterCauses.QuorumLost, null, summary, QuorumMessages.DescribeQuorumLoss(state, findCause));
        }

        if (view.Members.Count > 0 && view.HasLeader == false)
        {
            yield return Finding.CreateFault(
                ClusterCauses.NoLeader, null, "the cluster has no leader", "no quorum of members agrees on one");
        }
    }
}
