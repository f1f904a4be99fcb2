using System.Text.RegularExpressions;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.StatusPage;

public sealed class StatusPageTests
{
    [Fact]
    public void Page_shows_leader_endpoint_states_findings_and_runbook_links()
    {
        var baseState = TestClusters.HungLeader();
        var state = TestClusters.CreateReport(baseState with
        {
            Endpoints = [.. baseState.Endpoints.Select(e => e with { Since = TestClusters.Now.AddSeconds(-533) })],
        });
        var page = System.Net.WebUtility.HtmlDecode(RenderPage(state));

        page.Should().Contain("<title>PROBLEM").And.Contain("write_stalled").And.Contain("since 02:51:07");
        page.Should().ContainAll(state.Diagnosis.Findings.Select(f => f.Summary)).And.Contain(state.Diagnosis.Findings[0].Evidence);
        GetValues(page, "facts").Should().Equal(
            "Writable: Yes", "Leader: m2", "Term: 12083", "Failure tolerance: 0 (3 voting members)",
            "Split brain: No (stale leader only)");
        page.Should().ContainAll(state.Diagnosis.Findings.Select(f => $"href=\"runbooks/{f.Runbook}?cluster=prod"));
        page.Should().Contain("?cluster=prod&endpoint=m1%3A2379\"").And.Contain("writes stalled</span>");
    }

    [Fact]
    public void Page_leads_with_facts_then_the_first_step_one_endpoint_table_and_the_incident()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestClusters.HungLeader(), 20);

        var page = RenderPage(recorder.LatestReport!);

        new[] { "<dl class=\"facts\"", "First step:", "<table class=\"endpoints\"", "<h3>Findings", "<details class=\"incident\"" }
            .Select(text => page.IndexOf(text, StringComparison.Ordinal)).Should().BeInAscendingOrder().And.OnlyContain(at => at > 0);
        page.Should().Contain("<table class=\"endpoints\"", Exactly.Once()).And.Contain(recorder.LatestIncident.Sentence, Exactly.Once());
        page.Should().Contain("<strong>m1</strong> <span class=\"role\">claims leadership<")
            .And.Contain("<strong>m2</strong> <span class=\"role\">leader<");
    }

    [Fact]
    public void Previous_leader_is_named_even_if_its_claim_predates_the_member_list()
    {
        var state = TestClusters.Healthy() with { PreviousLeader = new LeaderClaim(3, "", "", 1) };

        GetValues(RenderPage(TestClusters.CreateReport(state)), "facts").Should().Contain("Leader: m1 (previously m3)");
    }

    [Theory]
    [InlineData(false, "Leader: m1")]
    [InlineData(true, "Leader: m1 (since 2026-02-27 22:00, previously m3)")]
    public void Leader_has_a_time_only_if_the_exporter_saw_it_take_over(bool hasChanged, string expected)
    {
        var previous = hasChanged ? new LeaderClaim(3, "m3", "m3:2379", 1) : null;
        var state = TestClusters.Healthy() with { LeaderSince = TestClusters.Now.AddHours(-29), PreviousLeader = previous };

        GetValues(RenderPage(TestClusters.CreateReport(state)), "facts").Should().Contain(expected);
    }

    [Fact]
    public void Facts_show_a_lost_quorum()
    {
        var page = RenderPage(TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2)));

        GetValues(page, "facts").Should().Contain(["Writable: No", "Leader: None", "Failure tolerance: Quorum lost (3 voting members)"]);
        GetValues(page, "values evidence").Should().Equal("Last error: no leader");
        page.Should().Contain("<dt>Last error</dt> <dd class=\"\">Connect: Connection refused</dd>");
    }

    [Fact]
    public void Stalled_member_shows_its_evidence_as_labeled_values()
    {
        var behind = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 2) with { RaftIndex = 4, RaftAppliedIndex = 4 });
        var state = TestClusters.CreateState(
            [behind, .. TestClusters.HungLeader().Probes.Endpoints.Skip(1)],
            stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Wal));

        var page = RenderPage(TestClusters.CreateReport(state));

        GetValues(page, "values evidence").Should().Equal("Stall location: WAL", "Entries behind: 6");
        GetValues(page, "values member").Should().Contain(["ID: 1", "Version: 3.5.16", "Raft index: 4", "Applied: 4"]);
    }

    [Fact]
    public void Untrusted_text_is_html_encoded()
    {
        const string Malicious = "<script>alert('x')</script>\"'&";
        var endpoint = TestClusters.CreateEndpoint(
            1, TestMembers.Status(1, 1) with { Version = Malicious, Errors = [Malicious] }, 1,
            (ProbeOperation.Put, FailureReason.Other, Malicious)) with
        {
            Members = [new ClusterMember(1, Malicious, ["http://m1:2379"], false)],
        };

        var page = RenderPage(TestClusters.CreateReport(TestClusters.CreateState([endpoint])), configuration: Malicious);

        page.Should().NotContain("<script>alert").And.Contain("&lt;script&gt;alert");
        page.Split("<script>").Should().HaveCount(2, "the page contains only its own script");
    }

    [Fact]
    public void Page_has_no_external_assets_and_refreshes_without_javascript()
    {
        var page = RenderPage(TestClusters.CreateReport(TestClusters.Healthy()));

        page.Should().NotContain("src=").And.NotContain("<link").And.NotContain(" style=").And.NotContain(" onclick=");
        page.Should().Contain("<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>");
        StatusPageRenderer.ContentSecurityPolicy.Should().NotContain("unsafe").And.Contain("default-src 'none'");
    }

    [Fact]
    public void Latency_strip_has_a_bar_per_recent_probe_and_counts_failures()
    {
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1);
        ProbeResult[] recent =
        [
            TestClusters.CreateResult(TestClusters.Now, TimeSpan.FromMilliseconds(2), null, ""),
            TestClusters.CreateResult(TestClusters.Now, TimeSpan.FromMilliseconds(120), null, ""),
            TestClusters.CreateResult(TestClusters.Now, TimeSpan.FromSeconds(5), FailureReason.Timeout, "no response"),
        ];
        var page = RenderPage(TestClusters.CreateReport(TestClusters.CreateState([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { RecentResults = [.. recent] })],
        }])));

        page.Should()
            .Contain("aria-label=\"last 3 put probes, 1 failed\"").And.Contain("<title>03:00:00 put timeout after 5.00 s</title>");
        new[] { "ok", "slow", "failed" }.Should().OnlyContain(c => page.Contains($"<rect class=\"{c}\"", StringComparison.Ordinal));
    }

    /// <summary>The fleet has 50 clusters: 49 healthy ones with five members each, and one that is unhealthy.</summary>
    [Fact]
    public void Overview_shows_unhealthy_clusters_first_and_collapses_healthy_ones()
    {
        var recent = Enumerable.Range(0, 60)
            .Select(_ => TestClusters.CreateResult(TestClusters.Now, TimeSpan.FromMilliseconds(2), null, "")).ToList();
        var healthy = TestClusters.CreateState(
            [.. Enumerable.Range(1, 5).Select(i => WithRecentProbes(TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 1), 5)))]);
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestClusters.HungLeader(), 20);
        var states = Enumerable.Range(1, 50).Select(
            i => WithName(i == 30 ? TestClusters.HungLeader() : healthy, $"c{i}", i == 30 ? recorder : null));

        var page = new StatusPageRenderer("1.0.0", "/metrics").Render([.. states], null, "")!;

        System.Text.Encoding.UTF8.GetByteCount(page).Should().BeLessThan(300_000);
        page.Should().Contain("<title>PROBLEM: c30 - ").And.Contain("49 of 50 clusters");
        page.IndexOf($"m1 {StalledDiskCauses.DiskStalled.PresentTense}", StringComparison.Ordinal).Should()
            .BeInRange(0, page.IndexOf("Healthy: 49", StringComparison.Ordinal)).And
            .BeLessThan(page.IndexOf("<svg", StringComparison.Ordinal));
        page.Split("<table class=\"endpoints\"").Should().HaveCount(2, "only the unhealthy cluster is shown in full");
        page.Should().Contain("href=\"?cluster=c7\"");

        EndpointSnapshot WithRecentProbes(EndpointSnapshot endpoint) =>
            endpoint with { Operations = [.. endpoint.Operations.Select(o => o with { RecentResults = [.. recent] })] };

        static ClusterReport WithName(ClusterState baseState, string name, TestIncidentRecorder? recorder)
        {
            var report = TestClusters.CreateReport(baseState with { Probes = baseState.Probes with { Name = name } });
            return report with { Incidents = recorder?.History.Incidents ?? [] };
        }
    }

    [Fact]
    public void Overview_lists_an_unwritable_cluster_before_one_whose_writability_is_unknown()
    {
        var state = TestClusters.HungLeader();
        var unknown = TestClusters.CreateReport(state with { Probes = state.Probes with { Name = "a", IsWritable = null } });
        var unwritable = TestClusters.CreateReport(state with { Probes = state.Probes with { Name = "b", IsWritable = false } });
        var healthy = Enumerable.Repeat(TestClusters.CreateReport(TestClusters.Healthy()), 10);

        var page = new StatusPageRenderer("1.0.0", "/metrics").Render([unknown, unwritable, .. healthy], null, "")!;

        unknown.Diagnosis.Findings[0].Level.Should().Be(unwritable.Diagnosis.Findings[0].Level, "the severity is compared first");
        page.IndexOf(">b</a></th>", StringComparison.Ordinal).Should().BeInRange(0, page.IndexOf(">a</a></th>", StringComparison.Ordinal));
    }

    [Fact]
    public void Findings_list_client_impact_before_its_cause_and_are_not_collapsed()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 10);
        var state = TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2));

        var page = RenderPage(state with { Incidents = recorder.History.Incidents });

        var list = page[page.IndexOf("<ul class=\"findings", StringComparison.Ordinal)..page.IndexOf("</ul>", StringComparison.Ordinal)];
        list.Should().Contain($"<summary>{GetSummary(ProcessCauses.Down)}", "only the evidence is collapsed");
        new[] { ClusterCauses.WritesFailing, ClusterCauses.QuorumLost, ProcessCauses.Down }.Select(GetSummary)
            .Select(text => list.IndexOf(text, StringComparison.Ordinal)).Should().BeInAscendingOrder().And.OnlyContain(at => at > 0);
        page.Should().Contain("<div class=\"drawing\"");

        string GetSummary(Cause cause) => state.Diagnosis.Findings.First(finding => finding.Cause == cause).Summary;
    }

    [Fact]
    public void First_step_links_to_the_section_of_its_procedure() =>
        RenderPage(TestClusters.CreateReport(TestClusters.HungLeader())).Split("First step:")[1].Split("</div>")[0].Should()
            .Contain("<a href=\"runbooks/Platforms?cluster=prod&amp;endpoint=m1%3A2379#move-the-clients\">");

    [Fact]
    public void First_step_for_an_unresponsive_member_links_to_the_startup_runbook()
    {
        var endpoints = TestClusters.Healthy().Probes.Endpoints;
        var state = TestClusters.CreateState(endpoints, stateOverrides: (2, EndpointState.Unresponsive, null));

        RenderPage(TestClusters.CreateReport(state)).Should().Contain("<a href=\"runbooks/MemberWillNotStart?cluster=prod");
    }

    [Fact]
    public void Recommended_action_appears_directly_under_its_finding()
    {
        var diagnosis = Diagnosis.Diagnose(TestClusters.HungLeader());
        var other = diagnosis.Findings[0];
        var steps = diagnosis.Steps.ToDictionary();
        steps[other] = diagnosis.FirstStep! with { Text = "check <m1>" };

        var page = System.Net.WebUtility.HtmlDecode(RenderPage(new ClusterReport(diagnosis with { Steps = steps })));

        page.Should().Contain($"<p class=\"now\"><strong>First step:</strong> {diagnosis.FirstStep!.Text}</p>")
            .And.Contain($"{other.Evidence}</p></details><p class=\"now\"><strong>Then:</strong> check <m1></p>");
    }

    [Fact]
    public void Unhealthy_endpoints_are_listed_first()
    {
        var page = RenderPage(TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 1, 3)));

        Regex.Matches(page, "<tbody data-level=\"(.*?)\".*?<strong>(.*?)<").Select(m => $"{m.Groups[2]} {m.Groups[1]}")
            .Should().Equal("m3 warning", "m1 ok", "m2 ok");
    }

    /// <summary>Two durations that differ by a few seconds would be confusing.</summary>
    [Fact]
    public void Page_shows_only_one_incident_duration()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy(), 3);
        recorder.ReportPut(5, FailureReason.Timeout);
        recorder.Record(TestClusters.HungLeader(), 30);

        var page = RenderPage(TestClusters.CreateReport(TestClusters.HungLeader()) with { Incidents = recorder.History.Incidents });

        page.Should().Mention(Phrases.HaveFailed, "38 s");
        Regex.Matches(page, "(?:for |>)([0-9]+ s)\\b").Select(m => m.Groups[1].Value).Distinct()
            .Should().Equal("38 s");
        page.Should().Contain("since 02:59:55");
    }

    [Fact]
    public void Latency_strip_has_its_time_range_outside_the_drawing()
    {
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1);
        ProbeResult[] recent =
        [
            .. Enumerable.Range(0, OperationState.MaxRecentResults)
                .Select(i => TestClusters.CreateResult(TestClusters.Now.AddSeconds(5 * i), TimeSpan.FromMilliseconds(2), null, "")),
        ];

        var page = RenderPage(TestClusters.CreateReport(TestClusters.CreateState([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { RecentResults = [.. recent] })],
        }])));

        page.Should().Contain("</svg><small>put, 03:00:00 to 03:04:55</small>");
    }

    [Fact]
    public void State_badge_has_the_color_of_its_alert_severity() =>
        RenderPage(TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 2, 1))).Should()
            .Contain("<span class=\"badge warning\">unreachable</span>");

    [Theory]
    [InlineData(OperationState.MaxRecentResults, "03:00:00 or earlier")]
    [InlineData(OperationState.MaxRecentResults - 1, "03:00:00")]
    public void First_failure_is_marked_or_earlier_when_all_retained_probes_failed(int failures, string expectedFirst)
    {
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1);
        List<ProbeResult> recent =
        [
            .. Enumerable.Range(0, failures)
                .Select(i => TestClusters.CreateResult(
                    TestClusters.Now.AddSeconds(i), TimeSpan.FromSeconds(5), FailureReason.Timeout, "no response")),
        ];

        var page = RenderPage(TestClusters.CreateReport(TestClusters.CreateState([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { RecentResults = [.. recent] })],
        }])));

        page.Should().Contain($"<td data-of=\"First (UTC)\">{expectedFirst}</td>");
    }

    [Theory]
    [InlineData(6, "6 incidents")]
    [InlineData(Incident.MaxRetained, "20 or more incidents")]
    public void Cluster_page_lists_every_incident_that_its_heading_counts(int count, string heading)
    {
        var page = RenderPage(RecoverFromIncidents(count));

        page.Should().Contain("<details class=\"incident\"", Exactly.Times(count)).And.Contain($"<h3>{heading} in the last 24 hours");
    }

    [Theory]
    [InlineData(23, true)]
    [InlineData(25, false)]
    public void Overview_lists_a_recovered_cluster_outside_the_healthy_ones_for_a_day(int hoursLater, bool isListed)
    {
        var recovered = RecoverFromIncidents(2);
        var later = recovered.State with { Probes = recovered.State.Probes with { TakenAtUtc = recovered.TakenAt.AddHours(hoursLater) } };
        var hung = TestClusters.HungLeader();
        var other = TestClusters.CreateReport(hung with { Probes = hung.Probes with { Name = "other" } });

        var page = new StatusPageRenderer("1.0.0", "/metrics")
            .Render([recovered with { Diagnosis = recovered.Diagnosis with { State = later } }, other], null, "");

        HtmlInspector.EnsureWellFormed(page);
        var visible = page[..page.IndexOf("<summary>Healthy: 1", StringComparison.Ordinal)];
        visible.Contains("1 of 2 clusters had an incident in the last 24 hours", StringComparison.Ordinal).Should().Be(isListed);
        visible.Contains($"href=\"?cluster=prod#{recovered.Incidents[^1].Id}\"", StringComparison.Ordinal).Should().Be(isListed);
    }

    [Fact]
    public void Incident_of_an_earlier_day_keeps_its_seconds()
    {
        var report = RecoverFromIncidents(1);
        var began = TestClusters.Now.AddDays(-1);
        var incident = report.Incidents[0] with { Began = began, Ended = began.AddSeconds(6) };

        RenderPage(report with { Incidents = [incident] }).Should().Contain("2026-02-28 03:00:00 to 03:00:06");
    }

    [Fact]
    public void Writable_is_not_green_while_the_headline_reports_an_outage()
    {
        var outage = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());

        recorder.Record(outage with { Probes = outage.Probes with { IsWritable = true } });

        var page = RenderPage(recorder.LatestReport!);
        page.Should().Contain("are failing on all endpoints");
        GetValues(page, "facts").Should().Contain("Writable: Failing");
    }

    [Fact]
    public void Writable_stays_green_while_one_member_is_down()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());

        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 1, 3), 10);

        GetValues(RenderPage(recorder.LatestReport!), "facts").Should().Contain("Writable: Yes");
    }

    [Fact]
    public void Cluster_page_keeps_its_cluster_in_the_links_to_runbooks_and_incidents()
    {
        var page = RenderPage(TestClusters.CreateReport(TestClusters.HungLeader()));

        Regex.Matches(page, "href=\"((?:runbooks|api/v1/incidents)[^\"]*)").Select(link => link.Groups[1].Value).Should()
            .Contain(["runbooks/?cluster=prod", "api/v1/incidents?cluster=prod"]).And.OnlyContain(url => url.Contains("?cluster=prod"));
    }

    private static ClusterReport RecoverFromIncidents(int count)
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        for (var i = 0; i < count; i++)
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 1, 3), 10);
            recorder.Record(TestClusters.Healthy(), 130);
        }

        return recorder.LatestReport!;
    }

    /// <summary>Returns the entries of the first description list with the given class, as "label: value (note)".</summary>
    private static IEnumerable<string> GetValues(string page, string cssClass) => Regex
        .Matches(
            Regex.Match(page, $"<dl class=\"{cssClass}\">.*?</dl>").Value,
            "<dt>(.*?)</dt> <dd[^>]*>(.*?)</dd>(?:<dd class=\"note\">(.*?)</dd>)?")
        .Select(m => $"{m.Groups[1]}: {m.Groups[2]}{(m.Groups[3].Success ? $" ({m.Groups[3]})" : "")}");

    private static string RenderPage(ClusterReport report, string configuration = "clusters: []") =>
        new StatusPageRenderer("1.0.0", "/metrics").Render([report], null, configuration)!;
}
