using System.Net;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>
/// Ways to a member that break, get long, or lead elsewhere: the relay is what the exporter and the independent client have as its address.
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
        // Of a lone endpoint that leads to another cluster nobody can tell whether it was restored under a new token: it is followed, and
        // the log says so.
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

    // Which member it will be is decided before the exporter is started: its address is the relay's.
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
            // A silent way breaks when it is led on again.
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
        var patience = TimeSpan.FromSeconds(75) + (3 * scene.Bound); // measured once a minute, and two in a row tell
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
        scene.Ledger.Allow("confirmed"); // two clusters under one name: that is what the word is for
        return await scene.HoldAsync(
            member,
            // what is open breaks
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
        scene.Direct[$"moving.test:{port}"] = member.Endpoint; // the campaign itself does not know the name
    }

    private static async Task<Repair> MoveAsync(Scene scene)
    {
        var (member, old) = scene.TakeRelayed();
        var port = int.Parse(old.Endpoint.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture);
        return await scene.HoldAsync(
            member,
            // two timeouts and two intervals are promised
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
