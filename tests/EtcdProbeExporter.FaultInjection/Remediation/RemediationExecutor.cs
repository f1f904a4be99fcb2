using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness.Etcd;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Carries out the exporter's steps on the real cluster by stopping and starting processes, restoring networks and running etcdctl. A fault
/// condition is removed only by a step that addresses its location. Each handler returns whether it changed anything.
/// </summary>
internal sealed class RemediationExecutor(FaultContext context)
{
    /// <summary>How long etcd is given to shut down before it is killed. A frozen process never shuts down.</summary>
    private static readonly TimeSpan ShutdownGracePeriod = TimeSpan.FromSeconds(3);

    private static readonly Dictionary<(string Action, string Target), Func<RemediationExecutor, ReportedStep, Task<bool>>> Handlers = new()
    {
        [("start", "member")] = (e, step) => e.StartOrReconnectAsync(step),
        [("stop", "member")] = (e, step) => e.StopMemberAsync(e.FindMember(step)),
        [("restart", "member")] = (e, step) => e.RestartMemberAsync(e.FindMember(step)),
        [("replace", "member")] = (e, step) => e.ReplaceMemberAsync(e.FindMember(step)),
        [("repair", "disk")] = (e, step) => e.FixDiskAndStartAsync(step, FaultLocation.Disk, FaultLocation.DiskSpace),
        [("free", "disk")] = (e, step) => e.FixDiskAndStartAsync(step, FaultLocation.DiskSpace),
        [("relieve", "disk")] = (e, step) => e.FixAsync(step, FaultLocation.Disk),
        [("free", "space")] = (e, step) => e.FreeSpaceAsync(step),
        [("disarm", "alarm")] = (e, _) => e.DisarmAlarmsAsync(),
        [("repair", "network")] = (e, step) => e.FixAsync(step, FaultLocation.PeerNetwork),
        // Tracing the network path also uncovers a wrong DNS record.
        [("open", "way")] = (e, step) => e.FixAsync(step, FaultLocation.ClientNetwork, FaultLocation.Dns),
        [("repair", "names")] = (e, step) => e.FixAsync(step, FaultLocation.Dns),
        [("renew", "peer_certificate")] = (e, step) => e.RenewPeerCertificatesAsync(step),
        [("renew", "certificate")] = (e, step) => e.FixAsync(step, FaultLocation.ServerCertificate),
        [("renew", "client_certificate")] = (e, step) => e.FixAsync(step, FaultLocation.ClientCertificate),
        [("correct", "configuration")] = (e, step) => e.ReconfigureAsync(step, FaultLocation.Configuration),
        [("correct", "credentials")] = (e, step) => e.ReconfigureAsync(step, FaultLocation.Credentials),
    };

    public static bool Supports(string action, string target) => Handlers.ContainsKey((action, target));

    /// <summary>Returns the member that a step names by endpoint or by name, or null if there is none.</summary>
    public static EtcdMember? FindMember(FaultContext context, ReportedStep step) =>
        context.Cluster.FindMember(m => context.GetEndpoint(m) == step.Endpoint) ?? context.Cluster.FindMember(m => m.Name == step.Member);

    /// <summary>Returns whether the step targets a member that is down for maintenance.</summary>
    public bool IsBlockedByMaintenance(ReportedStep step) =>
        step.Target == "member" && FindMember(step) is { IsRunning: false } member && Has(member, FaultLocation.Maintenance);

    /// <summary>Carries out a supported step. Returns whether it changed anything.</summary>
    /// <exception cref="InvalidOperationException">A tool failed, such as etcdctl when there is no leader.</exception>
    public Task<bool> ExecuteAsync(ReportedStep step) => Handlers[(step.Action, step.Target)](this, step);

    /// <summary>Removes the faults that need no data to be changed, and starts all members. Returns whether there were any.</summary>
    public async Task<bool> RepairAllAsync()
    {
        var changed = await RemoveAsync(c => c.Location switch
        {
            FaultLocation.Maintenance or FaultLocation.Data or FaultLocation.LiveKeys or FaultLocation.Stopped => false,
            FaultLocation.Process or FaultLocation.LogReader => c.Member!.IsRunning,
            _ => true,
        });
        return await StartAllMembersAsync() || changed;
    }

    private EtcdMember? FindMember(ReportedStep step) => FindMember(context, step);

    private bool Has(EtcdMember member, FaultLocation location) =>
        context.ActiveConditions.Any(c => c.Member == member && c.Location == location);

    // A step that names a member fixes that member's conditions and cluster-wide ones. A step that names none fixes all that match.
    private Task<bool> FixAsync(ReportedStep step, params FaultLocation[] locations) =>
        RemoveAsync(c => locations.Contains(c.Location) && (step.Endpoint is null || c.Member is null || c.Member == FindMember(step)));

    private async Task<bool> RemoveAsync(Func<FaultCondition, bool> predicate)
    {
        var matching = context.ActiveConditions.Where(predicate).ToList();
        foreach (var condition in matching)
        {
            await context.RemoveConditionAsync(condition);
        }

        return matching.Count > 0;
    }

    private async Task<bool> FixDiskAndStartAsync(ReportedStep step, params FaultLocation[] locations)
    {
        var isFixed = await FixAsync(step, locations);
        return await StartMemberAsync(FindMember(step)) || isFixed;
    }

    private async Task<bool> RenewPeerCertificatesAsync(ReportedStep step)
    {
        var wereExpiring = context.Cluster.ArePeerCertificatesExpiring;
        if (!await FixAsync(step, FaultLocation.PeerCertificate) && wereExpiring)
        {
            await context.Cluster.RenewPeerCertificatesAsync();
        }

        return wereExpiring;
    }

    private async Task<bool> ReconfigureAsync(ReportedStep step, FaultLocation location)
    {
        await FixAsync(step, location);
        await context.ConfigureExporterAsync();
        return true;
    }

    // The step is to start the member if it is not running, and otherwise to restore connectivity to it. A member that was added and never
    // started has neither an endpoint nor a name.
    private Task<bool> StartOrReconnectAsync(ReportedStep step) => FindMember(step) switch
    {
        null => step.Endpoint is null ? StartAllMembersAsync() : Task.FromResult(false),
        var member when Has(member, FaultLocation.CrashLoop) => Task.FromResult(false),
        { IsRunning: true } => FixAsync(step, FaultLocation.ClientNetwork, FaultLocation.Dns),
        var member => StartMemberAsync(member),
    };

    private async Task<bool> StartAllMembersAsync()
    {
        var changed = false;
        foreach (var member in context.Cluster.Members.Where(m => !Has(m, FaultLocation.Maintenance)).ToList())
        {
            changed |= await StartMemberAsync(member);
        }

        return changed;
    }

    // In a crash loop, the supervisor owns the process.
    private async Task<bool> StartMemberAsync(EtcdMember? member)
    {
        if (member is null || Has(member, FaultLocation.CrashLoop) || member.IsRunning)
        {
            return false;
        }

        member.Start();
        foreach (var condition in context.ActiveConditions.Where(c => c.Member == member))
        {
            if (condition.Location is FaultLocation.Process or FaultLocation.LogReader or FaultLocation.Stopped)
            {
                context.MarkEnded(condition);
            }
            else if (condition.Location == FaultLocation.Disk)
            {
                await condition.ApplyAsync(); // The new process uses the same disk.
            }
        }

        return true;
    }

    private async Task<bool> StopMemberAsync(EtcdMember? member)
    {
        if (member is null || Has(member, FaultLocation.CrashLoop) || !member.IsRunning)
        {
            return false;
        }

        context.AddCondition(new FaultCondition(FaultLocation.Stopped, member, () => Task.CompletedTask, () => Task.CompletedTask));
        await member.TerminateAsync(ShutdownGracePeriod);
        foreach (var condition in context.ActiveConditions.Where(c => c.Member == member && c.Location == FaultLocation.Disk))
        {
            // The syscall delay would keep the process from exiting. The condition stays active and applies to the next process.
            await condition.RemoveAsync();
        }

        await member.KillAsync();
        return true;
    }

    private async Task<bool> RestartMemberAsync(EtcdMember? member)
    {
        await StopMemberAsync(member);
        return await StartMemberAsync(member);
    }

    private async Task<bool> ReplaceMemberAsync(EtcdMember? member)
    {
        if (member is null)
        {
            return false;
        }

        context.AddCondition(new FaultCondition(FaultLocation.Stopped, member, () => Task.CompletedTask, () => Task.CompletedTask));
        await MembershipFaults.RemoveAndWipeAsync(context, member);
        await MembershipFaults.RejoinAsync(context, member);
        await RemoveAsync(c => c.Member == member && c.Location is FaultLocation.Data or FaultLocation.Stopped);
        if (context.Client.Statuses.Values.Any(s => s.Errors.Contains("CORRUPT", StringComparison.Ordinal)))
        {
            await DisarmAlarmsAsync(); // The corrupt data is gone, but etcd does not clear the alarm by itself.
        }

        return true;
    }

    private async Task<bool> FreeSpaceAsync(ReportedStep step)
    {
        if (step.AddressesLiveKeys)
        {
            await FixAsync(step, FaultLocation.LiveKeys);
        }

        await DataFaults.CompactNowAsync(context);
        foreach (var endpoint in step.Order.Count == 0 && step.Endpoint is { } only ? [only] : step.Order)
        {
            if (context.Cluster.FindMember(m => context.GetEndpoint(m) == endpoint) is { IsRunning: true } member)
            {
                await context.Cluster.EtcdctlAsync(["--command-timeout=20s", "defrag"], member);
            }
        }

        return await DisarmAlarmsAsync();
    }

    // etcdctl prints the alarms that it disarmed.
    private async Task<bool> DisarmAlarmsAsync() =>
        (await context.Cluster.EtcdctlAsync(["alarm", "disarm"], context.Cluster.Members.FirstOrDefault(context.IsHealthy)?.Endpoint))
            .Contains("alarm:", StringComparison.Ordinal);
}
