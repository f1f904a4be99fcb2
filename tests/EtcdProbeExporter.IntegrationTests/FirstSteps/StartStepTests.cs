using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests the step for a stopped member, from <c>check</c> and from a running exporter.</summary>
public sealed class StartStepTests
{
    private const string Key = "acknowledged";

    [EtcdFact]
    public async Task Ordinary_dead_member_gets_the_section_that_starts_it()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var member = await etcd.GetFollowerAsync();
        await member.KillAsync();

        string[] steps = [await WaitForStepAsync(exporter, member), await CheckAsync(etcd, member)];

        steps.Should().AllSatisfy(step => step.Should().Match($"Read * member {member.Name} *\"Start a member\"*"));
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == $"look {member.Name} down", "that step comes first");
    }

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

        (await CheckAsync(etcd.Endpoints)).ToJsonString().Should().Contain("list no client URL for it");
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
        await using var file = new ConfigurationFile(FormatConfiguration(stray.Endpoint, "3s", discovers: true));
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await exporter.EventuallyAsync(s => s.ClusterMetric("members_healthy") == 3, "all members are probed");
        await ClusterRestore.RestartAloneAsync(etcd, stray);
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == $"look {stray.Name} split_off", "the stray member is named");
        var loggedLeaders = Regex.Count(exporter.Log, "leader changed");

        await ReloadAsync(exporter, file, stray.Endpoint, leader, discovers: true);
        Regex.Count(exporter.Log, "leader changed").Should().Be(loggedLeaders);
        await etcd.Members.Single(member => member != leader && member != stray).KillAsync();
        await exporter.EventuallyAsync(s => s.ClusterMetric("members_answering") == 1, "a second member is down");
        await ReloadAsync(exporter, file, stray.Endpoint, leader, discovers: true, timeout: "5s");

        var scrape = await exporter.ScrapeAsync();
        (scrape.State(stray), scrape.ClusterMetric("split_brain", ("state", "confirmed"))).Should().Be(("foreign", 1));
        scrape.Text.Samples("etcd_probe_endpoint_configured").Should().HaveCount(3);
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().Be($"look {stray.Name} split_off");
    }

    private static async Task<string> WaitForStepAsync(ExporterProcess exporter, EtcdMember member)
    {
        // For a moment, the member's peers still count as receiving its messages, and its connection is closed but not yet refused.
        var status = await Condition.EventuallyAsync(
            async () => JsonNode.Parse(await exporter.GetPageAsync("/api/v1/status"))!["clusters"]![0]!,
            cluster => FindEndpoint(cluster, member)["state"]!.ToString() == "unreachable"
                && FindStep(cluster, member) is { } step
                && !step.Contains("The member is running", StringComparison.Ordinal)
                && !step.StartsWith("Cause not determined", StringComparison.Ordinal),
            Condition.Deadline,
            $"{member.Name} is down");
        return FindStep(status, member)!;
    }

    private static async Task<string> CheckAsync(EtcdCluster etcd, EtcdMember member) =>
        FindStep(await CheckAsync(etcd.Endpoints), member)!;

    private static async Task<JsonNode> CheckAsync(string endpoints)
    {
        var check = await ExporterProcess.RunAsync(["check", "--endpoints", endpoints, "-o", "json"]);
        return JsonNode.Parse(check.Output)!["clusters"]![0]!;
    }

    private static JsonNode FindEndpoint(JsonNode cluster, EtcdMember member) =>
        cluster["endpoints"]!.AsArray().Single(endpoint => endpoint!["endpoint"]!.ToString() == member.Endpoint)!;

    private static string? FindStep(JsonNode cluster, EtcdMember member) => cluster["findings"]!.AsArray()
        .Where(finding => finding!["endpoint"]?.ToString() == member.Endpoint && finding["level"]!.ToString() != "info")
        .Select(finding => finding!["do_now"]?.ToString())
        .FirstOrDefault();

    /// <summary>Changes only the timeout, and waits for the new probes, whose counters start at zero.</summary>
    private static async Task ReloadAsync(
        ExporterProcess exporter, ConfigurationFile file, string endpoints, EtcdMember running, bool discovers = false, string timeout = "4s")
    {
        await exporter.EventuallyAsync(s => s.Attempts(running, "status") >= 8, "the counter is high enough to show a reset");
        file.Write(FormatConfiguration(endpoints, timeout, discovers));
        await exporter.SignalAsync("HUP");
        await exporter.EventuallyAsync(s => s.Attempts(running, "status") < 8, "the new configuration has taken over");
    }

    private static string FormatConfiguration(string endpoints, string timeout, bool discovers = false) =>
        $"clusters: [{{endpoints: '{endpoints}', discover: {(discovers ? "true" : "false")}, probe: {{interval: 1s, timeout: {timeout}}}}}]";

    private static async Task<EtcdCluster> StartWithKeyAsync(bool testsElections = true)
    {
        var etcd = await EtcdCluster.StartAsync(testsElections: testsElections);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], Key, times: 200);
        return etcd;
    }
}
