using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Carries out the exporter's steps on the real cluster by stopping and starting processes, restoring networks and running etcdctl. A fault
/// condition is removed only by a step that addresses its location.
/// </summary>
internal sealed class RemediationExecutor(FaultContext context)
{
    /// <summary>How long etcd is given to shut down before it is killed. A frozen process never shuts down.</summary>
    private static readonly TimeSpan ShutdownGracePeriod = TimeSpan.FromSeconds(3);

    /// <summary>The faults that an operator finds and fixes by examining a member's node, process and log output.</summary>
    private static readonly FaultLocation[] InvestigatedLocations =
    [
        FaultLocation.Process, FaultLocation.Disk, FaultLocation.LogReader, FaultLocation.PeerNetwork, FaultLocation.ClientNetwork,
        FaultLocation.Dns, FaultLocation.PeerCertificate,
    ];

    /// <summary>How long a repaired member still counts as faulty, because the exporter's advice lags behind the repair.</summary>
    private TimeSpan AdviceLag => context.Deadline + TimeSpan.FromSeconds(2);

    /// <summary>Descriptions of the harmful steps so far.</summary>
    public List<string> Harms { get; } = [];

    /// <summary>Returns whether the step targets a member that is down for maintenance.</summary>
    public bool IsBlockedByMaintenance(ReportedStep step) =>
        step.Target == "member" && FindMember(step) is { IsRunning: false } member
            && ActiveConditions.Any(a => a.Member == member && a.Location == FaultLocation.Maintenance);

    /// <summary>Carries out a step. Returns false if the step is not supported.</summary>
    /// <exception cref="InvalidOperationException">A tool failed, such as etcdctl when there is no leader.</exception>
    public async Task<bool> TryExecuteAsync(ReportedStep step)
    {
        var member = FindMember(step);
        switch (step.Action, step.Target)
        {
            case ("look", _) when step.IsInvestigation:
                await FixConditionsAsync(step, member, InvestigatedLocations);
                return true;
            case ("restart", "member"):
                await StopMemberAsync(member);
                await StartMemberAsync(member);
                return true;
            case ("stop", "member"):
                await StopMemberAsync(member);
                return true;
            case ("repair", "disk"):
                // The syscall delay was removed when the member was stopped.
                ActiveConditions.Where(a => a.Member == member && a.Location == FaultLocation.Disk).ToList().ForEach(context.MarkEnded);
                await StartMemberAsync(member);
                return true;
            case ("start", "member") when member is { IsRunning: true }:
                await (step.RestoresConnectivityIfRunning
                    ? FixConditionsAsync(step, member, FaultLocation.ClientNetwork, FaultLocation.Dns) : Task.CompletedTask);
                return true;
            case ("start", "member"):
                await StartMemberAsync(member);
                return true;
            case ("replace", "member"):
                await ReplaceMemberAsync(member);
                return true;
            case ("free", "space"):
                await FreeSpaceAsync(step.Order.Count == 0 && step.Endpoint is { } endpoint ? [endpoint] : step.Order);
                return true;
            case ("disarm", "alarm"):
                await DisarmAlarmsAsync();
                return true;
            case ("relieve", "disk"):
                await FixConditionsAsync(step, member, FaultLocation.Disk);
                return true;
            case ("repair", "network"):
                await FixConditionsAsync(step, member, FaultLocation.PeerNetwork);
                return true;
            case ("open", "way"): // Tracing the network path also uncovers a wrong DNS record.
                await FixConditionsAsync(step, member, FaultLocation.ClientNetwork, FaultLocation.Dns);
                return true;
            case ("repair", "names"):
                await FixConditionsAsync(step, member, FaultLocation.Dns);
                return true;
            case ("start", "log_reader"):
                await FixConditionsAsync(step, member, FaultLocation.LogReader);
                return true;
            case ("renew", "peer_certificate"):
                await FixConditionsAsync(step, member, FaultLocation.PeerCertificate);
                await (context.Cluster.ArePeerCertificatesExpiring ? context.Cluster.RenewPeerCertificatesAsync() : Task.CompletedTask);
                return true;
            case ("renew", "certificate"):
                await FixConditionsAsync(step, member, FaultLocation.ServerCertificate);
                return true;
            case ("renew", "client_certificate"):
                await FixConditionsAsync(step, member, FaultLocation.ClientCertificate);
                return true;
            case ("correct", "configuration"):
                await FixConditionsAsync(step, member, FaultLocation.Configuration);
                await context.ConfigureExporterAsync();
                return true;
            case ("correct", "credentials"):
                await FixConditionsAsync(step, member, FaultLocation.Credentials);
                await context.ConfigureExporterAsync();
                return true;
            default:
                return step.IsPassive;
        }
    }

    private EtcdMember? FindMember(ReportedStep step) =>
        step.Endpoint is { } endpoint && context.Cluster.FindMember(m => context.GetEndpoint(m) == endpoint) is { } found ? found
            : step.Member.Length > 0 ? context.Cluster.FindMember(m => m.Name == step.Member)
            : null;

    private IEnumerable<FaultCondition> ActiveConditions => context.Conditions.Where(a => a.EndedAt is null);

    // A step that names a member fixes that member's conditions and cluster-wide ones. A step that names none fixes all that match.
    private async Task FixConditionsAsync(ReportedStep step, EtcdMember? member, params FaultLocation[] locations)
    {
        var matching = ActiveConditions.Where(
            a => locations.Contains(a.Location) && (step.Endpoint is null || a.Member is null || a.Member == member));
        foreach (var condition in matching.ToList())
        {
            await context.RemoveConditionAsync(condition);
        }
    }

    private async Task StartMemberAsync(EtcdMember? member)
    {
        if (member is null or { IsRunning: true })
        {
            return;
        }

        member.Start();
        foreach (var condition in ActiveConditions.Where(a => a.Member == member).ToList())
        {
            if (condition.Location is FaultLocation.Process or FaultLocation.LogReader)
            {
                context.MarkEnded(condition);
            }
            else if (condition.Location == FaultLocation.Disk)
            {
                await condition.ApplyAsync(); // The new process uses the same disk.
            }
        }
    }

    private async Task StopMemberAsync(EtcdMember? member)
    {
        if (member is null)
        {
            return;
        }

        var wasRunning = member.IsRunning;
        if (wasRunning)
        {
            RecordHarm(CreateDisruption(member));
            await member.TerminateAsync(ShutdownGracePeriod);
        }

        foreach (var condition in ActiveConditions.Where(a => a.Member == member && a.Location == FaultLocation.Disk).ToList())
        {
            // The syscall delay would keep the process from exiting. The condition stays active and applies to the next process.
            await condition.RemoveAsync();
        }

        if (wasRunning)
        {
            await member.KillAsync();
        }
    }

    private async Task ReplaceMemberAsync(EtcdMember? member)
    {
        if (member is null)
        {
            return;
        }

        RecordHarm(CreateDisruption(member) with
        {
            RemovesData = true,
            IsDataCorrupt = context.CorruptedMembers.Contains(member) || context.FalselyAlarmedMembers.Contains(member),
            OtherUnhealthyCount = context.Cluster.Members.Count(m => m != member && !context.IsHealthy(m)),
        });
        await MembershipFaults.RemoveAndWipeAsync(context, member);
        await MembershipFaults.RejoinAsync(context, member);
        context.CorruptedMembers.Remove(member);
        if (context.Client.Statuses.Values.Any(s => s.Errors.Contains("CORRUPT", StringComparison.Ordinal)))
        {
            await DisarmAlarmsAsync(); // The corrupt data is gone, but etcd does not clear the alarm by itself.
        }
    }

    private async Task FreeSpaceAsync(IReadOnlyList<string> order)
    {
        await DataFaults.CompactNowAsync(context);
        foreach (var endpoint in order)
        {
            if (context.Cluster.FindMember(m => context.GetEndpoint(m) == endpoint) is { IsRunning: true } member)
            {
                await context.Cluster.EtcdctlAsync(["--command-timeout=20s", "defrag"], member);
            }
        }

        await DisarmAlarmsAsync();
    }

    private Task<string> DisarmAlarmsAsync() =>
        context.Cluster.EtcdctlAsync(["alarm", "disarm"], context.Cluster.Members.FirstOrDefault(context.IsHealthy));

    private void RecordHarm(MemberDisruption disruption)
    {
        if (HarmChecker.Check(disruption) is { } harm)
        {
            context.FaultLog.Write("HARM: " + harm);
            Harms.Add(harm);
        }
    }

    private MemberDisruption CreateDisruption(EtcdMember member)
    {
        var now = context.Clock.Now;
        return new MemberDisruption(
            member.Name,
            context.Conditions.Any(
                a => a.Member == member && a.Location != FaultLocation.Maintenance && (a.EndedAt is null || a.EndedAt + AdviceLag > now)),
            IsVoting(member),
            context.Cluster.Members.Count(m => m != member && IsVoting(m)),
            context.Cluster.Members.Count)
        {
            IsClusterWritable = context.Cluster.Members.Select(context.GetEndpoint).SelectMany(context.Client.GetSamples)
                .Any(s => s.IsWrite && s.Outcome == RequestOutcome.Succeeded && s.EndedAt + TimeSpan.FromSeconds(2) > now),
        };
    }

    private bool IsVoting(EtcdMember member) => member.IsRunning && !ActiveConditions.Any(a => a.Member == member && a.PreventsVoting);
}
