using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.Data;

/// <summary>Checks the backup files.</summary>
internal static class BackupFindings
{
    public static readonly Cause BackupListingFailed = new("not_listed", AlertCatalog.BackupOld, RemediationAction.Investigate)
    {
        RequiredEvidence = "The backups cannot be listed.",
        StepTemplate = "Find out why the exporter cannot list the backups of cluster {cluster}. Check for a hung or missing mount, a "
            + "changed path, or missing permissions.",
    };

    public static readonly Cause BackupOld = new("backup_old", AlertCatalog.BackupOld, RemediationAction.Investigate)
    {
        RequiredEvidence = "The newest backup is too old, or there is none.",
        StepTemplate = "Take a manual backup of cluster {cluster}, as the runbook describes for your platform. Then find out why the "
            + "scheduled backup is missing.",
    };

    public static readonly Cause BackupSmall = new("backup_small", AlertCatalog.BackupSmall, RemediationAction.Investigate)
    {
        RequiredEvidence = "The newest backup is much smaller than the earlier ones.",
        StepTemplate = "Verify the checksum of the latest backup of cluster {cluster}. If it is wrong, take a new backup.",
    };

    /// <summary>Reports missing, old or truncated backups, using the thresholds of the alerts.</summary>
    public static IEnumerable<Finding> Evaluate(BackupState backup, DateTimeOffset now, Thresholds thresholds)
    {
        if (backup.Error is { } error)
        {
            yield return Finding.Create(BackupListingFailed, null, $"cannot list the backups matching {backup.Pattern}", error);
        }
        else if (backup.Latest is not { } latest)
        {
            yield return Finding.Create(BackupOld, null, "no backup found", $"no complete file matches {backup.Pattern}");
        }
        else
        {
            if ((now - latest.ModifiedAt).TotalSeconds > thresholds["EtcdBackupOld.older_than"])
            {
                yield return Finding.Create(
                    BackupOld, null, $"the newest backup is {DisplayFormat.FormatDuration(now - latest.ModifiedAt)} old",
                    latest.Path);
            }

            if (backup.MedianSize is { } usualSize && latest.Size < thresholds["EtcdBackupSmall.less_than"] * usualSize)
            {
                yield return Finding.Create(
                    BackupSmall, null,
                    $"the newest backup is only {DisplayFormat.FormatBytes(latest.Size)}, compared with {DisplayFormat.FormatBytes(usualSize)} for earlier backups",
                    latest.Path);
            }
        }
    }
}
