using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Findings;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

public sealed class StatusPageTests
{
    [Fact]
    public void The_page_tells_what_the_table_tells()
    {
        var report = Reported.HungLeader() with { LeaderSince = Reported.Now.AddHours(-29) };
        var status = Diagnosis.Of(report with
        {
            Endpoints = [.. report.Endpoints.Select(e => e with { Since = Reported.Now.AddSeconds(-533) })],
        });
        var page = System.Net.WebUtility.HtmlDecode(Page(status));

        page.Should().Contain("<title>PROBLEM").And.Contain("write_stalled").And.Contain("leader m2 (m2:2379) at term 12083");
        page.Should().ContainAll(Diagnosis.Told(status).Select(told => told.Text));
        page.Should().Contain("leader since 2026-02-27 22:00 UTC").And.Contain("since 02:51:07");
        page.Should().ContainAll(status.Findings.Select(f => $"href=\"runbooks/{f.Runbook}?cluster=prod"));
        page.Should().Contain("?cluster=prod&endpoint=m1%3A2379\"").And.Contain("writes stalled</span>");
    }

    [Fact]
    public void Nothing_that_comes_from_outside_can_become_markup()
    {
        const string Evil = "<script>alert('x')</script>\"'&";
        var endpoint = Reported.Endpoint(
            1, Told.Status(1, 1) with { Version = Evil, Errors = [Evil] }, 1, (ProbeOperation.Put, FailureReason.Other, Evil)) with
        {
            Members = [new ClusterMember(1, Evil, ["http://m1:2379"], false)],
        };

        var page = Page(Diagnosis.Of(Reported.Cluster([endpoint])), configuration: Evil);

        page.Should().NotContain("<script>alert").And.Contain("&lt;script&gt;alert");
        page.Split("<script>").Should().HaveCount(2, "the page contains only its own script");
    }

    [Fact]
    public void It_loads_nothing_and_refreshes_itself_without_a_script()
    {
        var page = Page(Diagnosis.Of(Reported.Healthy()));

        page.Should().NotContain("src=").And.NotContain("<link").And.NotContain(" style=").And.NotContain(" onclick=");
        page.Should().Contain("<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>");
        StatusPage.ContentSecurityPolicy.Should().NotContain("unsafe").And.Contain("default-src 'none'");
    }

    [Fact]
    public void The_strip_has_a_bar_for_each_remembered_probe_and_says_how_many_failed()
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1);
        ProbeResult[] past =
        [
            Reported.Past(Reported.Now, TimeSpan.FromMilliseconds(2), null, ""),
            Reported.Past(Reported.Now, TimeSpan.FromMilliseconds(120), null, ""),
            Reported.Past(Reported.Now, TimeSpan.FromSeconds(5), FailureReason.Timeout, "no response"),
        ];
        var page = Page(Diagnosis.Of(Reported.Cluster([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Recent = past })],
        }])));

        page.Should()
            .Contain("aria-label=\"last 3 put probes, 1 failed\"").And.Contain("<title>03:00:00 put timeout after 5.00 s</title>");
        new[] { "ok", "slow", "failed" }.Should().OnlyContain(c => page.Contains($"<rect class=\"{c}\"", StringComparison.Ordinal));
    }

    /// <summary>The fleet has 50 clusters: 49 healthy ones with five members each, and one that is unhealthy.</summary>
    [Fact]
    public void Of_many_clusters_the_sick_come_first_and_the_healthy_are_folded()
    {
        var past = Enumerable.Range(0, 60).Select(_ => Reported.Past(Reported.Now, TimeSpan.FromMilliseconds(2), null, "")).ToList();
        var healthy = Reported.Cluster(
            [.. Enumerable.Range(1, 5).Select(i => Remembering(Reported.Endpoint(i, Told.Status((ulong)i, 1), 5)))]);
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 20);
        var stories = Enumerable.Range(1, 50).Select(
            i => Named(i == 30 ? Reported.HungLeader() : healthy, $"c{i}", i == 30 ? rounds : null));

        var page = new StatusPage("1.0.0", "/metrics").Of([.. stories], null, "")!;

        System.Text.Encoding.UTF8.GetByteCount(page).Should().BeLessThan(300_000);
        page.Should().Contain("<title>PROBLEM: c30 - ").And.Contain("49 of 50 clusters are healthy.");
        page.IndexOf("m1 cannot write its WAL to disk", StringComparison.Ordinal).Should()
            .BeInRange(0, page.IndexOf("Healthy: 49", StringComparison.Ordinal)).And
            .BeLessThan(page.IndexOf("<svg", StringComparison.Ordinal));
        page.Split("<section").Should().HaveCount(2, "only the unhealthy cluster is shown in full");
        page.Should().Contain("href=\"?cluster=c7\"");

        EndpointSnapshot Remembering(EndpointSnapshot endpoint) =>
            endpoint with { Operations = [.. endpoint.Operations.Select(o => o with { Recent = past })] };

        static Round Named(Round report, string name, WatchedRounds? rounds) =>
            Diagnosis.Of(report with { Probes = report.Probes with { Name = name }, Incidents = rounds?.History.Incidents ?? [] });
    }

    [Fact]
    public void What_clients_feel_stands_before_its_cause_and_nothing_of_it_is_folded()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(WatchedRounds.Down(leader: 0, 1, 2), 10);
        var status = Diagnosis.Of(WatchedRounds.Down(leader: 0, 1, 2));

        var page = Page(status with { Incidents = rounds.History.Incidents });

        var list = page[page.IndexOf("<ul class=\"findings", StringComparison.Ordinal)..page.IndexOf("</ul>", StringComparison.Ordinal)];
        list.Should().NotContain("<details");
        new[] { "writes fail on all endpoints", "quorum lost", "m1:2379 (m1) is down" }
            .Select(what => list.IndexOf(what, StringComparison.Ordinal)).Should().BeInAscendingOrder().And.OnlyContain(at => at > 0);
        page.Should().Contain("<div class=\"drawing\"");
    }

    [Fact]
    public void What_to_do_now_stands_right_under_its_finding()
    {
        var status = Diagnosis.Of(Reported.HungLeader());
        var other = status.Findings[0] with { Step = status.FirstStep! with { Text = "check <m1>" } };

        var page = System.Net.WebUtility.HtmlDecode(Page(status with { Findings = [other, .. status.Findings.Skip(1)] }));

        page.Should().Contain($"<p class=\"now\"><strong>Do now:</strong> {status.FirstStep!.Text}</p>")
            .And.Contain($"{other.Text}<p class=\"now\"><strong>Then:</strong> check <m1></p>");
    }

    [Fact]
    public void Sick_endpoints_come_first_and_whole_and_healthy_ones_are_a_line_that_unfolds()
    {
        var page = Page(Diagnosis.Of(WatchedRounds.Down(leader: 1, 3)));

        page.Split("<details class=\"endpoint ").Skip(1).Select(card => card[..card.IndexOf('>', StringComparison.Ordinal)])
            .Should().Equal(
            "warning\" data-key=\"warning prod m3:2379\" open", "ok\" data-key=\"ok prod m1:2379\"",
            "ok\" data-key=\"ok prod m2:2379\"");
    }

    /// <summary>Two durations that differ by a few seconds would be confusing.</summary>
    [Fact]
    public void For_how_long_is_said_once()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy(), 3);
        rounds.Write(5, FailureReason.Timeout);
        rounds.Watch(Reported.HungLeader(), 30);

        var page = Page(Diagnosis.Of(Reported.HungLeader()) with { Incidents = rounds.History.Incidents });

        page.Should().Contain("have failed for 38 s");
        System.Text.RegularExpressions.Regex.Matches(page, "for ([0-9]+ s)\\b").Select(m => m.Groups[1].Value).Distinct()
            .Should().Equal("38 s");
        page.Should().Contain("since 02:59:55");
    }

    [Fact]
    public void The_bars_stand_on_an_axis_of_time()
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1);
        ProbeResult[] past =
        [
            .. Enumerable.Range(0, OperationState.Remembered)
                .Select(i => Reported.Past(Reported.Now.AddSeconds(5 * i), TimeSpan.FromMilliseconds(2), null, "")),
        ];

        var page = Page(Diagnosis.Of(Reported.Cluster([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Recent = past })],
        }])));

        page.Should().Contain(">03:04:55</text>").And.Contain("<text x=\"48\" y=\"37\">03:01</text>").And.Contain(">03:03</text>");
    }

    [Fact]
    public void A_state_has_the_colour_of_its_alert() =>
        Page(Diagnosis.Of(WatchedRounds.Down(leader: 2, 1))).Should().Contain("<span class=\"badge warning\">unreachable</span>");

    [Theory]
    [InlineData(OperationState.Remembered, "03:00:00 or earlier")]
    [InlineData(OperationState.Remembered - 1, "03:00:00")]
    public void Of_failures_the_first_may_be_older_than_what_is_remembered(int failures, string first)
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1);
        List<ProbeResult> past =
        [
            .. Enumerable.Range(0, failures)
                .Select(i => Reported.Past(Reported.Now.AddSeconds(i), TimeSpan.FromSeconds(5), FailureReason.Timeout, "no response")),
        ];

        var page = Page(Diagnosis.Of(Reported.Cluster([endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Recent = past })],
        }])));

        page.Should().Contain($"<td data-of=\"First (UTC)\">{first}</td>");
    }

    private static string Page(Round status, string configuration = "clusters: []") =>
        new StatusPage("1.0.0", "/metrics").Of([status], null, configuration)!;
}
