using System.Net;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>
/// Faults that break, slow down or redirect the client path to a member. The exporter and the independent client connect to that member
/// through a relay.
/// </summary>
internal static class PathFaults
{
    private static readonly Alerts Unreached = new([], [], ["EtcdEndpointDown"]);

    public static IReadOnlyList<Fault> All { get; } =
    [
        OnPath(
            "connections refused", 2, s => BreakAsync(s, RelayMode.Refuse, States.Dead)) with { Alerts = Unreached },
        OnPath(
            "connections closed", 2, s => BreakAsync(s, RelayMode.Close, States.Dead)) with { Alerts = Unreached },
        OnPath(
            "connections blackholed",
            2,
            s => BreakAsync(s, RelayMode.Silent, States.Silent)) with { Alerts = Unreached },
        OnPath("high client RTT", 3, DelayAsync),
        OnPath("watch starved by large reads", 3, NarrowAsync) with
        {
            PrepareAsync = PrepareReadsAsync,
            Securities = [Security.Plain],
            Alone = true,
            Long = true,
            Probe = "read_beside_watch: bulk/",
            Alerts = new Alerts([], [], ["EtcdWatchStarved"]),
        },
        // With a single endpoint, another cluster is indistinguishable from a restore with a new token. The exporter then adopts the new
        // cluster and logs the change, so this fault needs three members.
        OnPath("endpoint points to another cluster", 3, ForeignAsync) with
        {
            PrepareAsync = PrepareForeignAsync,
            Securities = [Security.Plain],
            LeastMembers = 3,
            Alerts = new Alerts(["EtcdSplitBrain"], [], []),
        },
        OnPath("DNS change with old address blackholed", 2, MoveAsync) with
        {
            PrepareAsync = PrepareMoveAsync,
            Securities = [Security.Plain],
            Tools = ["unshare"],
            Alerts = Unreached,
        },
    ];

    private static Fault OnPath(string name, int weight, Func<Scene, Task<Repair>> begin) => new(name, weight, begin)
    {
        OnLoopback = true,
        PrepareAsync = scene =>
        {
            Choose(scene);
            return Task.CompletedTask;
        },
    };

    // The member is chosen before the exporter starts, because the configuration must contain the relay's address.
    private static (EtcdMember Member, Relay Relay) Choose(Scene scene, IPEndPoint? address = null)
    {
        var free = scene.Cluster.Members.Where(m => !scene.Addresses.ContainsKey(m)).ToList();
        var member = free[scene.Random.Next(free.Count)];
        var own = scene.Own(new Relay(RelayMode.Forward, member.ClientPort, address));
        scene.Addresses[member] = own.Endpoint;
        scene.Relays[scene.Fault] = (member, own);
        return (member, own);
    }

    private static async Task<Repair> BreakAsync(Scene scene, RelayMode mode, string[] states)
    {
        var (member, relay) = scene.TakeRelayed();
        return await scene.HoldAsync(
            member,
            // Blackholed connections are closed when the relay resumes forwarding.
            scene.On(member, states) with { Strict = true, Passing = States.Dead, Part = Part.TakesNone, Answers = false },
            () => relay.SwitchAsync(mode),
            () => relay.SwitchAsync(RelayMode.Forward),
            Place.ClientWay);
    }

    private static async Task<Repair> DelayAsync(Scene scene)
    {
        var (member, relay) = scene.TakeRelayed();
        var delay = TimeSpan.FromMilliseconds(5 * Math.Pow(200, scene.Random.NextDouble())); // 5 ms to 1 s, each way
        scene.Ledger.Note(FormattableString.Invariant($"{delay.TotalMilliseconds:0} ms each way"));
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Healthy) with { Demanded = false, Part = Part.Either },
            () => SetAsync(delay),
            () => SetAsync(TimeSpan.Zero),
            Place.ClientWay);

        Task SetAsync(TimeSpan to)
        {
            relay.Delay = to;
            return Task.CompletedTask;
        }
    }

    private static async Task PrepareReadsAsync(Scene scene)
    {
        Choose(scene);
        await BulkKeys.PutLargeAsync(scene.Cluster.Members[0], 6);
    }

    private static async Task<Repair> NarrowAsync(Scene scene)
    {
        var (member, relay) = scene.TakeRelayed();
        var repair = await scene.HoldAsync(
            member,
            scene.On(member, States.Healthy) with { Demanded = false },
            () => SetAsync(2_000_000),
            () => SetAsync(null),
            Place.ClientWay);
        // The probe runs once a minute, and two consecutive results are needed.
        var patience = TimeSpan.FromSeconds(75) + (3 * scene.Bound);
        return await scene.TroubleAsync(patience, [$"watch_starved {relay.Endpoint}"], repair);

        Task SetAsync(int? to)
        {
            relay.BytesPerSecond = to;
            return Task.CompletedTask;
        }
    }

    private static async Task PrepareForeignAsync(Scene scene)
    {
        Choose(scene);
        scene.Foreign = scene.Own(await Cluster.StartAsync(new ClusterPlan([scene.Cluster.Plan.Releases[0]], Security.Plain, false, [])));
    }

    private static async Task<Repair> ForeignAsync(Scene scene)
    {
        var (member, relay) = scene.TakeRelayed();
        scene.Ledger.Allow("confirmed"); // Two clusters under one name are a confirmed split brain.
        return await scene.HoldAsync(
            member,
            // Open connections are closed when the relay switches targets.
            scene.On(member, States.Foreign) with { Strict = true, Passing = States.Dead, LeadsElsewhere = true, Part = Part.Either },
            () => LeadToAsync(scene.Foreign!.Members[0].ClientPort),
            () => LeadToAsync(member.ClientPort),
            Place.Configuration);

        Task LeadToAsync(int port)
        {
            relay.Target = port;
            return relay.SwitchAsync(RelayMode.Forward);
        }
    }

    private static async Task PrepareMoveAsync(Scene scene)
    {
        var (member, relay) = Choose(scene, new IPEndPoint(IPAddress.Parse("127.0.0.2"), Ports.Next()));
        var port = relay.Endpoint.Split(':')[1];
        scene.Hosts = Path.Combine(scene.Cluster.DataFolder, "hosts");
        await File.WriteAllTextAsync(scene.Hosts, "127.0.0.2 moving.test\n");
        scene.Addresses[member] = $"moving.test:{port}";
        scene.Direct[$"moving.test:{port}"] = member.Endpoint; // Only the exporter can resolve this name.
    }

    private static async Task<Repair> MoveAsync(Scene scene)
    {
        var (member, old) = scene.TakeRelayed();
        var port = int.Parse(old.Endpoint.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture);
        return await scene.HoldAsync(
            member,
            // The exporter guarantees recovery within two timeouts and two intervals.
            scene.On(member, States.Silent) with { Strict = true, Part = Part.TakesNone, Answers = false, Lag = scene.Bound },
            () => old.SwitchAsync(RelayMode.Silent),
            async () =>
            {
                scene.Own(new Relay(RelayMode.Forward, member.ClientPort, new IPEndPoint(IPAddress.Parse("127.0.0.3"), port)));
                await File.WriteAllTextAsync(scene.Hosts!, "127.0.0.3 moving.test\n");
            },
            Place.Name);
    }
}
