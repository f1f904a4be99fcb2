using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>The causes that apply to a whole cluster. Most of them are consequences of member failures.</summary>
internal static class ClusterCauses
{
    public static readonly Cause QuorumLost = new("quorum_lost", Alerts.QuorumLost, Verb.Look)
    {
        Now = "has lost quorum",
        Past = "lost quorum",
        Explains = Specificity.Follows,
        StopsWrites = true,
    };

    public static readonly Cause NoLeader = new("nobody_leads", Alerts.NoLeader, Verb.Repair, Thing.Network)
    {
        Now = "has no leader",
        Past = "had no leader",
        Explains = Specificity.Follows,
        StopsWrites = true,
    };

    public static readonly Cause WritesFail = new("writes_fail", Alerts.ClusterWritesFailing, Verb.Look)
    {
        Now = "is not accepting writes",
        Past = "did not accept writes",
        Explains = Specificity.Follows,
        StopsWrites = true,
    };

    public static readonly Cause ReadsFail = new("reads_fail", Alerts.ClusterReadsFailing, Verb.Look)
    {
        Now = "is not serving reads",
        Past = "did not serve reads",
        Explains = Specificity.Follows,
    };

    public static readonly Cause NoReserve = new("no_reserve", Alerts.FaultToleranceExhausted, Verb.Look)
    {
        Now = "cannot tolerate another member failure",
        Past = "could not tolerate another member failure",
        Explains = Specificity.Follows,
    };

    public static readonly Cause NothingApplied = new("nothing_applied", Alerts.EndpointWriteStalled, Verb.Wait)
    {
        Now = "is not applying entries",
        Past = "did not apply entries",
    };

    // A leader with a stalled disk loses its leadership. If all members respond and the leader stays, peer messages are not arriving.
    public static readonly Cause NothingCommitted =
        new("nothing_committed", Alerts.EndpointWriteStalled, Verb.Repair, Thing.Network)
        {
            Now = "responds but is not completing writes",
            Past = "responded but did not complete writes",
            StopsWrites = true,
        };

    public static readonly Cause SplitBrain = new("split_brain", Alerts.SplitBrainPage, Verb.Look)
    {
        Now = "has a split brain",
        Past = "had a split brain",
    };

    public static readonly Cause SplitSuspected = new("suspected", Alerts.SplitBrainTicket, Verb.Wait)
    {
        Now = "shows signs of a split brain",
        Past = "showed signs of a split brain",
    };

    public static readonly Cause Inconsistent = new("inconsistent", Alerts.ConsistencyViolation, Verb.Look)
    {
        Now = "violated a consistency guarantee",
        Past = "violated a consistency guarantee",
    };

    public static IReadOnlyList<Cause> All { get; } =
    [
        QuorumLost, NoLeader, WritesFail, ReadsFail, NoReserve, NothingApplied, NothingCommitted, SplitBrain, SplitSuspected, Inconsistent,
    ];
}

/// <summary>
/// The causes that need fixing but do not affect clients yet, so they open no incident. A cause that has no step of its own in its runbook
/// uses the <c>otherwise</c> step.
/// </summary>
internal static class Conditions
{
    public static readonly Cause CertificateEnds = new("client", Alerts.CertificateExpiringTicket, Verb.Renew, Thing.Certificate);

    public static readonly Cause PeerCertificateEnds =
        new("peer", Alerts.CertificateExpiringTicket, Verb.Renew, Thing.PeerCertificate);

    public static readonly Cause OwnCertificateEnds =
        new("exporter", Alerts.CertificateExpiringTicket, Verb.Renew, Thing.ClientCertificate);

    public static readonly Cause CredentialsUnusable =
        new("credentials", Alerts.CertificateExpiringTicket, Verb.Correct, Thing.Credentials);

    public static readonly Cause NotInMemberList =
        new("not_in_member_list", Alerts.MemberListMismatch, Verb.Correct, Thing.Configuration);

    public static readonly Cause NeverStarted = new("never_started", Alerts.MemberListMismatch, Verb.Look);

    public static readonly Cause LearnerDisagrees = new("learner_disagrees", Alerts.MemberListMismatch, Verb.Wait);

    public static readonly Cause DuplicateMember =
        new("duplicate_member", Alerts.MemberListMismatch, Verb.Correct, Thing.Configuration);

    public static readonly Cause ListsDiffer = new("lists_differ", Alerts.MemberListMismatch, Verb.Look);

    public static readonly Cause MayLoseData = new("loses_data", Alerts.VersionsDiffer, Verb.Look);

    public static readonly Cause FillingUp = new("filling_up", Alerts.DatabaseFillingUp, Verb.Look);

    public static readonly Cause QuotaLow = new("quota_low", Alerts.DatabaseQuotaLow, Verb.Look);

    public static readonly Cause SlowWrites = new("slow_writes", Alerts.ProbeSlowWrites, Verb.Relieve, Thing.Disk);

    public static readonly Cause SlowWritesOnTheWay = new("slow_way", Alerts.ProbeSlowWrites, Verb.Open, Thing.Way);

    public static readonly Cause SlowWritesBetweenPeers = new("slow_peers", Alerts.ProbeSlowWrites, Verb.Repair, Thing.Network);

    public static readonly Cause BackupsNotListed = new("not_listed", Alerts.BackupOld, Verb.Look);

    public static readonly Cause BackupOld = new("backup_old", Alerts.BackupOld, Verb.Look);

    public static readonly Cause BackupSmall = new("backup_small", Alerts.BackupSmall, Verb.Look);
}
