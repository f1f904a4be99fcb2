using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Reports;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Incidents.Journal;

/// <summary>Tests that the journal can be read back after restarts, crashes, rotation and write failures.</summary>
public sealed class JournalTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("etcd-probe-journal-").FullName;

    private string JournalPath => Path.Combine(_directory, "journal");

    /// <summary>The fixtures are in format 1, as written by these revisions. Every later release must read them completely.</summary>
    [Theory]
    [InlineData("f7983b2", true)]
    [InlineData("2085fcd", false)]
    [InlineData("6c38578", true)]
    [InlineData("766ca31f", true)]
    [InlineData("db5184d9", false)]
    [InlineData("15a70532", false)]
    [InlineData("f4a12430", true)]
    [InlineData("21e9f8f0", true)]
    [InlineData("52f5758d", true)]
    [InlineData("f9b989fa", true, 6)]
    [InlineData("af72ea46", true)]
    [InlineData("cf3bfcec", true)]
    [InlineData("a98f0ecb", true)]
    [InlineData("028f8d87", true)]
    [InlineData("faecfd2a", true)]
    [InlineData("19dac75e", false, 6)]
    [InlineData("020196b1", true)]
    [InlineData("b2bf9ed2", false)]
    public async Task Journal_from_an_earlier_release_opens_and_round_trips_unchanged(string revision, bool hasEnded, int events = 5)
    {
        var fixtures = Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures");
        System.IO.File.Copy(Path.Combine(fixtures, $"journal-{revision}.jsonl"), JournalPath);
        var lines = System.IO.File.ReadAllLines(JournalPath);

        await using var journal = Open(JournalPath).Journal!;

        lines.Select(line => Encoding.UTF8.GetString(JournalLine.Parse(line)!.ToBytes()).TrimEnd('\n')).Should().Equal(lines);
        var content = await journal.TakeRestoredContentAsync()!;
        content.Events.Should().HaveCount(events);
        var incident = content.Incidents.Should().ContainSingle().Subject;
        incident.Ended.HasValue.Should().Be(hasEnded);
        var recorded = lines.Select(JournalLine.Parse).Last(line => line!.Incident is not null)!.Incident!;
        incident.Faults.Should().Equal(recorded.Faults);
        IncidentReportFormatter.FormatText([incident], content.LastSeen!.Value, int.MaxValue).Should()
            .ContainAll(recorded.Faults.Where(f => f.Endpoint is not null).DistinctBy(f => f.Cause ?? f.Text).Select(f => f.Text));
    }

    [Theory]
    [InlineData("f9b989fa", "Writes through m1: failed for 6 s")]
    [InlineData("db5184d9", "Writes through m2: failed for 6 s")]
    public void Report_of_an_earlier_release_has_the_recorded_time_without_writes(string revision, string expected)
    {
        var fixture = Path.Combine(Repository.Root, $"tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures/journal-{revision}.jsonl");

        var content = JournalContent.Parse(System.IO.File.ReadLines(fixture));

        IncidentReportFormatter.FormatText(content.Incidents, content.LastSeen!.Value, int.MaxValue).Should().Contain(expected);
    }

    [Fact]
    public void Headline_of_rows_without_a_recorded_cause_quotes_only_one()
    {
        var fixture = Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures/journal-f7983b2.jsonl");

        var incident = JournalContent.Parse(System.IO.File.ReadLines(fixture)).Incidents.Single();

        incident.Faults.Where(row => incident.Sentence.Contains(row.Text, StringComparison.Ordinal)).Should().Equal(incident.Cause);
    }

    /// <summary>A journal stores the text of a step, and no verb.</summary>
    [Fact]
    public async Task Journal_with_a_step_that_ordered_a_restart_keeps_that_step()
    {
        var fixture = Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Incidents/Journal/Fixtures/journal-2085fcd.jsonl");
        System.IO.File.Copy(fixture, JournalPath);

        await using var journal = Open(JournalPath).Journal!;

        (await journal.TakeRestoredContentAsync()!).Incidents.Single().Cause.DoNow.Should().StartWith("Restart member");
    }

    /// <summary>Each line of an open incident searches the retained events, so reading would otherwise take quadratic time.</summary>
    [Fact]
    public void Reading_retains_only_the_latest_events_but_every_incident_with_its_timeline()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        for (var i = 0; i < 300; i++)
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1), 2);
            recorder.Record(TestClusters.Healthy(), 12);
        }

        var content = recorder.ReadJournal();

        content.Events.Should().HaveCount(JournalContent.MaxEvents).And.EndWith(recorder.History.Events[^1]);
        content.Incidents.Should().HaveCount(300).And.OnlyContain(incident => incident.Timeline.Count > 1);
    }

    [Fact]
    public void Open_incident_continues_after_a_restart()
    {
        var first = new TestIncidentRecorder();
        first.Record(TestClusters.Healthy());
        first.Record(TestClusters.HungLeader(), 20);

        var second = new TestIncidentRecorder(first.ReadJournal());
        second.AdvanceWallClock(TimeSpan.FromSeconds(21));
        second.Record(TestClusters.HungLeader(), 5);

        second.History.Incidents.Should().ContainSingle().Which.Id.Should().Be(first.LatestIncident.Id);
        second.LatestIncident.Ended.Should().BeNull();
        second.LatestIncident.Timeline.Should().Contain(e => e.NothingKnownSince != null && e.Text.Mentions("not running"));
        second.LatestIncident.Timeline.Should()
            .HaveCountGreaterThan(first.LatestIncident.Timeline.Count, "the events from before the restart are kept");
    }

    [Theory]
    [InlineData(2, false)] // Some faults are detected only after several ticks, so a quick restart keeps the incident open.
    [InlineData(3600, true)]
    public void Incident_that_cleared_during_exporter_downtime_ends_when_it_was_last_observed(int downtime, bool closesAtOnce)
    {
        var first = new TestIncidentRecorder();
        first.Record(TestClusters.Healthy());
        first.Record(TestClusters.HungLeader(), 20);
        var content = first.ReadJournal();

        var second = new TestIncidentRecorder(content);
        second.AdvanceWallClock(content.LastSeen!.Value.AddSeconds(downtime) - TestClusters.Now);
        second.Record(TestClusters.Healthy());
        second.LatestIncident.Ended.HasValue.Should().Be(closesAtOnce);
        second.Record(TestClusters.Healthy(), 10);

        var closed = second.History.Incidents.Should().ContainSingle().Subject;
        (closed.Id, closed.Ended).Should().Be((first.LatestIncident.Id, content.LastSeen));
        closed.EndedBy.Should().Mention("not observed", "exporter", "down");
    }

    [Fact]
    public void Fault_of_another_member_after_a_long_downtime_is_a_new_incident()
    {
        var first = new TestIncidentRecorder();
        first.Record(TestClusters.Healthy());
        first.Record(TestClusters.HungLeader(), 20);

        var second = new TestIncidentRecorder(first.ReadJournal());
        second.AdvanceWallClock(TimeSpan.FromDays(1));
        second.Record(TestIncidentRecorder.CreateCluster(leader: 1, 3), 3);

        second.History.Incidents.Select(i => (i.Cause.Endpoint, i.Ended is null)).Should().Equal(("m1:2379", false), ("m3:2379", true));
    }

    /// <summary>A writer may be killed at any byte of a line.</summary>
    [Fact]
    public void Torn_write_loses_only_the_torn_line()
    {
        byte[] lines = [.. Enumerable.Range(0, 3).SelectMany(i => CreateLine($"event {i}").ToBytes())];
        for (var cut = 0; cut <= lines.Length; cut++)
        {
            System.IO.File.WriteAllBytes(JournalPath, lines[..cut]);
            new RotatingFile(JournalPath, 1 << 20).Append(CreateLine("after").ToBytes());

            var completeLines = Encoding.UTF8.GetString(lines, 0, cut).Count(c => c == '\n');
            var events = JournalContent.Parse(RotatingFile.ReadLines(JournalPath)).Events.Select(e => e.Text).ToList();
            events.Take(completeLines).Should().Equal(Enumerable.Range(0, completeLines).Select(i => $"event {i}"));
            events.Should().EndWith("after").And.HaveCountLessThanOrEqualTo(completeLines + 2);
        }
    }

    [Fact]
    public void Rotation_enforces_the_size_limit_and_drops_the_oldest_lines()
    {
        var file = new RotatingFile(JournalPath, 20_000);
        for (var i = 0; i < 1000; i++)
        {
            file.Append(CreateLine($"event {i}").ToBytes());
        }

        Directory.GetFiles(_directory).Sum(f => new FileInfo(f).Length).Should().BeLessThanOrEqualTo(20_000);
        var kept = JournalContent.Parse(RotatingFile.ReadLines(JournalPath)).Events.Select(e => e.Text).ToList();
        kept.Should().HaveCountGreaterThan(50).And.Equal(Enumerable.Range(1000 - kept.Count, kept.Count).Select(i => $"event {i}"));
    }

    [Fact]
    public void Failed_rotation_is_retried_on_a_later_append()
    {
        var file = new RotatingFile(JournalPath, 400);
        file.Append(CreateLine("first").ToBytes());
        Directory.CreateDirectory(RotatingFile.GetRotatedPath(JournalPath) + "/blocker");

        for (var i = 0; i < 2; i++)
        {
            var append = () => file.Append(CreateLine("lost").ToBytes());
            append.Should().Throw<Exception>().Which.Should().Match(e => e is IOException || e is UnauthorizedAccessException);
        }

        Directory.Delete(RotatingFile.GetRotatedPath(JournalPath), recursive: true);
        file.Append(CreateLine("second").ToBytes());

        JournalContent.Parse(RotatingFile.ReadLines(JournalPath)).Events.Select(e => e.Text).Should().Equal("first", "second");
    }

    [Fact]
    public void Opening_the_file_writes_nothing()
    {
        byte[] torn = [.. CreateLine("event").ToBytes().Take(20)];
        System.IO.File.WriteAllBytes(JournalPath, torn);

        _ = new RotatingFile(JournalPath, 1 << 20);

        System.IO.File.ReadAllBytes(JournalPath).Should().Equal(torn);
    }

    /// <summary>While a new exporter replaces an old one, both write to the file.</summary>
    [Fact]
    public async Task Concurrent_writers_lose_no_lines()
    {
        await Task.WhenAll(Enumerable.Range(0, 2).Select(writer => Task.Factory.StartNew(
            () =>
            {
                var file = new RotatingFile(JournalPath, 8 << 20);
                for (var i = 0; i < 2000; i++)
                {
                    file.Append(CreateLine($"event {i} of {writer}").ToBytes());
                }
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        RotatingFile.ReadLines(JournalPath).Select(line => JournalLine.Parse(line)?.Event!.Text).OfType<string>().Distinct().Should()
            .HaveCount(4000);
    }

    [Fact]
    public async Task Writers_that_find_the_file_full_at_the_same_time_rotate_it_once()
    {
        const int Writers = 4;
        var line = CreateLine("event").ToBytes();
        byte[] full = [.. Enumerable.Repeat(line, 10).SelectMany(bytes => bytes)];
        var lineCounts = new List<int>();
        System.IO.File.WriteAllBytes(JournalPath, full);
        using var barrier = new Barrier(Writers, _ =>
        {
            lineCounts.Add(RotatingFile.ReadLines(JournalPath).Count(text => text != ""));
            System.IO.File.WriteAllBytes(JournalPath, full);
        });

        await Task.WhenAll(Enumerable.Range(0, Writers).Select(_ => BlockingCall.Start(() =>
        {
            var file = new RotatingFile(JournalPath, 2 * full.Length);
            for (var round = 0; round < 300; round++)
            {
                file.Append(line);
                barrier.SignalAndWait(Condition.Deadline).Should().BeTrue();
            }
        })));

        lineCounts.Should().OnlyContain(count => count == 10 + Writers);
    }

    [Fact]
    public void Long_incident_is_rewritten_at_increasing_intervals()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestClusters.HungLeader(), 3600);

        recorder.Lines.Where(l => l.Incident is not null).Should().HaveCountLessThan(60, "a fixed interval would write 240 lines");
        recorder.ReadJournal().Incidents.Should().ContainSingle().Which.DurationSeconds.Should().BeGreaterThan(3200);
    }

    [Fact]
    public void Outage_each_minute_beyond_the_limit_on_rows_writes_the_incident_every_ten_minutes()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        var down = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        for (var minute = 0; minute < 130; minute++)
        {
            recorder.Record(TestClusters.Healthy(), 2, intervalSeconds: 3);
            recorder.Record(down, 18, intervalSeconds: 3);
        }

        var lastHour = recorder.Lines.Where(line => line.Incident is not null && line.At > TestClusters.Now.AddMinutes(70));
        lastHour.Should().HaveCount(6).And.OnlyContain(line => line.Incident!.RowsLeftOut > 0);
    }

    [Fact]
    public async Task Recent_incidents_survive_repeated_rotation()
    {
        var recorder = new TestIncidentRecorder();
        for (var i = 0; i < 3; i++)
        {
            recorder.AdvanceWallClock(TimeSpan.FromMinutes(5));
            recorder.Record(TestClusters.Healthy(), 12);
            recorder.Record(TestClusters.HungLeader(), 5);
        }

        recorder.Record(TestClusters.Healthy(), 12);
        await WriteAsync(recorder.Lines);
        for (var run = 0; run < 2; run++)
        {
            await WriteAsync([.. Enumerable.Range(0, 9000).Select(i => CreateLine($"event {i}"))]);
        }

        var (journal, _) = Open(JournalPath, 1 << 20);
        var restored = await journal!.TakeRestoredContentAsync()!;
        await journal.DisposeAsync();

        RotatingFile.ReadLines(JournalPath).Should().HaveCountLessThan(9000, "the file was rotated several times");
        restored.Incidents.Should().BeEquivalentTo(recorder.History.Incidents);

        async Task WriteAsync(IReadOnlyList<JournalLine> lines)
        {
            var (writer, _) = Open(JournalPath, 1 << 20);
            foreach (var line in lines)
            {
                writer!.Add(line);
            }

            await writer!.DisposeAsync();
        }
    }

    [Fact]
    public void Count_of_dropped_timeline_events_survives_a_restart()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        for (var i = 0; i < 100; i++)
        {
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 3, 1));
            recorder.Record(TestClusters.Healthy());
        }

        var restored = recorder.ReadJournal().Incidents.Should().ContainSingle().Subject;

        (restored.Timeline.Count, restored.EventsLeftOut).Should()
            .Be((recorder.LatestIncident.Timeline.Count, recorder.LatestIncident.EventsLeftOut));
        restored.EventsLeftOut.Should().BePositive();
    }

    /// <summary>Simulates logrotate, rm, mv and a truncating editor acting on the open file.</summary>
    [Theory]
    [InlineData("moved")]
    [InlineData("removed")]
    [InlineData("replaced")]
    [InlineData("emptied")]
    [InlineData("moved with its directory")]
    public async Task External_change_to_the_file_loses_no_new_lines_or_incidents(string change)
    {
        var directory = Path.Combine(_directory, "log");
        var path = Path.Combine(directory, "journal");
        Directory.CreateDirectory(directory);
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(TestClusters.HungLeader(), 20);
        recorder.Record(TestClusters.Healthy(), 60);
        var (journal, _) = Open(path);
        foreach (var line in recorder.Lines)
        {
            journal!.Add(line);
        }

        await Condition.EventuallyAsync(() => journal!.PendingLines == 0, "all lines are written");
        switch (change)
        {
            case "moved":
                System.IO.File.Move(path, path + "-20261222");
                break;
            case "removed":
                System.IO.File.Delete(path);
                break;
            case "replaced":
                System.IO.File.WriteAllText(path + ".new", "");
                System.IO.File.Move(path + ".new", path, overwrite: true);
                break;
            case "emptied":
                System.IO.File.WriteAllText(path, "");
                break;
            default:
                Directory.Move(directory, directory + ".old");
                Directory.CreateDirectory(directory);
                break;
        }

        journal!.Add(CreateLine("first after it"));
        journal.Add(CreateLine("second after it"));
        await journal.DisposeAsync();

        var content = JournalContent.Parse(RotatingFile.ReadLines(path));
        content.Events.Select(e => e.Text).Should().Equal("first after it", "second after it");
        content.Incidents.Should().BeEquivalentTo(recorder.History.Incidents).And.NotBeEmpty();
    }

    [Fact]
    public async Task Dispose_flushes_all_pending_lines()
    {
        var (journal, error) = Open(JournalPath);
        error.Should().BeNull();
        for (var i = 0; i < 500; i++)
        {
            journal!.Add(CreateLine($"event {i}"));
        }

        await journal!.DisposeAsync();

        JournalContent.Parse(RotatingFile.ReadLines(JournalPath)).Events.Should().HaveCount(500);
    }

    /// <summary>A directory at the path of the rotated file makes writes fail, as a full disk would.</summary>
    [Fact]
    public async Task Backlog_is_reported_until_writes_resume()
    {
        var (journal, _) = Open(JournalPath, 600); // A file holds the list of clusters and one event.
        journal!.Add(CreateLine("first"));
        await Condition.EventuallyAsync(
            () => RotatingFile.ReadLines(JournalPath).Count() == 2 && journal.PendingLines == 0, "the first event is written");
        journal.Backlog.Should().BeNull();
        Directory.CreateDirectory(RotatingFile.GetRotatedPath(JournalPath) + "/blocker");

        journal.Add(CreateLine("second"));
        journal.Add(CreateLine("third"));
        await Condition.EventuallyAsync(() => journal.Backlog is { Lines: 2 }, "two lines are buffered");

        journal.PendingLines.Should().Be(2);
        var finding = journal.Backlog!.ToFinding();
        finding.Text.Should().Mention("journal", "since", "2 entries").And.MatchRegex(@"since 2.* \(.+\)");
        var diagnosed = Diagnosis.Diagnose(TestClusters.Healthy(), null, finding);
        diagnosed.Findings.Should().Equal(finding);
        diagnosed.IsHealthy.Should().BeTrue("a journal failure does not affect etcd");

        Directory.Delete(RotatingFile.GetRotatedPath(JournalPath), recursive: true);
        journal.Add(CreateLine("fourth"));
        await Condition.EventuallyAsync(() => journal.Backlog is null && journal.PendingLines == 0, "all lines are written");
        await journal.DisposeAsync();
    }

    [Fact]
    public void Unwritable_path_is_rejected_with_the_setting_name_and_value()
    {
        var (journal, error) = Open(Path.Combine(_directory, "missing/journal"));

        journal.Should().BeNull();
        error.Should().StartWith($"journal.file \"{_directory}/missing/journal\": cannot write to the file: ");
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static (JournalFile? Journal, string? Error) Open(string file, long size = 64 << 20)
    {
        var opened = JournalFile.Open(
            new JournalConfiguration { File = file, MaxSize = size },
            new JournalWriter(10379, new ShardConfiguration()),
            new InternalErrorReporter(TimeProvider.System, NullLogger.Instance),
            new ManualTimeProvider(), // This clock never advances, so disposing the journal waits until everything is written.
            NullLogger.Instance);
        opened.Journal?.Add(new JournalLine { At = TestClusters.Now, Clusters = ["prod"] });
        opened.Journal?.RetainClusters(["prod"]);
        return opened;
    }

    private static JournalLine CreateLine(string text) => new()
    {
        At = TestClusters.Now,
        Event = new TimelineEvent { At = TestClusters.Now, Cluster = "prod", Kind = EventKind.Exporter, Text = text },
    };
}
