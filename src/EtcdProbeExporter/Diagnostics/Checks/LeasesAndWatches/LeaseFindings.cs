using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes that the lease and watch probes detect.
internal static partial class EndpointCauses
{
    public static readonly Cause LeasesNotRenewed =
        new("not_renewed", AlertCatalog.LeaseFailingPage, RemediationAction.Investigate)
        {
            PresentTense = "is not renewing leases",
            PastTense = "did not renew leases",
            Symptom = SymptomKind.Failure,
        };

    // The leader renews leases on behalf of all members (etcd server/lease/lessor.go: only the primary lessor renews).
    public static readonly Cause LeasesWaitingForLeader = new("leader_hangs", AlertCatalog.LeaseFailingPage, RemediationAction.Wait)
    {
        RequiredEvidence = "Keep-alives fail while the leader is stalled.",
        PresentTense = "is not renewing leases while the leader is stalled",
        PastTense = "did not renew leases while the leader was stalled",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause LeaseExpiredEarly = new("ended_early", AlertCatalog.LeaseFailingTicket, RemediationAction.Investigate)
    {
        PresentTense = "expired a lease early",
        PastTense = "expired a lease early",
    };

    public static readonly Cause LeaseNotExpiring = new("never_ends", AlertCatalog.LeaseFailingTicket, RemediationAction.Investigate)
    {
        PresentTense = "is not expiring an abandoned lease",
        PastTense = "did not expire an abandoned lease",
    };

    // The member's writes succeed, so a restart would not pass the disruption gate.
    public static readonly Cause WatchStalled =
        new("watch_silent", AlertCatalog.WatchStalled, RemediationAction.Investigate)
        {
            PresentTense = "is not delivering watch events",
            PastTense = "did not deliver watch events",
            State = EndpointState.WatchStalled,
            Specificity = Specificity.Vague,
            Symptom = SymptomKind.Failure,
        };

    public static readonly Cause WatchStarved = new("watch_starved", AlertCatalog.WatchStarved, RemediationAction.Investigate)
    {
        PresentTense = "is delaying watch events",
        PastTense = "delayed watch events",
        Symptom = SymptomKind.InternalStall,
    };
}
