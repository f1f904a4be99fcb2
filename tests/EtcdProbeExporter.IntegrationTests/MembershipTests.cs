using System.Text.RegularExpressions;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests membership changes, learners, and endpoints that do not match the member list.</summary>
public sealed class MembershipTests
{
    [EtcdFact]
    public async Task A_learner_joins_is_promoted_and_leaves_without_a_false_word()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{etcd.Endpoints.Replace(",", ", ", StringComparison.Ordinal)}], discover: true, probe: {{ "
                + "interval: 1s, timeout: 3s } }]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await using var witnessed = Witnessed.Start(exporter);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

        await using var joining = await etcd.AddLearnerAsync();
        var learning = await exporter.EventuallyAsync(s =>
                s.Cluster("members", ("role", "learner")) == 1
                && s.Text.Value("etcd_probe_member_is_learner", ("etcd_endpoint", joining.Endpoint)) == 1, "the learner is discovered", 40);

        (learning.Cluster("members", ("role", "voter")), learning.Cluster("quorum_size"), learning.Cluster("failure_tolerance")).Should()
            .Be((3, 2, 1));
        var state = await exporter.EventuallyAsync(
            s => s.State(joining) == "learner" && s.Success(joining, "get_local") == 1 && s.Success(joining, "status") == 1,
            "the learner serves serializable reads and status");
        state.Text.Value("etcd_probe_member_raft_applied_index", ("etcd_endpoint", joining.Endpoint)).Should().BeGreaterThan(0);

        await Condition.EventuallyAsync(
            () => SucceedsAsync(etcd, "member", "promote", joining.MemberId!), TimeSpan.FromSeconds(30), "the learner is promoted");
        await exporter.EventuallyAsync(s =>
                s.Cluster("members", ("role", "voter")) == 4 && s.State(joining) == "healthy" && s.Cluster("quorum_size") == 3
                && s.Cluster("failure_tolerance") == 1, "the learner is a voting member", 40);

        // Other tests may load the machine enough to make a member slow.
        (await Story.AllAsync(exporter)).Where(s => s.Cause.State != "slow").Should().BeEmpty("there was no fault");
        await etcd.EtcdctlAsync(["member", "remove", joining.MemberId!]);
        var after = await exporter.EventuallyAsync(s =>
                !s.Series.Any(x => x.Contains(joining.Endpoint, StringComparison.Ordinal))
                && s.Cluster("members", ("role", "voter")) == 3, "the series of the removed member are gone", 40);

        (after.Violations, after.ClusterFailures("put")).Should().Be((0, 0));
        after.Cluster("failure_tolerance").Should().Be(1);
        witnessed.Verdicts.Should().Equal("none");
        (await Story.AllAsync(exporter)).Where(s => s.Cause.Endpoint != joining.Endpoint && s.Cause.State != "slow").Should()
            .BeEmpty("the only fault is that the removed member shuts down");
    }

    /// <summary>One of three members is killed and then replaced.</summary>
    [EtcdFact]
    public async Task A_member_that_is_lost_and_replaced_by_an_empty_one_is_one_incident()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var witnessed = Witnessed.Start(exporter);
        await exporter.EventuallyAsync(s => s.Cluster("failure_tolerance") == 1, "all members are healthy");
        var lost = await etcd.FollowerAsync();

        await lost.KillAsync();
        await exporter.EventuallyAsync(
            s => s.State(lost) == "unreachable" && s.Cluster("failure_tolerance") == 0, "the failure tolerance is 0");
        var story = await Story.EventuallyAsync(exporter, lost, "unreachable", "is down");
        var replacement = await etcd.ReplaceAsync(lost);
        var after = await exporter.EventuallyAsync(
            s => s.State(replacement) == "healthy" && s.Cluster("failure_tolerance") == 1
                && s.Text.Value("etcd_probe_member_info", ("etcd_endpoint", lost.Endpoint), ("member_id", replacement.MemberId!)) == 1,
            "the new member counts toward quorum",
            40);
        var over = await Story.OverAsync(exporter);

        (after.Violations, after.ClusterFailures("put")).Should().Be((0, 0), "a lagging new member is not a consistency violation");
        witnessed.Verdicts.Should().Equal("none");
        over.Id.Should().Be(story.Id);
        over.Cause.Endpoint.Should().Be(lost.Endpoint);
        over.Cost.NotWritableSeconds.Should().Be(0);
        over.EndedBy.Should().MatchRegex( // The member list may not have been refreshed since the new member published its name.
            $"^{Regex.Escape(lost.Endpoint)}( \\({lost.Name}\\))? is healthy again after ");
        var timeline = over.Timeline.Where(e => e.Kind is EventKind.Membership || e.Endpoint == lost.Endpoint).Select(e => e.Text)
            .ToList();
        timeline.Should().HaveCount(4);
        timeline[0].Should().StartWith($"{lost.Endpoint} ({lost.Name}) is down");
        timeline.Should().Contain(over.EndedBy, "the member may be healthy long before the member list is refreshed");
        timeline.Where(t => t.StartsWith("member ", StringComparison.Ordinal)).Should().SatisfyRespectively(
            removed => removed.Should().Be($"member {lost.Name} was removed"),
            added => added.Should().MatchRegex( // A member has no name until it starts.
                $"^member ({replacement.MemberId}|{lost.Name}) was added as a voting member$"));
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task An_endpoint_of_another_cluster_is_found_out()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var other = await EtcdCluster.StartAsync(members: 1);
        var stranger = other.Members[0];
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{etcd.Endpoints},{stranger.Endpoint}", "--probe.interval", "1s", "--probe.timeout", "3s"]);

        var scrape = await exporter.EventuallyAsync(
            s => s.Verdict == "confirmed" && s.State(stranger) == "foreign", "two cluster IDs are reported as split brain", 40);

        scrape.Cluster("cluster_ids").Should().Be(2);
        scrape.Cluster("member_mismatch", ("kind", "foreign_cluster")).Should().Be(1);
        (scrape.Cluster("failure_tolerance"), scrape.Cluster("leaders_claimed")).Should().Be((1, 1), "the foreign member is ignored");
        scrape.Violations.Should().Be(0, "revisions of different clusters are not compared");
        etcd.Members.Should().OnlyContain(m => scrape.State(m) == "healthy");
    }

    [EtcdFact]
    public async Task One_member_through_two_addresses_is_one_member()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var twice = etcd.Members[0].Endpoint.Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{etcd.Endpoints},{twice}", "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await using var witnessed = Witnessed.Start(exporter);

        var scrape = await exporter.EventuallyAsync(s =>
                s.Cluster("member_mismatch", ("kind", "duplicate_member")) == 1
                && etcd.Members.All(m => s.Attempts(m, "put") >= 5), "the duplicate is counted");

        (
            scrape.Cluster("leaders_claimed"),
            scrape.Cluster("cluster_ids"),
            scrape.Cluster("failure_tolerance"),
            scrape.Cluster("members_healthy")).Should().Be((1, 1, 1, 3));
        scrape.Violations.Should().Be(0);
        witnessed.Verdicts.Should().Equal("none");
    }

    private static async Task<bool> SucceedsAsync(EtcdCluster etcd, params string[] arguments)
    {
        try
        {
            await etcd.EtcdctlAsync(arguments);
            return true;
        }
        catch (InvalidOperationException)
        {
            return false; // The learner is not in sync with the leader yet.
        }
    }
}
