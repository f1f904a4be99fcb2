using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Quota;

namespace EtcdProbeExporter.Diagnostics.Checks.Space;

/// <summary>Reports a database that is close to its quota or fragmented.</summary>
internal static class QuotaFindings
{
    public static readonly Cause DatabaseFillingUp = new("filling_up", AlertCatalog.DatabaseFillingUp, RemediationAction.Investigate)
    {
        RequiredEvidence = "A database has almost reached its quota.",
        StepTemplate = "Find what fills the database by running etcd-probe-exporter db-usage on a snapshot, then follow "
            + "{EtcdDatabaseFillingUp: Mitigation}.",
    };

    public static readonly Cause DatabaseQuotaLow = new("quota_low", AlertCatalog.DatabaseQuotaLow, RemediationAction.Investigate)
    {
        RequiredEvidence = "A database uses 80% of its quota.",
        StepTemplate = "Find what fills the database by running etcd-probe-exporter db-usage on a snapshot, then follow "
            + "{EtcdDatabaseQuotaLow: Mitigation}.",
    };

    public static readonly Cause NotCompacted =
        new("not_compacted", AlertCatalog.DatabaseQuotaLow, RemediationAction.ReclaimSpace, RemediationTarget.DatabaseSpace)
        {
            RequiredEvidence = "A database uses 80% of its quota, and holds more than ten revisions for each key.",
            StepTemplate = "The history is not being compacted. Check whether an API server should do that, then follow "
                + "{DatabaseSpace: Compact and defragment; Enable auto-compaction}.",
        };

    public static readonly Cause FillingUpWithoutCompaction = NotCompacted with { Alert = AlertCatalog.DatabaseFillingUp };

    public static IEnumerable<Finding> Evaluate(EndpointSnapshot probes, ClusterState state, Thresholds thresholds)
    {
        if (probes.Status is not { DbSize: var size, DbSizeInUse: var inUse })
        {
            yield break;
        }

        if (DatabaseQuota.Find(probes) is { } quota && thresholds.EvaluateQuota(size, quota) is { } severity)
        {
            var history = DatabaseQuota.DescribeUncompactedHistory(probes);
            var isCritical = severity == Severity.Critical;
            var cause = history switch
            {
                null => isCritical ? DatabaseFillingUp : DatabaseQuotaLow,
                _ => isCritical ? FillingUpWithoutCompaction : NotCompacted,
            };
            yield return Finding.Create(
                cause,
                probes.Address.Label,
                $"the database of {DisplayFormat.FormatEndpoint(probes, state.View)} uses {DisplayFormat.FormatBytes(size)} of its {DisplayFormat.FormatBytes(quota)} quota",
                $"{DisplayFormat.FormatBytes(inUse)} in use{history}");
        }
        else if (thresholds.IsFragmented(size, inUse))
        {
            yield return Finding.CreatePendingNote(
                AlertCatalog.DatabaseFragmented,
                probes.Address.Label,
                $"the database of {DisplayFormat.FormatEndpoint(probes, state.View)} is fragmented: only {DisplayFormat.FormatBytes(inUse)} of {DisplayFormat.FormatBytes(size)} is in use");
        }
    }

    public static string DescribeDatabaseSize(EndpointSnapshot probes)
    {
        if (probes.Status is not { } status)
        {
            return "";
        }

        var size = $"database size {DisplayFormat.FormatBytes(status.DbSize)}, in use {DisplayFormat.FormatBytes(status.DbSizeInUse)}";
        return DatabaseQuota.Find(probes) is { } quota ? $"{size}, quota {DisplayFormat.FormatBytes(quota)}" : size;
    }
}
