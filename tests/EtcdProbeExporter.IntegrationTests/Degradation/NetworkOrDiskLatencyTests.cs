using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>A slow network and a slow disk both increase latency. The diagnosis must not confuse them.</summary>
public sealed class NetworkOrDiskLatencyTests
{
    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Slow_backend_that_delays_serializable_reads_is_not_misclassified_as_network_latency()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "500ms", "--probe.timeout", "5s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        await using var recorder = new FirstStepRecorder(exporter);
        (string, string)[] labels = [("etcd_endpoint", member.Endpoint), ("operation", "get_local")];

        await using var slow = await member.DelayBackendFsyncAsync(TimeSpan.FromMilliseconds(700));

        await recorder.WaitForAsync(step => step.Cause == "slow_disk", "the cause is the disk");
        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_duration_seconds_count", labels)
                - s.Text.Value("etcd_probe_duration_seconds_bucket", [.. labels, ("le", "0.5")]) >= 8,
            "eight serializable reads took more than 500 ms");
        recorder.Steps.Select(step => step.Cause).Should().NotContain(["slow_way", "slow_peer_link"]);
    }
}
