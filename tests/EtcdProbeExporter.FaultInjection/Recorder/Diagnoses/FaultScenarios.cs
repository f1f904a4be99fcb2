using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using static EtcdProbeExporter.FaultInjection.Recorder.Diagnoses.DiagnosisRun;

namespace EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

/// <summary>Faults on a busy cluster that invite a wrong attribution. Their delays are the durations of faults.</summary>
internal static class FaultScenarios
{
    /// <summary>The fsync latency of a disk that is reported as slow, but cannot explain a timeout.</summary>
    public const int MildFsyncMs = 40;

    private static readonly Fault WithNamespaces = new("", 0, _ => throw new NotSupportedException()) { UsesNamespaces = true };

    public static IReadOnlyList<DiagnosisScenario> All { get; } =
    [
        new("very-slow-disks", 150, run => SetFsyncs(run, 8000, 1000, 1000)),
        new("hung-backend-and-failover", 75, async run =>
        {
            await HangBackend(run.Members[2]);
            await WaitAsync(3);
            run.Load.AddLists(run.Members[1], perSecond: 60);
        })
        { Cost = 5 },
        new("failing-renewals-then-slow-disk", 130, FailRenewalsAsync) { Fault = WithNamespaces },
        new("hung-backend-of-distant-member", 75, run => HangBackend(run.Members[2])) { PrepareAsync = AddClientDelay },
        new("partition-on-slow-disks", 90, PartitionAllAsync)
        {
            LeadSeconds = 60,
            Fault = WithNamespaces,
            PrepareAsync = run => SetFsyncs(run, 200, 200, 200),
        },
        new("leader-cut-off-from-one-site", 55, CutOffLeaderAsync) { LeadSeconds = 15, HasLoad = false, Fault = WithNamespaces },
        new("shared-metrics-url-and-freeze", 60, run => run.Members[2].FreezeAsync()) { HasLoad = false, PrepareAsync = ShareMetricsUrl },
        new("shared-metrics-url-and-kill", 60, run => run.Members[2].KillAsync()) { HasLoad = false, PrepareAsync = ShareMetricsUrl },
        new("steady-40ms-fsyncs", 150, run => SetFsyncs(run, MildFsyncMs, MildFsyncMs, MildFsyncMs)),
        new("steady-40ms-follower", 150, run => SetFsyncs(run, 5, 5, MildFsyncMs)) { HasLoad = false },
        new("disk-stalls-once", 90, async run =>
        {
            await StallDiskAsync(run.Members[0]);
            run.Mark(InputRecording.End);
        }),
        new("disk-stalls-every-minute", 220, async run =>
        {
            for (var i = 0; i < 4; i++)
            {
                await Task.WhenAll(StallDiskAsync(run.Members[0]), WaitAsync(i < 3 ? 60 : 0));
            }
        })
        { HasLoad = false },
    ];

    private static Task SetFsyncs(DiagnosisRun run, params int[] milliseconds)
    {
        run.Members.Zip(milliseconds).ToList().ForEach(pair => pair.First.Disk!.SetLatency(pair.Second));
        return Task.CompletedTask;
    }

    private static Task HangBackend(EtcdMember member)
    {
        member.Disk!.SetLatency(SimulatedDisk.Normal, backend: (1_000_000, 1_000_000));
        return Task.CompletedTask;
    }

    private static async Task StallDiskAsync(EtcdMember member)
    {
        member.Disk!.SetLatency(600);
        await WaitAsync(10);
        member.Disk.SetLatency(SimulatedDisk.Normal, SimulatedDisk.Normal);
    }

    /// <summary>Raft continues over its own connections, while the lease renewals that m2 forwards to the leader are dropped.</summary>
    private static async Task FailRenewalsAsync(DiagnosisRun run)
    {
        await NamespaceNetwork.DropAsync(run.Members[2].Namespace!, "peer0", ["out"], NamespaceNetwork.LeaseRenewalMatch);
        await WaitAsync(50);
        run.Members[1].Disk!.SetLatency(MildFsyncMs);
        run.Mark("slow disk");
    }

    private static async Task PartitionAllAsync(DiagnosisRun run)
    {
        foreach (var member in run.Members)
        {
            await NamespaceNetwork.PartitionAsync(member.Namespace!);
        }
    }

    /// <summary>The exporter and m2 share a site, which loses its link to the leader's. All of them still reach m1.</summary>
    private static async Task CutOffLeaderAsync(DiagnosisRun run)
    {
        await NamespaceNetwork.DropAsync(run.Members[0].Namespace!, "client0", ["in"]);
        await NamespaceNetwork.DropAsync(run.Members[0].Namespace!, "peer0", ["in"], $"ip saddr {run.Members[2].Host}");
    }

    /// <summary>Puts m2 100 ms from the exporter.</summary>
    private static Task AddClientDelay(DiagnosisRun run)
    {
        var relay = new TcpRelay(RelayMode.Forward, run.Members[2].ClientPort) { Delay = TimeSpan.FromMilliseconds(50) };
        run.Context.RelayedEndpoints[run.Members[2]] = run.Context.RegisterForDisposal(relay).Endpoint;
        return Task.CompletedTask;
    }

    /// <summary>Leads every endpoint to the metrics of m1, which has a slow disk.</summary>
    private static Task ShareMetricsUrl(DiagnosisRun run)
    {
        run.Context.ClusterSettings["metrics_url"] = FormattableString.Invariant($"http://{{host}}:{run.Members[1].ClientPort}/metrics");
        return SetFsyncs(run, 5, MildFsyncMs, 5);
    }
}
