using System.Text.Json;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Tests.Web;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.StatusPage;

/// <summary>Verifies that callers that know the exporter's address use it in <c>runbook_url</c>.</summary>
public sealed class RunbookLinkTests
{
    [Theory]
    [InlineData(null)]
    [InlineData("https://mon.example/probe/")]
    public async Task Status_api_links_to_the_external_url_or_else_to_the_requested_host(string? externalUrl)
    {
        var web = new WebConfiguration { ExternalUrl = externalUrl is null ? null : new Uri(externalUrl) };
        var errors = new InternalErrorReporter(TimeProvider.System, new RecordingLogger<Routes>());
        var metrics = new MetricsEndpoint(new MetricRegistry(TimeProvider.System), () => { }, errors);
        await using var server = await TestServer.StartAsync(
            new Routes(web, new FakeExporter(), new IncidentStore(TimeProvider.System, null), metrics, errors).Map);
        using var client = new HttpClient();

        var status = await client.GetStringAsync(new Uri(server.Address, "api/v1/status"));

        GetFirstRunbookUrl(status).Should()
            .Be($"{web.ExternalUrl ?? server.Address}runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_links_to_the_exporter_only_if_it_responds(bool responds)
    {
        // The server is also the probed endpoint. It is not etcd, so the check has a finding.
        await using var server = await TestServer.StartAsync(context =>
        {
            context.Response.StatusCode = responds && context.Request.Path == "/api/v1/status" ? 200 : 404;
            return context.Response.WriteAsync("""{"clusters":[]}""");
        });
        using var output = new StringWriter();
        var environment = new CliEnvironment(output, TextWriter.Null, _ => null, (_, _) => throw new FileNotFoundException());
        string[] arguments = ["check", $"--endpoints={server.Address.Authority}", $"--exporter={server.Address}", "-o", "json"];

        await CommandLine.RunAsync(arguments, ExporterHost.RunAsync, CheckRunner.RunAsync, environment);

        GetFirstRunbookUrl(output.ToString()).Should()
            .StartWith(responds ? $"{server.Address}runbooks/Etcd" : "etcd-probe-exporter runbook Etcd");
    }

    private static string? GetFirstRunbookUrl(string status)
    {
        using var json = JsonDocument.Parse(status);
        return json.RootElement.GetProperty("clusters")[0].GetProperty("findings")[0].GetProperty("runbook_url").GetString();
    }
}
