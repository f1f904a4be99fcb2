using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>Tests the period and the totals of <c>report</c>, on a journal that covers March 20 to May 10.</summary>
public sealed class ReportSummaryTests : IDisposable
{
    private static readonly string[] April = ["--since", "2026-04-01", "--until", "2026-05-01"];

    private readonly string _file = Path.GetTempFileName();
    private readonly List<JournalLine> _lines = [new() { At = At("03-20"), Clusters = ["prod", "quiet"] }];

    [Fact]
    public async Task Month_counts_only_its_own_outages_and_lists_a_cluster_without_incidents()
    {
        AddIncident("03-25", 600, new() { NotWritableSeconds = 500 });
        AddIncident("04-05", 3000, new() { NotWritableSeconds = 2000 });
        AddIncident("04-06", 900, new() { NotWritableSeconds = 592 });
        AddIncident("05-01", 600, new() { NotWritableSeconds = 500 });

        (await ReportAsync(April)).Should().EndWith(
            "Availability until 2026-05-01 00:00:00 UTC:\nCLUSTER SINCE INCIDENTS WITHOUT WRITES NOT OBSERVED AVAILABILITY\n"
                + "prod 2026-04-01 00:00 2 43 min 12 s 0 s 99.9%\nquiet 2026-04-01 00:00 0 0 s 0 s 100%\n");
        (await ReportAsync([.. April, "-o", "markdown", "--cluster", "prod"])).Should()
            .EndWith("| --- |\n| prod | 2026-04-01 00:00 | 2 | 43 min 12 s | 0 s | 99.9% |\n");
        (await SummarizeAsync(April)).Should()
            .BeEquivalentTo(new { Complete = true, Incidents = 2, NotWritableSeconds = 2592, Availability = 0.999 });
    }

    [Fact]
    public async Task Period_that_begins_before_the_journal_has_the_figures_since_its_start_even_if_an_older_incident_was_copied()
    {
        AddIncident("03-05", 600, new() { NotWritableSeconds = 500 });
        AddIncident("03-25", 900, new() { NotWritableSeconds = 864 });
        string[] march = ["--since", "2026-03-01", "--until", "2026-03-30", "--cluster", "prod"];
        const string Note =
            "prod: the figures cover only the time since 2026-03-20 00:00:00 UTC, when the record of its writes begins.\n";

        (await ReportAsync(march)).Should().EndWith($"prod 2026-03-20 00:00 1 14 min 24 s 0 s 99.9%\n{Note}");
        (await ReportAsync([.. march, "-o", "markdown"])).Should().EndWith(Note);
        var summary = await SummarizeAsync(march);
        summary.Should().Match<AvailabilitySummary>(s => !s.Complete && s.NotWritableSeconds == null && s.Since == At("03-01"));
        summary.SinceFirstRecord.Should().BeEquivalentTo(new { Since = At("03-20"), Complete = true, Availability = 0.999 });
    }

    [Fact]
    public async Task Outage_across_midnight_counts_exactly_its_part_in_the_month()
    {
        var outage = new Outage { Since = At("03-31T23:59") }.End(At("04-01T00:02"));
        AddIncident("03-31T23:55", 600, new() { NotWritableSeconds = 180 }, [outage]);

        (await ReportAsync(April)).Should().Contain("prod 2026-04-01 00:00 1 2 min 0 s 99.995%\n");
    }

    [Fact]
    public async Task Downtime_and_the_exporters_own_failures_are_not_observed()
    {
        var restart = new TimelineEvent { At = At("04-03"), Cluster = "prod", Kind = EventKind.Exporter, Text = "no data" };
        _lines.Add(new JournalLine { At = restart.At, Event = restart with { NothingKnownSince = At("03-31") } });
        AddIncident("04-05", 600, new());
        AddIncident("04-06", 900, new() { NotWritableSeconds = 100, NotObservedSeconds = 300 });

        (await SummarizeAsync(April)).Should().BeEquivalentTo(
            new { NotWritableSeconds = 100, NotObservedSeconds = 2 * 86400 + 1500, Availability = 1 - 100.0 / (28 * 86400 - 1500) });
    }

    [Fact]
    public async Task Time_without_the_cluster_in_the_configuration_is_not_observed()
    {
        _lines.Add(new JournalLine { At = At("04-10") });
        _lines.Add(new JournalLine { At = At("04-10"), Clusters = ["quiet"] });
        _lines.Add(new JournalLine { At = At("04-12"), Clusters = ["prod", "quiet"] });

        (await SummarizeAsync(April)).NotObservedSeconds.Should().Be(2 * 86400);
    }

    [Fact]
    public async Task Incident_while_writes_are_not_probed_counts_as_not_observed_only_once()
    {
        _lines.Add(new JournalLine { At = At("04-10") });
        _lines.Add(new JournalLine { At = At("04-10"), Clusters = ["quiet"] });
        AddIncident("04-11", 600, new());
        _lines.Add(new JournalLine { At = At("04-12"), Clusters = ["prod", "quiet"] });

        (await SummarizeAsync(April)).NotObservedSeconds.Should().Be(2 * 86400);
    }

    [Fact]
    public async Task Period_after_the_last_journal_entry_has_no_availability() => (await SummarizeAsync(["--since", "2h"])).Should()
        .Match<AvailabilitySummary>(s => s.NotObservedSeconds == 7200 && s.NotWritableSeconds == null && s.Availability == null);

    [Theory]
    [InlineData(600, "at most 5 min 0 s at least 99.988%")]
    [InlineData(100, "at most 1 min 40 s 0 s at least 99.996%")]
    public async Task Incident_across_midnight_counts_only_what_fits_into_the_month(int outageSeconds, string expected)
    {
        AddIncident("03-31T23:55", 600, new() { NotWritableSeconds = outageSeconds });

        (await ReportAsync(April)).Should().Contain($"prod 2026-04-01 00:00 1 {expected}\n");
    }

    [Theory]
    [InlineData("2026-04-01T02:00:00+02:00")]
    [InlineData("2026-04-01T00:00:00.000Z")]
    [InlineData("2026-04-01T00:00")]
    [InlineData("61d")]
    public async Task Start_can_be_a_timestamp_or_a_duration(string since) =>
        (await SummarizeAsync(["--since", since])).Since.Should().Be(At("04-01"));

    [Theory]
    [InlineData("--since 04/01/2026")]
    [InlineData("--until 2026-02-30")]
    [InlineData("--since 2026-07-01")]
    [InlineData("--since 2026-04-01 --until 2026-04-01")]
    public async Task Invalid_period_is_a_usage_error(string flags) => (await RunAsync(flags.Split(' '))).Code.Should().Be(ExitCode.Usage);

    [Theory]
    [InlineData("text")]
    [InlineData("markdown")]
    public async Task Report_without_incidents_says_which_time_the_record_covers(string format)
    {
        _lines.Add(new JournalLine { At = At("04-10"), Clusters = ["prod", "quiet"], Monitored = ["prod", "quiet", "read-only"] });

        (await ReportAsync(["--since", "2h", "-o", format])).Should().Contain(
            "No incidents were recorded.\n\nThe record runs from 2026-03-20 00:00:00 UTC to 2026-05-10 00:00:00 UTC.\n"
                + "It has all clusters only since 2026-04-10 00:00:00 UTC.\n");
        (await ReportAsync(["--cluster", "read-only", "-o", format])).Should().Contain("from 2026-04-10 00:00:00 UTC to");
    }

    [Fact]
    public async Task Unknown_cluster_is_a_usage_error() => (await RunAsync(["--cluster", "typo"])).Should().Be((ExitCode.Usage, ""));

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("05-10", "05-10")] // The last line, of May 10, is then the latest.
    [InlineData("05-20", "05-20")]
    [InlineData("07-01", "06-01")] // Today is June 1.
    public async Task Report_ends_with_the_latest_line_that_is_not_in_the_future(string latest, string until)
    {
        _lines.Add(new JournalLine { At = At(latest) });

        (await SummarizeAsync([])).Until.Should().Be(At(until));
    }

    private static DateTimeOffset At(string time) =>
        DateTimeOffset.Parse($"2026-{time}", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);

    /// <param name="outages">The rows, or null for an incident of an older release.</param>
    private void AddIncident(string began, int seconds, IncidentCost cost, IReadOnlyList<Outage>? outages = null)
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.HungLeader(), 5);
        var ended = At(began).AddSeconds(seconds);
        var incident = recorder.LatestIncident with { Id = began, Began = At(began), Ended = ended, DurationSeconds = seconds };
        _lines.Add(new JournalLine { At = ended, Incident = incident with { Cost = cost, Outages = outages } });
    }

    private async Task<AvailabilitySummary> SummarizeAsync(string[] flags) =>
        JsonSerializer.Deserialize(await ReportAsync([.. flags, "-o", "json"]), IncidentJson.Compact.IncidentsDocument)!.Summary![0];

    private async Task<string> ReportAsync(string[] flags)
    {
        var (code, output) = await RunAsync(flags);
        code.Should().Be(ExitCode.Success);
        return Regex.Replace(output, " +", " ");
    }

    private async Task<(int Code, string Output)> RunAsync(string[] flags)
    {
        var lines = _lines.OrderBy(line => line.At).Append(new JournalLine { At = At("05-10") });
        await File.WriteAllBytesAsync(_file, lines.SelectMany(line => line.ToBytes()).ToArray());
        using StringWriter output = new();
        var environment = new CliEnvironment(output, TextWriter.Null, _ => null, (_, _) => "")
        {
            OutputWidth = 120,
            Time = new FakeTimeProvider(At("06-01")),
        };
        var (code, _) = await CliRun.RunAsync(["report", "--journal", _file, .. flags], environment);
        return (code, output.ToString());
    }
}
