using System.Globalization;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests large reads that share a low-bandwidth connection with a watch, as those of a Kubernetes API server do.</summary>
public sealed class StarvedWatchTests
{
    private const string Delay = "etcd_probe_endpoint_watch_delay_beside_reads_seconds";

    [EtcdFact]
    public async Task A_watch_that_waits_behind_large_reads_is_told_while_all_else_is_well()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = etcd.Members[0];
        await BulkKeys.PutLargeAsync(member, 6);
        await using var narrow = new Relay(RelayMode.Forward, int.Parse(member.Endpoint.Split(':')[1], CultureInfo.InvariantCulture))
        {
            BytesPerSecond = 2_000_000,
        };
        await using var file = new ConfigurationFile($$"""
            clusters:
              - name: test
                endpoints: [{{member.Endpoint}}, {{narrow.Endpoint}}]
                probe: { interval: 1s, timeout: 5s, read_beside_watch: bulk/ }
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        double? Waited(Scrape scrape, string endpoint) =>
            scrape.Text.Samples(Delay).SingleOrDefault(s => s.Has(("etcd_endpoint", endpoint)))?.Value;
        var during = await exporter.EventuallyAsync(
            s => Waited(s, narrow.Endpoint) >= 0.5 && Waited(s, member.Endpoint) < 0.5, "only the throttled path delays events", 150);

        during.Text.Samples("etcd_probe_endpoint_state").Where(s => s.Value == 1).Select(s => s.Labels["state"]).Should()
            .Equal("healthy", "healthy");
        (await exporter.FindingsAsync()).Where(f => f.Contains("EtcdWatchStarved", StringComparison.Ordinal)).Should().ContainSingle()
            .Which.Should().StartWith("warning EtcdWatchStarved: a watch event through ").And.Contain(narrow.Endpoint);
    }
}
