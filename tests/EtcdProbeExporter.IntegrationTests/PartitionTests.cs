using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests network partitions between members while clients can still reach every member.</summary>
[Trait("Category", "faults")]
public sealed class PartitionTests
{
    [RootFact("ip")]
    public async Task An_old_leader_cut_from_its_peers_is_never_called_a_split()
    {
        await using var etcd = await NamespacedCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", string.Join(',', etcd.Endpoints), "--probe.interval", "1s", "--probe.timeout", "3s"]);
        string State(Scrape scrape, string endpoint) =>
            scrape.Text.Samples("etcd_probe_endpoint_state")
                .Single(s => s.Has(("etcd_endpoint", endpoint)) && s.Value == 1).Labels["state"];
        bool Healthy(Scrape scrape) => etcd.Endpoints.All(e => State(scrape, e) == "healthy");
        await exporter.EventuallyAsync(Healthy, "all members are healthy");
        var old = await etcd.LeaderAsync();
        await using var witnessed = Witnessed.Start(exporter);

        await etcd.CutAsync(old);
        var during = await exporter.EventuallyAsync(
            s => etcd.Endpoints.All(e => State(s, e) == (e == etcd.Endpoints[old] ? "no_leader" : "healthy"))
                && s.Text.Samples("etcd_probe_cluster_leader_info")
                    .Any(l => l.Labels["leader_endpoint"] is { Length: > 0 } now && now != etcd.Endpoints[old]),
            "the other members follow a new leader, and the old leader has stepped down",
            40);

        during.Cluster("writable").Should().Be(1);
        during.Cluster("failure_tolerance").Should().Be(0);
        during.Cluster("leaders_claimed").Should().Be(1);

        var story = await Condition.EventuallyAsync(
            () => Story.NewestAsync(exporter),
            i => i?.Cause.Endpoint == etcd.Endpoints[old]
                && Regex.IsMatch(i.Sentence, @"^m[0-9] has no leader\. .*Writes through m[0-9] have failed for "),
            TimeSpan.FromSeconds(30),
            "the incident names the partitioned member and reports failed writes through it");
        story!.Cost.Endpoints.Should().Contain(e => e.Endpoint == etcd.Endpoints[old]);

        await etcd.HealAsync(old);
        var after = await exporter.EventuallyAsync(
            s => Healthy(s) && s.Verdict == "none" && s.Cluster("term_spread") == 0, "the cluster has recovered", 60);

        after.Violations.Should().Be(0);
        after.Cluster("failure_tolerance").Should().Be(1);
        witnessed.Verdicts.Should().BeSubsetOf(["none", "stale_leader"]);
    }

    /// <summary>
    /// Without pre-vote, a member that loses its peers persists a new term. If that write hangs, the member never learns of a new leader.
    /// </summary>
    [EtcdFact("strace")]
    public async Task A_member_whose_disk_hangs_in_an_election_is_not_called_cut_off()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--pre-vote=false"]);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "2s"]);
        var member = await etcd.FollowerAsync();
        var others = etcd.Members.Where(other => other != member).ToList();
        bool Has(Scrape scrape, string metric, string label, string value) =>
            scrape.Text.Samples(metric).Any(s => s.Has(("etcd_endpoint", member.Endpoint), (label, value)) && s.Value == 1);
        await exporter.EventuallyAsync(s => Has(s, "etcd_probe_endpoint_state", "state", "healthy"), "the member is healthy");

        await Task.WhenAll(others.Select(other => other.KillAsync()));
        await exporter.EventuallyAsync(s => Has(s, "etcd_probe_endpoint_state", "state", "no_leader"), "the member has no leader");
        var (elections, since) = (0, new Stopwatch());
        await using (await member.DelayLogSyncAsync(TimeSpan.FromMinutes(5)))
        {
            since.Start();
            await Condition.EventuallyAsync(
                () => Task.FromResult(StandsStill()), stands => stands, TimeSpan.FromSeconds(30), "the member stops campaigning");
            others.ForEach(other => other.Start());

            var during = await exporter.EventuallyAsync(
                s => Has(s, "etcd_probe_endpoint_cause_info", "cause", "disk_hangs"), "the cause is disk_hangs", 40);
            Has(during, "etcd_probe_endpoint_state", "state", "write_stalled").Should().BeTrue();
            during.Text.Samples("etcd_probe_member_has_leader").Single(s => s.Has(("etcd_endpoint", member.Endpoint))).Value.Should().Be(0);
            var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "2s"]);
            check.Output.Should().Contain($"{member.Name} cannot write its WAL to disk");
        }

        await exporter.EventuallyAsync(s => Has(s, "etcd_probe_endpoint_state", "state", "healthy"), "the member has recovered", 60);

        // The member becomes a candidate every one or two seconds, until persisting a term hangs.
        bool StandsStill()
        {
            if (Regex.Count(member.Log, "became candidate") is var now && now != elections)
            {
                (elections, since) = (now, Stopwatch.StartNew());
            }

            return since.Elapsed > TimeSpan.FromSeconds(4);
        }
    }
}
