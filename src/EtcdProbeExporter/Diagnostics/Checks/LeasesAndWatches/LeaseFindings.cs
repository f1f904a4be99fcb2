using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Leases;
using EtcdProbeExporter.Health.Outages;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;

/// <summary>Reports the problems that the lease probe detects.</summary>
internal static class LeaseFindings
{
    public static readonly Cause LeasesNotRenewed =
        new("not_renewed", AlertCatalog.LeaseFailingPage, RemediationAction.Investigate)
        {
            PresentTense = "is not renewing leases",
            PastTense = "did not renew leases",
            Symptom = SymptomKind.Failure,
            StepTemplate = "Cause not determined. Test a new connection from node {node} to the leader's peer port (2380), and read the "
                + "log output of member {member} for certificate errors.",
        };

    // The leader renews leases on behalf of all members (etcd server/lease/lessor.go: only the primary lessor renews).
    public static readonly Cause LeasesWaitingForLeader = new("leader_hangs", AlertCatalog.LeaseFailingPage, RemediationAction.Wait)
    {
        RequiredEvidence = "Keep-alives fail while the leader is stalled.",
        PresentTense = "is not renewing leases while the leader is stalled",
        PastTense = "did not renew leases while the leader was stalled",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StepTemplate = "Wait for the leader to recover, because it renews the leases of all members. If its stall lasts, check its disk "
            + "and its log output. The peer network needs no change.",
    };

    public static readonly Cause LeaseExpiredEarly = new("ended_early", AlertCatalog.LeaseFailingTicket, RemediationAction.Investigate)
    {
        PresentTense = "expired a lease early",
        PastTense = "expired a lease early",
        StepTemplate = "Make clients reacquire their etcd locks and leader elections, because two clients may hold the same one. If etcd "
            + "is older than 3.4.31 or 3.5.13, follow {EtcdLeaseFailing: Mitigation}.",
    };

    public static readonly Cause LeaseNotExpiring = new("never_ends", AlertCatalog.LeaseFailingTicket, RemediationAction.Investigate)
    {
        PresentTense = "is not expiring an abandoned lease",
        PastTense = "did not expire an abandoned lease",
        StepTemplate = "Count the leases with etcdctl lease list. If there are tens of thousands, limit the client that creates them, and "
            + "stop it only if it can be spared. Otherwise, transfer leadership to another member.",
    };

    public static IEnumerable<Finding> Evaluate(EndpointSnapshot probes, ClusterState state)
    {
        if (LeaseProblemDetector.Detect(probes) is not { } problem)
        {
            return [];
        }

        var endpointName = DisplayFormat.FormatEndpoint(probes, state.View);
        var lease = probes.Lease!;
        return
        [
            problem switch
            {
                LeaseProblem.NotRenewed => Finding.CreateFault(
                    IsLeaderStalled(state) ? LeasesWaitingForLeader : LeasesNotRenewed,
                    probes.Address.Label,
                    $"{endpointName} is not renewing leases, although it accepts writes",
                    $"keep-alives fail ({DescribeFailure(lease.KeepAlives.Last)}). "
                        + "Clients that hold a lock or a leader election through this endpoint lose it when their lease expires"),
                LeaseProblem.ExpiredEarly => Finding.Create(
                    LeaseExpiredEarly,
                    probes.Address.Label,
                    $"a lease held through {endpointName} expired early, {DisplayFormat.FormatDuration(lease.TimeSinceEarlyExpiry!.Value)} ago",
                    "unless it was revoked manually, other clients may also have lost leases, and locks that they believe they hold"),
                _ => Finding.Create(
                    LeaseNotExpiring,
                    probes.Address.Label,
                    $"a lease granted through {endpointName} still exists {DisplayFormat.FormatDuration(lease.OverdueDuration!.Value + LeaseProbe.ExpiryGracePeriod)} after it should have expired",
                    "locks held by clients that have exited are not released"),
            },
        ];
    }

    /// <summary>While the first failing keep-alive still hangs, the latest result is the success before it.</summary>
    private static string DescribeFailure(ProbeResult? keepAlive) =>
        keepAlive is { Succeeded: false } failed ? DisplayFormat.FormatFailure(failed) : "no response";

    /// <summary>
    /// Whether the leader is stalled, even intermittently. A leader with a slow backend fails its own puts while puts through other members
    /// succeed.
    /// </summary>
    private static bool IsLeaderStalled(ClusterState state) => state.FindEndpoint(state.View.Leader?.Endpoint) is { } leader
        && (!leader.Traits.IsUsable || (leader.Probes.IsNetworkSlow != true && MissedTicks.HasAny(leader.Probes, since: Instant.Origin)));
}
