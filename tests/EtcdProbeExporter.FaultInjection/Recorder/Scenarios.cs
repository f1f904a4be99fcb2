using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.FaultInjection.Recorder;

/// <summary>The scenarios of the paging scorecard. Their delays are the durations of faults, not waits for a condition.</summary>
internal static class Scenarios
{
    private static readonly TimeSpan Hang = TimeSpan.FromHours(1);

    public static IReadOnlyList<Scenario> All { get; } =
    [
        new("hung-follower-disk", Minutes(3), async run => await run.DelayFdatasyncAsync(await run.Etcd.GetFollowerAsync(), Hang)),
        new("hung-leader-disk", Minutes(3), async run => await run.DelayFdatasyncAsync(await run.Etcd.WaitForLeaderAsync(), Hang)),
        new("slow-disks", Minutes(4), async run =>
        {
            var leader = await run.Etcd.WaitForLeaderAsync();
            await Task.WhenAll(run.Etcd.Members.Select(member => run.DelayFdatasyncAsync(member, Seconds(member == leader ? 8 : 1))));
        }),
        new("slow-follower-disk", Minutes(6), async run => await run.DelayFdatasyncAsync(await run.Etcd.GetFollowerAsync(), Seconds(1.2))),
        new("stall-every-minute", Minutes(4), async run =>
        {
            var follower = await run.Etcd.GetFollowerAsync();
            for (var i = 0; i < 4; i++)
            {
                await Task.WhenAll(SlowDownBrieflyAsync(follower), Task.Delay(Minutes(1)));
            }
        }),
        new("two-frozen", Minutes(3), run => Task.WhenAll(run.Etcd.Members.Take(2).Select(member => member.FreezeAsync()))),
        new("two-killed", Minutes(3), run => Task.WhenAll(run.Etcd.Members.Take(2).Select(member => member.KillAsync()))),
        new("no-space", Minutes(2), run => BulkKeys.FillQuotaAsync(run.Etcd.Members[0]))
        {
            EtcdArguments = ["--quota-backend-bytes", "8388608"],
        },
        new("split-brain", Minutes(2), run => StartAsNewClusterAsync(run.Etcd, run.Follower)),
        new("hung-disk-during-defragmentation", Minutes(4), HangDiskDuringDefragmentationAsync),
        new("long-leader-defragmentation", Minutes(6), async run =>
            await DefragmentAsync(run, await run.Etcd.WaitForLeaderAsync(), Minutes(4))),
        new("backend-blocked-repeatedly", Minutes(5), async run =>
        {
            var follower = await run.Etcd.GetFollowerAsync();
            for (var i = 0; i < 3; i++)
            {
                await HangAsync(follower.DelayBackendFsyncAsync(Hang), Seconds(80));
                await Task.Delay(Seconds(10));
            }
        }),
        new("large-peer-packets-dropped", Minutes(4), DropLargePeerPacketsAsync) { UsesNamespaces = true },
        new("new-connections-dropped", Minutes(4), DropNewClientConnectionsAsync) { UsesNamespaces = true },
        new("revision-bumped-then-stopped", Minutes(3), BumpRevisionAndStopAsync),
        new("role-revoked", Minutes(7), run => run.Etcd.EtcdctlAsync(ProbeUser.RevokeCommand))
        {
            HasAuthentication = true,
            HasClients = false,
        },
        new("single-member-returns-empty", Minutes(2), run => ClusterRestore.RestartEmptyAsync(run.Etcd, Seconds(8))) { Members = 1 },
        new("three-return-empty", Minutes(2), run => ClusterRestore.RestartEmptyAsync(run.Etcd, Seconds(8))),
        new("single-member-keeps-crashing", Minutes(5), run => CrashRepeatedlyAsync(run.Etcd.Members[0], times: 8)) { Members = 1 },

        // Each of these fires a page that no row of the scorecard requires.
        new("corrupt-alarm", Minutes(1), run => RaiseCorruptAlarmAsync(run.Follower)),
        new("blocked-log-output", Minutes(2), BlockLogOutputAsync),
        new("database-nearly-full", Minutes(2), run => GrowDatabaseAsync(run.Etcd, bytes: 19_200_000))
        {
            Members = 1,
            EtcdArguments = ["--quota-backend-bytes", "20000000"],
        },
        new("disk-nearly-full", Minutes(2), run => run.Disk!.FillAsync(remainingBytes: 8 << 20)) { Members = 1, HasSmallDisk = true },
        new("certificates-expiring", Minutes(5), _ => Task.CompletedTask) { Members = 1, HasExpiringCertificates = true },
        new("single-member-slow-disk", Minutes(3), run => run.DelayFdatasyncAsync(run.Etcd.Members[0], Seconds(0.6))) { Members = 1 },

        new("calm", Minutes(6), _ => Task.CompletedTask),
        new("disk-hiccup", Minutes(6), async run => await SlowDownBrieflyAsync(await run.Etcd.GetFollowerAsync())) { HasClients = false },
        new("short-disk-hang", Minutes(4), async run =>
            await HangAsync((await run.Etcd.GetFollowerAsync()).DelayFdatasyncAsync(Hang), Seconds(19))),

        // A backend commit makes two fdatasync calls.
        new("commits-below-threshold", Minutes(6), run => Task.WhenAll(
            run.Etcd.Members.Select(async member => run.Own(await member.DelayBackendFsyncAsync(Seconds(0.07)))))),
        new("rolling-restart-of-three", Minutes(7), RestartEachAsLeaderAsync),
        new("rolling-restart-of-five", Minutes(8), RestartEachAsLeaderAsync) { Members = 5 },
        new("one-member-down", Minutes(6), async run => await (await run.Etcd.WaitForLeaderAsync()).KillAsync()),
        new("member-removed", Minutes(6), run => run.Etcd.RemoveFromMemberListAsync(run.Etcd.Members[2], through: run.Etcd.Members[0])),
        new("compaction-and-replacement", Minutes(2), CompactAndReplaceMemberAsync),
        new("single-member-restart", Minutes(3), run => CrashRepeatedlyAsync(run.Etcd.Members[0], times: 1)) { Members = 1 },
        new("new-cluster-id", Minutes(2), run => ClusterRestore.RestartEmptyAsync(run.Etcd, hasNewToken: true)) { Members = 1 },
        new("restore-with-revision-bump", Minutes(2), async run =>
        {
            var snapshot = await ClusterRestore.SaveSnapshotAsync(run.Etcd);
            await Task.Delay(Seconds(20));
            await ClusterRestore.RestoreAsync(run.Etcd, snapshot, revisionBump: 1_000_000_000);
        }),
        new("one-member-frozen", Minutes(4), run => run.Follower.FreezeAsync()),
        new("defragmentation", Minutes(6), async run => await DefragmentAsync(run, await run.Etcd.GetFollowerAsync(), Seconds(30))),
        new("rolling-defragmentation", Minutes(6), DefragmentEachMemberAsync),
        new("exporter-restart", Minutes(4), run => run.RestartFirstExporterAsync(downtime: Seconds(20))),
        new("exporter-cut-off", Minutes(7), CutOffExporterAsync) { HasRelayedExporter = true },
        new("exporter-cut-off-at-30s", Minutes(7), CutOffExporterAsync)
        {
            HasRelayedExporter = true,
            ExporterArguments = ["--probe.interval", "30s"],
        },
        new("exporter-cut-off-at-60s", Minutes(7), CutOffExporterAsync)
        {
            HasRelayedExporter = true,
            ExporterArguments = ["--probe.interval", "60s"],
        },
        new("exporter-cannot-connect-again", Minutes(4), CloseNewConnectionsOfExporterAsync) { HasRelayedExporter = true },
        new("follower-partitioned-without-status", Minutes(7), run => NamespaceNetwork.PartitionAsync(run.Follower.Namespace!))
        {
            Members = 5,
            UsesNamespaces = true,
            IsStatusDenied = true,
            HasClients = false,
        },

        // This healthy cluster is replayed next to each of the others, so it must last as long as the longest.
        new("unrelated-cluster", Minutes(10), _ => Task.CompletedTask),
    ];

    public static async Task HangAsync(Task<IAsyncDisposable> fault, TimeSpan duration)
    {
        await using var hang = await fault;
        await Task.Delay(duration);
    }

    /// <summary>Simulates a member that lost its data directory and was bootstrapped again on its own.</summary>
    public static async Task StartAsNewClusterAsync(EtcdCluster etcd, EtcdMember member)
    {
        await member.KillAsync();
        Directory.Delete(Path.Combine(etcd.DataDirectory, member.Name), recursive: true);
        member.ExtraArguments = ["--initial-cluster", $"{member.Name}=http://127.0.0.1:{member.PeerPort}"];
        member.Start();
    }

    private static async Task CrashRepeatedlyAsync(EtcdMember member, int times)
    {
        for (var i = 0; i < times; i++)
        {
            await member.KillAsync();
            await Task.Delay(Seconds(15));
            member.Start();
            await Task.Delay(Seconds(20));
        }
    }

    private static Task GrowDatabaseAsync(EtcdCluster etcd, long bytes) => Condition.EventuallyAsync(
        async () =>
        {
            await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "filler", times: 10, new string('x', 20_000));
            var statuses = JsonNode.Parse(await etcd.EtcdctlAsync(["endpoint", "status", "-w", "json"]))!;
            return (long)statuses[0]!["Status"]!["dbSize"]! >= bytes;
        },
        Condition.Deadline,
        "the database has grown");

    private static async Task RaiseCorruptAlarmAsync(EtcdMember member)
    {
        var id = await EtcdCluster.GetMemberIdAsync(member);
        using var http = new HttpClient();
        using var body = new StringContent($$"""{"action":"ACTIVATE","memberID":"{{id}}","alarm":"CORRUPT"}""");
        using var response = await http.PostAsync(new Uri($"http://{member.Endpoint}/v3/maintenance/alarm"), body);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>The member logs a linearizable read that waits for the frozen members, and that log entry blocks its later reads.</summary>
    private static async Task BlockLogOutputAsync(ScenarioRun run)
    {
        await run.Follower.SetLogReadingAsync(false);
        var freeze = EtcdMember.FreezeForAsync(Seconds(0.6), run.Etcd.Members.Where(member => member != run.Follower));
        await Task.Delay(Seconds(0.2));
        run.Own(RunningProcess.Start(run.Etcd.Release.Etcdctl, ["--endpoints", run.Follower.Endpoint, "get", "client"]));
        await freeze;
    }

    private static async Task CompactAndReplaceMemberAsync(ScenarioRun run)
    {
        await run.Etcd.EtcdctlAsync(["compaction", $"{await run.Etcd.GetRevisionAsync()}"]);
        await run.Follower.KillAsync();
        await run.Etcd.ReplaceAsync(run.Follower);
    }

    /// <summary>Simulates an MTU mismatch. The follower receives no entry from the first large one on.</summary>
    private static async Task DropLargePeerPacketsAsync(ScenarioRun run)
    {
        var leader = await run.Etcd.WaitForLeaderAsync();
        await NamespaceNetwork.DropAsync(run.Follower.Namespace!, "peer0", ["in", "out"], "meta length > 1000");
        await BulkKeys.PutRepeatedlyAsync(leader, "large", times: 1, new string('x', 4000));
    }

    /// <summary>Simulates a firewall rule on every node that keeps the established connections.</summary>
    private static Task DropNewClientConnectionsAsync(ScenarioRun run) => Task.WhenAll(run.Etcd.Members.Select(
        member => NamespaceNetwork.DropAsync(member.Namespace!, "client0", ["in"], "tcp dport 2379 tcp flags & (syn | ack) == syn")));

    private static Task CloseNewConnectionsOfExporterAsync(ScenarioRun run)
    {
        foreach (var relay in run.Relays)
        {
            relay.ClosesNewConnections = true;
        }

        return Task.CompletedTask;
    }

    private static Task CutOffExporterAsync(ScenarioRun run) =>
        Task.WhenAll(run.Relays.Select(relay => relay.SetModeAsync(RelayMode.Silent)));

    private static async Task SlowDownBrieflyAsync(EtcdMember member)
    {
        await using var delay = await member.DelayFdatasyncAsync(Seconds(0.6));
        await Task.Delay(Seconds(10));
    }

    /// <summary>Simulates a restore in which only one member got the revision bump. That member then stops.</summary>
    private static async Task BumpRevisionAndStopAsync(ScenarioRun run)
    {
        var (etcd, bumped) = (run.Etcd, run.Etcd.Members[^1]);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await ClusterRestore.RestoreDataAsync(etcd, snapshot, member => member == bumped ? 1_000_000_000 : 0);
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await Task.Delay(Seconds(40));
        await bumped.KillAsync();
    }

    /// <summary>Restarts the members in the worst order: one election per member.</summary>
    private static async Task RestartEachAsLeaderAsync(ScenarioRun run)
    {
        // A leader that stops hands over to the peer that has been connected the longest (etcd, longestConnected in
        // server/etcdserver/util.go), which is one that has not been restarted yet.
        for (var i = 0; i < run.Etcd.Members.Count; i++)
        {
            var leader = await run.Etcd.WaitForLeaderAsync();
            await leader.StopAsync();
            await Task.Delay(Seconds(10));
            leader.Start();
            await Task.Delay(Seconds(15));
        }
    }

    /// <summary>
    /// Defragments as OpenShift's operator does: the leader last, with a pause of 38s (cluster-etcd-operator, minDefragWaitDuration and
    /// pollWaitDuration in pkg/operator/defragcontroller/defragcontroller.go). The minute for each member is the operator's
    /// DefragDialTimeout in pkg/etcdcli/etcdcli.go.
    /// </summary>
    private static async Task DefragmentEachMemberAsync(ScenarioRun run)
    {
        var leader = await run.Etcd.WaitForLeaderAsync();
        foreach (var member in run.Etcd.Members.OrderBy(member => member == leader))
        {
            await DefragmentAsync(run, member, Minutes(1));
            await Task.Delay(Seconds(38));
        }
    }

    /// <summary>The member reports a defragmentation for as long as the disk hangs, which must not hide the disk.</summary>
    private static async Task HangDiskDuringDefragmentationAsync(ScenarioRun run)
    {
        var member = await run.Etcd.GetFollowerAsync();
        await run.DelayFdatasyncAsync(member, Hang);
        run.Own(RunningProcess.Start(run.Etcd.Release.Etcdctl, ["--endpoints", member.Endpoint, "--command-timeout", "1h", "defrag"]));
    }

    /// <summary>The delayed rename locks the backend for as long as the defragmentation of a large database does.</summary>
    private static async Task DefragmentAsync(ScenarioRun run, EtcdMember member, TimeSpan duration)
    {
        await using var delay = await member.DelayRenamesAsync(duration);
        await run.Etcd.EtcdctlAsync(["defrag", "--command-timeout", "10m"], member.Endpoint);
    }

    private static TimeSpan Minutes(int count) => TimeSpan.FromMinutes(count);

    private static TimeSpan Seconds(double count) => TimeSpan.FromSeconds(count);
}
