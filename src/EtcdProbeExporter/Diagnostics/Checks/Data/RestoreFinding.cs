using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;

namespace EtcdProbeExporter.Diagnostics.Checks.Data;

/// <summary>
/// Reports a cluster that restarted with another raft log. The exporter cannot tell a deliberate restore from a lost volume, so the text
/// says only what happened to the revision.
/// </summary>
internal static class RestoreFinding
{
    private const string ProbeWritesStep =
        "Check whether the cluster was restored on purpose. If so, the probes' own writes can explain this small gap. "
        + "If not, stop its clients and check each member's data volume. Do not delete data or start a member with old data.";

    /// <summary>How long a planned move is assumed to take, from the snapshot until the members stop.</summary>
    private static readonly TimeSpan PlannedMoveDuration = TimeSpan.FromMinutes(10);

    // The kind is not Data, because the members agree.
    public static readonly Cause RolledBack = new("rolled_back", AlertCatalog.DataRolledBack, RemediationAction.Investigate)
    {
        RequiredEvidence = "The whole cluster restarted at a lower revision, and kept its ID or started empty.",
        PresentTense = "went back to an earlier revision",
        PastTense = "went back to an earlier revision",
        Kind = CauseKind.Rollback,
        StepTemplate = "Check whether the cluster was restored on purpose. If not, stop its clients and check that each member's data "
            + "volume is mounted. Do not delete data or start a member with old data.",
    };

    /// <summary>Returns a critical finding for a rollback. Otherwise, it returns a note that explains the new term and revision.</summary>
    public static Finding Create(RecordedRestore recorded, ClusterState state, TimeSpan probeInterval)
    {
        var restore = recorded.Restore;
        var time = $"{recorded.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC";
        if (!restore.IsRollback)
        {
            return Finding.CreateNote(AlertCatalog.DataRolledBack, null, $"the cluster restarted with a new raft log at {time}: {restore}");
        }

        var headline = $"The cluster's revision went back from {restore.RevisionBefore} to {restore.RevisionAfter}";
        return Finding.Create(RolledBack, null, $"{headline} at {time}") with
        {
            Headline = headline,
            StepTemplate = CanProbesExplain(restore, state, probeInterval) ? ProbeWritesStep : null,
        };
    }

    public static string DescribeEvent(SnapshotRestore restore) =>
        restore.IsRollback ? $"the cluster's revision went back: {restore}" : $"the cluster restarted with a new raft log: {restore}";

    public static IEnumerable<Finding> Evaluate(ClusterState state, TimeSpan probeInterval) =>
        state.Restores.Where(r => state.TakenAt - r.At < ConsistencyFindings.ReportingDuration)
            .Select(r => Create(r, state, probeInterval));

    private static bool CanProbesExplain(SnapshotRestore rollback, ClusterState state, TimeSpan probeInterval)
    {
        // A young cluster that starts empty has a small gap too.
        var isMostHistoryGone = rollback.LostRevisions > rollback.RevisionAfter;
        if (isMostHistoryGone || state.Probes.WriteMode != WriteMode.Put)
        {
            return false;
        }

        var putsPerInterval = state.Endpoints.Count + 1; // The cluster probe writes too.
        return rollback.LostRevisions <= putsPerInterval * (PlannedMoveDuration / probeInterval);
    }
}
