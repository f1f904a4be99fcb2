using System.Text.Json;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests the status page in a real browser during a real incident.</summary>
[Collection(ExclusiveTests.Name)]
[Trait("Bound", "machine")]
public sealed class StatusPageTests
{
    [BrowserFact]
    public async Task Page_shows_a_frozen_member_without_content_security_policy_errors()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "1s");
        var frozen = await etcd.GetFollowerAsync();
        var healthy = await BrowseAsync(exporter);
        healthy.Dom.Should().Contain("No problems found.").And.Contain("class=\"badge ok\"");

        await frozen.FreezeAsync();
        await exporter.EventuallyAsync(
            s => s.State(frozen) == "unresponsive" && s.Success(frozen, "put") == 0, "a put to the frozen member has failed");
        var unhealthy = await BrowseAsync(exporter);

        unhealthy.Dom.Should().Contain("<title>PROBLEM")
            .And.Contain($"{frozen.Endpoint} ({frozen.Name}) is unresponsive")
            .And.Contain("rect class=\"failed\"");
        healthy.Console.Should().NotContain("Content Security Policy").And.NotContain("Uncaught");
        unhealthy.Console.Should().NotContain("Content Security Policy").And.NotContain("Uncaught");
        using var json = JsonDocument.Parse(await (await exporter.GetAsync("/api/v1/status")).Content.ReadAsStringAsync());
        json.RootElement.GetProperty("healthy").GetBoolean().Should().BeFalse();
    }

    /// <summary>Loads the page, lets it refresh itself a few times, and returns the DOM and the console output.</summary>
    private static async Task<(string Dom, string Console)> BrowseAsync(ExporterProcess exporter)
    {
        var profile = Directory.CreateTempSubdirectory("etcd-probe-browser").FullName;
        try
        {
            await using var browser = RunningProcess.Start(
                Tools.Browser,
                [
                    "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run", $"--user-data-dir={profile}",
                    "--enable-logging=stderr",
                    "--virtual-time-budget=5000", "--dump-dom", $"http://127.0.0.1:{exporter.Port}/",
                ]);
            await browser.WaitForExitAsync();
            return (browser.Output, browser.Errors);
        }
        finally
        {
            Directory.Delete(profile, recursive: true);
        }
    }
}
