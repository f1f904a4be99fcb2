using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests network partitions between members while clients can still reach every member.</summary>
public sealed class PartitionTests
{
    [RootFact("ip", "nft")]
    [Trait("Run", "each-release")]
    public async Task Partitioned_leader_is_never_reported_as_split_brain()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true, testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        bool AreAllHealthy(Scrape scrape) => etcd.Members.All(m => scrape.State(m) == "healthy");
        await exporter.EventuallyAsync(AreAllHealthy, "all members are healthy");
        var oldLeader = await etcd.WaitForLeaderAsync();
        await using var recorder = ScrapeRecorder.Start(exporter);

        await NamespaceNetwork.PartitionAsync(oldLeader.Namespace!);
        var during = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == (m == oldLeader ? "no_leader" : "healthy"))
                && s.Text.Samples("etcd_probe_cluster_leader_info")
                    .Any(l => l.Labels["leader_endpoint"] is { Length: > 0 } current && current != oldLeader.Endpoint)
                && s.ClusterMetric("writable") == 1, // The first write can succeed a tick after the new leader is known.
            "the other members follow a new leader and accept writes, and the old leader has stepped down");

        during.ClusterMetric("failure_tolerance").Should().Be(0);
        during.ClusterMetric("leaders_claimed").Should().Be(1);

        var incident = await Condition.EventuallyAsync(
            () => IncidentQueries.GetLatestAsync(exporter),
            i => i?.Cause.Endpoint == oldLeader.Endpoint
                && Regex.IsMatch(i.Sentence, @"^m[0-9] has no leader\. .*Writes through m[0-9] have failed for "),
            TimeSpan.FromSeconds(60),
            "the incident names the partitioned member and reports failed writes through it");
        incident!.Cost.Endpoints.Should().Contain(e => e.Endpoint == oldLeader.Endpoint);

        await Condition.EventuallyAsync(
            async () => ExpositionText.Parse(await PlainHttp.TryGetAsync($"http://{oldLeader.Endpoint}/metrics") ?? "")
                .Value("etcd_debugging_mvcc_watcher_total") == 0,
            Condition.Deadline,
            "the exporter has closed its watch, which would make the member read its history after a snapshot");

        await NamespaceNetwork.RestoreAsync(oldLeader.Namespace!);
        var after = await exporter.EventuallyAsync(
            s => AreAllHealthy(s) && s.Success(oldLeader, "watch") == 1
                && s.SplitBrain == "none" && s.ClusterMetric("term_spread") == 0,
            "the cluster has recovered");

        after.Violations.Should().Be(0);
        after.ClusterMetric("failure_tolerance").Should().Be(1);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        recorder.GetStates(oldLeader).Should().NotContain("watch_stalled");
    }

    /// <summary>
    /// The exporter and one follower share a site, which loses its link to the leader's. All still reach the third member.
    /// </summary>
    [RootFact("ip", "nft")]
    public async Task Member_without_a_leader_is_no_outage_while_writes_reach_a_leader_that_the_exporter_cannot()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true, arguments: ["--pre-vote=true"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var leader = await etcd.WaitForLeaderAsync();
        var follower = await etcd.GetFollowerAsync();
        var third = etcd.Members.Single(member => member != leader && member != follower);

        await NamespaceNetwork.DropAsync(leader.Namespace!, "client0", ["in"]);
        await NamespaceNetwork.DropAsync(leader.Namespace!, "peer0", ["in"], $"ip saddr {follower.Host}");
        var during = await exporter.EventuallyAsync(
            s => s.State(follower) == "no_leader" && s.State(leader) is "unresponsive" or "unreachable", "two members have failed");
        await exporter.EventuallyAsync(
            s => s.Attempts(third, "put") >= during.Attempts(third, "put") + 3 && s.Success(third, "put") == 1, "a later put succeeds");

        var status = await exporter.GetPageAsync("/api/v1/status");
        var report = await ExporterProcess.RunAsync(["report", "--url", $"http://127.0.0.1:{exporter.Port}", "-o", "json"]);
        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "-o", "json"]);
        new[] { status, report.Output, check.Output }.Should()
            .AllSatisfy(text => text.Should().Contain("has no leader").And.NotContain("are failing on all endpoints"));
    }

    /// <summary>
    /// Without pre-vote, a member that loses its peers persists a new term. If that write hangs, the member never learns of a new leader.
    /// </summary>
    [EtcdFact("strace")]
    public async Task Disk_stall_during_an_election_is_not_misclassified_as_a_partition()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--pre-vote=false"], testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "2s"]);
        var member = await etcd.GetFollowerAsync();
        var others = etcd.Members.Where(other => other != member).ToList();
        bool HasSeries(Scrape scrape, string metric, string label, string value) =>
            scrape.Text.Samples(metric).Any(s => s.Has(("etcd_endpoint", member.Endpoint), (label, value)) && s.Value == 1);
        await exporter.EventuallyAsync(s => HasSeries(s, "etcd_probe_endpoint_state", "state", "healthy"), "the member is healthy");

        await Task.WhenAll(others.Select(other => other.KillAsync()));
        await exporter.EventuallyAsync(s => HasSeries(s, "etcd_probe_endpoint_state", "state", "no_leader"), "the member has no leader");
        var (elections, sinceLastElection) = (0, new Stopwatch());
        await using (await member.DelayWalFsyncAsync(TimeSpan.FromMinutes(5)))
        {
            sinceLastElection.Start();
            await Condition.EventuallyAsync(
                () => Task.FromResult(HasStoppedCampaigning()), hasStopped => hasStopped, TimeSpan.FromSeconds(60),
                "the member stops campaigning");
            others.ForEach(other => other.Start());

            var during = await exporter.EventuallyAsync(
                s => HasSeries(s, "etcd_probe_endpoint_cause_info", "cause", "disk_hangs"), "the cause is disk_hangs");
            HasSeries(during, "etcd_probe_endpoint_state", "state", "write_stalled").Should().BeTrue();
            during.Text.Samples("etcd_probe_member_has_leader").Single(s => s.Has(("etcd_endpoint", member.Endpoint))).Value.Should().Be(0);
            var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "2s"]);
            check.Output.Should().Contain($"{member.Name} cannot write its WAL to disk");
        }

        await exporter.EventuallyAsync(s => HasSeries(s, "etcd_probe_endpoint_state", "state", "healthy"), "the member has recovered");

        // The member becomes a candidate every one or two seconds, until persisting a term hangs.
        bool HasStoppedCampaigning()
        {
            if (Regex.Count(member.Log, "became candidate") is var current && current != elections)
            {
                (elections, sinceLastElection) = (current, Stopwatch.StartNew());
            }

            return sinceLastElection.Elapsed > TimeSpan.FromSeconds(4);
        }
    }
}
