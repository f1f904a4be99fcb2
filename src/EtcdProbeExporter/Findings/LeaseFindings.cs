using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>What is to be said of leases through one endpoint. Pure.</summary>
internal static class LeaseFindings
{
    public static IEnumerable<Finding> Of(EndpointSnapshot probes, Round round)
    {
        if (LeaseTroubles.Of(probes) is not { } trouble)
        {
            return [];
        }

        var (who, lease) = (Wording.Who(probes, round.View), probes.Lease!);
        return
        [
            trouble switch
            {
                LeaseTrouble.NotRenewed => Finding.Fault(
                    LeaderHangs(round) ? EndpointCauses.LeasesWaitForLeader : EndpointCauses.LeasesNotRenewed,
                    probes.Address.Label,
                    $"{who} renews no leases ({Wording.Failure(lease.KeepAlives.Last!.Value)}), while it takes writes. Clients that hold a "
                        + "lock or a leadership through it lose it when the time of their lease is over"),
                LeaseTrouble.EndedEarly => Finding.Of(
                    EndpointCauses.LeaseEndedEarly,
                    probes.Address.Label,
                    $"a lease that was held through {who} ended before its time, {Wording.Of(lease.SinceEndedEarly!.Value)} ago. If no "
                        + "person revoked it, other clients may have lost theirs too, and with it a lock that they believe they hold"),
                _ => Finding.Of(
                    EndpointCauses.LeaseNeverEnds,
                    probes.Address.Label,
                    $"a lease that was left alone through {who} should have ended {Wording.Of(lease.Overdue!.Value + LeaseProbe.Grace)} "
                        + "ago and is still there. Locks of clients that are gone stay taken"),
            },
        ];
    }

    private static bool LeaderHangs(Round round) => round.Endpoint(round.View.Leader?.Endpoint) is { Traits.IsUsable: false };
}
