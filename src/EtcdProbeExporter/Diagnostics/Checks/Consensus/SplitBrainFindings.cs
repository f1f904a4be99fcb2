using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.SplitBrain;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>Reports conflicting and stale leaders.</summary>
internal static class SplitBrainFindings
{
    public static readonly Cause SplitBrain = new("split_brain", AlertCatalog.SplitBrainPage, RemediationAction.Investigate)
    {
        PresentTense = "has a split brain",
        PastTense = "had a split brain",
        Kind = CauseKind.Data,
        StepTemplate = "Check first that every configured endpoint belongs to cluster {cluster}. If they all do, stop all writing clients "
            + "and back up every data directory before you restart anything.",
    };

    public static readonly Cause SplitBrainSuspected = new("suspected", AlertCatalog.SplitBrainTicket, RemediationAction.Wait)
    {
        PresentTense = "shows signs of a split brain",
        PastTense = "showed signs of a split brain",
        Symptom = SymptomKind.Failure,
        StepTemplate = "Wait 1 minute, because an election in progress may resolve this. If it does not, run etcd-probe-exporter check "
            + "again. Do not restart or remove any member.",
    };

    // A stale claim is a symptom. If the disk is the cause, the finding for the stall has the evidence and the step.
    public static readonly Cause StaleLeader =
        new("stale_leader", AlertCatalog.StaleLeader, RemediationAction.Investigate)
        {
            PresentTense = "is a stale leader",
            PastTense = "was a stale leader",
            Specificity = Specificity.Consequence,
            Symptom = SymptomKind.Failure,
            StepTemplate = "Cause not determined. Read the log output of the member that still claims leadership, and check its disk "
                + "(iostat -x, dmesg) and CPU. It cannot commit writes.",
        };

    public static IEnumerable<Finding> Evaluate(ClusterState state)
    {
        var splitBrain = state.SplitBrain;
        switch (splitBrain.State)
        {
            case SplitBrainState.Confirmed:
                yield return Finding.CreateFault(SplitBrain, null, $"split brain confirmed: {splitBrain.Evidence}");
                break;
            case SplitBrainState.Suspected:
                yield return Finding.CreateFault(SplitBrainSuspected, null, $"split brain suspected: {splitBrain.Evidence}");
                break;
            case SplitBrainState.StaleLeader:
                foreach (var claim in splitBrain.StaleClaims)
                {
                    yield return Finding.CreateFault(
                        StaleLeader,
                        claim.Endpoint,
                        $"{claim.Endpoint} ({claim.MemberName}) is a stale leader at term {claim.Term}, and the cluster follows "
                            + DescribeActualLeader(state));
                }

                break;
        }
    }

    private static string DescribeActualLeader(ClusterState state)
    {
        if (state.SplitBrain.ActualLeader is { } leader)
        {
            return $"{leader.Endpoint} ({leader.MemberName}) at "
                + SplitBrainDetector.FormatSuccessorTerm(leader.Term, state.SplitBrain.StaleClaims);
        }

        return state.View.Leader is { } agreedLeader ? $"{agreedLeader.Endpoint} ({agreedLeader.MemberName})" : "another member";
    }
}
