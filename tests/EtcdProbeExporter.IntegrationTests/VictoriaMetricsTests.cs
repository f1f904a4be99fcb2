using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests the shipped rules with VictoriaMetrics instead of Prometheus. One etcd release is enough.</summary>
[Trait("NeedsEtcd", "no")]
public sealed class VictoriaMetricsTests(ITestOutputHelper output)
{
    [EtcdFact("vmalert")]
    public async Task Vmalert_loads_every_rule() => await RunningProcess.RunAsync(
        Tools.Unpacked("vmalert"), [$"-rule={Repository.Root}/rules/*.rules.yml", "-dryRun"]);

    /// <summary>Exercises recording rules, joins and the queries in the alert description.</summary>
    [EtcdFact("victoria-metrics", "prometheus-alertmanager", "strace")]
    public async Task A_follower_whose_log_hangs_pages_with_its_name()
    {
        await using var stack = await AlertingStack.StartAsync(
            await EtcdCluster.StartAsync(), output.WriteLine, new AlertingOptions { OnVictoriaMetrics = true });
        var hung = await stack.Etcd.FollowerAsync();

        var fault = Stopwatch.GetTimestamp();
        await using var hang = await hung.DelayLogSyncAsync(TimeSpan.FromMinutes(5));
        await stack.ArriveAsync("pager", fault, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.ArriveAsync("tickets", fault, "EtcdFaultToleranceExhausted");

        stack.Receiver.EverAt("pager").Should().Equal("EtcdDiskStalled", "EtcdEndpointWriteStalled");
        var page = stack.Receiver.Firing("pager").First(d => d.Name == "EtcdEndpointWriteStalled");
        (page.Labels["etcd_member"], page.Labels["node"]).Should().Be((hung.Name, "127.0.0.1"));
        page.Annotations["description"].Should().Contain("is write_stalled. The member is reachable");
    }
}
