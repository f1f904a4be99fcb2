using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests what is said about a member whose data differs from that of the others.</summary>
public sealed class StartStepTests
{
    private const string Key = "acknowledged";

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Finding_for_the_only_copy_next_to_an_emptied_majority_says_that_it_has_no_client_URL()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        var emptied = etcd.Members.Take(2).ToList();
        emptied.ForEach(member => Directory.Delete(etcd.GetDataDirectory(member), recursive: true));
        emptied.ForEach(member => member.Start());
        await Task.WhenAll(emptied.Select(member => etcd.WaitForEtcdctlAsync(["get", Key], member)));

        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "-o", "json"]);
        check.Output.Should().Contain("list no client URL for it");
        await FirstStepQueries.WaitForFindingsAsync(
            exporter, findings => findings.Contains("list no client URL for it", StringComparison.Ordinal), "the finding has the evidence");
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  rolled_back", "the rollback comes first");
    }

    [EtcdFact]
    public async Task Reload_with_discovery_does_not_adopt_the_stray_member_that_is_the_only_configured_endpoint()
    {
        await using var etcd = await StartWithKeyAsync(testsElections: false);
        var leader = await etcd.WaitForLeaderAsync();
        var stray = etcd.Members.First(member => member != leader);
        await using var file = new ConfigurationFile(FormatConfiguration(stray.Endpoint, "3s"));
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await exporter.EventuallyAsync(s => s.ClusterMetric("members_healthy") == 3, "all members are probed");
        await ClusterRestore.RestartAloneAsync(etcd, stray);
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == $"look {stray.Name} split_off", "the stray member is named");
        var loggedLeaders = Regex.Count(exporter.Log, "leader changed");

        await ReloadAsync(exporter, file, stray.Endpoint, leader);
        Regex.Count(exporter.Log, "leader changed").Should().Be(loggedLeaders);
        await etcd.Members.Single(member => member != leader && member != stray).KillAsync();
        await exporter.EventuallyAsync(s => s.ClusterMetric("members_answering") == 1, "a second member is down");
        await ReloadAsync(exporter, file, stray.Endpoint, leader, timeout: "5s");

        var scrape = await exporter.ScrapeAsync();
        (scrape.State(stray), scrape.ClusterMetric("split_brain", ("state", "confirmed"))).Should().Be(("foreign", 1));
        scrape.Text.Samples("etcd_probe_endpoint_configured").Should().HaveCount(3);
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().Be($"look {stray.Name} split_off");
    }

    /// <summary>Changes only the timeout, and waits for the new probes, whose counters start at zero.</summary>
    private static async Task ReloadAsync(
        ExporterProcess exporter, ConfigurationFile file, string endpoints, EtcdMember running, string timeout = "4s")
    {
        await exporter.EventuallyAsync(s => s.Attempts(running, "status") >= 8, "the counter is high enough to show a reset");
        file.Write(FormatConfiguration(endpoints, timeout));
        await exporter.SignalAsync("HUP");
        await exporter.EventuallyAsync(s => s.Attempts(running, "status") < 8, "the new configuration has taken over");
    }

    private static string FormatConfiguration(string endpoints, string timeout) =>
        $"clusters: [{{endpoints: '{endpoints}', discover: true, probe: {{interval: 1s, timeout: {timeout}}}}}]";

    private static async Task<EtcdCluster> StartWithKeyAsync(bool testsElections = true)
    {
        var etcd = await EtcdCluster.StartAsync(testsElections: testsElections);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], Key, times: 200);
        return etcd;
    }
}
