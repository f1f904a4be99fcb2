using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Builder;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Tests the routes behind a reverse proxy that forwards paths unchanged.</summary>
public sealed class RoutePrefixTests
{
    [Theory]
    [InlineData("/probe/metrics", 200, "# HELP")]
    [InlineData("/probe/", 200, "<a href=\"metrics\">")]
    [InlineData("/Probe/api/v1/status", 200, "\"clusters\"")]
    [InlineData("/probe/runbooks/EtcdDiskStalled.md", 200, "# EtcdDiskStalled")]
    [InlineData("/probe/sd/etcd", 200, "\"__metrics_path__\":\"/probe/etcd/metrics\"")]
    [InlineData("/probe/-/healthy", 200, "running")]
    [InlineData("/-/healthy", 200, "running")]
    [InlineData("/-/ready", 200, "ready")]
    [InlineData("/metrics", 404, "all routes are served under /probe/")]
    [InlineData("/probes/metrics", 404, "all routes are served under /probe/")]
    [InlineData("/probe/elsewhere", 404, "not found\n")]
    [InlineData("/probe", 302, "/probe/")]
    [InlineData("/probe?cluster=a%20b", 302, "/probe/?cluster=a%20b")]
    [InlineData("/", 302, "/probe/")]
    public async Task Routes_are_served_under_the_prefix(string path, int status, string content)
    {
        var errors = new InternalErrorReporter(TimeProvider.System, new RecordingLogger<Routes>());
        var registry = new MetricRegistry(TimeProvider.System);
        registry.GetFamilies(new MetricTable<int>().Gauge("a", "Help.", _ => 1));
        await using var server = await TestServer.StartAsync(app =>
        {
            app.Use(new RoutePrefixMiddleware("/probe").InvokeAsync);
            new Routes(
                new WebConfiguration(), new FakeExporter(), new IncidentStore(TimeProvider.System, null),
                new MetricsEndpoint(registry, () => { }, errors), errors).Map(app);
        });
        using var client = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = server.Address };

        using var response = await client.GetAsync(path);

        ((int)response.StatusCode).Should().Be(status);
        (response.Headers.Location?.OriginalString ?? await response.Content.ReadAsStringAsync()).Should().Contain(content);
        response.Headers.GetValues("X-Content-Type-Options").Should().Equal("nosniff");
    }
}
