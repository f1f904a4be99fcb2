using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that need fixing but do not affect clients yet, so they open no incident. Each is a direct measurement, such as
/// an expiration date. A cause that has no step of its own uses the <c>otherwise</c> step of its alert.
/// </summary>
internal static class LatentCauses
{
    public static readonly Cause CertificateExpiring =
        new("client", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.Certificate)
        {
            RequiredEvidence = "The member's server certificate or its CA expires soon, or has expired.",
        };

    public static readonly Cause PeerCertificateExpiring =
        new("peer", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.PeerCertificate)
        {
            RequiredEvidence = "The member's peer certificate or its CA expires soon, or has expired.",
        };

    public static readonly Cause ClientCertificateExpiring =
        new("exporter", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.ClientCertificate)
        {
            RequiredEvidence = "The exporter's client certificate expires soon, or has expired.",
        };

    public static readonly Cause CredentialsUnusable =
        new("credentials", AlertCatalog.CertificateExpiringTicket, RemediationAction.Reconfigure, RemediationTarget.Credentials)
        {
            RequiredEvidence = "The exporter's credential files have changed and cannot be loaded.",
        };

    public static readonly Cause NotInMemberList =
        new("not_in_member_list", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "An endpoint points to a member that is not in the member list.",
            StepRunbook = Cause.StartupRunbook,
            StartsMember = true,
        };

    public static readonly Cause NeverStarted =
        new("never_started", AlertCatalog.MemberListMismatch, RemediationAction.Start, RemediationTarget.Member)
        {
            RequiredEvidence = "A member was added but has never started.",
            StepRunbook = Cause.StartupRunbook,
        };

    // Unlike a voting member, a learner does not raise the quorum size.
    public static readonly Cause LearnerNeverStarted = NeverStarted with { NoticePeriod = Cause.JoinDuration };

    public static readonly Cause LearnerStatusMismatch = new("learner_disagrees", AlertCatalog.MemberListMismatch, RemediationAction.Wait)
    {
        RequiredEvidence = "A member and the member list disagree on whether it is a learner.",
        NoticePeriod = ClusterState.MembershipChangeDuration,
    };

    public static readonly Cause DuplicateMember =
        new("duplicate_member", AlertCatalog.MemberListMismatch, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "Two endpoints point to the same member.",
        };

    public static readonly Cause MemberListsDiffer = new("lists_differ", AlertCatalog.MemberListMismatch, RemediationAction.Investigate)
    {
        RequiredEvidence = "The members report different member lists, or the list exceeds the discovery limit.",
    };

    public static readonly Cause DataLossBug = new("loses_data", AlertCatalog.VersionsDiffer, RemediationAction.Investigate)
    {
        RequiredEvidence = "A member runs a release with a known data loss or inconsistency bug.",
    };

    public static readonly Cause DatabaseFillingUp = new("filling_up", AlertCatalog.DatabaseFillingUp, RemediationAction.Investigate)
    {
        RequiredEvidence = "A database has almost reached its quota.",
    };

    public static readonly Cause DatabaseQuotaLow = new("quota_low", AlertCatalog.DatabaseQuotaLow, RemediationAction.Investigate)
    {
        RequiredEvidence = "A database uses 80% of its quota.",
    };

    public static readonly Cause NotCompacted =
        new("not_compacted", AlertCatalog.DatabaseQuotaLow, RemediationAction.ReclaimSpace, RemediationTarget.DatabaseSpace)
        {
            RequiredEvidence = "A database uses 80% of its quota, and holds more than ten revisions for each key.",
        };

    public static readonly Cause FillingUpWithoutCompaction = NotCompacted with { Alert = AlertCatalog.DatabaseFillingUp };

    public static readonly Cause DiskSpaceLow =
        new("disk_space_low", AlertCatalog.DiskSpaceLowTicket, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "The file system of disk.path is running out of space or inodes.",
        };

    public static readonly Cause DiskFull =
        new("disk_full", AlertCatalog.DiskSpaceLowPage, RemediationAction.ReclaimSpace, RemediationTarget.Disk)
        {
            RequiredEvidence = "The file system of disk.path is almost full.",
        };

    public static readonly Cause OpenFilesHigh = new("open_files_high", AlertCatalog.OpenFilesHigh, RemediationAction.Investigate)
    {
        RequiredEvidence = "A member is close to its open file limit.",
    };

    public static readonly Cause BackupListingFailed = new("not_listed", AlertCatalog.BackupOld, RemediationAction.Investigate)
    {
        RequiredEvidence = "The backups cannot be listed.",
    };

    public static readonly Cause BackupOld = new("backup_old", AlertCatalog.BackupOld, RemediationAction.Investigate)
    {
        RequiredEvidence = "The newest backup is too old, or there is none.",
    };

    public static readonly Cause BackupSmall = new("backup_small", AlertCatalog.BackupSmall, RemediationAction.Investigate)
    {
        RequiredEvidence = "The newest backup is much smaller than the earlier ones.",
    };

    /// <summary>Returns whether the cause is <see cref="NeverStarted"/> or its variant for a learner.</summary>
    public static bool IsNeverStarted(Cause? cause) => cause == NeverStarted || cause == LearnerNeverStarted;
}
