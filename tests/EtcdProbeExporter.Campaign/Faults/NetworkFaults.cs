using System.Globalization;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that drop or delay packets between members, or between a member and its clients.</summary>
internal static class NetworkFaults
{
    private static readonly string[] BothWays = ["in", "out"];

    private static readonly string[] AnyTrouble = [.. States.Healthy, .. States.Hangs, .. States.Dead, .. States.NoLeader];

    private static readonly Alerts OfOneMember =
        new([], ["EtcdEndpointWriteStalled", "EtcdWriteErrorBudgetBurn", "EtcdWriteLatencyBudgetBurn", "EtcdLeaseFailing"], []);

    private static readonly Alerts Unreached = new([], [], ["EtcdEndpointDown"]);

    public static IReadOnlyList<Fault> All { get; } =
    [
        Namespaced("peer partition", 4, PeersCutAsync) with { LeastMembers = 3, Alerts = OfOneMember },
        Namespaced("one-way peer partition", 2, s => PeersTroubledAsync(s, [BothWays[s.Random.Next(2)]], "")) with
        {
            LeastMembers = 3,
            Alerts = OfOneMember,
        },
        Namespaced("client partition", 4, s => ClientsCutAsync(s, BothWays)) with { Alerts = Unreached },
        Namespaced("one-way client partition", 2, s => ClientsCutAsync(s, [BothWays[s.Random.Next(2)]])) with { Alerts = Unreached },
        Namespaced("peer packet loss", 2, s => PeersTroubledAsync(s, BothWays, Share(s.Random))) with
        {
            LeastMembers = 3,
            Alerts = OfOneMember,
        },
        Namespaced("client packet loss", 2, s => ClientsTroubledAsync(s, Share(s.Random))) with { Alerts = OfOneMember },
        Namespaced("large peer packets dropped", 2, s => PeersTroubledAsync(s, BothWays, "meta length > 1000")) with
        {
            LeastMembers = 3,
            Alerts = OfOneMember,
        },
        new("high peer RTT", 3, PeersDelayedAsync) { LeastMembers = 3, OnLoopback = true, RelaysPeers = true },
        Namespaced("lease renewals dropped", 3, LeaseRenewalsLostAsync) with
        {
            LeastMembers = 3,
            Alone = true,
            Alerts = new Alerts(["EtcdLeaseFailing"], [], []),
        },
        Namespaced("large client packets dropped", 3, LargePacketsLostAsync) with
        {
            Alone = true,
            Long = true,
            Probe = "large_value_every: 1",
            Alerts = OfOneMember,
        },
    ];

    private static Fault Namespaced(string name, int weight, Func<Scene, Task<Repair>> begin) =>
        new(name, weight, begin) { Namespaced = true, Tools = ["ip", "nft"] };

    private static string Share(Random random) =>
        string.Create(CultureInfo.InvariantCulture, $"numgen random mod 100 < {random.Next(3, 21)}");

    private static async Task<Repair> PeersCutAsync(Scene scene)
    {
        var member = scene.Take();
        var endpoint = scene.EndpointOf(member);
        scene.Ledger.Tickets.Add("EtcdEndpointDown"); // The member has no leader, but the others do.
        return await scene.HoldAsync(
            member,
            scene.On(member, States.CutOff) with { Part = Part.TakesNone },
            async () =>
            {
                await scene.Cluster.Network.DropAsync(member.Namespace!, "peer0", BothWays);
                // The member reports no leader after one or two election timeouts. The exporter cannot detect it earlier.
                await Condition.EventuallyAsync(
                    () =>
                        Task.FromResult(
                            scene.Client.Statuses.TryGetValue(endpoint, out var s)
                            && s.Leader == 0), TimeSpan.FromSeconds(15), $"{member.Name} reports no leader");
            },
            () => Network.HealAsync(member.Namespace!),
            Place.PeerWay);
    }

    // The effect depends on the leader and on which packets are dropped, so the independent client determines the accepted states.
    private static async Task<Repair> PeersTroubledAsync(Scene scene, IEnumerable<string> directions, string match)
    {
        var member = scene.Take();
        return await scene.HoldAsync(
            member,
            scene.On(member, AnyTrouble) with { Demanded = false, Part = Part.Either, LosesMessages = true },
            () => scene.Cluster.Network.DropAsync(member.Namespace!, "peer0", directions, match),
            () => Network.HealAsync(member.Namespace!),
            Place.PeerWay);
    }

    // The member's relay carries both directions of the connections that peers open. A delay above the election timeout would leave the
    // cluster without a leader.
    private static async Task<Repair> PeersDelayedAsync(Scene scene)
    {
        var member = scene.Take();
        var way = scene.Cluster.SiteOf(member).PeerWay!;
        var delay = TimeSpan.FromMilliseconds(5 * Math.Pow(80, scene.Random.NextDouble())); // 5 to 400 ms, each way
        scene.Ledger.Note(FormattableString.Invariant($"{delay.TotalMilliseconds:0} ms each way"));
        if (delay.TotalMilliseconds >= 200)
        {
            // If the member is the leader, every write incurs the delay twice.
            scene.Ledger.MayPage.Add("EtcdWriteLatencyBudgetBurn");
        }

        return await scene.HoldAsync(
            member,
            scene.On(member, States.Healthy) with { Demanded = false, Part = Part.Either },
            () => SetAsync(delay),
            () => SetAsync(TimeSpan.Zero),
            Place.PeerWay);

        Task SetAsync(TimeSpan to)
        {
            way.Delay = to;
            return Task.CompletedTask;
        }
    }

    private static async Task<Repair> LeaseRenewalsLostAsync(Scene scene)
    {
        scene.Preferred = Victim.Leader;
        var leader = scene.Take();
        // All members are affected, because the dropped renewals are those that followers forward.
        var repair = await scene.Ledger.HoldAsync(
            [.. scene.Cluster.Members.Select(m => scene.On(m, States.Healthy) with { Demanded = false })],
            () => scene.Cluster.Network.DropAsync(leader.Namespace!, "peer0", ["in"], NamespacedCluster.LeaseRenewals),
            () => Network.HealAsync(leader.Namespace!));
        var followers = scene.Cluster.Members.Where(m => m != leader).Select(m => $"not_renewed {scene.EndpointOf(m)}");
        var heal = scene.Leave(new Ailment(Place.PeerWay, null, () => Task.CompletedTask, repair));
        // The exporter reports after three consecutive failures.
        return await scene.TroubleAsync(3 * scene.Bound, [.. followers], heal);
    }

    // With TLS the handshake itself is dropped, so the exporter cannot attribute the failure to large packets.
    private static async Task<Repair> LargePacketsLostAsync(Scene scene)
    {
        var repair = await ClientsTroubledAsync(scene, "meta length > 1000");
        if (scene.Cluster.Identity.Security == Security.Tls)
        {
            return repair;
        }

        scene.Ledger.Tickets.Add("EtcdLargePacketsLost");
        var endpoint = scene.Ledger.Taken[^1].Endpoint;
        // The probe runs once a minute, and two failures are needed.
        var patience = TimeSpan.FromMinutes(1) + (3 * scene.Bound);
        return await scene.TroubleAsync(patience, [$"large_values_lost {endpoint}"], repair);
    }

    // Clients see the member as unresponsive, even though it may still communicate with its peers.
    private static async Task<Repair> ClientsCutAsync(Scene scene, IReadOnlyList<string> directions)
    {
        var member = scene.Take();
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Vanished) with { Strict = true, Part = Part.TakesNone, Answers = false },
            () => scene.Cluster.Network.DropAsync(member.Namespace!, "client0", directions),
            () => Network.HealAsync(member.Namespace!),
            Place.ClientWay);
    }

    private static async Task<Repair> ClientsTroubledAsync(Scene scene, string match)
    {
        var member = scene.Take();
        return await scene.HoldAsync(
            member,
            scene.On(member, AnyTrouble) with { Demanded = false, Part = Part.Either, LosesRequests = true },
            () => scene.Cluster.Network.DropAsync(member.Namespace!, "client0", BothWays, match),
            () => Network.HealAsync(member.Namespace!),
            Place.ClientWay);
    }
}
