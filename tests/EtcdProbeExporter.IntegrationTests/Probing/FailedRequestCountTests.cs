using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>The etcd mixin alerts on etcd's own count of failed requests, for each method.</summary>
public sealed class FailedRequestCountTests
{
    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Etcd_counts_no_failed_request_on_a_healthy_cluster_or_with_slow_fsyncs()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var before = await CountFailuresAsync(etcd);
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await exporter.EventuallyAsync(s => s.ClusterAttempts("put") >= 3, "the healthy cluster has been probed");
        (await CountFailuresAsync(etcd)).Should().Equal(before);

        await using var first = await etcd.Members[0].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var second = await etcd.Members[1].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var third = await etcd.Members[2].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout]);
        await exporter.EventuallyAsync(s => CountHedgedPuts(s) >= 4, "puts have outlasted the hedge delay");

        check.Output.Should().Contain("slow");
        (await CountFailuresAsync(etcd)).Should().Equal(before);
    }

    private static double? CountHedgedPuts(Scrape scrape) => scrape.ClusterMetric("duration_seconds_count", ("operation", "put"))
        - scrape.ClusterMetric("duration_seconds_bucket", ("operation", "put"), ("le", "0.5"));

    /// <summary>Returns the number of requests with a code other than OK, for each member, method and code.</summary>
    private static async Task<List<string>> CountFailuresAsync(EtcdCluster etcd)
    {
        var counts = new List<string>();
        foreach (var member in etcd.Members)
        {
            var metrics = await Condition.EventuallyAsync(
                () => PlainHttp.TryGetAsync($"http://{member.Endpoint}/metrics"), text => text is not null, Condition.Deadline, "metrics");
            var handled = metrics!.Split('\n').Where(line => line.StartsWith("grpc_server_handled_total{", StringComparison.Ordinal)).ToList();
            handled.Should().ContainMatch("*grpc_code=\"OK\"*");
            counts.AddRange(handled
                .Where(line => !line.Contains("grpc_code=\"OK\"", StringComparison.Ordinal) && !line.EndsWith(" 0", StringComparison.Ordinal))
                .Select(line => $"{member.Name} {line}"));
        }

        return counts;
    }
}
