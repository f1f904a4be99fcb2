using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Tests that the exporter claims to have all incidents of a period only if it does.</summary>
public sealed class CoverageTests
{
    private static readonly DateTimeOffset Start = TestClusters.Now;

    private static readonly ClusterState WithoutWrites = TestClusters.CreateState(TestClusters.Healthy().Probes.Endpoints, writable: null);

    [Fact]
    public void Coverage_begins_with_the_oldest_incident_once_others_are_dropped()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy());
        recorder.History.Coverage!.Since.Should().Be(Start.AddSeconds(1));

        for (var i = 0; i <= Incident.MaxRetained; i++)
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 1, down: 3), 3);
            recorder.Record(TestClusters.Healthy(), 15);
        }

        recorder.History.Incidents.Should().HaveCount(Incident.MaxRetained);
        recorder.History.Coverage!.Since.Should().Be(recorder.History.Incidents[0].Began).And.BeAfter(Start.AddSeconds(15));
    }

    [Fact]
    public void Restart_keeps_the_coverage_of_a_healthy_cluster_and_adds_a_gap()
    {
        JournalLine[] lines = [new() { At = Start.AddDays(-9), Clusters = ["prod"] }, new() { At = Start.AddDays(-1) }];
        var restored = JournalContent.Parse(lines.Select(line => System.Text.Encoding.UTF8.GetString(line.ToBytes())));
        var recorder = new TestIncidentRecorder(restored) { UsesFreshResults = true };

        recorder.Record(TestClusters.Healthy());

        recorder.History.Coverage.Should().BeEquivalentTo(new Coverage
        {
            Cluster = "prod",
            Since = Start.AddDays(-9),
            Gaps = [new CoverageGap { Since = Start.AddDays(-1), Until = Start.AddSeconds(1) }],
        });
    }

    [Fact]
    public void Cluster_without_probe_writes_has_no_availability()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(WithoutWrites);

        recorder.History.Coverage.Should().BeNull();
    }

    [Theory]
    [InlineData("no writes")]
    [InlineData("undiscovered")]
    [InlineData("paused")]
    [InlineData("clock set")]
    public void Time_that_no_probe_showed_is_not_observed(string reason)
    {
        var seconds = 30;
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        var undiscovered = TestClusters.CreateState(
            [TestIncidentRecorder.CreateCluster(leader: 2, 1).Probes.Endpoints[0]], writable: false, clusterFailure: FailureReason.Connect);
        recorder.Record(TestClusters.Healthy(), 10);
        switch (reason)
        {
            case "no writes":
                recorder.Record(WithoutWrites, seconds);
                break;
            case "undiscovered":
                recorder.Record(undiscovered with { UsesDiscovery = true }, seconds);
                break;
            case "paused":
                recorder.Record(TestClusters.Healthy(), intervalSeconds: seconds);
                break;
            default:
                recorder.AdvanceWallClock(TimeSpan.FromSeconds(seconds));
                break;
        }

        recorder.Record(TestClusters.Healthy(), 10);

        var history = recorder.History;
        var summary = AvailabilitySummary.Create(history.Incidents, [history.Coverage!], since: null, Start.AddSeconds(50)).Single();
        summary.NotObservedSeconds.Should().BeInRange(seconds, seconds + 1);
        summary.NotWritableSeconds.Should().Be(0);
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(11, true)]
    public void Failed_put_is_an_outage_only_if_it_was_sent_after_the_members_were_discovered(int failedAt, bool isOutage)
    {
        var down = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        var unseen = TestClusters.CreateState([down.Probes.Endpoints[0]], writable: false, clusterFailure: FailureReason.Connect);
        var failures = down.Probes.Operations.Select(o => o with { Last = o.Last!.Value with { EndedAtUtc = Start.AddSeconds(failedAt) } });

        var writes = default(WriteObservation)
            .Update(unseen with { UsesDiscovery = true, Probes = unseen.Probes with { TakenAtUtc = Start.AddSeconds(10) } })
            .Update(down with { Probes = down.Probes with { TakenAtUtc = Start.AddSeconds(12), Operations = [.. failures] } });

        (writes.FailingSince is not null).Should().Be(isOutage);
    }

    [Fact]
    public void Incident_does_not_claim_that_writes_succeeded_if_only_its_first_evaluation_was_before_discovery()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        var endpoint = TestIncidentRecorder.CreateCluster(leader: 2, 1).Probes.Endpoints[0];
        var undiscovered = TestClusters.CreateState([endpoint], writable: false, clusterFailure: FailureReason.Connect);

        recorder.Record(undiscovered with { UsesDiscovery = true });
        recorder.Record(TestClusters.Healthy());

        recorder.LatestIncident.Cost.NotWritableSeconds.Should().BeNull();
        recorder.LatestIncident.Cost.NotObservedSeconds.Should().BePositive();
    }

    [Fact]
    public void Checkpoint_claims_no_time_for_a_cluster_whose_evaluations_have_stopped()
    {
        var time = new FakeTimeProvider(Start);
        var lines = new List<string>();
        var log = new ObservationLog(time, line => lines.Add(System.Text.Encoding.UTF8.GetString(line.ToBytes())));
        for (var second = 0; second < 300; second++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            log.Update("running", time.GetUtcNow());
            log.Update("stuck", Start.AddSeconds(Math.Min(second, 100)));
        }

        JournalContent.Parse(lines).Coverage.Single(c => c.Cluster == "stuck").Until.Should().Be(Start.AddSeconds(100));
        lines.Should().HaveCountLessThan(10);
    }

    [Fact]
    public void Failed_start_next_to_a_running_exporter_costs_one_checkpoint()
    {
        var time = new FakeTimeProvider(Start);
        var lines = new List<JournalLine>();
        var log = new ObservationLog(time, lines.Add);
        for (var minute = 1; minute <= 30; minute++)
        {
            time.Advance(TimeSpan.FromMinutes(1));
            log.Update("prod", time.GetUtcNow());
        }

        var started = new TimelineEvent { At = lines[2].At, Cluster = null, Kind = EventKind.Exporter, Text = "started" };
        lines.Insert(3, new JournalLine { At = started.At, Event = started });

        var coverage = JournalContent.Parse(lines.Select(line => System.Text.Encoding.UTF8.GetString(line.ToBytes()))).Coverage.Single();
        coverage.Gaps.Should().Equal(new CoverageGap { Since = Start.AddMinutes(3), Until = Start.AddMinutes(4) });
        coverage.Until.Should().Be(Start.AddMinutes(30));
    }

    /// <summary>The manual states how long the default journal lasts.</summary>
    [Fact]
    public void Half_of_the_default_journal_holds_six_months_of_167_healthy_clusters()
    {
        var time = new FakeTimeProvider(Start.AddTicks(1234567));
        var lines = new List<JournalLine>();
        var log = new ObservationLog(time, lines.Add);
        for (var minute = 0; minute < 120; minute++)
        {
            time.Advance(TimeSpan.FromMinutes(1));
            for (var cluster = 0; cluster < 167; cluster++)
            {
                log.Update($"production-{cluster}", time.GetUtcNow());
            }
        }

        var lastHour = lines.Where(line => line.At > Start.AddMinutes(61));
        var bytesPerHour = lastHour.Sum(line => (line with { Writer = "10379/0" }).ToBytes().Length);

        (183L * 24 * bytesPerHour).Should().BeInRange(1, new JournalConfiguration().MaxSize / 2);
    }

    [Theory]
    [InlineData(30)]
    [InlineData(7200)]
    [InlineData(-30)]
    [InlineData(-70)] // The clock reaches the last acknowledgment again during the outage.
    public void Setting_the_clock_during_an_outage_keeps_one_row_and_invents_no_available_time(int step)
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true, WritesCheckpoints = true };
        var down = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        recorder.Record(TestClusters.Healthy(), 10);
        recorder.Record(down, 55);
        recorder.AdvanceWallClock(TimeSpan.FromSeconds(step));
        recorder.Record(down, 45);
        recorder.Record(TestClusters.Healthy(), 20);

        var history = recorder.History;
        var journal = recorder.ReadJournal();
        history.Incidents.Single().Outages.Should().ContainSingle().Which.Seconds.Should().BeApproximately(100, 2);
        GetAvailableSeconds(history.Incidents, [history.Coverage!], 130 + step).Should().BeLessThanOrEqualTo(30);
        GetAvailableSeconds(journal.Incidents, journal.Coverage, 130 + step).Should().BeLessThanOrEqualTo(30);
    }

    /// <summary>Each run lasts 100 seconds, and begins 10 seconds after the previous one.</summary>
    [Theory]
    [InlineData(0, 7200, 0, 0)]
    [InlineData(0, -7200, 0, 0)]
    [InlineData(7200, 0, 0, 0)]
    public void Run_with_a_wrong_clock_costs_only_its_own_time(params int[] offsets)
    {
        var lines = new List<string>();
        TestIncidentRecorder? recorder = null;
        foreach (var (run, offset) in offsets.Index())
        {
            var restored = run > 0 ? JournalContent.Parse(lines) : null;
            recorder = new TestIncidentRecorder(restored) { UsesFreshResults = true, WritesCheckpoints = true };
            recorder.AdvanceWallClock(TimeSpan.FromSeconds((110 * run) + offset));
            recorder.Record(TestClusters.Healthy(), 100);
            recorder.History.Stop("the exporter stopped");
            lines.AddRange(recorder.Lines.Select(line => System.Text.Encoding.UTF8.GetString(line.ToBytes())));
        }

        var journal = JournalContent.Parse(lines);
        foreach (var coverage in (Coverage[])[journal.Coverage.Single(), recorder!.History.Coverage!])
        {
            var summary = AvailabilitySummary.Create([], [coverage], since: null, Start.AddSeconds(430)).Single();
            var runs = offsets.Count(offset => offset <= 0); // A run in the future lies outside the period.
            ((summary.Until - summary.Since!.Value).TotalSeconds - summary.NotObservedSeconds).Should().BeApproximately(99 * runs, 1);
        }
    }

    [Fact]
    public void Time_counts_again_as_soon_as_the_clock_of_a_running_exporter_is_corrected()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        recorder.Record(TestClusters.Healthy(), 100);
        recorder.AdvanceWallClock(TimeSpan.FromHours(2));
        recorder.Record(TestClusters.Healthy(), 50);
        recorder.AdvanceWallClock(TimeSpan.FromHours(-2));
        recorder.Record(TestClusters.Healthy(), 100);

        GetAvailableSeconds([], [recorder.History.Coverage!], 250).Should().Be(199);
    }

    [Fact]
    public void Incident_of_an_older_release_that_hid_the_writes_is_not_observed()
    {
        var old = new TestIncidentRecorder();
        old.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 100);
        var incident = old.LatestIncident with { Outages = null, Cost = new() { NotWritableSeconds = 0, NotObservedSeconds = 80 } };
        JournalLine[] lines =
            [new() { At = Start.AddSeconds(-1), Clusters = ["prod"] }, new() { At = Start.AddSeconds(100), Incident = incident }];
        var restored = JournalContent.Parse(lines.Select(line => System.Text.Encoding.UTF8.GetString(line.ToBytes())));
        var recorder = new TestIncidentRecorder(restored) { UsesFreshResults = true };

        recorder.AdvanceWallClock(TimeSpan.FromSeconds(100));
        recorder.Record(TestClusters.Healthy(), 20);

        GetAvailableSeconds(recorder.History.Incidents, [recorder.History.Coverage!], 120).Should().BeApproximately(20, 2);
    }

    /// <summary>Such a journal counted the exporter's own failures as outages, and has no line for a healthy cluster.</summary>
    [Fact]
    public void Journal_without_a_list_of_clusters_has_its_incidents_but_no_total()
    {
        var path = Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures/journal-19dac75e.jsonl");
        var content = JournalContent.Parse(File.ReadLines(path));

        AvailabilitySummary.Create(content.Incidents, content.Coverage, since: null, DateTimeOffset.MaxValue).Single()
            .Should().Match<AvailabilitySummary>(s => s.Incidents == 1 && !s.Complete && s.Availability == null);
    }

    [Fact]
    public void Too_many_gaps_keep_the_start_and_lose_only_the_shortest_observed_period()
    {
        var coverage = Enumerable.Range(1, Coverage.MaxGaps).Aggregate(
            new Coverage { Cluster = "prod", Since = Start },
            (c, day) => c.Suspend(Start.AddDays(day)).Resume(Start.AddDays(day + 0.5)));

        var end = Start.AddDays(Coverage.MaxGaps + 0.7);
        var merged = coverage.Suspend(end.AddHours(-1)).Resume(end);

        merged.Since.Should().Be(Start);
        merged.Gaps.Should().Equal([.. coverage.Gaps.SkipLast(1), coverage.Gaps[^1] with { Until = end }]);
    }

    [Fact]
    public void Rotated_journal_still_covers_a_healthy_cluster()
    {
        var directory = Directory.CreateTempSubdirectory();
        var path = Path.Combine(directory.FullName, "journal");
        var writer = new JournalWriter(1, new ShardConfiguration());
        var checkpointer = new JournalCheckpointer(new RotatingFile(path, 4096), writer, Read, _ => true);
        for (var minute = 0; minute <= 300; minute++)
        {
            checkpointer.Append(checkpointer.Serialize(new() { At = Start.AddMinutes(minute), Clusters = minute == 0 ? ["prod"] : null }));
            checkpointer.AppendCopy();
        }

        var coverage = Read(includesRotated: true).Coverage.Single();
        directory.Delete(recursive: true);

        coverage.Since.Should().BeAfter(Start).And.BeBefore(Start.AddMinutes(280));
        coverage.Until.Should().Be(Start.AddMinutes(300));

        JournalContent Read(bool includesRotated) => JournalContent.Parse(RotatingFile.ReadLines(path, includesRotated));
    }

    private static double? GetAvailableSeconds(IReadOnlyList<Incident> incidents, IReadOnlyList<Coverage> coverage, int end)
    {
        var summary = AvailabilitySummary.Create(incidents, coverage, since: null, Start.AddSeconds(end)).Single();
        return (summary.Until - summary.Since!.Value).TotalSeconds - summary.NotObservedSeconds - summary.NotWritableSeconds;
    }
}
