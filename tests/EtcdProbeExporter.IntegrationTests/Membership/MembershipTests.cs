using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests a change of the membership while the exporter is running.</summary>
public sealed class MembershipTests
{
    /// <summary>One of three members is killed and then replaced.</summary>
    [EtcdFact]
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
}
