using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that need fixing but do not affect clients yet, so they open no incident. A cause that has no step of its own in its runbook
/// uses the <c>otherwise</c> step.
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

    public static readonly Cause NeverStarted = new("never_started", AlertCatalog.MemberListMismatch, RemediationAction.Look);

    public static readonly Cause LearnerStatusMismatch = new("learner_disagrees", AlertCatalog.MemberListMismatch, RemediationAction.Wait);

    public static readonly Cause DuplicateMember =
        new("duplicate_member", AlertCatalog.MemberListMismatch, RemediationAction.Correct, RemediationTarget.Configuration);

    public static readonly Cause MemberListsDiffer = new("lists_differ", AlertCatalog.MemberListMismatch, RemediationAction.Look);

    public static readonly Cause DataLossBug = new("loses_data", AlertCatalog.VersionsDiffer, RemediationAction.Look);

    public static readonly Cause DatabaseFillingUp = new("filling_up", AlertCatalog.DatabaseFillingUp, RemediationAction.Look);

    public static readonly Cause DatabaseQuotaLow = new("quota_low", AlertCatalog.DatabaseQuotaLow, RemediationAction.Look);

    public static readonly Cause SlowWrites = new("slow_writes", AlertCatalog.ProbeSlowWrites, RemediationAction.Look);

    public static readonly Cause SlowDisk =
        new("slow_disk", AlertCatalog.ProbeSlowWrites, RemediationAction.Relieve, RemediationTarget.Disk);

    public static readonly Cause SlowClientNetwork =
        new("slow_way", AlertCatalog.ProbeSlowWrites, RemediationAction.Open, RemediationTarget.Way);

    public static readonly Cause SlowPeerNetwork =
        new("slow_peers", AlertCatalog.ProbeSlowWrites, RemediationAction.Repair, RemediationTarget.Network);

    public static readonly Cause BackupListingFailed = new("not_listed", AlertCatalog.BackupOld, RemediationAction.Look);

    public static readonly Cause BackupOld = new("backup_old", AlertCatalog.BackupOld, RemediationAction.Look);

    public static readonly Cause BackupSmall = new("backup_small", AlertCatalog.BackupSmall, RemediationAction.Look);
}
