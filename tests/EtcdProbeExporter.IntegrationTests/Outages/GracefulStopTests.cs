using EtcdProbeExporter.Harness;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>
/// On a graceful stop, a member waits up to seven seconds for open streams before it transfers leadership. The exporter's watch stream
/// never ends on its own, so the exporter has to close it.
/// </summary>
public sealed class GracefulStopTests
{
    /// <summary>Well below seven seconds, and well above the tens of milliseconds that a stop takes without open streams.</summary>
    private static readonly TimeSpan MaxStopDuration = TimeSpan.FromSeconds(3);

    [EtcdFact]
    public async Task Exporter_watch_does_not_delay_a_graceful_stop_of_the_leader()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        var leader = await etcd.WaitForLeaderAsync();
        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", leader.Endpoint)) > 1, "watch events arrive");

        var startedAt = TimeProvider.System.GetTimestamp();
        await leader.StopAsync();

        TimeProvider.System.GetElapsedTime(startedAt).Should().BeLessThan(MaxStopDuration);
        leader.Start();
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again", 60);
    }
}
