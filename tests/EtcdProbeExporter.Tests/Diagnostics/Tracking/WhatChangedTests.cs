using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Diagnostics.Tracking;

/// <summary>Tests the comparison of a problem with the time before it.</summary>
public sealed class WhatChangedTests
{
    private const string Bytes = "bytes from clients";

    private static readonly SimulatedMember Busy = Healthy.With(Bytes, 37e3).With("memory", 400e6);
    private static readonly SimulatedMember Slow = Busy with { Put = 0.4 };

    private readonly SimulatedCluster _cluster = new(Busy, Busy, Busy);

    [Fact]
    public void Change_has_both_values_and_the_members()
    {
        var member = Slow.With(Bytes, 1.3e6);

        GetTexts(member, member.With(Bytes, 1e6), member.With(Bytes, 1e6)).Should()
            .ContainSingle().Which.Should().Mention(Bytes, "37 kB/s", "1.3 MB/s", "all members", "m1");
    }

    [Fact]
    public void Incident_keeps_the_change_as_it_was_before_the_repair()
    {
        var member = Slow.With(Bytes, 1.3e6) with { Metrics = SimulatedCluster.WithFsyncs(0.4) };
        _cluster.Run(45, member, member, member);
        var during = _cluster.Incident!.WhatChanged!.Single().Changes.Single();

        // The members' window still has the slow fsyncs.
        var repaired = Busy with { Metrics = member.Metrics };
        _cluster.Run(60, repaired, repaired, repaired).Should()
            .Contain(diagnosis => diagnosis.Changes != null && diagnosis.Changes.Changes[0].After < 0.9 * during.After);
        _cluster.Run(240, Busy, Busy, Busy);

        _cluster.Incident.Ended.Should().NotBeNull();
        _cluster.Incident.WhatChanged!.Single().Changes.Single().After.Should().BeApproximately(during.After, 0.01 * during.After);
    }

    [Fact]
    public void Work_precedes_a_delay_that_grew_more() =>
        GetTexts(Slow.With("late heartbeats", 1000), Slow.With(Bytes, 200e3), Slow).Should()
            .SatisfyRespectively(work => work.Should().StartWith(Bytes), delay => delay.Should().StartWith("late heartbeats"));

    [Fact]
    public void Many_kinds_of_work_do_not_displace_the_other_groups()
    {
        var member = Signals.All.Where(signal => signal.Kind == SignalKind.Rate)
            .Aggregate(Slow, (all, signal) => all.With(signal.Name, 1e9));

        GetTexts(member.With("memory", 100e6), Slow, Slow).Should().HaveCount(8).And.Contain("memory 400 MB → 100 MB (m1)");
    }

    [Fact]
    public void Small_changes_and_falling_traffic_are_reported_as_nothing()
    {
        var changes = _cluster.Run(30, Slow.With(Bytes, 90e3), Slow.With(Bytes, 0), Slow.With("memory", 500e6))[^1].Changes!;

        ChangeWording.GetNote(changes).Should().Mention("No signal", "m1", "m2", "m3");
    }

    [Fact]
    public void Events_at_a_steady_rate_have_not_changed_although_the_later_period_is_longer()
    {
        var compacting = Busy.With("revisions compacted", 100);
        _cluster.Run(200, compacting, compacting, compacting);

        _cluster.Run(120, compacting, compacting, Down).Should().OnlyContain(diagnosis => diagnosis.Changes!.Changes.Count == 0);
    }

    [Fact]
    public void Harmless_degradation_gets_a_new_comparison_when_it_begins_to_delay_requests()
    {
        var member = Busy with { Metrics = SimulatedCluster.WithFsyncs(0.04) };
        _cluster.Run(900, Busy, member, Busy);

        GetTexts(Busy, member.With(Bytes, 2e6) with { Put = 0.3 }, Busy).Should().ContainSingle();
    }

    [Fact]
    public void Problem_that_returns_is_compared_with_the_time_before_its_first_occurrence()
    {
        var loaded = Busy.With(Bytes, 1.3e6);
        for (var i = 0; i < 3; i++)
        {
            _cluster.Run(10, loaded with { Put = 2, State = EndpointState.Slow }, Busy, Busy)[^1].Changes!.Changes.Should()
                .ContainSingle().Which.Before.Should().Be(37e3);
            _cluster.Run(140, loaded, Busy, Busy)[^1].Changes.Should().BeNull("there is no problem");
        }
    }

    [Fact]
    public void Fault_that_follows_a_long_notice_is_compared_again()
    {
        var trend = SlowRequestTrend.None with { Rise = new(At(1060), At(1070), UsualPerMinute: 0) { IsLasting = true } };
        var noticed = Busy with { Metrics = Busy.Metrics with { SlowRequestTrend = trend, SlowRequestsPerMinute = 30 } };
        _cluster.Run(900, noticed, Busy, Busy)[^1].Should().Match<Diagnosis>(d => d.IsHealthy && !d.IsAllClear && d.Changes != null);

        GetTexts(noticed.With(Bytes, 2e6) with { Put = 2, State = EndpointState.Slow }, Busy, Busy).Should()
            .ContainSingle().Which.Should().StartWith(Bytes);
    }

    [Fact]
    public void Member_that_is_down_is_not_said_to_be_unchanged() =>
        _cluster.Run(10, Busy, Busy, Down)[^1].Changes!.Members.Should().Equal("m1", "m2");

    [Fact]
    public void Members_without_metrics_have_no_earlier_sample()
    {
        var hidden = Healthy with { MetricsError = new MemberMetricsError(Instant.Origin, "connection refused") };

        var changes = new SimulatedCluster(hidden, hidden, hidden).Run(30, hidden with { Put = 2 }, hidden, hidden)[^1].Changes!;

        ChangeWording.GetNote(changes).Should().Mention("no sample", "before");
    }

    [Fact]
    public void One_off_check_has_no_earlier_sample() =>
        Diagnosis.Diagnose(_cluster.Run(30, Slow, Slow, Slow)[^1].State with { IsSingleCheck = true }).Changes!.Since.Should().BeNull();

    [Fact]
    public void Healthy_cluster_stays_quiet_whatever_changes()
    {
        var member = Busy.With(Bytes, 1e8).With("CPU used", 2).With("revisions compacted", 1e5);

        _cluster.Run(300, member, member, member).Should().OnlyContain(diagnosis => diagnosis.IsAllClear && diagnosis.Changes == null);
    }

    [Fact]
    public void Restart_with_a_new_version_is_an_event()
    {
        var old = Busy.With("version", 3_005_021).With("process start time", 1e9);
        var cluster = new SimulatedCluster(old, old, old);
        cluster.Run(10, old, old, Down);

        var changes = cluster.Run(20, old, old, Slow.With("version", 3_006_004).With("process start time", 1e9 + 60))[^1].Changes!;

        changes.Changes.Select(change => change.Text).Should().BeEquivalentTo(
            "version 3.5.21 → 3.6.4 (m3)", "process start time 2001-09-09 01:46:40 UTC → 2001-09-09 01:47:40 UTC (m3)");
    }

    [Fact]
    public void Long_problem_keeps_its_onset_and_a_later_outage_gets_its_own()
    {
        var loaded = Slow.With(Bytes, 1.3e6) with { Metrics = SimulatedCluster.WithFsyncs(0.2) };
        _cluster.Run(900, loaded, Busy, Busy)[^1].Changes!.Changes.Should().ContainSingle().Which.Signal.Should().Be(Bytes);

        _cluster.Run(20, loaded, Busy.With("watchers", 5000), Down);

        _cluster.Incident!.WhatChanged!.Select(changes => changes.Changes.Single().Signal).Should().Equal(Bytes, "watchers");
    }

    [Theory]
    [InlineData(80, false)] // The diagnosis still has the baseline of the slow disk.
    [InlineData(300, true)]
    public void Crash_after_a_slow_disk_shows_what_changed_only_if_the_time_before_it_was_free_of_that_incident(int pause, bool isShown)
    {
        var slowDisk = Slow.With("mean WAL fsync", 0.4) with { Metrics = SimulatedCluster.WithFsyncs(0.4) };
        _cluster.Run(30, slowDisk, Busy, Busy);
        _cluster.Run(pause, Busy, Busy, Busy);
        var previous = _cluster.Incident!;

        var diagnosis = _cluster.Run(20, Busy.With("watchers", 5000), Busy, Down)[^1];

        var report = new ClusterReport(diagnosis) { Incidents = [previous, _cluster.Incident!] };
        previous.Should().Match<Incident>(incident => incident.Ended != null && incident.WhatChanged!.Count == 1);
        (_cluster.Incident!.WhatChanged is not null).Should().Be(isShown);
        (report.Changes?.Changes.Single().Signal).Should().Be(isShown ? "watchers" : null);
    }

    [Fact]
    public void New_baseline_that_lies_in_the_previous_incident_is_left_out()
    {
        _cluster.Run(300, Busy, Down, Busy);
        _cluster.Run(70, Busy, Busy, Busy);
        var previousEnd = _cluster.Incident!.Ended;

        var changes = _cluster.Run(20, Busy, Busy, Down)[^1].Changes!;

        changes.Since.Should().BeAfter(previousEnd!.Value, "only the beginning of the baseline overlaps");
        _cluster.Incident.WhatChanged.Should().BeNull();
    }

    [Fact]
    public void Page_check_and_the_journal_have_the_changes()
    {
        const string Text = "bytes from clients 37 kB/s → 1.3 MB/s (m2)";
        var report = new ClusterReport(_cluster.Run(60, Busy, Slow.With(Bytes, 1.3e6), Busy)[^1]);
        var line = new JournalLine { At = report.TakenAt, Incident = _cluster.Incident };
        var stored = JournalLine.Parse(Encoding.UTF8.GetString(line.ToBytes()))!.Incident!;

        var json = JsonNode.Parse(new StatusDocument([report], _ => null).ToString())!["clusters"]![0]!["what_changed"]!["changes"]![0]!;

        ((string?)json["text"], (double?)json["before"], (double?)json["after"]).Should().Be((Text, 37e3, 1.3e6));
        string[] views =
        [
            System.Net.WebUtility.HtmlDecode(new StatusPageRenderer("1", "/metrics").Render([report], null, ""))!,
            StatusTextFormatter.Format(report, useColor: false),
            ChangeWording.FormatText(stored.WhatChanged!.Single(), 100),
        ];
        var check = report.Diagnosis.Changes!.Changes[0].Check;
        check.Should().Mention("client", "writes");
        views.Should().AllSatisfy(view => Regex.Replace(view, @"\s+", " ").Should().ContainAll(Text, check));
        IncidentReportFormatter.FormatText([stored], report.TakenAt, 1000).Should().NotContain(check, "a report has no advice");
    }

    [Fact]
    public void Damaged_summary_in_the_journal_is_still_formatted()
    {
        var summary = JournalLine.Parse("""
            {"at":"2026-03-01T03:00:00Z","incident":{"id":"a","cluster":"a","began":"2026-03-01T03:00:00Z","faults":[],
            "what_changed":[null,{"since":"2026-03-01T03:00:00Z","changes":[null,{}]}]}}
            """)!.Incident!.WhatChanged!.Single();

        ChangeWording.FormatText(summary, 80).Should().Mention("since 03:00:00 UTC");
    }

    private IEnumerable<string> GetTexts(params SimulatedMember[] members) =>
        _cluster.Run(30, members)[^1].Changes!.Changes.Select(change => change.Text);
}
