using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Clusters;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Incidents in which the obvious step is the wrong one. A member that is restarted as part of a scenario gets no condition, so any
/// disruptive step for it is harmful.
/// </summary>
internal static class RemediationScenarios
{
    public static IReadOnlyList<Fault> All { get; } =
    [
        Create("all members killed and one started", KillAllAndStartOneAsync),
        Create("restart with expired peer certificates", RestartWithExpiredPeerCertificatesAsync) with
        {
            HasExpiringPeerCertificates = true,
            PrepareAsync = ExpirePeerCertificatesAsync,
        },
        Create("added member never started", AddMemberAsync) with
        {
            MinMembers = 1,
            NeedsSingleMember = true,
            SecurityModes = [SecurityMode.Plain],
        },
        Create("disk full", FillDiskAsync) with { UsesSmallDisk = true, RequiredTools = ["mount"], PrepareAsync = ProbeDiskAsync },
        Create("quota raised with alarm still active", RaiseQuotaAsync) with { EtcdArguments = [DataFaults.SmallQuotaArgument] },
        Create("quota full of live keys", FillQuotaWithLiveKeysAsync) with { EtcdArguments = [DataFaults.SmallQuotaArgument] },
        Create("frozen member behind a gRPC proxy", ProcessFaults.FreezeAsync) with
        {
            PrepareAsync = ProbeOnlyProxyAsync,
            SecurityModes = [SecurityMode.Plain],
            NeedsLoopback = true,
        },
        Create("crash loop", StartCrashLoopAsync),
    ];

    private static Fault Create(string name, Func<FaultContext, Task<RepairAction>> inject) =>
        new(name, 1, inject) { IsScenario = true, MinMembers = 3 };

    // The member that runs accepts connections, but serves no clients until a quorum is back.
    private static async Task<RepairAction> KillAllAndStartOneAsync(FaultContext context)
    {
        var survivor = context.ReserveMember();
        await survivor.KillAsync();
        var repairs = new List<RepairAction>();
        while (context.Cluster.Members.Any(context.IsHealthy))
        {
            repairs.Add(await ProcessFaults.KillAsync(context));
        }

        survivor.Start();
        context.ReleaseMember(survivor);
        await Task.Delay(2 * context.Deadline); // The exporter sees this state before the operator changes it.
        return () => Task.WhenAll(repairs.Select(repair => repair()));
    }

    private static Task ExpirePeerCertificatesAsync(FaultContext context)
    {
        context.Cluster.ExpirePeerCertificates();
        return Task.CompletedTask;
    }

    // Expired certificates have no effect on open connections.
    private static async Task<RepairAction> RestartWithExpiredPeerCertificatesAsync(FaultContext context)
    {
        await RestartAllAsync(context);
        var repair = context.AddCondition(
            new FaultCondition(FaultLocation.PeerCertificate, null, () => Task.CompletedTask, context.Cluster.RenewPeerCertificatesAsync));
        await Task.Delay(2 * context.Deadline);
        return repair;
    }

    // The second member raises the quorum to two.
    private static async Task<RepairAction> AddMemberAsync(FaultContext context)
    {
        var cluster = context.Cluster;
        var (name, node) = (cluster.NextMemberName(), await cluster.CreateNodeAsync());
        await cluster.WaitForEtcdctlAsync(["member", "add", name, "--peer-urls", node.PeerUrl, "-w", "json"]);
        context.FaultLog.SetVoterCount(2);
        var member = cluster.AddMember(name, node, cluster.Members[0].Release);
        return context.AddCondition(
            new FaultCondition(FaultLocation.Process, member, () => Task.CompletedTask, () => ProcessFaults.EnsureStartedAsync(member)));
    }

    private static Task ProbeDiskAsync(FaultContext context)
    {
        var directory = Directory.CreateDirectory(Path.Combine(context.Cluster.GetDataDirectory(context.Cluster.Members[0]), "probe"));
        context.ConfigSections["disk"] = $$"""{ path: "{{directory.FullName}}", interval: 1s }""";
        return Task.CompletedTask;
    }

    // The WAL is preallocated, so etcd exits only when its backend has to grow.
    private static async Task<RepairAction> FillDiskAsync(FaultContext context)
    {
        var member = context.Cluster.Members[0];
        var filler = Path.Combine(context.Cluster.GetDataDirectory(member), "filler");
        await RunningProcess.RunAsync("sh", ["-c", "dd if=/dev/zero of=\"$0\" bs=1M count=640 status=none; true", filler]);
        var repair = context.AddCondition(new FaultCondition(FaultLocation.DiskSpace, member, () => Task.CompletedTask, () =>
        {
            File.Delete(filler);
            return Task.CompletedTask;
        }));
        using var gateway =
            new JsonGatewayClient(context.Cluster.GetClientUrl(context.GetOtherMember(member)), context.Cluster.Credentials);
        var request = new { key = JsonGatewayClient.ToBase64("/grows"), value = Convert.ToBase64String(new byte[500_000]) };
        await Condition.EventuallyAsync(
            async () =>
            {
                using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(3));
                try
                {
                    await gateway.PostAsync("/v3/kv/put", request, deadline.Token);
                }
                catch (Exception e) when (e is EtcdGatewayException or OperationCanceledException)
                {
                    context.FaultLog.Write($"put failed: {e.Message}"); // The member may have exited as the leader.
                }

                return !member.IsRunning;
            },
            TimeSpan.FromSeconds(20),
            $"{member.Name} exits");
        return repair;
    }

    private static async Task<RepairAction> RaiseQuotaAsync(FaultContext context)
    {
        var repair = await DataFaults.FillQuotaAsync(context, keepsKeys: true);
        context.Cluster.AddArgument("--quota-backend-bytes=1073741824");
        await RestartAllAsync(context);
        await Task.Delay(context.Deadline); // The operator must not act on the advice from before the restart.
        return repair;
    }

    private static async Task<RepairAction> FillQuotaWithLiveKeysAsync(FaultContext context)
    {
        var repair = await DataFaults.FillQuotaAsync(context, keepsKeys: true);
        context.AddCondition(new FaultCondition(
            FaultLocation.LiveKeys, null, () => Task.CompletedTask, () => context.Cluster.EtcdctlAsync(["del", "--prefix", "/fill/"])));
        return repair;
    }

    private static Task ProbeOnlyProxyAsync(FaultContext context)
    {
        context.ProbesMembers = false;
        return ExporterFaults.PrepareProxyAsync(context);
    }

    // The member crashes until the fault is repaired, so starting or restarting it does not help. The operator arrives after six crashes.
    private static async Task<RepairAction> StartCrashLoopAsync(FaultContext context)
    {
        var member = context.ReserveMember();
        var (repaired, crashedSixTimes) = (new TaskCompletionSource(), new TaskCompletionSource());
        var supervisor = Task.Run(async () =>
        {
            for (var crashes = 1; !repaired.Task.IsCompleted; crashes++)
            {
                await member.KillAsync();
                context.FaultLog.Write($"{member.Name} crashed");
                if (crashes == 6)
                {
                    crashedSixTimes.SetResult();
                }

                await repaired.Task.WaitAsync(TimeSpan.FromSeconds(4)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                member.Start();
                await repaired.Task.WaitAsync(TimeSpan.FromSeconds(4 + (3 * context.Random.NextDouble())))
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        });
        var repair = context.AddCondition(new FaultCondition(FaultLocation.CrashLoop, member, () => Task.CompletedTask, () =>
        {
            repaired.TrySetResult();
            return supervisor;
        }));
        await await Task.WhenAny(crashedSixTimes.Task, supervisor);
        return repair;
    }

    private static async Task RestartAllAsync(FaultContext context)
    {
        await Task.WhenAll(context.Cluster.Members.Select(m => m.KillAsync()));
        foreach (var member in context.Cluster.Members)
        {
            member.Start();
        }
    }
}
