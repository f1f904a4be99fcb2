using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

public sealed class HealthCheckLatencyTests
{
    [EtcdFact("strace")]
    public async Task Follower_with_a_slow_disk_fails_the_health_check_with_a_latency_limit()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, timeout: "10s");
        var follower = await etcd.GetFollowerAsync();

        await using (await follower.DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2)))
        {
            await WaitForResponseAsync("503 slower than max_latency");
        }

        await WaitForResponseAsync("200 ");

        Task WaitForResponseAsync(string prefix) => Condition.EventuallyAsync(
            async () =>
            {
                using var response = await exporter.GetAsync($"/api/v1/health?endpoint={follower.Endpoint}&max_latency=1s");
                return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
            },
            response => response.StartsWith(prefix, StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            $"the response starts with {prefix}");
    }
}
