using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Views;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests that the journal can be read back after restarts, crashes, rotation and write failures.</summary>
public sealed class JournalTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("etcd-probe-journal-").FullName;

    private string File => Path.Combine(_folder, "journal");

    /// <summary>The fixtures are in format 1, as written by these revisions. Every later release must read them completely.</summary>
    [Theory]
    [InlineData("f7983b2", 5)]
    [InlineData("2085fcd", 5)]
    public void A_journal_of_an_earlier_release_is_opened_and_would_be_written_the_same(string revision, int events)
    {
        var lines = System.IO.File.ReadAllLines(
            Path.Combine(Repository.Root, $"tests/EtcdProbeExporter.Tests/Findings/Fixtures/journal-{revision}.jsonl"));

        lines.Select(line => Encoding.UTF8.GetString(JournalLine.Parse(line)!.ToBytes()).TrimEnd('\n')).Should().Equal(lines);
        var content = JournalContent.Of(lines);
        content.Events.Should().HaveCount(events);
        var incident = content.Incidents.Should().ContainSingle().Subject;
        incident.Ended.HasValue.Should().Be(revision == "f7983b2", "the other fixture's exporter was stopped during the incident");
        incident.Sentence.Should().NotBeEmpty();
    }

    [Fact]
    public void An_incident_goes_on_after_a_restart()
    {
        var first = new WatchedRounds();
        first.Watch(Reported.Healthy());
        first.Watch(Reported.HungLeader(), 20);

        var second = new WatchedRounds(Content(first));
        second.Pass(TimeSpan.FromSeconds(60));
        second.Watch(Reported.HungLeader(), 5);

        second.History.Incidents.Should().ContainSingle().Which.Id.Should().Be(first.Newest.Id);
        second.Newest.Ended.Should().BeNull();
        second.Newest.Timeline.Select(e => e.Text).Should().ContainMatch("no data since *: the exporter was not running");
        second.Newest.Timeline.Should().HaveCountGreaterThan(first.Newest.Timeline.Count, "the events from before the restart are kept");
    }

    [Fact]
    public void One_that_was_over_meanwhile_ends_as_that()
    {
        var first = new WatchedRounds();
        first.Watch(Reported.Healthy());
        first.Watch(Reported.HungLeader(), 20);

        var second = new WatchedRounds(Content(first));
        second.Pass(TimeSpan.FromSeconds(60));
        second.Watch(Reported.Healthy(), 10);
        second.Newest.Ended.Should().BeNull("the ten-second recovery period has not elapsed");
        second.Watch(Reported.Healthy());

        var over = second.History.Incidents.Should().ContainSingle().Subject;
        (over.Id, over.EndedBy).Should().Be((first.Newest.Id, "recovered while the exporter was down"));
    }

    /// <summary>A writer may be killed at any byte of a line.</summary>
    [Fact]
    public void A_torn_line_is_the_only_one_that_is_lost()
    {
        byte[] lines = [.. Enumerable.Range(0, 3).SelectMany(i => Line($"event {i}").ToBytes())];
        for (var cut = 0; cut <= lines.Length; cut++)
        {
            System.IO.File.WriteAllBytes(File, lines[..cut]);
            new AppendFile(File, 1 << 20).Append(Line("after").ToBytes());

            var whole = Encoding.UTF8.GetString(lines, 0, cut).Count(c => c == '\n');
            var events = JournalContent.Of(AppendFile.ReadLines(File)).Events.Select(e => e.Text).ToList();
            events.Take(whole).Should().Equal(Enumerable.Range(0, whole).Select(i => $"event {i}"));
            events.Should().EndWith("after").And.HaveCountLessThanOrEqualTo(whole + 2);
        }
    }

    [Fact]
    public void It_keeps_within_its_size_and_forgets_the_oldest()
    {
        var file = new AppendFile(File, 20_000);
        for (var i = 0; i < 1000; i++)
        {
            file.Append(Line($"event {i}").ToBytes());
        }

        Directory.GetFiles(_folder).Sum(f => new FileInfo(f).Length).Should().BeLessThanOrEqualTo(20_000);
        var kept = JournalContent.Of(AppendFile.ReadLines(File)).Events.Select(e => e.Text).ToList();
        kept.Should().HaveCountGreaterThan(50).And.Equal(Enumerable.Range(1000 - kept.Count, kept.Count).Select(i => $"event {i}"));
        JournalContent.Of(AppendFile.ReadLines(File, 2000)).Events.Select(e => e.Text).Should()
            .HaveCountLessThan(20).And.EndWith("event 999");
    }

    [Fact]
    public void What_cannot_be_put_aside_now_is_put_aside_later()
    {
        var file = new AppendFile(File, 400);
        file.Append(Line("first").ToBytes());
        Directory.CreateDirectory(AppendFile.Aside(File) + "/blocker");

        for (var i = 0; i < 2; i++)
        {
            var append = () => file.Append(Line("lost").ToBytes());
            append.Should().Throw<Exception>().Which.Should().Match(e => e is IOException || e is UnauthorizedAccessException);
        }

        Directory.Delete(AppendFile.Aside(File), recursive: true);
        file.Append(Line("second").ToBytes());

        JournalContent.Of(AppendFile.ReadLines(File)).Events.Select(e => e.Text).Should().Equal("first", "second");
    }

    [Fact]
    public void Opening_it_writes_nothing_because_the_disk_may_be_full()
    {
        byte[] torn = [.. Line("event").ToBytes().Take(20)];
        System.IO.File.WriteAllBytes(File, torn);

        _ = new AppendFile(File, 1 << 20);

        System.IO.File.ReadAllBytes(File).Should().Equal(torn);
    }

    /// <summary>While a new exporter replaces an old one, both write to the file.</summary>
    [Fact]
    public async Task Two_writers_lose_nothing_of_each_other()
    {
        await Task.WhenAll(Enumerable.Range(0, 2).Select(writer => Task.Factory.StartNew(
            () =>
            {
                var file = new AppendFile(File, 8 << 20);
                for (var i = 0; i < 2000; i++)
                {
                    file.Append(Line($"event {i} of {writer}").ToBytes());
                }
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        JournalContent.Of(AppendFile.ReadLines(File)).Events.Select(e => e.Text).Distinct().Should().HaveCount(4000);
    }

    [Fact]
    public void A_long_incident_is_written_ever_more_seldom()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 3600);

        rounds.Lines.Where(l => l.Incident is not null).Should().HaveCountLessThan(60, "a fixed interval would write 240 lines");
        Content(rounds).Incidents.Should().ContainSingle().Which.DurationSeconds.Should().BeGreaterThan(3200);
    }

    [Fact]
    public async Task The_last_incidents_are_found_again_however_much_happened_since()
    {
        var rounds = new WatchedRounds();
        for (var i = 0; i < 3; i++)
        {
            rounds.Pass(TimeSpan.FromMinutes(5));
            rounds.Watch(Reported.Healthy(), 12);
            rounds.Watch(Reported.HungLeader(), 5);
        }

        rounds.Watch(Reported.Healthy(), 12);
        await WriteAsync(rounds.Lines);
        for (var run = 0; run < 2; run++)
        {
            await WriteAsync([.. Enumerable.Range(0, 9000).Select(i => Line($"event {i}"))]);
        }

        var (journal, _) = Open(File, 1 << 20);
        var past = journal!.TakePast()!;
        await journal.DisposeAsync();

        past.Events.Should().HaveCountLessThan(9000, "the file was rotated several times");
        past.Incidents.Should().BeEquivalentTo(rounds.History.Incidents);

        async Task WriteAsync(IReadOnlyList<JournalLine> lines)
        {
            var (writer, _) = Open(File, 1 << 20);
            foreach (var line in lines)
            {
                writer!.Add(line);
            }

            await writer!.DisposeAsync();
        }
    }

    [Fact]
    public void What_is_missing_in_a_long_incident_is_counted_after_a_restart_too()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        for (var i = 0; i < 100; i++)
        {
            rounds.Watch(WatchedRounds.Down(leader: 3, 1));
            rounds.Watch(Reported.Healthy());
        }

        var restored = Content(rounds).Incidents.Should().ContainSingle().Subject;

        (restored.Timeline.Count, restored.EventsLeftOut).Should().Be((rounds.Newest.Timeline.Count, rounds.Newest.EventsLeftOut));
        restored.EventsLeftOut.Should().BePositive();
    }

    /// <summary>Simulates logrotate, rm, mv and a truncating editor acting on the open file.</summary>
    [Theory]
    [InlineData("moved")]
    [InlineData("removed")]
    [InlineData("replaced")]
    [InlineData("emptied")]
    [InlineData("moved with its directory")]
    public async Task What_others_do_to_the_file_costs_neither_lines_nor_incidents(string change)
    {
        var folder = Path.Combine(_folder, "log");
        var path = Path.Combine(folder, "journal");
        Directory.CreateDirectory(folder);
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 20);
        rounds.Watch(Reported.Healthy(), 60);
        var (journal, _) = Open(path);
        foreach (var line in rounds.Lines)
        {
            journal!.Add(line);
        }

        await Condition.EventuallyAsync(() => journal!.Pending == 0, "all lines are written");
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
                Directory.Move(folder, folder + ".old");
                Directory.CreateDirectory(folder);
                break;
        }

        journal!.Add(Line("first after it"));
        journal.Add(Line("second after it"));
        await journal.DisposeAsync();

        var content = JournalContent.Of(AppendFile.ReadLines(path));
        content.Events.Select(e => e.Text).Should().Equal("first after it", "second after it");
        content.Incidents.Should().BeEquivalentTo(rounds.History.Incidents).And.NotBeEmpty();
    }

    [Fact]
    public async Task The_journal_writes_by_itself_and_all_of_it_before_its_end()
    {
        var (journal, objection) = Open(File);
        objection.Should().BeNull();
        for (var i = 0; i < 500; i++)
        {
            journal!.Add(Line($"event {i}"));
        }

        await journal!.DisposeAsync();

        JournalContent.Of(AppendFile.ReadLines(File)).Events.Should().HaveCount(500);
    }

    /// <summary>A directory at the path of the rotated file makes writes fail, as a full disk would.</summary>
    [Fact]
    public async Task What_waits_for_the_disk_is_told_until_it_is_written()
    {
        var (journal, _) = Open(File, 400);
        journal!.Add(Line("first"));
        await Condition.EventuallyAsync(() => System.IO.File.Exists(File) && new FileInfo(File).Length > 0, "the first line is written");
        journal.Backlog.Should().BeNull();
        Directory.CreateDirectory(AppendFile.Aside(File) + "/blocker");

        journal.Add(Line("second"));
        journal.Add(Line("third"));
        await Condition.EventuallyAsync(() => journal.Backlog is { Lines: 2 }, "two lines are buffered");

        journal.Pending.Should().Be(2);
        var finding = journal.Backlog!.ToFinding();
        finding.Text.Should().Match("journal writes are failing: the file has not been writable since 2* (?*). 2 entries are buffered*");
        var status = Diagnosis.Of(Reported.Healthy(), finding);
        status.Findings.Should().Equal(finding with { Cluster = status.Probes.Name });
        status.IsHealthy.Should().BeTrue("a journal failure does not affect etcd");

        Directory.Delete(AppendFile.Aside(File), recursive: true);
        journal.Add(Line("fourth"));
        await Condition.EventuallyAsync(() => journal.Backlog is null && journal.Pending == 0, "all lines are written");
        await journal.DisposeAsync();
    }

    [Fact]
    public void One_that_cannot_be_written_is_refused_by_key_and_value()
    {
        var (journal, objection) = Open(Path.Combine(_folder, "missing/journal"));

        journal.Should().BeNull();
        objection.Should().StartWith($"journal.file \"{_folder}/missing/journal\": cannot write to the file: ");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static (Journal? Journal, string? Objection) Open(string file, long size = 64 << 20) => Journal.Open(
        new JournalConfiguration { File = file, MaxSize = size },
        new InternalErrors(TimeProvider.System, NullLogger.Instance),
        TimeProvider.System,
        NullLogger.Instance);

    private static JournalContent Content(WatchedRounds rounds) =>
        JournalContent.Of(rounds.Lines.Select(line => Encoding.UTF8.GetString(line.ToBytes())));

    private static JournalLine Line(string text) => new()
    {
        At = Reported.Now,
        Event = new TimelineEvent { At = Reported.Now, Cluster = "prod", Kind = EventKind.Exporter, Text = text },
    };
}
