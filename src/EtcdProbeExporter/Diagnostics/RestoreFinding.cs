using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Reports a cluster that restarted with another raft log. The exporter cannot tell a deliberate restore from a lost volume, so the text
/// says only what happened to the revision.
/// </summary>
internal static class RestoreFinding
{
    /// <summary>Returns a critical finding for a rollback. Otherwise, it returns a note that explains the new term and revision.</summary>
    public static Finding Create(RecordedRestore recorded)
    {
        var restore = recorded.Restore;
        var time = $"{recorded.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC";
        if (!restore.IsRollback)
        {
            return Finding.CreateNote(AlertCatalog.DataRolledBack, null, $"the cluster restarted with a new raft log at {time}: {restore}");
        }

        var cause = ClusterCauses.RolledBack;
        var headline = $"The cluster lost data: its revision went back from {restore.RevisionBefore} to {restore.RevisionAfter}";
        return Finding.Create(cause, null, $"{headline} at {time}") with
        {
            Headline = headline,
            StepTemplate = $"Find out why at least {restore.LostRevisions} revisions are gone. {cause.StepTemplate}",
        };
    }

    public static string DescribeEvent(SnapshotRestore restore) =>
        restore.IsRollback ? $"the cluster's revision went back: {restore}" : $"the cluster restarted with a new raft log: {restore}";
}
