using System.Net;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests the cluster probe when a gRPC proxy or a TCP gateway is the only endpoint.</summary>
public sealed class ProxyOutageTests
{
    [EtcdTheory]
    [InlineData("grpc-proxy", "put")]
    [InlineData("grpc-proxy", "none")]
    [InlineData("gateway", "put")]
    public async Task One_frozen_member_is_not_an_outage_and_a_frozen_cluster_shows(string server, string write)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var leader = await etcd.WaitForLeaderAsync();
        var endpoint = FormattableString.Invariant($"127.0.0.1:{Ports.Next()}");
        await using var proxy = RunningProcess.Start(
            etcd.Release.Etcd,
            [
                server, "start", "--endpoints", etcd.Endpoints, "--listen-addr", endpoint,
                .. server == "gateway" ? (string[])[] : ["--advertise-client-url", endpoint],
            ]);
        await NonMemberEndpointTests.WaitUntilListeningAsync(endpoint);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", endpoint, "--write", write, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        var healthy = await exporter.EventuallyAsync(
            s => s.State(endpoint) == "healthy" && s.ClusterAttempts("get") >= 2, "the endpoint is healthy");

        // A gateway is affected only if the exporter's connection reaches the frozen member.
        var connected = healthy.Text.Samples("etcd_probe_member_info").SingleOrDefault()?.Labels["member_name"];
        var frozen = etcd.Members.First(m => connected is null ? m != leader : m.Name == connected);
        if (frozen == leader)
        {
            await etcd.MoveLeaderAsync(etcd.Members.First(m => m != leader));
        }

        var before = await exporter.ScrapeAsync();
        await frozen.FreezeAsync();
        var after = await exporter.EventuallyAsync(
            s => s.ClusterAttempts("get") >= before.ClusterAttempts("get") + 9, "the cluster probe has run nine more times");

        // The probe opens new connections to a gateway only after a request through the existing one has timed out.
        foreach (var operation in write == "none" ? (string[])["get"] : ["put", "get"])
        {
            (after.ClusterFailures(operation) - before.ClusterFailures(operation)).Should()
                .BeLessThanOrEqualTo(server == "gateway" ? 2 : 0, exporter.Log);
        }

        (await GetHealthAsync(exporter)).Should().Be(HttpStatusCode.OK);

        await Task.WhenAll(etcd.Members.Where(m => m != frozen).Select(m => m.FreezeAsync()));

        await exporter.EventuallyAsync(
            s => s.ClusterMetric("writable") != 1 && s.ClusterMetric("success", ("operation", "get")) == 0
                && s.State(endpoint) != "healthy",
            "the outage shows");
        (await GetHealthAsync(exporter)).Should().Be(HttpStatusCode.ServiceUnavailable);
    }

    private static async Task<HttpStatusCode> GetHealthAsync(ExporterProcess exporter)
    {
        using var response = await exporter.GetAsync("/api/v1/health");
        return response.StatusCode;
    }
}
