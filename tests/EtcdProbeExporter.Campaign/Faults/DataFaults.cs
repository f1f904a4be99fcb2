using System.Globalization;
using System.Text;
using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that involve the stored data, such as an exceeded quota, heavy load, maintenance and corruption.</summary>
internal static class DataFaults
{
    private static readonly string[] Large = ["--max-txn-ops=10000", "--max-request-bytes=10485760"];

    private static readonly string[] AlarmPages =
        ["EtcdDatabaseFillingUp", "EtcdClusterWritesFailing", "EtcdWriteErrorBudgetBurn", "EtcdWriteLatencyBudgetBurn",
            "EtcdEndpointWriteStalled"];

    // Heavy load may slow or stall writes. It must never page for a member that is down or for split brain.
    private static readonly Alerts OfLoad =
        new([], ["EtcdWriteLatencyBudgetBurn", "EtcdEndpointWriteStalled", "EtcdBackendCommitSlow", "EtcdWalFsyncSlow"], []);

    private static readonly TimeSpan Late = TimeSpan.FromSeconds(200);

    public static IReadOnlyList<Fault> All { get; } =
    [
        new("quota exceeded", 4, FillAsync)
        {
            Arguments = ["--quota-backend-bytes=8388608"],
            Alone = true,
            Alerts = new Alerts(["EtcdAlarmNoSpace"], AlarmPages, []) { IsRefusal = true },
        },
        new(
            "CORRUPT alarm",
            1,
            AlarmAsync)
        {
            Alone = true,
            Securities = [Security.Plain],
            Alerts = new Alerts(["EtcdAlarmCorrupt"], AlarmPages, []) { IsRefusal = true },
        },
        new("corrupted key", 2, CorruptAsync)
        {
            LeastMembers = 3,
            Alone = true,
            Securities = [Security.Plain],
            Momentary = true,
            Probe = "hash_check_interval: 1m",
            Long = true,
            Alerts = new Alerts(["EtcdConsistencyViolation"], [], []),
        },
        // Before 3.6 the quota is available only from etcd's metrics, which these trials do not fetch over TLS.
        new("database growth without compaction", 2, GrowAsync)
        {
            Arguments = ["--quota-backend-bytes=2147483648"],
            Alone = true,
            EndsByItself = true,
            Securities = [Security.Plain, Security.Auth],
            HeldForAlerts = TimeSpan.FromSeconds(90),
            Alerts = new Alerts([], [], ["EtcdDatabaseGrowing"]),
        },
        new("lease expiry backlog", 1, EndLateAsync)
        {
            Heavy = true,
            Alone = true,
            Long = true,
            EndsByItself = true,
            PrepareAsync = LeasesAsync,
            Securities = [Security.Plain],
            Alerts = OfLoad with { Tickets = ["EtcdLeaseFailing"] },
        },
        // The ticket takes 15 minutes, which is longer than a trial even with the shortened rules.
        new("stale backup", 2, _ => Task.FromResult<Repair>(() => Task.CompletedTask)) { PrepareAsync = BackUpLongAgoAsync },
        new("compaction", 2, CompactAsync) { Momentary = true },
        new("defragmentation", 2, DefragAsync) { Momentary = true },
        new("long defragmentation", 3, DefragLongAsync) { Tools = ["strace"], Securities = [Security.Plain], EndsByItself = true },
        new("defragmentation of a large database", 2, DefragAsync)
        {
            Momentary = true,
            Heavy = true,
            Arguments = Large,
            PrepareAsync = s => KeysAsync(s, 400_000),
            Securities = [Security.Plain],
            Alerts = OfLoad,
        },
        new("a million keys deleted", 2, DeleteAsync)
        {
            Momentary = true,
            Heavy = true,
            Alone = true,
            Arguments = Large,
            PrepareAsync = s => KeysAsync(s, 1_000_000),
            Securities = [Security.Plain],
            Alerts = OfLoad,
        },
        new("many clients", 2, LoadAsync) { Heavy = true, EndsByItself = true, Alerts = OfLoad },
    ];

    // Overwrites a single key, so that the history fills the quota and compaction frees the space.
    private static async Task<Repair> FillAsync(Scene scene)
    {
        using var gateway = Gateway(scene, scene.Cluster.Members.First(scene.IsWell));
        var value = Convert.ToBase64String(new byte[60_000]);
        var finish = await scene.Ledger.HoldAsync(
            [.. scene.Cluster.Members.Select(m => scene.On(m, States.Full))],
            async () =>
            {
                await Condition.EventuallyAsync(
                    async () =>
                    {
                        try
                        {
                            await PostAsync(gateway, "/v3/kv/put", new { key = JsonGateway.Base64("/fill/up"), value });
                            return false;
                        }
                        catch (EtcdRefusalException e) when (e.Message.Contains("space exceeded", StringComparison.Ordinal))
                        {
                            return true;
                        }
                    },
                    TimeSpan.FromSeconds(90),
                    "the quota is full");
                await Condition.EventuallyAsync(
                    () =>
                        Task.FromResult(
                            scene.Client.Statuses is { } all && scene.Cluster.Members.Where(scene.IsWell).All(m =>
                                all.GetValueOrDefault(scene.EndpointOf(m))?.Errors.Contains("NOSPACE", StringComparison.Ordinal) == true)),
                    TimeSpan.FromSeconds(20),
                    "every member reports the alarm");
            },
            async () =>
            {
                await scene.Cluster.EtcdctlAsync(["del", "--prefix", "/fill/"]);
                await CompactNowAsync(scene);
                foreach (var member in scene.Cluster.Members)
                {
                    await scene.Cluster.EtcdctlAsync(["defrag"], member);
                }

                await scene.Cluster.EtcdctlAsync(["alarm", "disarm"]);
            });
        return () => finish();
    }

    private static Task<Repair> GrowAsync(Scene scene)
    {
        var stop = new CancellationTokenSource();
        var writes = Task.Run(async () =>
        {
            using var gateway = Gateway(scene, scene.Cluster.Members[0]);
            using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
            var value = Convert.ToBase64String(new byte[20_000]);
            while (await timer.WaitForNextTickAsync(CancellationToken.None) && !stop.IsCancellationRequested)
            {
                await PostAsync(gateway, "/v3/kv/put", new { key = JsonGateway.Base64("/grows"), value });
            }
        });
        return Task.FromResult<Repair>(async () =>
        {
            await stop.CancelAsync();
            await writes;
            await CompactNowAsync(scene);
        });
    }

    private static async Task<Repair> AlarmAsync(Scene scene)
    {
        using var gateway = Gateway(scene, scene.Cluster.Members[0]);
        var (endpoint, status) = scene.Client.Statuses.First();
        scene.Accused.Add(scene.Cluster.Members.First(m => scene.EndpointOf(m) == endpoint));
        var finish = await scene.Ledger.HoldAsync(
            [.. scene.Cluster.Members.Select(m => scene.On(m, States.Corrupt))],
            () =>
                PostAsync(
                    gateway,
                    "/v3/maintenance/alarm",
                    new { action = "ACTIVATE", memberID = status.MemberId.ToString(CultureInfo.InvariantCulture), alarm = "CORRUPT" }),
            () => scene.Cluster.EtcdctlAsync(["alarm", "disarm"]));
        return () => finish();
    }

    // Edits the backend file directly, which works because its data pages have no checksum. The WAL is not modified.
    private static async Task<Repair> CorruptAsync(Scene scene)
    {
        var member = scene.Take();
        scene.Differing.Add(member);
        scene.Ledger.Corrupted.Add((scene.Clock.Now, scene.EndpointOf(member)));
        scene.Ledger.Allow("hash_mismatch");
        scene.Ledger.Expect("hash_mismatch");
        var value = $"value-{scene.Random.Next()}-to-be-corrupted";
        await scene.Cluster.EtcdctlAsync(["put", "/corrupt", value]);
        await CompactNowAsync(scene);
        await Task.Delay(TimeSpan.FromSeconds(1)); // The backend commits ten times per second.
        var repair = await scene.HoldAsync(
            member,
            scene.On(member, [.. States.Dead, .. States.NoLeader]) with { Demanded = false, Part = Part.Either },
            member.StopAsync,
            () =>
            {
                Replace(
                    Path.Combine(scene.Cluster.DataOf(member), "member/snap/db"),
                    value,
                    value.Replace("value-", "eulav-", StringComparison.Ordinal));
                return ProcessFaults.StartAsync(member);
            });
        await repair();
        await Condition.EventuallyAsync( // Hashes are compared once a minute.
            () =>
                Task.FromResult(
                    scene.Exporter.Newest?.Violations.ContainsKey("hash_mismatch") == true
                    || scene.Clock.Now > Late), TimeSpan.FromMinutes(5), "the hashes were compared");
        return () => Task.CompletedTask;
    }

    private static void Replace(string file, string from, string to)
    {
        var bytes = File.ReadAllBytes(file);
        var (old, next, found) = (Encoding.UTF8.GetBytes(from), Encoding.UTF8.GetBytes(to), 0);
        for (var at = bytes.AsSpan().IndexOf(old); at >= 0; at = bytes.AsSpan().IndexOf(old))
        {
            next.CopyTo(bytes, at);
            found++;
        }

        if (found == 0)
        {
            throw new InvalidOperationException($"{from} is not in {file}");
        }

        File.WriteAllBytes(file, bytes);
    }

    // Reproduces etcd issue 12105. etcd revokes 1,000 leases per second, so a lease that expires behind a backlog survives for minutes.
    // These leases expire shortly before the exporter's lease, which is granted after this one-minute setup.
    private static async Task LeasesAsync(Scene scene)
    {
        const int Most = 150_000;
        var (begin, longest, rest) = (scene.Clock.Now, TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(50));
        using var gateway = Gateway(scene, scene.Cluster.Members[0]);
        await Task.WhenAll(Enumerable.Range(0, 64).Select(async _ =>
        {
            for (var i = 0; i < Most / 64 && scene.Clock.Now < begin + longest; i++)
            {
                var life = begin + longest + rest - scene.Clock.Now;
                await PostAsync(gateway, "/v3/lease/grant", new Dictionary<string, int> { ["TTL"] = (int)life.TotalSeconds });
            }
        }));
        await Task.Delay(begin + longest - scene.Clock.Now is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero);
    }

    // The exporter lets one lease expire after it starts.
    private static async Task<Repair> EndLateAsync(Scene scene)
    {
        var endpoints = scene.Cluster.Members.Select(m => $"never_ends {scene.EndpointOf(m)}");
        return await scene.TroubleAsync(TimeSpan.FromSeconds(90) + (3 * scene.Bound), [.. endpoints]);
    }

    private static async Task BackUpLongAgoAsync(Scene scene)
    {
        var file = Path.Combine(scene.Cluster.DataFolder, "etcd-backup.db");
        await scene.Cluster.EtcdctlAsync(["snapshot", "save", file], scene.Cluster.Members[0]);
        File.SetLastWriteTimeUtc(file, new DateTime(2001, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        scene.Settings["backups"] = Path.Combine(scene.Cluster.DataFolder, "etcd-*.db");
        scene.Ledger.Troubles.Add(new Trouble(scene.Fault, LookReader.BackupOld, scene.Clock.Now, 3 * scene.Bound));
    }

    private static async Task<Repair> CompactAsync(Scene scene)
    {
        await CompactNowAsync(scene);
        return () => Task.CompletedTask;
    }

    /// <summary>Compacts up to the current revision through a healthy member.</summary>
    public static async Task CompactNowAsync(Scene scene)
    {
        var member = scene.Cluster.Members.FirstOrDefault(scene.IsWell);
        var json = await scene.Cluster.EtcdctlAsync(["get", "/none", "-w", "json"], member);
        using var answer = System.Text.Json.JsonDocument.Parse(json);
        var revision = answer.RootElement.GetProperty("header").GetProperty("revision").GetInt64();
        try
        {
            await scene.Cluster.EtcdctlAsync(["compact", revision.ToString(CultureInfo.InvariantCulture)], member);
        }
        catch (InvalidOperationException e) when (e.Message.Contains("has been compacted", StringComparison.Ordinal))
        {
            // The repair is being retried, and the alarm has blocked all writes since the last compaction.
        }
    }

    private static async Task<Repair> DefragAsync(Scene scene)
    {
        var member = scene.Take();
        await scene.Cluster.EtcdctlAsync(["--command-timeout=60s", "defrag"], member);
        scene.LetGo(member);
        return () => Task.CompletedTask;
    }

    // Defragmentation locks the database until its final rename completes. Delaying the rename simulates a database of several gigabytes.
    private static async Task<Repair> DefragLongAsync(Scene scene)
    {
        var member = scene.Take();
        if (scene.Client.LeaderEndpoint() == scene.EndpointOf(member))
        {
            scene.Ledger.MayPage.Add("EtcdLeaseFailing"); // The member remains the leader but renews no leases.
        }

        IAsyncDisposable? trace = null;
        var order = Task.CompletedTask;
        return await scene.HoldAsync(
            member,
            scene.On(member, States.Defragments) with { Passing = States.DatabaseHangs, Part = Part.Either },
            async () =>
            {
                trace = await member.DelayRenamesAsync(TimeSpan.FromSeconds(120));
                order = scene.Cluster.EtcdctlAsync(["--command-timeout=110s", "defrag"], member);
            },
            async () =>
            {
                await trace!.DisposeAsync();
                await order;
            },
            Place.Work);
    }

    private static async Task<Repair> DeleteAsync(Scene scene)
    {
        try
        {
            await scene.Cluster.EtcdctlAsync(["--command-timeout=60s", "del", "--prefix", "/keys/"]);
        }
        catch (InvalidOperationException e) when (e.Message.Contains("timed out", StringComparison.Ordinal))
        {
            // etcd times out after 7 s but still applies the delete.
        }

        return () => Task.CompletedTask;
    }

    private static async Task KeysAsync(Scene scene, int count)
    {
        const int PerRequest = 5_000;
        using var gateway = Gateway(scene, scene.Cluster.Members[0]);
        for (var first = 0; first < count; first += PerRequest)
        {
            var puts = Enumerable.Range(first, PerRequest)
                .Select(i => new { requestPut = new { key = JsonGateway.Base64($"/keys/{i}"), value = "dmFsdWU=" } });
            await PostAsync(gateway, "/v3/kv/txn", new { success = puts });
        }
    }

    // Each load client has its own connection, so the independent client sees the same conditions as the exporter.
    private static Task<Repair> LoadAsync(Scene scene)
    {
        var stop = new CancellationTokenSource();
        var clients = Enumerable.Range(0, 30 + scene.Random.Next(120)).Select(i => Task.Run(async () =>
        {
            var member = scene.Cluster.Members[i % scene.Cluster.Members.Count];
            using var gateway = Gateway(scene, member);
            var value = Convert.ToBase64String(new byte[256]);
            while (!stop.IsCancellationRequested)
            {
                try
                {
                    await gateway.PostAsync("/v3/kv/put", new { key = JsonGateway.Base64($"/load/{i}"), value }, stop.Token);
                }
                catch (Exception e) when (e is EtcdRefusalException or HttpRequestException or OperationCanceledException)
                {
                    await Task.Delay(50); // The member is overloaded, or the fault has ended.
                }
            }
        })).ToList();
        scene.Ledger.Note($"{clients.Count} clients");
        return Task.FromResult<Repair>(async () =>
        {
            await stop.CancelAsync();
            await Task.WhenAll(clients);
        });
    }

    private static JsonGateway Gateway(Scene scene, EtcdMember member) => new(scene.Cluster.Url(member), scene.Cluster.Identity);

    private static async Task PostAsync(JsonGateway gateway, string path, object request)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        await gateway.PostAsync(path, request, deadline.Token);
    }
}
