using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>
/// Checks that the status page and its JSON report a degraded cluster while the shipped rules have a pending alert. The diagnosis scorecard
/// and CheckReplayTests check when they and <c>check</c> do so, and the fault-injection trials compare all three for every other fault.
/// </summary>
public sealed class AlertAgreementTests
{
    private static readonly TimeSpan DetectionTime = TimeSpan.FromSeconds(10);

    [EtcdFact("prometheus", "strace")]
    public async Task Views_report_a_problem_while_all_disks_are_slow()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var recorder = await StartRecorderAsync(exporter);

        var delay = TimeSpan.FromMilliseconds(90);
        await using var first = await etcd.Members[0].DelayFdatasyncAsync(delay);
        await using var second = await etcd.Members[1].DelayFdatasyncAsync(delay);
        await using var third = await etcd.Members[2].DelayFdatasyncAsync(delay);

        await AssertViewsAgreeAsync(recorder);
    }

    [EtcdFact("prometheus")]
    public async Task Views_report_a_problem_while_the_leader_is_starved_of_CPU()
    {
        await using var etcd = await EtcdCluster.StartAsync();

        // With the default timeout, puts are slow without failing.
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", etcd.Endpoints, "--probe.interval", "2s"]);
        await using var recorder = await StartRecorderAsync(exporter);

        await using var limit = await (await etcd.WaitForLeaderAsync()).LimitCpuAsync(millicores: 20);
        await using var load = new WriteLoad(etcd.Members, clients: 48, valueBytes: 100, TimeSpan.FromMilliseconds(100));

        await AssertViewsAgreeAsync(recorder);
    }

    private static Task<AgreementRecorder> StartRecorderAsync(ExporterProcess exporter)
    {
        var clock = Stopwatch.StartNew();
        return AgreementRecorder.StartAsync(exporter.Port, startCheck: null, () => clock.Elapsed);
    }

    private static async Task AssertViewsAgreeAsync(AgreementRecorder recorder)
    {
        recorder.BeginFault();
        await Condition.EventuallyAsync(
            () => Task.FromResult(recorder.Compare(DetectionTime)),
            all => all.Where(c => !c.Claims[^1].IsHealthy).DistinctBy(c => c.View).Count() == 2,
            TimeSpan.FromMinutes(2),
            "both views report a problem during a lasting alert");
    }
}
