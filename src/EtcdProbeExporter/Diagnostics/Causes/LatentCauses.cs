using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that need fixing but do not affect clients yet, so they open no incident. Each is a direct measurement, such as
/// an expiration date. A cause that has no step of its own uses the <c>otherwise</c> step of its alert.
/// </summary>
internal static class LatentCauses
{
    public static readonly Cause CertificateExpiring =
        new("client", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.Certificate);

    public static readonly Cause PeerCertificateExpiring =
        new("peer", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.PeerCertificate);

    public static readonly Cause ClientCertificateExpiring =
        new("exporter", AlertCatalog.CertificateExpiringTicket, RemediationAction.Renew, RemediationTarget.ClientCertificate);

    public static readonly Cause CredentialsUnusable =
        new("credentials", AlertCatalog.CertificateExpiringTicket, RemediationAction.Correct, RemediationTarget.Credentials);

    public static readonly Cause NotInMemberList =
        new("not_in_member_list", AlertCatalog.MemberListMismatch, RemediationAction.Correct, RemediationTarget.Configuration);

    public static readonly Cause NeverStarted =
        new("never_started", AlertCatalog.MemberListMismatch, RemediationAction.Start, RemediationTarget.Member);

    public static readonly Cause LearnerStatusMismatch = new("learner_disagrees", AlertCatalog.MemberListMismatch, RemediationAction.Wait);

    public static readonly Cause DuplicateMember =
        new("duplicate_member", AlertCatalog.MemberListMismatch, RemediationAction.Correct, RemediationTarget.Configuration);

    public static readonly Cause MemberListsDiffer = new("lists_differ", AlertCatalog.MemberListMismatch, RemediationAction.Look);

    public static readonly Cause DataLossBug = new("loses_data", AlertCatalog.VersionsDiffer, RemediationAction.Look);

    public static readonly Cause DatabaseFillingUp = new("filling_up", AlertCatalog.DatabaseFillingUp, RemediationAction.Look);

    public static readonly Cause DatabaseQuotaLow = new("quota_low", AlertCatalog.DatabaseQuotaLow, RemediationAction.Look);

    public static readonly Cause DiskSpaceLow =
        new("disk_space_low", AlertCatalog.DiskSpaceLowTicket, RemediationAction.Free, RemediationTarget.Disk);

    public static readonly Cause DiskFull =
        new("disk_full", AlertCatalog.DiskSpaceLowPage, RemediationAction.Free, RemediationTarget.Disk);

    public static readonly Cause SlowWrites = new("slow", AlertCatalog.ProbeSlowWrites, RemediationAction.Look);

    public static readonly Cause SlowDisk =
        new("slow_disk", AlertCatalog.ProbeSlowWrites, RemediationAction.Relieve, RemediationTarget.Disk);

    public static readonly Cause SlowClientNetwork = new("slow_way", AlertCatalog.ProbeSlowWrites, RemediationAction.Look);

    public static readonly Cause SlowPeerNetwork = new("slow_peers", AlertCatalog.ProbeSlowWrites, RemediationAction.Look);

    public static readonly Cause SlowWalFsync =
        new("slow_disk", AlertCatalog.WalFsyncSlowTicket, RemediationAction.Relieve, RemediationTarget.Disk);

    public static readonly Cause SlowBackendCommit =
        new("slow_disk", AlertCatalog.BackendCommitSlowTicket, RemediationAction.Relieve, RemediationTarget.Disk);

    public static readonly Cause CpuStarvation = new("cpu_starvation", AlertCatalog.ProbeSlowWrites, RemediationAction.Look);

    public static readonly Cause HighPeerRoundTrip = new("slow_peers", AlertCatalog.PeerNetworkSlow, RemediationAction.Look);

    public static readonly Cause OpenFilesHigh = new("open_files_high", AlertCatalog.OpenFilesHigh, RemediationAction.Look);

    public static readonly Cause BackupListingFailed = new("not_listed", AlertCatalog.BackupOld, RemediationAction.Look);

    public static readonly Cause BackupOld = new("backup_old", AlertCatalog.BackupOld, RemediationAction.Look);

    public static readonly Cause BackupSmall = new("backup_small", AlertCatalog.BackupSmall, RemediationAction.Look);
}
