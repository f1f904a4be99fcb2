using System.Globalization;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests large reads that share a low-bandwidth connection with a watch, as those of a Kubernetes API server do.</summary>
public sealed class StarvedWatchTests
{
    private const string DelayMetric = "etcd_probe_endpoint_watch_delay_beside_reads_seconds";

    [EtcdFact]
    public async Task Watch_delayed_by_large_reads_is_reported_while_the_endpoint_stays_healthy()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = etcd.Members[0];
        await BulkKeys.PutLargeAsync(member, 6);
        await using var throttled = new TcpRelay(RelayMode.Forward, int.Parse(member.Endpoint.Split(':')[1], CultureInfo.InvariantCulture))
        {
            BytesPerSecond = 2_000_000,
        };
        await using var file = new ConfigurationFile($$"""
            clusters:
              - name: test
                endpoints: [{{member.Endpoint}}, {{throttled.Endpoint}}]
                probe: { interval: 1s, timeout: 5s, read_beside_watch: bulk/ }
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        double? GetWatchDelay(Scrape scrape, string endpoint) =>
            scrape.Text.Samples(DelayMetric).SingleOrDefault(s => s.Has(("etcd_endpoint", endpoint)))?.Value;
        await exporter.EventuallyAsync(
            s => GetWatchDelay(s, throttled.Endpoint) >= 0.5 && GetWatchDelay(s, member.Endpoint) < 0.5
                && s.State(throttled.Endpoint) == "healthy" && s.State(member) == "healthy",
            "only the throttled path delays events, and both endpoints are healthy", 150);

        (await exporter.GetFindingsAsync()).Where(f => f.Contains("EtcdWatchStarved", StringComparison.Ordinal)).Should().ContainSingle()
            .Which.Should().StartWith("warning EtcdWatchStarved: a watch event through ").And.Contain(throttled.Endpoint);
    }
}
