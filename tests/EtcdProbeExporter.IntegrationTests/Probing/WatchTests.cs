using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the watch on the cluster probe key through every endpoint.</summary>
public sealed class WatchTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Every_acknowledged_cluster_put_is_delivered_through_every_endpoint()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);

        var scrape = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 5 && s.Attempts(m, "watch") - CountDeliveredEvents(s, m) is 0 or 1
                && s.Success(m, "watch") == 1),
            "five events per endpoint have arrived, and at most one is in flight");

        etcd.Members.Should().OnlyContain(m => CountWatchFailures(scrape, m) == 0);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Watch_resumes_after_a_leader_kill_and_a_compaction()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 2), "watch events arrive");
        var killed = await etcd.WaitForLeaderAsync();

        await killed.KillAsync();
        var down = await exporter.EventuallyAsync(s => CountWatchFailures(s, killed) >= 2, "its watch probe fails");
        down.Failures(killed, "watch", "connect").Should().BeGreaterThan(0, "the failure reason is that of the broken stream");

        // While the member is down, compact the revisions that its watch has missed.
        var revision = await etcd.GetRevisionAsync();
        await etcd.EtcdctlAsync(["compact", revision.ToString(System.Globalization.CultureInfo.InvariantCulture)],
            string.Join(',', etcd.Members.Where(m => m != killed).Select(m => m.Endpoint)));
        killed.Start();

        await exporter.EventuallyAsync(s =>
                etcd.Members.All(
                    m => s.Success(m, "watch") == 1 && CountDeliveredEvents(s, m) > CountDeliveredEvents(down, m) + 2),
                "events arrive through all endpoints again");
    }

    private static double CountDeliveredEvents(Scrape scrape, EtcdMember member) =>
        scrape.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", member.Endpoint)) ?? 0;

    private static double CountWatchFailures(Scrape scrape, EtcdMember member) => scrape.Text.Samples("etcd_probe_failures_total")
        .Where(s => s.Has(("etcd_endpoint", member.Endpoint), ("operation", "watch"))).Sum(s => s.Value);
}
