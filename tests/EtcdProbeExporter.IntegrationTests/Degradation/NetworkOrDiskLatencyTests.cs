using System.Globalization;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>A slow network and a slow disk both increase latency. The diagnosis must not confuse them.</summary>
public sealed class NetworkOrDiskLatencyTests
{
    [EtcdFact]
    public async Task High_network_latency_is_not_misclassified_as_a_slow_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        await using var relay = new TcpRelay(RelayMode.Forward, int.Parse(member.Endpoint.Split(':')[1], CultureInfo.InvariantCulture));
        await using var exporter = await StartAsync(relay.Endpoint, "1s");

        relay.Delay = TimeSpan.FromMilliseconds(350); // The round trip fits in one interval, so the endpoint stays healthy.

        (await CollectCausesAsync(exporter, relay.Endpoint, slowProbes: 3, "put", "slow_way")).Should().NotContain("slow_disk");
    }

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Slow_backend_that_delays_serializable_reads_is_not_misclassified_as_network_latency()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        await using var exporter = await StartAsync(etcd.Endpoints, "500ms");

        await using var slow = await member.DelayBackendFsyncAsync(TimeSpan.FromMilliseconds(700));

        (await CollectCausesAsync(exporter, member.Endpoint, slowProbes: 8, "get_local", "slow_disk")).Should()
            .NotContain(["slow_way", "slow_peer_link"]);
    }

    [EtcdFact("strace")]
    public async Task Slow_disk_of_a_leader_that_is_not_probed_is_not_ruled_out_or_taken_for_network_delay()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var leader = await etcd.WaitForLeaderAsync();
        var follower = await etcd.GetFollowerAsync();
        await using var exporter = await StartAsync(follower.Endpoint, "500ms");
        await Condition.EventuallyAsync(
            () => PlainHttp.TryGetAsync($"http://{follower.Endpoint}/metrics"),
            metrics => metrics?.Contains("etcd_network_peer_round_trip_time_seconds_count", StringComparison.Ordinal) == true,
            Condition.Deadline,
            "the follower has measured its peers");

        await using var slow = await leader.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(700));

        (await CollectCausesAsync(exporter, follower.Endpoint, slowProbes: 6, "put", "slow")).Should().NotContain("slow_peer_link");
        (await exporter.GetPageAsync("/")).Should().Contain("--discover").And.NotContain("no sign of");
        var check = await ExporterProcess.RunAsync(["check", "--endpoints", follower.Endpoint, "--probe.timeout", ExporterProcess.LongTimeout]);
        check.ExitCode.Should().Be(1, check.Output);
        check.Output.Should().NotMatchRegex(@"(\d{3}\s+ms|\d\s+s)\s+of\s+that\s+is\s+network", "an fsync is not network delay");
    }

    [RootFact("ip", "nft")]
    public async Task Peer_packet_loss_is_not_misclassified_as_a_slow_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true);
        var follower = await etcd.GetFollowerAsync();
        await using var exporter = await StartAsync(etcd.Endpoints, "500ms");

        await NamespaceNetwork.DropAsync(follower.Namespace!, "peer0", ["in", "out"], "numgen random mod 100 < 20");

        var step = await Condition.EventuallyAsync(
            () => GetFirstStepAsync(exporter),
            firstStep => $"{firstStep?["cause"]}" == "slow_peer_link" && firstStep!["endpoint"] is not null,
            TimeSpan.FromSeconds(120),
            "a member's peer link is the cause");
        $"{step!["verb"]} {step["endpoint"]}".Should().Be($"look {follower.Endpoint}");
    }

    private static async Task<JsonNode?> GetFirstStepAsync(ExporterProcess exporter)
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

    /// <summary>
    /// Collects the cause of every first step until the expected one has been reported and the given number of probes have taken more than
    /// 500 ms.
    /// </summary>
    private static async Task<HashSet<string>> CollectCausesAsync(
        ExporterProcess exporter, string endpoint, int slowProbes, string operation, string expected)
    {
        (string, string)[] labels = [("etcd_endpoint", endpoint), ("operation", operation)];
        var steps = new HashSet<string>(StringComparer.Ordinal);
        await Condition.EventuallyAsync(
            async () =>
            {
                var step = await GetFirstStepAsync(exporter);
                steps.Add($"{step?["cause"]}");
                var scrape = (await exporter.ScrapeAsync()).Text;
                return steps.Contains(expected) && scrape.Value("etcd_probe_duration_seconds_count", labels)
                    - scrape.Value("etcd_probe_duration_seconds_bucket", [.. labels, ("le", "0.5")]) >= slowProbes;
            },
            TimeSpan.FromSeconds(60),
            $"{slowProbes} probes were slow and the cause was {expected}");
        return steps;
    }
}
