using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>Tests a network path that drops large packets, as an overlay network does when its MTU is too large.</summary>
public sealed class LargePacketTests
{
    /// <summary>An attempt is inconclusive if the regular connection is slow at that moment. The next one follows a minute later.</summary>
    private const int DetectionSeconds = 150;

    [RootFact("ip", "nft")]
    public async Task Large_packets_dropped_in_either_direction_are_detected_while_small_probes_succeed()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true);
        await DropLargePacketsAsync(etcd.Members[0], "in");
        await DropLargePacketsAsync(etcd.Members[1], "out");
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "500ms", "--probe.timeout", "2s"]);

        await exporter.EventuallyAsync(
            s => etcd.Members.Select(m => GetLargeValuesLost(s, m)).SequenceEqual([1, 1, 0])
                && etcd.Members.All(m => s.State(m) == "healthy"),
            "large values fail on the two faulty paths, and all members are healthy",
            DetectionSeconds);

        await NamespaceNetwork.RestoreAsync(etcd.Members[0].Namespace!);
        await exporter.EventuallyAsync(s => GetLargeValuesLost(s, etcd.Members[0]) == 0, "large values succeed again");
    }

    [EtcdFact("strace")]
    public async Task Large_puts_that_time_out_on_a_slow_disk_are_not_reported_as_dropped_packets()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var slow = await etcd.GetFollowerAsync();
        await using var slowDisk = await slow.DelayWalFsyncAsync(TimeSpan.FromSeconds(1.2));
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{slow.Endpoint}], probe: {{interval: 500ms, timeout: 1s, large_value_every: 1}}}}]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        await exporter.EventuallyAsync(
            s =>
            {
                s.Text.Samples("etcd_probe_endpoint_large_values_lost").Should().NotContain(sample => sample.Value == 1);
                return s.Failures(slow, "put", "timeout") >= 4;
            },
            "several puts have timed out");
    }

    private static Task DropLargePacketsAsync(EtcdMember member, string direction) =>
        NamespaceNetwork.DropAsync(member.Namespace!, "client0", [direction], "meta length > 1000");

    private static double? GetLargeValuesLost(Scrape scrape, EtcdMember member) =>
        scrape.Text.Value("etcd_probe_endpoint_large_values_lost", ("etcd_endpoint", member.Endpoint));
}
