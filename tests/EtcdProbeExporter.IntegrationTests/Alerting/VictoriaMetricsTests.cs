using System.Diagnostics;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Tests the shipped rules with VictoriaMetrics instead of Prometheus. One etcd release is enough.</summary>
public sealed class VictoriaMetricsTests(ITestOutputHelper output)
{
    [ToolFact("vmalert")]
    public async Task Vmalert_loads_every_rule() => await RunningProcess.RunAsync(
        Tools.GetUnpackedPath("vmalert"), [$"-rule={Repository.Root}/rules/*.rules.yml", "-dryRun"]);

    /// <summary>Exercises recording rules, joins and the queries in the alert description.</summary>
    [EtcdFact("victoria-metrics", "prometheus-alertmanager", "strace")]
    public async Task Follower_with_stalled_WAL_pages_with_its_member_labels()
    {
        // VictoriaMetrics shows a new series up to 10s late. The diagnosis passes through two, and the stall through none.
        var options = new AlertingOptions { UseVictoriaMetrics = true, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var hung = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await using var hang = await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdFaultToleranceExhausted");

        var page = stack.Receiver.GetFiring("pager").First(d => d.Name == "EtcdEndpointWriteStalled");
        (page.Labels["etcd_member"], page.Labels["node"]).Should().Be((hung.Name, "127.0.0.1"));
        page.Annotations["description"].Should().Contain("writes through it stall (write_stalled)");
        page.Annotations["diagnosis"].Should().StartWith(hung.Name);
    }
}
