using System.Globalization;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>A slow network and a slow disk both increase latency. The first step must address the actual cause.</summary>
public sealed class WayOrDiskTests
{
    [EtcdFact]
    public async Task A_way_that_has_become_long_is_no_slow_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.FollowerAsync();
        await using var way = new Relay(RelayMode.Forward, int.Parse(member.Endpoint.Split(':')[1], CultureInfo.InvariantCulture));
        await using var exporter = await StartAsync(way.Endpoint, "1s");

        way.Delay = TimeSpan.FromMilliseconds(350); // The round trip fits in one interval, so the endpoint stays healthy.

        (await StepsAsync(exporter, way.Endpoint, calls: 3, "put")).Should().Contain("open").And.NotContain("relieve");
    }

    [EtcdFact("strace")]
    public async Task A_database_that_holds_up_local_reads_too_is_no_slow_way()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.FollowerAsync();
        await using var exporter = await StartAsync(etcd.Endpoints, "500ms");

        await using var slow = await member.DelayDatabaseSyncAsync(TimeSpan.FromMilliseconds(700));

        (await StepsAsync(exporter, member.Endpoint, calls: 8, "get_local")).Should().Contain("relieve").And.NotContain(["open", "repair"]);
    }

    [RootFact("ip", "nft")]
    public async Task Packets_that_are_lost_between_members_are_no_slow_disk()
    {
        await using var etcd = await NamespacedCluster.StartAsync();
        var follower = (await etcd.LeaderAsync() + 1) % 3;
        await using var exporter = await StartAsync(string.Join(',', etcd.Endpoints), "500ms");

        await etcd.DropPeerPacketsAsync(follower, percent: 20);

        var step = await Condition.EventuallyAsync(
            () => FirstStepAsync(exporter), told => $"{told?["cause"]}" == "slow_peers", TimeSpan.FromSeconds(120),
            "the cause is slow_peers");
        $"{step!["verb"]} {step["what"]} {step["endpoint"]}".Should().Be($"repair network {etcd.Endpoints[follower]}");
    }

    private static async Task<JsonNode?> FirstStepAsync(ExporterProcess exporter)
    {
        using var status = await exporter.GetAsync("/api/v1/status");
        return JsonNode.Parse(await status.Content.ReadAsStringAsync())!["clusters"]![0]!["first_step"];
    }

    private static async Task<ExporterProcess> StartAsync(string endpoints, string interval)
    {
        var exporter = await ExporterProcess.StartAsync(["--endpoints", endpoints, "--probe.interval", interval, "--probe.timeout", "5s"]);
        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_endpoint_state").Count(state => state.Has(("state", "healthy")) && state.Value == 1)
                == endpoints.Split(',').Length,
            "all members are healthy");
        return exporter;
    }

    /// <summary>Collects the action of every first step reported until the given number of probes have taken more than 500 ms.</summary>
    private static async Task<HashSet<string>> StepsAsync(ExporterProcess exporter, string endpoint, int calls, string operation)
    {
        (string, string)[] labels = [("etcd_endpoint", endpoint), ("operation", operation)];
        var steps = new HashSet<string>(StringComparer.Ordinal);
        await Condition.EventuallyAsync(
            async () =>
            {
                var step = await FirstStepAsync(exporter);
                steps.Add($"{step?["verb"]}");
                var scrape = (await exporter.ScrapeAsync()).Text;
                return scrape.Value("etcd_probe_duration_seconds_count", labels)
                    - scrape.Value("etcd_probe_duration_seconds_bucket", [.. labels, ("le", "0.5")]) >= calls;
            },
            TimeSpan.FromSeconds(60),
            $"{calls} probes were slow");
        return steps;
    }
}
