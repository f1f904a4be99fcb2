using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Rules.ModeledHistogram;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Tests the disk pages of both rule sets on a modeled member, for the loads and latencies that no recording has. The fault begins after
/// six calm minutes.
/// </summary>
public sealed class DiskStallRuleTests
{
    private const string ServerRules = "etcd-server.rules.yml";

    private static readonly TimeSpan History = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan FaultLength = TimeSpan.FromMinutes(8);
    private static readonly string[] BothSets = [RuleFiles.MinimalRulesPath, Path.Combine(RuleFiles.RulesDirectory, ServerRules)];

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(Fsyncs, 100, 0.6, 0, 135)]
    [InlineData(Fsyncs, 100, 1.2, 0, 135)]
    [InlineData(Fsyncs, 1, 1.2, 0, 135)]
    [InlineData(Fsyncs, 100, 6.6, 0, 150)]
    [InlineData(Fsyncs, 1, 6.6, 0, 150)]
    [InlineData(Fsyncs, 100, 2.5, 20, 180)]
    [InlineData(Fsyncs, 100, 3, 35, 210)] // The published rate
    [InlineData(Commits, 10, 1.2, 0, 135)]
    [InlineData(Commits, 10, 2.5, 20, 180)]
    public async Task Slow_operations_page_on_time_however_busy_the_member_is(
        string metric, int perSecond, double seconds, int period, int deadline)
    {
        foreach (var rules in BothSets)
        {
            var pages = await FindPagesAsync(CreateHistogram(metric, perSecond, seconds, period), rules);

            pages.Should().ContainSingle(rules).Which.After.TotalSeconds.Should().BeInRange(120, deadline, rules);
        }
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(Fsyncs, 100, 2, 120)]
    [InlineData(Fsyncs, 100, 3, 42)]
    [InlineData(Fsyncs, 100, 0.4, 10)]
    [InlineData(Commits, 10, 0.8, 20)]
    public async Task Rare_or_short_stalls_of_a_busy_member_do_not_page(string metric, int perSecond, double seconds, int period)
    {
        foreach (var rules in BothSets)
        {
            (await FindPagesAsync(CreateHistogram(metric, perSecond, seconds, period), rules)).Should().BeEmpty(rules);
        }
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(Fsyncs, 2.5, 20, false)]
    [InlineData(Fsyncs, 5, 20, true)]
    [InlineData(Fsyncs, 3.5, 0, true)] // Steady latency between the threshold and the next bucket bound
    [InlineData(Commits, 2.5, 20, false)]
    [InlineData(Commits, 5, 20, true)]
    public async Task Raised_thresholds_also_raise_the_length_of_a_stall(string metric, double seconds, int period, bool pages)
    {
        var directory = Directory.CreateTempSubdirectory("disk-stall-rules-");
        try
        {
            var (exitCode, _, errors) = await ExporterProcess.RunAsync(
                ["rules", "--output", directory.FullName, "--set", "EtcdWalFsyncSlow.page=3s", "--set", "EtcdBackendCommitSlow.page=1s"]);
            exitCode.Should().Be(0, errors);

            var fired = await FindPagesAsync(CreateHistogram(metric, 10, seconds, period), Path.Combine(directory.FullName, ServerRules));

            fired.Should().HaveCount(pages ? 1 : 0);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(Fsyncs, 0.52, "took at least 520ms")]
    [InlineData(Fsyncs, 25, "took at least 25s")]
    [InlineData(Commits, 0.3, "took at least 300ms")]
    public async Task Page_does_not_overstate_the_latency(string metric, double seconds, string expected)
    {
        foreach (var rules in BothSets)
        {
            var pages = await FindPagesAsync(CreateHistogram(metric, 10, seconds, 0), rules);

            pages.Single(page => page.Name != "EtcdWalFsyncStalled").Descriptions[0].Should().Contain(expected, rules);
        }
    }

    /// <summary>Remote write delivers the buckets of one scrape separately, and a new relabeling rule can drop one.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("8.192", 1)]
    [InlineData("8.192", 20)]
    [InlineData("4.096", 1)]
    [InlineData("1.024", 20)]
    public async Task Missing_samples_of_one_bucket_are_no_stall(string bound, int missing)
    {
        var series = CreateHistogram(Fsyncs, 100, FastSeconds, 0).Select(one => one.Name.Contains(bound, StringComparison.Ordinal)
            ? one with { Values = [.. one.Values.Select((value, scrape) => scrape >= 28 && scrape < 28 + missing ? "_" : value)] }
            : one).ToList();

        foreach (var rules in BothSets)
        {
            (await RecordingReplay.RunAsync(series, History + Recording.FaultAt + FaultLength, [rules], History))
                .Should().NotContain(alert => alert.Name == "EtcdWalFsyncStalled", rules);
        }
    }

    /// <summary>Each value is one scrape, from the fault on. The two buckets differ by the number of stalls.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("100 200 300 400 500", "100 200 300 400", null, null)] // Remote write fails in the middle of a scrape
    [InlineData("100 200 301 401 501", "100 200 300 400", 30, null)] // The same after one stall
    [InlineData("101 201 301 401 501 601", "_ _ _ 400 500 600", null, null)] // A keep-list gains the bucket, long after a stall
    [InlineData("100 200 301 401 502 602 703", "100 200 _ 400 500 600 700", 45, 90)] // A sample is lost
    [InlineData("100 200 301 stale 10 111 stale 10 111", "100 200 300 stale 10 110 stale 10 110", 30, 120)] // etcd exits each time
    public async Task Only_real_stalls_count_if_scrapes_are_incomplete(string allFsyncs, string shortFsyncs, int? warnsAt, int? pagesAt)
    {
        var history = TimeSpan.FromMinutes(15);
        var earlierScrapes = (int)((history + Recording.FaultAt) / Recording.ScrapeInterval);
        RecordedSeries[] series = [CreateBucket("+Inf", allFsyncs), CreateBucket("8.192", shortFsyncs)];

        foreach (var rules in BothSets)
        {
            var fired = await RecordingReplay.RunAsync(series, history + Recording.FaultAt + FaultLength, [rules], history);

            var stalls = fired.Where(alert => alert.Name == "EtcdWalFsyncStalled").ToList();
            (stalls.Find(alert => !alert.Pages)?.After.TotalSeconds).Should().Be(warnsAt, rules);
            (stalls.Find(alert => alert.Pages)?.After.TotalSeconds).Should().Be(pagesAt, rules);
        }

        RecordedSeries CreateBucket(string bound, string scrapes)
        {
            var name = $"{Fsyncs}_bucket{{instance=\"m0\",le=\"{bound}\"}}";
            var values = scrapes.Split(' ');
            return new(RecordedSeries.MemberTarget, TimeSpan.Zero, name, [.. Enumerable.Repeat(values[0], earlierScrapes), .. values]);
        }
    }

    [HistoryTheory(Tools.NewestPromtool)]
    [InlineData(Fsyncs, 1.2, 0)]
    [InlineData(Fsyncs, 3, 35)]
    [InlineData(Fsyncs, 10, 200)]
    [InlineData(Commits, 2.5, 20)]
    public async Task Page_is_no_later_than_in_the_previous_release_at_one_minute_intervals(string metric, double seconds, int period)
    {
        var series = CreateHistogram(metric, 100, seconds, period);
        var slowlyScraped = RecordingEdits.ScrapeOnceAMinute(new Recording(series)).ToList();
        var minute = TimeSpan.FromMinutes(1);
        (List<RecordedSeries>, TimeSpan)[] setups = [(series, minute), (slowlyScraped, Recording.ScrapeInterval), (slowlyScraped, minute)];
        var previousRules = Path.GetTempFileName();
        try
        {
            foreach (var rules in BothSets)
            {
                await File.WriteAllTextAsync(previousRules, PreviousRelease.ReadFile($"rules/{Path.GetFileName(rules)}"));
                foreach (var (scrapes, interval) in setups)
                {
                    var previous = await FindPagesAsync(scrapes, previousRules, interval);
                    var current = await FindPagesAsync(scrapes, rules, interval);

                    previous.Should().NotBeEmpty().And.AllSatisfy(
                        earlier => current.Should().Contain(page => page.Name == earlier.Name && page.After <= earlier.After, rules));
                }
            }
        }
        finally
        {
            File.Delete(previousRules);
        }
    }

    private static async Task<List<FiredAlert>> FindPagesAsync(IEnumerable<RecordedSeries> series, string rules, TimeSpan? interval = null)
    {
        var alerts = await RecordingReplay.RunAsync(series, History + Recording.FaultAt + FaultLength, [rules], History, interval);
        return [.. alerts.Where(alert => alert.Pages)];
    }

    /// <summary>The member does one operation at a time. From the fault on, the first one in each period is slow.</summary>
    /// <param name="period">The seconds between two slow operations, or 0 if all are slow.</param>
    private static List<RecordedSeries> CreateHistogram(string metric, int perSecond, double slowSeconds, int period)
    {
        var nextSlowAt = (History + Recording.FaultAt).TotalSeconds;
        return Create(metric, perSecond, History + Recording.FaultAt + FaultLength, now =>
        {
            if (now < nextSlowAt)
            {
                return FastSeconds;
            }

            nextSlowAt += period;
            return slowSeconds;
        });
    }
}
