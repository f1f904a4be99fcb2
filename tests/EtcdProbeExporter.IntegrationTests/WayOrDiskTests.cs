using System.Globalization;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>A long way and a slow database both make every call slow. The first step is for the one that it is.</summary>
public sealed class WayOrDiskTests
{
    [EtcdFact]
    public async Task A_way_that_has_become_long_is_no_slow_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.FollowerAsync();
        await using var way = new Relay(RelayMode.Forward, int.Parse(member.Endpoint.Split(':')[1], CultureInfo.InvariantCulture));
        await using var exporter = await StartAsync(way.Endpoint, "1s");

        way.Delay = TimeSpan.FromMilliseconds(350); // there and back within a slot: the endpoint stays healthy

        (await StepsAsync(exporter, calls: 3, "put")).Should().Contain("open").And.NotContain("relieve");
    }

    [EtcdFact("strace")]
    public async Task A_database_that_holds_up_local_reads_too_is_no_slow_way()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.FollowerAsync();
        await using var exporter = await StartAsync(member.Endpoint, "500ms");

        await using var slow = await member.DelayDatabaseSyncAsync(TimeSpan.FromMilliseconds(700));

        (await StepsAsync(exporter, calls: 6, "get_local")).Should().Contain("relieve").And.NotContain("open");
    }

    private static async Task<ExporterProcess> StartAsync(string endpoint, string interval)
    {
        var exporter = await ExporterProcess.StartAsync(["--endpoints", endpoint, "--probe.interval", interval, "--probe.timeout", "5s"]);
        await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_endpoint_state", ("state", "healthy")) == 1, "it is healthy");
        return exporter;
    }

    /// <summary>The verb of every first step that is told until so many calls have taken more than half a second.</summary>
    private static async Task<HashSet<string>> StepsAsync(ExporterProcess exporter, int calls, string operation)
    {
        var steps = new HashSet<string>(StringComparer.Ordinal);
        await Condition.EventuallyAsync(
            async () =>
            {
                using var status = await exporter.GetAsync("/api/v1/status");
                var step = JsonNode.Parse(await status.Content.ReadAsStringAsync())!["clusters"]![0]!["first_step"];
                steps.Add($"{step?["verb"]}");
                var scrape = (await exporter.ScrapeAsync()).Text;
                return scrape.Value("etcd_probe_duration_seconds_count", ("operation", operation))
                    - scrape.Value("etcd_probe_duration_seconds_bucket", ("operation", operation), ("le", "0.5")) >= calls;
            },
            TimeSpan.FromSeconds(60),
            $"{calls} calls were slow");
        return steps;
    }
}
