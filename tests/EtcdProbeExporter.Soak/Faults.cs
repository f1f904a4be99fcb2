using System.Globalization;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Soak;

/// <summary>Reverts a fault.</summary>
internal delegate Task Repair();

/// <summary>The cluster and member that a fault is injected into, and the random number generator that the fault may use.</summary>
internal sealed record Target(SoakCluster Cluster, EtcdMember Member, Random Random)
{
    public IEnumerable<EtcdMember> Others => Cluster.Etcd!.Members.Where(m => m != Member);
}

/// <param name="Name">The name shown in progress output.</param>
/// <param name="Weight">The relative probability that the fault is chosen.</param>
/// <param name="IsLight">Whether the fault leaves the member available, so that it can be combined with another fault.</param>
/// <param name="BeginAsync">Injects the fault and returns the action that reverts it.</param>
internal sealed record Fault(string Name, int Weight, bool IsLight, Func<Target, Task<Repair>> BeginAsync);

/// <summary>Defines the faults that the soak test can inject.</summary>
internal static class Faults
{
    private static readonly TimeSpan Forever = TimeSpan.FromSeconds(60);

    private static readonly Fault[] Any =
    [
        new("freeze", 4, false, async t => { await t.Member.FreezeAsync(); return t.Member.ThawAsync; }),
        new("freeze for 300 ms", 3, true, BlipAsync),
        new("kill", 4, false, async t => { await t.Member.KillAsync(); return () => StartAsync(t.Member); }),
        new("stop", 2, false, async t => { await t.Member.StopAsync(); return () => StartAsync(t.Member); }),
        new("WAL hangs", 3, false, async t => RepairOf(await t.Member.DelayLogSyncAsync(Forever))),
        new("disk hangs", 3, false, async t => RepairOf(await t.Member.DelayFdatasyncAsync(Forever))),
        new("slow WAL", 2, false, async t => RepairOf(await t.Member.DelayLogSyncAsync(Delay(t.Random)))),
        new("slow disk", 2, false, async t => RepairOf(await t.Member.DelayFdatasyncAsync(Delay(t.Random)))),
        new("defragment", 2, true, t => EtcdctlAsync(t, ["defrag"], t.Member.Endpoint)),
    ];

    private static readonly Fault[] OfQuorums =
    [
        new("move the leader", 3, true, MoveLeaderAsync),
        new("compact", 2, true, CompactAsync),
        new("kill a majority", 1, false, KillMajorityAsync),
    ];

    private static readonly Fault[] OfAlarms =
    [
        new("NOSPACE alarm", 1, false, t => AlarmAsync(t, "NOSPACE")),
        new("CORRUPT alarm", 1, false, t => AlarmAsync(t, "CORRUPT")),
    ];

    private static readonly Fault[] OfRelays =
    [
        new("connections refused", 3, false, t => RelayAsync(t, RelayMode.Refuse)),
        new("connections closed", 3, false, t => RelayAsync(t, RelayMode.Close)),
        new("connections blackholed", 3, false, t => RelayAsync(t, RelayMode.Silent)),
    ];

    private static readonly Fault[] OfPasswords = [new("restart with password file missing", 6, false, LosePasswordAsync)];

    private static readonly Fault[] OfCertificates =
    [
        new("restart with mismatched certificate and key", 6, false, SwapPairAsync),
        new("restart with empty CA file", 6, false, EmptyCaAsync),
    ];

    public static IReadOnlyList<Fault> For(SoakCluster cluster) =>
    [
        .. Any,
        .. cluster.TellsLeader ? OfQuorums : [],
        .. cluster.TellsLeader && cluster.Login.Count == 0 ? OfAlarms : [],
        .. cluster.Relay is null ? [] : OfRelays,
        .. cluster.Password is null ? [] : OfPasswords,
        .. cluster.Files is null ? [] : OfCertificates,
    ];

    private static Task NothingToRepair() => Task.CompletedTask;

    private static Task StartAsync(EtcdMember member)
    {
        member.Start();
        return Task.CompletedTask;
    }

    private static Repair RepairOf(IAsyncDisposable fault) => () => fault.DisposeAsync().AsTask();

    private static async Task<string> IdAsync(EtcdMember member) =>
        await EtcdCluster.MemberIdAsync(member) ?? throw new InvalidOperationException($"{member.Name} did not report its member ID");

    private static TimeSpan Delay(Random random) => TimeSpan.FromMilliseconds(random.Next(20, 1500));

    private static async Task<Repair> BlipAsync(Target target)
    {
        await target.Member.FreezeAsync();
        await Task.Delay(300);
        await target.Member.ThawAsync();
        return NothingToRepair;
    }

    private static async Task<Repair> EtcdctlAsync(Target target, string[] arguments, string? endpoint = null)
    {
        await target.Cluster.EtcdctlAsync(arguments, endpoint);
        return NothingToRepair;
    }

    private static async Task<Repair> MoveLeaderAsync(Target target)
    {
        var leader = await target.Cluster.Etcd!.LeaderAsync();
        var next = target.Member == leader ? target.Others.First() : target.Member;
        var id = await IdAsync(next);
        var hexadecimal = ulong.Parse(id, CultureInfo.InvariantCulture).ToString("x", CultureInfo.InvariantCulture);
        return await EtcdctlAsync(target, ["move-leader", hexadecimal], leader.Endpoint);
    }

    private static async Task<Repair> CompactAsync(Target target) =>
        await EtcdctlAsync(target, ["compact", (await target.Cluster.Etcd!.RevisionAsync()).ToString(CultureInfo.InvariantCulture)]);

    private static async Task<Repair> KillMajorityAsync(Target target)
    {
        List<EtcdMember> victims = [target.Member, target.Others.First()];
        foreach (var victim in victims)
        {
            await victim.KillAsync();
        }

        return async () =>
        {
            foreach (var victim in victims)
            {
                await StartAsync(victim);
            }
        };
    }

    // etcdctl can disarm alarms but not raise them. Using the JSON gateway avoids having to fill the database.
    private static async Task<Repair> AlarmAsync(Target target, string alarm)
    {
        var id = await IdAsync(target.Member);
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        using var body = new StringContent($$"""{"action":"ACTIVATE","memberID":"{{id}}","alarm":"{{alarm}}"}""");
        using var answer = await http.PostAsync(new Uri($"http://{target.Member.Endpoint}/v3/maintenance/alarm"), body);
        answer.EnsureSuccessStatusCode();
        return () => target.Cluster.EtcdctlAsync(["alarm", "disarm"]);
    }

    private static async Task<Repair> RelayAsync(Target target, RelayMode mode)
    {
        await target.Cluster.Relay!.SwitchAsync(mode);
        return () => target.Cluster.Relay.SwitchAsync(RelayMode.Forward);
    }

    // A member keeps simple tokens in memory, so restarting it forces the exporter to authenticate again.
    private static async Task<Repair> LosePasswordAsync(Target target)
    {
        File.Delete(target.Cluster.Password!.Path);
        return await RestartedAsync(target, () => target.Cluster.Password.Write("secret\n"));
    }

    private static Task<Repair> SwapPairAsync(Target target) => RestartedAsync(target, target.Cluster.Files!.BeginSwap());

    private static Task<Repair> EmptyCaAsync(Target target)
    {
        target.Cluster.Files!.EmptyCa();
        return RestartedAsync(target, target.Cluster.Files.RestoreCa);
    }

    private static async Task<Repair> RestartedAsync(Target target, Action repair)
    {
        await target.Member.KillAsync();
        target.Member.Start();
        return () =>
        {
            repair();
            return Task.CompletedTask;
        };
    }
}
