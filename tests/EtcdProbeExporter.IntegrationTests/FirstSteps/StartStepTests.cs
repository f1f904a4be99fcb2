using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>
/// Follows the step for a stopped member literally, from <c>check</c> and from a running, a reloaded and a restarted exporter. The reader
/// knows what was done to that member, and tests only the conditions that the step states.
/// </summary>
public sealed class StartStepTests
{
    private const string MustStayStopped = "it must stay stopped";
    private const string LostKeys = "any member has lost keys";
    private const string Key = "acknowledged";

    [EtcdFact]
    public async Task Ordinary_dead_member_is_started_at_once()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var member = await etcd.GetFollowerAsync();
        await member.KillAsync();

        string[] steps = [await WaitForStepAsync(exporter, member), await CheckAsync(etcd, member)];

        steps.Should().AllSatisfy(step => step.Should().StartWith($"Start member {member.Name} "));
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == $"start {member.Name} down", "that step comes first");
        await FollowAsync(steps, etcd, member);
        await exporter.EventuallyAsync(s => s.State(member) == "healthy", "the member is back");
    }

    /// <summary>The member list of a cluster whose other members were emptied is that of a new cluster.</summary>
    [EtcdFact]
    [Trait("EachRelease", "yes")]
    public async Task Last_member_of_a_new_cluster_is_started()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        var last = etcd.Members[2];
        await RestartMajorityEmptyAsync(etcd);
        Directory.Delete(etcd.GetDataDirectory(last), recursive: true);

        var step = await CheckAsync(etcd, last);

        step.Should().StartWith("Keep member m2 stopped").And.Contain("no client URL");
        await FollowAsync([step], etcd, last, "has never run");
        await etcd.WaitForEtcdctlAsync(["put", Key, "1"], last);
    }

    [EtcdFact]
    [Trait("EachRelease", "yes")]
    public async Task Only_copy_of_the_data_is_not_started_next_to_an_emptied_majority()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var file = new ConfigurationFile(FormatConfiguration(etcd.Endpoints, "3s"));
        await using var running = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        var survivor = etcd.Members[2];
        await RestartMajorityEmptyAsync(etcd);
        await running.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") == 1, "the rollback is counted");

        var beforeReload = await WaitForStepAsync(running, survivor);
        await ReloadAsync(running, file, etcd.Endpoints, etcd.Members[0]);
        var afterReload = await WaitForStepAsync(running, survivor);
        await using var restarted = await ExporterProcess.StartAsync(etcd);
        string[] steps = [beforeReload, await WaitForStepAsync(restarted, survivor), await CheckAsync(etcd, survivor)];

        afterReload.Should().Be(beforeReload).And.Contain("since a rollback");
        (await running.ScrapeAsync()).ClusterMetric("rollbacks_total").Should().Be(1);
        steps.Should().AllSatisfy(step => step.Should().StartWith("Keep member m2 stopped"));
        await Condition.EventuallyAsync(
            () => CheckAsync(etcd.Members[0].Endpoint, "--discover"),
            cluster => cluster["first_step"]!["text"]!.ToString() == steps[^1],
            Condition.Deadline,
            "no slowness or election ranks above the stopped member");
        await FollowAsync(steps, etcd, survivor);
        survivor.IsRunning.Should().BeFalse();

        // The runbook says to stop all members. An emptied one must not then be started next to the survivor.
        await Task.WhenAll(etcd.Members.Take(2).Select(member => member.KillAsync()));
        await running.EventuallyAsync(s => s.ClusterMetric("members_answering") == 0, "all members are down");
        (await WaitForStepAsync(running, etcd.Members[0])).Should().StartWith("Do not start any member until")
            .And.EndWith("Keep m2 stopped.");
        (await running.ScrapeAsync()).Text.Samples("etcd_probe_cluster_diagnosis_rank").Single().Labels["first_step"].Should()
            .NotStartWith("Start member");
        (await CheckAsync(etcd, etcd.Members[0])).Should().Contain(LostKeys);

        survivor.ExtraArguments = ["--force-new-cluster"];
        survivor.Start();
        (await etcd.WaitForEtcdctlAsync(["get", Key], survivor)).Should().Contain(Key);
    }

    [EtcdFact]
    public async Task Member_that_dies_next_to_a_running_one_after_a_rollback_gets_the_ordinary_step()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await RestartMajorityEmptyAsync(etcd);
        await exporter.EventuallyAsync(
            s => s.ClusterMetric("rollbacks_total") == 1 && etcd.Members.Take(2).All(member => s.State(member) == "healthy"),
            "the rollback is counted");
        await WaitForStepAsync(exporter, etcd.Members[2]);
        var attempts = (await exporter.ScrapeAsync()).Attempts(etcd.Members[0], "status");
        await exporter.EventuallyAsync(s => s.Attempts(etcd.Members[0], "status") >= attempts + 2, "both members have responded since");

        await etcd.Members[0].KillAsync();

        (await WaitForStepAsync(exporter, etcd.Members[0])).Should().StartWith("Start member m0 ");
    }

    [EtcdFact]
    public async Task Power_cut_after_a_planned_restore_gets_the_ordinary_step()
    {
        await using var etcd = await StartWithKeyAsync();
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var restored = etcd.Members.Take(2).ToList();
        await ClusterRestore.RestoreDataAsync(etcd, snapshot, revisionBump: 1_000_000_000);
        restored.ForEach(member => member.Start());
        await Condition.EventuallyAsync(
            () => WaitForStepAsync(exporter, etcd.Members[2]),
            step => step.Contains("since a rollback or restore", StringComparison.Ordinal),
            Condition.Deadline, "the restore is seen");
        var attempts = (await exporter.ScrapeAsync()).Attempts(restored[0], "status");
        await exporter.EventuallyAsync(s => s.Attempts(restored[0], "status") >= attempts + 2, "both members have responded since");

        await Task.WhenAll(restored.Select(member => member.KillAsync()));

        await exporter.EventuallyAsync(s => s.ClusterMetric("members_answering") == 0, "all members are down");
        (await WaitForStepAsync(exporter, restored[0])).Should().StartWith("Start member m0 ");
    }

    /// <summary>The member was removed first, so nothing proves a split brain.</summary>
    [EtcdFact]
    public async Task Member_of_another_cluster_stays_stopped_until_it_is_emptied_and_added_again()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var running = await ExporterProcess.StartAsync(etcd);
        var stray = await etcd.GetFollowerAsync();
        var other = etcd.Members.First(member => member != stray);
        await etcd.RemoveFromMemberListAsync(stray, other);
        await running.EventuallyAsync(s => s.ClusterMetric("members", ("role", "voter")) == 2, "the removal is seen");
        await ClusterRestore.RestartAloneAsync(etcd, stray);
        var foreign = await running.EventuallyAsync(s => s.State(stray) == "foreign", "the endpoint is in another cluster");
        await running.EventuallyAsync(
            s => s.Attempts(stray, "status") >= foreign.Attempts(stray, "status") + 3, "a status with the other ID has been evaluated");
        await stray.KillAsync();

        await using var restarted = await ExporterProcess.StartAsync(etcd);
        await using var onItsNode = await ExporterProcess.StartAsync(["--endpoints", stray.Endpoint, "--probe.interval", "1s"]);
        string[] steps =
        [
            await WaitForStepAsync(running, stray), await WaitForStepAsync(restarted, stray), await WaitForStepAsync(onItsNode, stray),
            await CheckAsync(etcd, stray),
        ];

        steps[0].Should().StartWith($"Keep member {stray.Name} stopped").And.Contain("another cluster ID");
        await FollowAsync(steps, etcd, stray, MustStayStopped);
        stray.IsRunning.Should().BeFalse();

        Directory.Delete(etcd.GetDataDirectory(stray), recursive: true);
        stray.ExtraArguments = ["--initial-cluster-state", "existing"];
        await etcd.WaitForEtcdctlAsync(["member", "add", stray.Name, "--peer-urls", etcd.GetNode(stray).PeerUrl], other);
        await running.EventuallyAsync(s => s.ClusterMetric("members", ("role", "voter")) == 3, "the new member is listed");
        steps = [await WaitForStepAsync(running, stray), await CheckAsync(etcd, stray)];

        steps.Should().AllSatisfy(step => step.Should().MatchRegex("only (if|with) [^.]*(emptied and added again|an empty data directory)"));
        await FollowAsync(steps, etcd, stray, "was emptied and added again", "an empty data directory");
        (await etcd.WaitForEtcdctlAsync(["get", Key], stray)).Should().Contain(Key);
    }

    /// <summary>The forced member keeps both IDs, so no exporter has a reason for doubt.</summary>
    [EtcdFact]
    public async Task Member_that_was_started_with_force_new_cluster_stays_stopped()
    {
        await using var etcd = await StartWithKeyAsync();
        await using var running = await ExporterProcess.StartAsync(etcd);
        var forced = await etcd.GetFollowerAsync();
        var others = etcd.Members.Where(member => member != forced).ToList();
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        forced.ExtraArguments = ["--force-new-cluster"];
        forced.Start();
        await etcd.WaitForEtcdctlAsync(["get", Key], forced);
        await forced.KillAsync();
        others.ForEach(member => member.Start());
        await etcd.WaitForEtcdctlAsync(["put", "later", "1"], others[0]);

        await using var restarted = await ExporterProcess.StartAsync(etcd);
        string[] steps =
            [await WaitForStepAsync(running, forced), await WaitForStepAsync(restarted, forced), await CheckAsync(etcd, forced)];
        await FollowAsync(steps, etcd, forced, MustStayStopped);

        forced.IsRunning.Should().BeFalse();
        (await etcd.WaitForEtcdctlAsync(["get", "later"], others[1])).Should().Contain("later");
    }

    [EtcdFact]
    public async Task Reload_with_discovery_does_not_adopt_the_stray_member_that_is_the_only_configured_endpoint()
    {
        await using var etcd = await StartWithKeyAsync();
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

    /// <summary>Starts the member if any of the steps says so.</summary>
    /// <param name="facts">What the reader knows about the member, in the words of the steps.</param>
    private static async Task FollowAsync(IEnumerable<string> steps, EtcdCluster etcd, EtcdMember member, params string[] facts)
    {
        var hasKey = (await etcd.WaitForEtcdctlAsync(["get", Key])).Contains(Key, StringComparison.Ordinal);
        string[] known = hasKey ? facts : [.. facts, LostKeys];
        var sentences = steps.SelectMany(step => step.Split(". ")).Where(sentence => sentence.StartsWith("Start ", StringComparison.Ordinal));
        if (sentences.Any(SaysToStart))
        {
            member.Start();
        }

        bool SaysToStart(string sentence)
        {
            var isConditionMet = known.Any(fact => sentence.Contains(fact, StringComparison.Ordinal));
            return sentence.Contains(" only ", StringComparison.Ordinal) ? isConditionMet : !isConditionMet;
        }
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

    private static async Task<JsonNode> CheckAsync(string endpoints, params string[] arguments)
    {
        var check = await ExporterProcess.RunAsync(["check", "--endpoints", endpoints, "-o", "json", .. arguments]);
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

    private static async Task<EtcdCluster> StartWithKeyAsync()
    {
        var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], Key, times: 200);
        return etcd;
    }

    private static async Task RestartMajorityEmptyAsync(EtcdCluster etcd)
    {
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        foreach (var member in etcd.Members.Take(2))
        {
            Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
            member.Start();
        }

        await Task.WhenAll(etcd.Members.Take(2).Select(member => etcd.WaitForEtcdctlAsync(["get", Key], member)));
    }
}
