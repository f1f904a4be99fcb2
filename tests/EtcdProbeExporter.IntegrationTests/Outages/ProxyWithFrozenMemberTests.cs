using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

public sealed class ProxyWithFrozenMemberTests
{
    [EtcdFact]
    public async Task Grpc_proxy_with_one_frozen_member_fails_only_some_requests()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var proxy = NonMemberEndpointTests.StartGrpcProxy(etcd, out var endpoint);
        await NonMemberEndpointTests.WaitUntilListeningAsync(endpoint);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", endpoint, "--probe.interval", "500ms", "--probe.timeout", "2s"]);
        await exporter.EventuallyAsync(s => s.State(endpoint) == "healthy" && s.ClusterAttempts("put") >= 3, "the proxy is healthy");

        await (await etcd.GetFollowerAsync()).FreezeAsync();

        await exporter.EventuallyAsync(s => s.State(endpoint) != "healthy", "requests time out");
        await Condition.ThroughoutAsync(TimeSpan.FromSeconds(15), async () =>
        {
            var scrape = await exporter.ScrapeAsync();
            scrape.State(endpoint).Should().Be("slow", exporter.Log);
            scrape.ClusterMetric("writable").Should().Be(1);
            (await exporter.GetFindingsAsync()).Should().ContainMatch("*some requests*").And.NotContainMatch("*on all endpoints*");
        });
        var incident = (await IncidentQueries.GetAllAsync(exporter)).Should().ContainSingle().Which;
        incident.Sentence.Should().Contain("some requests").And.NotContain("all endpoints");
        incident.Cost.NotWritableSeconds.Should().Be(0);
    }
}
