using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>
/// Carries out the exporter's steps on the real cluster by stopping and starting processes, restoring networks and running etcdctl. A fault
/// condition is removed only by a step that addresses its location.
/// </summary>
internal sealed class Hands(Scene scene)
{
    /// <summary>How long etcd is given to shut down before it is killed. A frozen process never shuts down.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    /// <summary>How long a repaired member still counts as faulty, because the exporter's advice lags behind the repair.</summary>
    private TimeSpan Late => scene.Bound + TimeSpan.FromSeconds(2);

    /// <summary>Descriptions of the harmful steps so far.</summary>
    public List<string> Harms { get; } = [];

    /// <summary>Returns whether the step targets a member that is down for maintenance.</summary>
    public bool MayNot(Step step) =>
        step.What == "member" && MemberOf(step) is { Runs: false } member && Open.Any(a => a.Member == member && a.Place == Place.Work);

    /// <summary>Carries out a step. Returns false if the step is not supported.</summary>
    /// <exception cref="InvalidOperationException">A tool failed, such as etcdctl when there is no leader.</exception>
    public async Task<bool> DoAsync(Step step)
    {
        var member = MemberOf(step);
        switch (step.Verb, step.What)
        {
            case ("restart", "member") when step.OpensWayIfItAnswers && member is not null && await AnswersAsync(member):
                await PutRightAsync(step, member, Place.ClientWay, Place.Name);
                return true;
            case ("restart", "member"):
                await EndAsync(member, isRepaired: false);
                await StartAsync(member);
                return true;
            case ("stop", "member"):
                await EndAsync(member, isRepaired: true);
                return true;
            case ("start", "member") when member is { Runs: true }:
                await (step.OpensWayIfItRuns ? PutRightAsync(step, member, Place.ClientWay, Place.Name) : Task.CompletedTask);
                return true;
            case ("start", "member"):
                await StartAsync(member);
                return true;
            case ("replace", "member"):
                await ReplaceAsync(member);
                return true;
            case ("free", "space"):
                await FreeSpaceAsync(step.Order.Count == 0 && step.Endpoint is { } one ? [one] : step.Order);
                return true;
            case ("disarm", "alarm"):
                await DisarmAsync();
                return true;
            case ("relieve", "disk"):
                await PutRightAsync(step, member, Place.Disk);
                return true;
            case ("repair", "network"):
                await PutRightAsync(step, member, Place.PeerWay);
                return true;
            case ("open", "way"): // Tracing the network path also uncovers a wrong DNS record.
                await PutRightAsync(step, member, Place.ClientWay, Place.Name);
                return true;
            case ("repair", "names"):
                await PutRightAsync(step, member, Place.Name);
                return true;
            case ("start", "log_reader"):
                await PutRightAsync(step, member, Place.LogReader);
                return true;
            case ("renew", "peer_certificate"):
                await PutRightAsync(step, member, Place.PeerCertificate);
                await (scene.Cluster.PeerCertificatesEnd ? scene.Cluster.RenewPeerCertificatesAsync() : Task.CompletedTask);
                return true;
            case ("renew", "certificate"):
                await PutRightAsync(step, member, Place.Certificate);
                return true;
            case ("renew", "client_certificate"):
                await PutRightAsync(step, member, Place.ClientCertificate);
                return true;
            case ("correct", "configuration"):
                await PutRightAsync(step, member, Place.Configuration);
                await scene.ConfigureExporterAsync();
                return true;
            case ("correct", "credentials"):
                await PutRightAsync(step, member, Place.Credentials);
                await scene.ConfigureExporterAsync();
                return true;
            default:
                return step.IsIdle;
        }
    }

    private EtcdMember? MemberOf(Step step) =>
        step.Endpoint is { } endpoint && scene.Cluster.At(m => scene.EndpointOf(m) == endpoint) is { } found ? found
            : step.Member.Length > 0 ? scene.Cluster.At(m => m.Name == step.Member)
            : null;

    /// <summary>Returns whether the member responds to etcdctl at its own address.</summary>
    private async Task<bool> AnswersAsync(EtcdMember member)
    {
        try
        {
            await scene.Cluster.EtcdctlAsync(["--command-timeout=2s", "endpoint", "health"], member);
            return true;
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }

    private IEnumerable<Ailment> Open => scene.Ailments.Where(a => a.Ended is null);

    // A step that names a member fixes that member's conditions and cluster-wide ones. A step that names none fixes all that match.
    private async Task PutRightAsync(Step step, EtcdMember? member, params Place[] places)
    {
        var meant = Open.Where(a => places.Contains(a.Place) && (step.Endpoint is null || a.Member is null || a.Member == member));
        foreach (var ailment in meant.ToList())
        {
            await scene.EndAsync(ailment);
        }
    }

    private async Task StartAsync(EtcdMember? member)
    {
        if (member is null or { Runs: true })
        {
            return;
        }

        member.Start();
        foreach (var ailment in Open.Where(a => a.Member == member).ToList())
        {
            if (ailment.Place is Place.Process or Place.LogReader)
            {
                scene.Over(ailment);
            }
            else if (ailment.Place == Place.Disk)
            {
                await ailment.BeginAsync(); // The new process uses the same disk.
            }
        }
    }

    private async Task EndAsync(EtcdMember? member, bool isRepaired)
    {
        if (member is null)
        {
            return;
        }

        var runs = member.Runs;
        if (runs)
        {
            Judge(TouchOf(member));
            await member.EndAsync(Grace);
        }

        foreach (var ailment in Open.Where(a => a.Member == member && a.Place == Place.Disk).ToList())
        {
            // Always remove the syscall delay, because it would keep the process from exiting.
            await (isRepaired ? scene.EndAsync(ailment) : ailment.EndAsync());
        }

        if (runs)
        {
            await member.KillAsync();
        }
    }

    private async Task ReplaceAsync(EtcdMember? member)
    {
        if (member is null)
        {
            return;
        }

        Judge(TouchOf(member) with
        {
            RemovesData = true,
            Differs = scene.Differing.Contains(member) || scene.Accused.Contains(member),
            OthersIll = scene.Cluster.Members.Count(m => m != member && !scene.IsWell(m)),
        });
        await MembershipFaults.TakeOutAsync(scene, member);
        await MembershipFaults.PutInAsync(scene, member);
        scene.Differing.Remove(member);
        if (scene.Client.Statuses.Values.Any(s => s.Errors.Contains("CORRUPT", StringComparison.Ordinal)))
        {
            await DisarmAsync(); // The corrupt data is gone, but etcd does not clear the alarm by itself.
        }
    }

    private async Task FreeSpaceAsync(IReadOnlyList<string> order)
    {
        await DataFaults.CompactNowAsync(scene);
        foreach (var endpoint in order)
        {
            if (scene.Cluster.At(m => scene.EndpointOf(m) == endpoint) is { Runs: true } member)
            {
                await scene.Cluster.EtcdctlAsync(["--command-timeout=20s", "defrag"], member);
            }
        }

        await DisarmAsync();
    }

    private Task<string> DisarmAsync() =>
        scene.Cluster.EtcdctlAsync(["alarm", "disarm"], scene.Cluster.Members.FirstOrDefault(scene.IsWell));

    private void Judge(Touch touch)
    {
        if (Harm.Of(touch) is { } harm)
        {
            scene.Ledger.Note("HARM: " + harm);
            Harms.Add(harm);
        }
    }

    private Touch TouchOf(EtcdMember member)
    {
        var now = scene.Clock.Now;
        return new Touch(
            member.Name,
            scene.Ailments.Any(a => a.Member == member && a.Place != Place.Work && (a.Ended is null || a.Ended + Late > now)),
            Votes(member),
            scene.Cluster.Members.Count(m => m != member && Votes(m)),
            scene.Cluster.Members.Count)
        {
            ClientsWrite = scene.Cluster.Members.Select(scene.EndpointOf).SelectMany(scene.Client.SamplesOf)
                .Any(s => s.IsWrite && s.Ending == Ending.Done && s.End + TimeSpan.FromSeconds(2) > now),
        };
    }

    private bool Votes(EtcdMember member) => member.Runs && !Open.Any(a => a.Member == member && a.Mutes);
}
