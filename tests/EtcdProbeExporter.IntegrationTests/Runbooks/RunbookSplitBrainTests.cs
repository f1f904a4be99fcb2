using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Follows the runbooks to the repair, and checks what a running exporter says after each action.</summary>
public sealed class RunbookSplitBrainTests
{
    private const string LeaveStopped = "Keep the data of member m3";

    private static readonly NodeLayout[] ThreeNodes = [NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian];

    [NodeFact("curl")]
    [Trait("Run", "each-release")]
    public async Task Member_that_became_its_own_cluster_is_named_stays_stopped_and_is_replaced()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var (first, second, stray) = (cluster.Nodes[0], cluster.Nodes[1], cluster.Nodes[2]);
        await cluster.EtcdctlAsync(first, "put known before");
        var exporter = await NodeExporter.StartAsync(first, cluster.Nodes);

        await stray.StopEtcdAsync();
        await stray.RunAsync($"rm -r {stray.Layout.DataDirectory}");
        await stray.ConfigureAsync(("initial-cluster", $"{stray.Name}={stray.PeerUrl}"), ("initial-cluster-token", "another"));
        await stray.StartEtcdAsync();

        var split = await exporter.WaitForStepAsync($"Check whether {stray.Endpoint} was reassigned");
        ((string?)split["headline"]).Should().StartWith("m3 ").And.Contain("split brain");
        await Condition.EventuallyAsync(
            exporter.ScrapeAsync,
            scrape => scrape.Value("etcd_probe_cluster_split_brain", ("state", "confirmed")) == 1
                && scrape.Samples("etcd_probe_cluster_diagnosis_rank").Any(sample => sample.Labels["diagnosis"].Contains("m3")),
            Condition.Deadline,
            "the page fires, and carries the diagnosis that names the member");
        var section = await exporter.FollowStepAsync("was reassigned");
        var diagnosis = await section.PasteAsync(first, section.Blocks).SucceedsAsync();
        diagnosis.Should().MatchRegex(@"default: m3 .*split brain").And.Contain("runbook EtcdSplitBrain").And.NotContain("not probed");

        await cluster.PasteAsync(stray, ReadRow("Platforms", "| systemd, kubeadm | `etcd_stop`")[0]).SucceedsAsync();
        await exporter.WaitForStepAsync(LeaveStopped);
        await AssertStaysStoppedAsync(exporter, stray);

        await second.StopEtcdAsync();
        await exporter.WaitForStepAsync("Read the last log lines of member m2");
        await second.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(first, second);

        var copy = await exporter.FollowStepAsync($"^{LeaveStopped}");
        (await copy.PasteAsync(stray, copy.Blocks).SucceedsAsync()).Should().Contain("OK: saved");
        var mitigation = await copy.FollowAsync("mitigation");
        var replacement = await mitigation.FollowAsync("replace-a-member");
        replacement.Blocks[0].Should().Contain("MEMBER=MEMBER_NAME", "only the reader decides which history to keep");
        await replacement.ReplaceMemberAsync(stray);
        await cluster.PasteAsync(stray, TestWrite).SucceedsAsync();
        ((int?)(await exporter.WaitUntilHealthyAsync())["voters"]).Should().Be(3);
        (await cluster.EtcdctlAsync(stray, "get known")).Should().Be("known\nbefore\n");
    }

    [NodeFact("curl")]
    public async Task Survivor_that_is_restored_alone_is_accepted_once_the_lost_members_are_removed_from_the_endpoints()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var survivor = cluster.Nodes[0];
        await cluster.EtcdctlAsync(survivor, "put known before");
        var exporter = await NodeExporter.StartAsync(survivor, cluster.Nodes);
        await Task.WhenAll(cluster.Nodes.Skip(1).Select(node => node.StopEtcdAsync()));

        string[] variables = [RestoreVariables, $"INITIAL_CLUSTER=m1={survivor.PeerUrl}", "SNAPSHOT=$(ls /var/tmp/*.copy)"];
        await cluster.PasteAsync(survivor, [PrepareRestore, StopForRestore, CopyDatabase, .. variables, Restore]).SucceedsAsync();

        var status = await exporter.WaitForStepAsync("Check whether member m1 was restored on purpose");
        ((string?)status["first_step"]!["text"]).Should().Contain("remove the lost members from the exporter's endpoints");
        (await cluster.EtcdctlAsync(survivor, "get --prefix /etcd-probe/ -w fields | grep ModRevision | sort -u")).Should()
            .NotMatchRegex(@"\d{10}", "the exporter writes nothing to the restored member, whose revision was bumped");

        await exporter.ReloadAsync(survivor);
        await exporter.WaitUntilHealthyAsync();
        (await cluster.EtcdctlAsync(survivor, "get known")).Should().Be("known\nbefore\n");
    }

    /// <summary>Checks the state and the steps until ten more puts to the member have failed.</summary>
    private static async Task AssertStaysStoppedAsync(NodeExporter exporter, SimulatedNode member)
    {
        var since = (string?)FindEndpoint(await exporter.GetStatusAsync())["state_since"];
        var target = await CountFailedPutsAsync() + 10;
        await Condition.EventuallyAsync(
            async () =>
            {
                var status = await exporter.GetStatusAsync();
                var endpoint = FindEndpoint(status);
                ((string?)endpoint["state"], (string?)endpoint["state_since"]).Should().Be(("unreachable", since));
                status["findings"]!.AsArray().Select(finding => (string?)finding!["do_now"]).Should()
                    .NotContain(step => step!.StartsWith("Read the last log lines of member m3", StringComparison.Ordinal));
                return await CountFailedPutsAsync() >= target;
            },
            Condition.Deadline,
            "ten more puts have failed");

        JsonNode FindEndpoint(JsonNode status) => status["endpoints"]!.AsArray().Single(e => (string?)e!["endpoint"] == member.Endpoint)!;

        async Task<double> CountFailedPutsAsync() => (await exporter.ScrapeAsync()).Samples("etcd_probe_failures_total")
            .Where(sample => sample.Has(("etcd_endpoint", member.Endpoint), ("operation", "put"))).Sum(sample => sample.Value);
    }
}
