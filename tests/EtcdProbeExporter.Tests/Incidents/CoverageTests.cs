using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Reports;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Tests that the exporter claims to have all incidents of a period only if it does.</summary>
public sealed class CoverageTests
{
    private static readonly DateTimeOffset Start = TestClusters.Now;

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
        var recorder = new TestIncidentRecorder(JournalContent.Parse(lines.Select(l => System.Text.Encoding.UTF8.GetString(l.ToBytes()))));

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
        recorder.Configure(TestIncidentRecorder.Configuration with { Probe = new ProbeConfiguration { Write = WriteMode.None } });
        recorder.Record(TestClusters.Healthy());

        recorder.History.Coverage.Should().BeNull();
    }

    [Fact]
    public void Time_without_probe_writes_is_not_observed()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy(), 10);
        recorder.Configure(TestIncidentRecorder.Configuration with { Probe = new ProbeConfiguration { Write = WriteMode.None } });
        recorder.Record(TestClusters.Healthy(), 30);
        recorder.Configure(TestIncidentRecorder.Configuration);
        recorder.Record(TestClusters.Healthy(), 10);

        AvailabilitySummary.Create([], [recorder.History.Coverage!], since: null, Start.AddSeconds(50)).Single()
            .NotObservedSeconds.Should().Be(30);
    }

    [Fact]
    public async Task Journal_covers_only_the_clusters_with_probe_writes()
    {
        var directory = Directory.CreateTempSubdirectory();
        var path = Path.Combine(directory.FullName, "journal");
        var (journal, _) = JournalFile.Open(
            new JournalConfiguration { File = path }, new JournalWriter(1, new ShardConfiguration()),
            TestDependencies.CreateErrorReporter(), TimeProvider.System, NullLogger.Instance);
        await using (journal)
        {
            var store = new IncidentStore(TimeProvider.System, journal);
            store.StartCluster(TestIncidentRecorder.Configuration with { Name = "written" });
            store.StartCluster(
                TestIncidentRecorder.Configuration with { Name = "read", Probe = new ProbeConfiguration { Write = WriteMode.None } });
            store.RetainClusters(["written", "read"]);
        }

        var coverage = JournalContent.Parse(File.ReadLines(path)).Coverage;
        directory.Delete(recursive: true);

        coverage.Select(c => c.Cluster).Should().Equal("written");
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
    public void Coverage_begins_after_a_dropped_gap()
    {
        var coverage = Enumerable.Range(1, Coverage.MaxGaps + 1).Aggregate(
            new Coverage { Cluster = "prod", Since = Start }, (c, day) => c.AddGap(Start.AddDays(day), Start.AddDays(day + 0.5)));

        (coverage.Since, coverage.Gaps.Count).Should().Be((Start.AddDays(1.5), Coverage.MaxGaps));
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
}
