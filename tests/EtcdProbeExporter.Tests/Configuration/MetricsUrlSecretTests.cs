using EtcdProbeExporter.Tests.Cli;

namespace EtcdProbeExporter.Tests.Configuration;

/// <summary>The query of a metrics URL can hold a token.</summary>
public sealed class MetricsUrlSecretTests
{
    [Theory]
    [InlineData("endpoints: [a], metrics_url: 'http://{host}:2381/metrics?token=hunter2'", "http://{host}:2381/metrics?<secret>")]
    [InlineData("endpoints: [{url: a, metrics_url: 'http://a:2381/metrics?token=hunter2'}]", "http://a:2381/metrics?<secret>")]
    [InlineData("endpoints: [a], metrics_url: 'http://a/metrics?token=hunter2'", "the URL must contain {host}")]
    [InlineData("endpoints: [{url: a, metrics_url: 'ftp://a/metrics?token=hunter2'}]", "expected an http:// or https:// URL")]
    public async Task Check_config_shows_no_query_in_its_output_or_its_errors(string cluster, string expected)
    {
        var cli = await CliRun.RunAsync("check-config --config.file c.yml", [], (_, _) => $"clusters: [{{{cluster}}}]");

        (cli.Output + cli.Error).Should().Contain(expected).And.NotContain("hunter2");
    }

    [Fact]
    public async Task Runbook_shows_no_query()
    {
        var cli = await CliRun.RunAsync(
            "runbook EtcdDiskStalled --config.file c.yml --endpoint a:2379",
            [],
            (_, _) => "clusters: [{endpoints: [a], metrics_url: 'http://{host}:2381/metrics?token=hunter2'}]");

        cli.Output.Should().Contain("http://a:2381/metrics?<secret>").And.NotContain("hunter2");
    }
}
