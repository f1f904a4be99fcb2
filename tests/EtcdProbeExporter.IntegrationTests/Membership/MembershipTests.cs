using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests membership changes, learners, and endpoints that do not match the member list.</summary>
public sealed class MembershipTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Adding_promoting_and_removing_a_learner_causes_no_false_reports()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{etcd.Endpoints.Replace(",", ", ", StringComparison.Ordinal)}], discover: true, probe: {{ "
                + "interval: 1s, timeout: 3s } }]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await using var recorder = ScrapeRecorder.Start(exporter);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

        await using var joining = await etcd.AddLearnerAsync();
        var withLearner = await exporter.EventuallyAsync(s =>
                s.ClusterMetric("members", ("role", "learner")) == 1
                && s.Text.Value("etcd_probe_member_is_learner", ("etcd_endpoint", joining.Endpoint)) == 1, "the learner is discovered");

        (withLearner.ClusterMetric("members", ("role", "voter")), withLearner.ClusterMetric("quorum_size"),
            withLearner.ClusterMetric("failure_tolerance")).Should()
            .Be((3, 2, 1));
        var state = await exporter.EventuallyAsync(
            s => s.State(joining) == "learner" && s.Success(joining, "get_local") == 1 && s.Success(joining, "status") == 1,
            "the learner serves serializable reads and status");
        state.Text.Value("etcd_probe_member_raft_applied_index", ("etcd_endpoint", joining.Endpoint)).Should().BeGreaterThan(0);

        await etcd.WaitForEtcdctlAsync(["member", "promote", joining.MemberId!]);
        await exporter.EventuallyAsync(s =>
                s.ClusterMetric("members", ("role", "voter")) == 4 && s.State(joining) == "healthy" && s.ClusterMetric("quorum_size") == 3
                && s.ClusterMetric("failure_tolerance") == 1, "the learner is a voting member");

        // Other tests may load the machine enough to make a member slow.
        (await IncidentQueries.GetAllAsync(exporter)).Where(s => s.Cause.State != "slow").Should().BeEmpty("there was no fault");
        await etcd.EtcdctlAsync(["member", "remove", joining.MemberId!]);
        var after = await exporter.EventuallyAsync(s =>
                !s.HasSeries(joining)
                && s.ClusterMetric("members", ("role", "voter")) == 3, "the series of the removed member are gone");

        (after.Violations, after.ClusterFailures("put")).Should().Be((0, 0));
        after.ClusterMetric("failure_tolerance").Should().Be(1);
        recorder.SplitBrainStates.Should().Equal("none");
        (await IncidentQueries.GetAllAsync(exporter)).Where(s => s.Cause.Endpoint != joining.Endpoint && s.Cause.State != "slow").Should()
            .BeEmpty("the only fault is that the removed member shuts down");
    }

    /// <summary>One of three members is killed and then replaced.</summary>
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Replacing_a_killed_member_is_a_single_incident()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await using var recorder = ScrapeRecorder.Start(exporter);
        await exporter.EventuallyAsync(s => s.ClusterMetric("failure_tolerance") == 1, "all members are healthy");
        var lost = await etcd.GetFollowerAsync();

        await lost.KillAsync();
        await exporter.EventuallyAsync(
            s => s.State(lost) == "unreachable" && s.ClusterMetric("failure_tolerance") == 0, "the failure tolerance is 0");
        var incident = await IncidentQueries.WaitForCauseAsync(exporter, lost, "unreachable", "is down");
        var replacement = await etcd.ReplaceAsync(lost);
        var after = await exporter.EventuallyAsync(
            s => s.State(replacement) == "healthy" && s.ClusterMetric("failure_tolerance") == 1
                && s.Text.Value("etcd_probe_member_info", ("etcd_endpoint", lost.Endpoint), ("member_id", replacement.MemberId!)) == 1,
            "the new member counts toward quorum");

        // Any slowness of a busy machine during the recovery period would join the incident, so the test does not wait for it to close.
        var recovered = await IncidentQueries.WaitUntilRecoveredAsync(exporter);

        (after.Violations, after.ClusterFailures("put")).Should().Be((0, 0), "a lagging new member is not a consistency violation");
        recorder.SplitBrainStates.Should().Equal("none");
        recovered.Id.Should().Be(incident.Id);
        recovered.Cause.Endpoint.Should().Be(lost.Endpoint);
        recovered.Cost.NotWritableSeconds.Should().Be(0);
        var timeline = recovered.Timeline.Where(e => e.Kind is EventKind.Membership || e.Endpoint == lost.Endpoint)
            .Where(e => (e.Before, e.After) is not (("healthy", "slow") or ("slow", "healthy"))) // A busy machine causes these.
            .Select(e => e.Text)
            .ToList();
        timeline.Should().HaveCount(4);
        timeline[0].Should().MatchRegex( // If the kill interrupts a request, the state can change before any connection is refused.
            $"^{Regex.Escape(lost.Endpoint)} \\({lost.Name}\\) is (down|unreachable)");
        recovered.Timeline.Should().Contain(e => e.Endpoint == lost.Endpoint && e.After == "healthy");
        timeline.Where(t => t.StartsWith("member ", StringComparison.Ordinal)).Should().SatisfyRespectively(
            removed => removed.Should().Be($"member {lost.Name} was removed"),
            added => added.Should().MatchRegex( // A member has no name until it starts.
                $"^member ({replacement.MemberId}|{lost.Name}) was added as a voting member$"));
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Endpoint_of_another_cluster_is_foreign_and_confirms_split_brain()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var other = await EtcdCluster.StartAsync(members: 1);
        var foreign = other.Members[0];
        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", $"{etcd.Endpoints},{foreign.Endpoint}",
                "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
            ]);

        var scrape = await exporter.EventuallyAsync(
            s => s.SplitBrain == "confirmed" && s.State(foreign) == "foreign" && etcd.Members.All(m => s.State(m) == "healthy")
                && s.ClusterMetric("failure_tolerance") == 1 && s.ClusterMetric("leaders_claimed") == 1,
            "two cluster IDs are reported as split brain, and the foreign member counts neither as a voter nor as a leader");

        scrape.ClusterMetric("cluster_ids").Should().Be(2);
        scrape.ClusterMetric("member_mismatch", ("kind", "foreign_cluster")).Should().Be(1);
        scrape.Violations.Should().Be(0, "revisions of different clusters are not compared");
    }

    [EtcdFact]
    public async Task Member_probed_through_two_addresses_is_counted_once()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var duplicateEndpoint = etcd.Members[0].Endpoint.Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{etcd.Endpoints},{duplicateEndpoint}", "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await using var recorder = ScrapeRecorder.Start(exporter);

        var scrape = await exporter.EventuallyAsync(s =>
                s.ClusterMetric("member_mismatch", ("kind", "duplicate_member")) == 1
                && etcd.Members.All(m => s.Attempts(m, "put") >= 5) && s.ClusterMetric("members_healthy") >= 3,
            "the duplicate is counted, and no member is slow");

        (
            scrape.ClusterMetric("leaders_claimed"),
            scrape.ClusterMetric("cluster_ids"),
            scrape.ClusterMetric("failure_tolerance"),
            scrape.ClusterMetric("members_healthy")).Should().Be((1, 1, 1, 3));
        scrape.Violations.Should().Be(0);
        recorder.SplitBrainStates.Should().Equal("none");
    }
}
