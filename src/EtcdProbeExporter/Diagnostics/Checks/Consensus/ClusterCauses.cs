using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>The causes that apply to a whole cluster. Most of them are consequences of member failures.</summary>
internal static class ClusterCauses
{
    public static readonly Cause QuorumLost = new("quorum_lost", AlertCatalog.QuorumLost, RemediationAction.Investigate)
    {
        PresentTense = "has lost quorum",
        PastTense = "lost quorum",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StepTemplate = "Read the log output of each unavailable member. For one that is down, follow "
            + "{MemberWillNotStart: Start a member}. Do not delete any data directory.",
    };

    public static readonly Cause NoLeader = new("nobody_leads", AlertCatalog.NoLeader, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StepTemplate = "Cause not determined. Read the members' log output for peer connection errors (port 2380), certificate errors and "
            + "slow fdatasync.",
    };

    public static readonly Cause WritesFailing = new("writes_fail", AlertCatalog.ClusterWritesFailing, RemediationAction.Investigate)
    {
        PresentTense = "is not accepting writes",
        PastTense = "did not accept writes",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StepTemplate = "Cause not determined. Read the members' log output, starting with the leader. Never restart more than one member "
            + "at a time.",
    };

    public static readonly Cause ReadsFailing = new("reads_fail", AlertCatalog.ClusterReadsFailing, RemediationAction.Investigate)
    {
        PresentTense = "is not serving reads",
        PastTense = "did not serve reads",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StepTemplate = WritesFailing.StepTemplate,
    };

    public static readonly Cause FailureToleranceExhausted = new("no_reserve", AlertCatalog.FaultToleranceExhausted, RemediationAction.Investigate)
    {
        PresentTense = "cannot tolerate another member failure",
        PastTense = "could not tolerate another member failure",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StepTemplate = "Find the unavailable member with etcd-probe-exporter check, then follow "
            + "{EtcdFaultToleranceExhausted: Mitigation}. Do not restart any other member.",
    };

    public static readonly Cause ApplyStalled = new("nothing_applied", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "is not applying entries",
        PastTense = "did not apply entries",
        Symptom = SymptomKind.Failure,
        StepTemplate = "Wait, and do not restart any member: all are likely applying a large delete or compaction, which would start "
            + "over. If it lasts, check the leader's log output, CPU and disk.",
    };

    // All members respond and the leader stays. Lost peer messages and very slow disks look the same.
    public static readonly Cause CommitStalled =
        new("nothing_committed", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
        {
            PresentTense = "responds but is not completing writes",
            PastTense = "responded but did not complete writes",
            StopsWrites = true,
            Symptom = SymptomKind.Failure,
            StepTemplate = "Cause not determined. Read the leader's log output: slow fdatasync points to the disks. If there is none, "
                + "test the peer network (port 2380) with large packets to check the MTU.",
        };

    /// <summary>Returns whether one observation proves the cause, however brief it was.</summary>
    public static bool IsConclusive(Cause? cause) =>
        cause == SplitBrainFindings.SplitBrain || cause == ConsistencyFindings.ConsistencyViolated;
}
