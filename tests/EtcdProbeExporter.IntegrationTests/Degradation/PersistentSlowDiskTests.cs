using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>Tests that a long period of slow writes does not reduce the probe rate, on which the detection time depends.</summary>
public sealed class PersistentSlowDiskTests
{
    [EtcdFact("strace")]
    public async Task Slow_writes_are_probed_at_the_full_rate_and_a_later_outage_shows()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "2s", "--probe.timeout", "5s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var slow = await etcd.GetFollowerAsync();
        var others = etcd.Members.Where(m => m != slow).ToList();
        await using var slowDisk = await slow.DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2));

        await Condition.ThroughoutAsync(
            TimeSpan.FromSeconds(72), async () => (await exporter.ScrapeAsync()).ClusterMetric("writable").Should().Be(1));
        var before = await exporter.ScrapeAsync();
        await exporter.EventuallyAsync(s => s.ClusterAttempts("put") >= before.ClusterAttempts("put") + 2, "cluster puts are still sent");

        // Without other writers, reads can still succeed while the disks hang, so detection depends on the next put.
        await using var firstHang = await others[0].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await using var secondHang = await others[1].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await exporter.EventuallyAsync(s => s.ClusterMetric("writable") == 0, "the cluster is not writable");
    }
}
