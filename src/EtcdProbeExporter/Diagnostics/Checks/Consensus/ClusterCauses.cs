using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Diagnostics.Causes;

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
        StartsMember = true,
    };

    public static readonly Cause NoLeader = new("nobody_leads", AlertCatalog.NoLeader, RemediationAction.Investigate)
    {
        PresentTense = "has no leader",
        PastTense = "had no leader",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
        StartsMember = true,
    };

    public static readonly Cause WritesFailing = new("writes_fail", AlertCatalog.ClusterWritesFailing, RemediationAction.Investigate)
    {
        PresentTense = "is not accepting writes",
        PastTense = "did not accept writes",
        StepAssumesPeers = true,
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StopsWrites = true,
    };

    public static readonly Cause ReadsFailing = new("reads_fail", AlertCatalog.ClusterReadsFailing, RemediationAction.Investigate)
    {
        PresentTense = "is not serving reads",
        PastTense = "did not serve reads",
        StepAssumesPeers = true,
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
    };

    // How the views and incidents present the failed probes of an UnseenCluster.
    public static readonly Cause Unseen = new(WritesFailing.Name, AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "cannot be reached through the only known endpoint",
        PastTense = "could not be reached through the only known endpoint",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause ExporterMisconfigured =
        new("exporter_misconfigured", AlertCatalog.ExporterMisconfigured, RemediationAction.Investigate)
        {
            RequiredEvidence = "Every failure is due to the exporter's user, certificates, scheme or port, and etcd shows no fault.",
            PresentTense = "is not fully monitored because of the exporter's own user or configuration",
            PastTense = "was not fully monitored because of the exporter's own user or configuration",
            Specificity = Specificity.Consequence,
            Symptom = SymptomKind.Failure,
            Kind = CauseKind.ExporterSide,
        };

    public static readonly Cause FailureToleranceExhausted = new("no_reserve", AlertCatalog.FaultToleranceExhausted, RemediationAction.Investigate)
    {
        PresentTense = "cannot tolerate another member failure",
        PastTense = "could not tolerate another member failure",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause ApplyStalled = new("nothing_applied", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "is not applying entries",
        PastTense = "did not apply entries",
        Symptom = SymptomKind.Failure,
    };

    // All members respond and the leader stays. Lost peer messages and very slow disks look the same.
    public static readonly Cause CommitStalled =
        new("nothing_committed", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
        {
            PresentTense = "responds but is not completing writes",
            PastTense = "responded but did not complete writes",
            StepAssumesPeers = true,
            StopsWrites = true,
            Symptom = SymptomKind.Failure,
        };

    public static readonly Cause SplitBrain = new("split_brain", AlertCatalog.SplitBrainPage, RemediationAction.Investigate)
    {
        PresentTense = "has a split brain",
        PastTense = "had a split brain",
        Kind = CauseKind.Data,
    };

    public static readonly Cause SplitBrainSuspected = new("suspected", AlertCatalog.SplitBrainTicket, RemediationAction.Wait)
    {
        PresentTense = "shows signs of a split brain",
        PastTense = "showed signs of a split brain",
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause ConsistencyViolated = new("inconsistent", AlertCatalog.ConsistencyViolation, RemediationAction.Investigate)
    {
        PresentTense = "violated a consistency guarantee",
        PastTense = "violated a consistency guarantee",
        Kind = CauseKind.Data,
    };

    // The kind is not Data, because the members agree. A restore must go on with starting the remaining members.
    public static readonly Cause RolledBack = new("rolled_back", AlertCatalog.DataRolledBack, RemediationAction.Investigate)
    {
        RequiredEvidence = "The whole cluster restarted at a lower revision, and kept its ID.",
        PresentTense = "went back to an earlier revision",
        PastTense = "went back to an earlier revision",
    };

    /// <summary>
    /// All cluster causes. The order is not a priority, except that <see cref="Cause.FromRecordedFault"/> uses the first cause with a given
    /// alert for a fault that was recorded without a cause. The list must follow the fields, which are initialized in declaration order.
    /// </summary>
    public static IReadOnlyList<Cause> All { get; } =
    [
        QuorumLost, NoLeader, WritesFailing, ReadsFailing, FailureToleranceExhausted, ApplyStalled, CommitStalled, SplitBrain,
        SplitBrainSuspected, ConsistencyViolated, RolledBack, ExporterMisconfigured, Unseen,
    ];

    /// <summary>Returns whether one observation proves the cause, however brief it was.</summary>
    public static bool IsConclusive(Cause? cause) => cause == SplitBrain || cause == ConsistencyViolated;
}
