using EtcdProbeExporter.FaultInjection.Clusters;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.GroundTruth;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// The fault catalog plus the faults that only the remediation test uses, because no accepted states are defined for them.
/// </summary>
internal static class RemediationFaults
{
    private const string RollingRestartName = "rolling restart with last member left down";

    public static IReadOnlyList<Fault> All { get; } =
    [
        .. FaultCatalog.All,
        .. RemediationScenarios.All,
        new(RollingRestartName, 1, RollingRestartAsync) { MinMembers = 3, HasLongInjection = true },
        new("log output blocked", 1, BlockLogOutputAsync),
        new("server certificate expired", 1, ExpireServerCertificateAsync) { SecurityModes = [SecurityMode.Tls] },
        new("client certificate expired", 1, ExpireClientCertificateAsync) { SecurityModes = [SecurityMode.Tls] },
        new("exporter password outdated", 1, InvalidatePasswordAsync) { SecurityModes = [SecurityMode.Auth] },
    ];

    private static async Task<RepairAction> RollingRestartAsync(FaultContext context)
    {
        var members = context.Cluster.Members.ToList();
        foreach (var member in members)
        {
            context.FaultLog.Write($"{RollingRestartName}: {member.Name}");
            var repair = await context.InjectAsync(
                member,
                context.CreateEffect(member, StateSets.Unreachable),
                member.StopAsync,
                () => ProcessFaults.EnsureStartedAsync(member));
            if (member == members[^1])
            {
                return repair;
            }

            await repair();
            // Simulate an operator who checks that the member is back.
            await Task.Delay(TimeSpan.FromSeconds(2 + (4 * context.Random.NextDouble())));
        }

        return () => Task.CompletedTask;
    }

    // An expired certificate has no effect until a new connection is opened, so the member is restarted.
    private static async Task<RepairAction> ExpireServerCertificateAsync(FaultContext context)
    {
        var (member, credentials) = (context.ReserveMember(), context.Cluster.Credentials);
        var node = context.Cluster.GetNode(member);
        return await context.InjectAsync(
            member,
            context.CreateEffect(member, StateSets.Unreachable),
            async () =>
            {
                credentials.RotateServerCertificates(node, DateTimeOffset.UtcNow.AddMinutes(-5));
                await member.KillAsync();
                member.Start();
            },
            () =>
            {
                credentials.RotateServerCertificates(node);
                return Task.CompletedTask;
            },
            FaultLocation.ServerCertificate);
    }

    private static Task<RepairAction> ExpireClientCertificateAsync(FaultContext context)
    {
        context.Cluster.Credentials.RotateClientCertificate(DateTimeOffset.UtcNow.AddMinutes(-5));
        return Task.FromResult(
            context.AddCondition(new FaultCondition(FaultLocation.ClientCertificate, null, () => Task.CompletedTask, () =>
        {
            context.Cluster.Credentials.RotateClientCertificate();
            return Task.CompletedTask;
        })));
    }

    private static async Task<RepairAction> InvalidatePasswordAsync(FaultContext context)
    {
        var writePasswordFile = await context.Cluster.Credentials.RotatePasswordAsync(context.Cluster);
        return context.AddCondition(new FaultCondition(FaultLocation.Credentials, null, () => Task.CompletedTask, () =>
        {
            writePasswordFile();
            return Task.CompletedTask;
        }));
    }

    // The member blocks on the next line of log output. A compaction makes it write one.
    private static async Task<RepairAction> BlockLogOutputAsync(FaultContext context)
    {
        var member = context.ReserveMember();
        return await context.InjectAsync(
            member,
            context.CreateEffect(member, StateSets.Unresponsive),
            async () =>
            {
                await member.SetLogReadingAsync(enabled: false);
                try
                {
                    await DataFaults.CompactNowAsync(context);
                }
                catch (InvalidOperationException e)
                {
                    // The compaction only provokes a log line. The fault is in effect without it, and must be recorded.
                    context.FaultLog.Write($"compaction failed: {e.Message}");
                }
            },
            () => member.SetLogReadingAsync(enabled: true),
            FaultLocation.LogReader);
    }
}
