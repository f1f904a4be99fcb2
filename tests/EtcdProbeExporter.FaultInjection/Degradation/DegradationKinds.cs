using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using Etcdserverpb;
using Google.Protobuf;
using static System.FormattableString;

namespace EtcdProbeExporter.FaultInjection.Degradation;

/// <summary>The degradations whose diagnosis is scored. Every severity makes clients suffer or crosses an alert threshold.</summary>
internal static class DegradationKinds
{
    private const int BulkKeyCount = 20_000;
    private const int TightElectionTimeoutMs = 250;

    private static readonly Victim[] AnyVictim = [Victim.Leader, Victim.Follower, Victim.All];

    private static readonly RangeRequest ReadBulkKeys = new()
    {
        Key = ByteString.CopyFromUtf8("bulk/"),
        RangeEnd = ByteString.CopyFromUtf8("bulk0"),
    };

    /// <summary>The kinds in the order of their turns. The two that saturate a CPU are far apart, because they cannot overlap.</summary>
    public static IReadOnlyList<DegradationKind> All { get; } =
    [
        CreateLoadKind("read load", PrepareReadLoadAsync),
        new("slow disk", c => Task.FromResult(PrepareSlowDisk(c))) { Victims = AnyVictim, RequiredTools = ["strace"] },
        new("peer delay", c => Task.FromResult(PreparePeerDelay(c))) { UsesPeerRelays = true },
        new("CPU starvation", c => Task.FromResult(PrepareCpuStarvation(c))),
        CreateLoadKind("write load", PrepareWriteLoadAsync),
        new("peer packet loss", c => Task.FromResult(PreparePacketLoss(c))) { UsesNamespaces = true, RequiredTools = ["ip", "nft"] },
        new("repeated elections", c => Task.FromResult(PrepareElections(c)))
        {
            Victims = [Victim.All],
            UsesPeerRelays = true,
            Timing = ["--heartbeat-interval=50", Invariant($"--election-timeout={TightElectionTimeoutMs}")],
            ChoosePeriod = random => new FaultPeriod(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(random.Next(4, 13))),
        },
        new("peer link saturation", c => Task.FromResult(PrepareSaturation(c)))
        {
            Victims = [Victim.Follower],
            UsesNamespaces = true,
            RequiredTools = ["ip", "tc"],
        },
        new("open files", PrepareOpenFilesAsync) { ChoosePeriod = _ => null, RequiredTools = ["prlimit"] },
        .. RoutineOperations.All,
    ];

    private static DegradationKind CreateLoadKind(string name, Func<DegradationContext, Task<PreparedDegradation>> prepare) =>
        new(name, prepare)
        {
            Victims = AnyVictim,
            SaturatesCpu = true,
            EtcdArguments = BulkKeys.EtcdArguments,
            RequiredTools = ["taskset", "renice"],
        };

    // If all disks are slow, they are either equally slow or one is eight times slower than the rest.
    private static PreparedDegradation PrepareSlowDisk(DegradationContext context)
    {
        var worstMs = context.ChooseSeverity(90, 8000);
        var isUneven = context.Victims.Count > 1 && worstMs >= 8 * 90 && context.Random.Next(3) > 0;
        var worst = isUneven ? [context.Victims[context.Random.Next(context.Victims.Count)]] : context.Victims;
        return new(
            Invariant($"fdatasync takes {worstMs} ms{(isUneven ? $" on {worst[0].Name} and an eighth of that elsewhere" : "")}"),
            Expect("slow_disk", worst),
            () => HoldAsync(context.Victims.Select(
                m => m.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(worst.Contains(m) ? worstMs : worstMs / 8))).ToArray()));
    }

    // The victim's own relay carries the connections to it. The other relays delay only the connections that the victim opens.
    private static PreparedDegradation PreparePeerDelay(DegradationContext context)
    {
        var (victim, rttMs) = (context.Victims[0], context.ChooseSeverity(220, 800));
        foreach (var other in context.Cluster.Members.Where(m => m != victim))
        {
            context.Cluster.GetNode(other).PeerRelay!.DelayedProcessId = victim.ProcessId;
        }

        return new(Invariant($"RTT of {rttMs} ms"), Expect("slow_peer_link", context.Victims), () => DelayPeersAsync(context, rttMs / 2));
    }

    private static PreparedDegradation PreparePacketLoss(DegradationContext context)
    {
        var (name, percent) = (context.Victims[0].Namespace!, context.ChooseSeverity(15, 35));
        return new(Invariant($"{percent}% loss in each direction"), Expect("slow_peer_link", context.Victims), async () =>
        {
            await NamespaceNetwork.DropAsync(name, "peer0", ["in", "out"], Invariant($"numgen random mod 100 < {percent}"));
            return () => NamespaceNetwork.RestoreAsync(name);
        });
    }

    // The writes need about 1.5 times the link's bandwidth.
    private static PreparedDegradation PrepareSaturation(DegradationContext context)
    {
        var (name, kbits) = (context.Victims[0].Namespace!, context.ChooseSeverity(500, 3000));
        return new(Invariant($"{kbits} kbit/s inbound"), Expect("slow_peer_link", context.Victims), async () =>
        {
            await context.Cluster.Network.LimitInboundPeerBandwidthAsync(name, Invariant($"{kbits}kbit"));
            return () => context.Cluster.Network.RemoveBandwidthLimitAsync(name);
        })
        {
            SteadyLoad = new WriteLoad([context.Leader], clients: 2, valueBytes: 15 * kbits, TimeSpan.FromMilliseconds(150)),
        };
    }

    private static PreparedDegradation PrepareCpuStarvation(DegradationContext context)
    {
        var millicores = context.ChooseSeverity(10, 21);
        return new(
            Invariant($"{millicores} millicores"),
            Expect("cpu_starvation", context.Victims),
            () => HoldAsync(context.Victims[0].LimitCpuAsync(millicores)))
        {
            SteadyLoad = new WriteLoad(context.Cluster.Members, clients: 12, valueBytes: 100, TimeSpan.FromMilliseconds(100)),
        };
    }

    // The randomized election timeout is at most twice the configured one, so every spike outlasts it.
    private static PreparedDegradation PrepareElections(DegradationContext context)
    {
        var delayMs = context.ChooseSeverity(5 * TightElectionTimeoutMs / 2, 4 * TightElectionTimeoutMs);
        return new(Invariant($"RTT spikes of {2 * delayMs} ms"), Expect("repeated_elections", []), () => DelayPeersAsync(context, delayMs));
    }

    // The alert fires above 699 open files, and the member accepts 874 clients.
    private static async Task<PreparedDegradation> PrepareOpenFilesAsync(DegradationContext context)
    {
        var (victim, count) = (context.Victims[0], context.ChooseSeverity(700, 820));
        await DegradationFaults.LimitOpenFilesAsync(context.Cluster, victim);
        return new(Invariant($"{count} idle connections"), Expect("open_files_high", context.Victims), async () =>
            Release(await IdleConnections.OpenAsync(victim, count)));
    }

    private static async Task<PreparedDegradation> PrepareReadLoadAsync(DegradationContext context)
    {
        await BulkKeys.PutAsync(context.Leader, BulkKeyCount);
        await ConfineAsync(context.Victims);
        return CreateLoad(context, "KV/Range", ReadBulkKeys, clients: context.ChooseSeverity(40, 120));
    }

    // Every member applies every write, so all of them are confined.
    private static async Task<PreparedDegradation> PrepareWriteLoadAsync(DegradationContext context)
    {
        await BulkKeys.PutAsync(context.Leader, BulkKeyCount);
        await ConfineAsync(context.Cluster.Members);
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("/flood"), Value = ByteString.CopyFrom(new byte[256]) };
        var scanAndPut = new TxnRequest
        {
            Success = { new RequestOp { RequestRange = ReadBulkKeys }, new RequestOp { RequestPut = put } },
        };
        return context.Random.Next(3) switch
        {
            0 => CreateLoad(context, "KV/Put", put, clients: context.ChooseSeverity(2000, 4000)),
            1 => CreateLoad(context, "Lease/LeaseGrant", new LeaseGrantRequest { TTL = 600 }, clients: context.ChooseSeverity(2000, 4000)),
            _ => CreateLoad(context, "KV/Txn", scanAndPut, clients: context.ChooseSeverity(10, 40)),
        };
    }

    private static PreparedDegradation CreateLoad(DegradationContext context, string method, IMessage request, int clients)
    {
        var name = method.Split('/')[1];
        return new(
            Invariant($"{clients} concurrent {name} requests"),
            Expect("client_load", context.Victims.Count == 1 ? context.Victims : []) with { HeadlineText = name },
            () => Task.FromResult(Release(new GrpcLoad(context.Victims, clients, method, request))));
    }

    /// <summary>Moves members to one CPU at a lower priority, so that their load leaves room for the exporter and other trials.</summary>
    private static async Task ConfineAsync(IEnumerable<EtcdMember> members)
    {
        const string Script = """
            cpu=$(awk '/^Cpus_allowed_list/ { print $2 + 0 }' /proc/self/status)
            for pid; do taskset -a -c -p $cpu $pid && renice -n 5 -p $(ls /proc/$pid/task) || exit; done
            """;
        await RunningProcess.RunAsync("sh", ["-c", Script, "sh", .. members.Select(m => Invariant($"{m.ProcessId}"))]);
    }

    private static Task<RepairAction> DelayPeersAsync(DegradationContext context, int oneWayMs)
    {
        SetDelay(oneWayMs);
        return Task.FromResult<RepairAction>(() =>
        {
            SetDelay(0);
            return Task.CompletedTask;
        });

        void SetDelay(int milliseconds)
        {
            foreach (var member in context.Cluster.Members)
            {
                context.Cluster.GetNode(member).PeerRelay!.Delay = TimeSpan.FromMilliseconds(milliseconds);
            }
        }
    }

    private static async Task<RepairAction> HoldAsync(params Task<IAsyncDisposable>[] faults) => Release(await Task.WhenAll(faults));

    private static RepairAction Release(params IAsyncDisposable[] faults) =>
        () => Task.WhenAll(faults.Select(f => f.DisposeAsync().AsTask()));

    private static ExpectedDiagnosis Expect(string cause, IEnumerable<EtcdMember> members) =>
        new(cause, [.. members.Select(m => m.Endpoint)]);
}
