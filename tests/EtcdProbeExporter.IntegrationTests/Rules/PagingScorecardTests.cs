using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;
using FluentAssertions.Execution;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Replays recordings of real clusters through the rules, to check that every outage pages on time, and that nothing else pages.
/// eng/record-scenarios.sh makes the recordings. The exporter generates the rules, so EXPORTER_PROGRAM selects those of another release.
/// The test output lists the alerts of each deployment.
/// </summary>
public sealed class PagingScorecardTests(ITestOutputHelper output) : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("paging-scorecard-");

    public static TheoryData<string> Scenarios { get; } = [.. ScorecardRow.All.Select(row => row.Scenario)];

    public static TheoryData<string> PartlyQuickScenarios { get; } =
        QuickRows.Mark(ScorecardRow.All.Select(row => row.Scenario), "two-killed", "three-return-empty");

    public static TheoryData<string> Outages { get; } =
        [.. ScorecardRow.All.Where(row => row.Page is not null).Select(row => row.Scenario)];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(PartlyQuickScenarios))]
    public async Task Scenario_pages_on_time_or_not_at_all(string scenario)
    {
        var row = ScorecardRow.Get(scenario);

        using var allFailures = new AssertionScope();
        var firstPages = new List<TimeSpan?>();
        foreach (var recording in row.LoadWithHistories())
        {
            var pages = AssertRow(row, Deployment.OneExporter, await ReplayAsync(recording, [Deployment.OneExporter]));
            firstPages.Add(FindFirstPage(pages));
            if (row.OtherPages is { } others)
            {
                pages.Select(page => page.Name).Should().BeEquivalentTo([row.Page!.Alert, .. others], "no other alert may page");
            }
        }

        var expected = row.Page is null ? "no page" : $"{row.Page.Alert} within {row.Page.DeadlineSeconds}s";
        ReadPublishedRow(row).Should().StartWith($"| {row.Description} | {expected} | {FormatSlowest(firstPages)} |");
    }

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Scenarios))]
    public async Task Scenario_has_the_same_result_in_other_deployments(string scenario)
    {
        var row = ScorecardRow.Get(scenario);

        using var allFailures = new AssertionScope();
        var others = SelectOtherDeployments(row);
        var firstPagesWithSlowScrapes = new List<TimeSpan?>();
        foreach (var recording in row.LoadWithHistories())
        {
            var alerts = await ReplayAsync(recording, [Deployment.OneExporter, .. others]);
            foreach (var deployment in others)
            {
                var pages = AssertRow(row, deployment, alerts);
                if (deployment == Deployment.SlowScrapes)
                {
                    firstPagesWithSlowScrapes.Add(FindFirstPage(pages));
                }

                if (deployment.Delay == TimeSpan.Zero && !row.Exceptions.ContainsKey(deployment))
                {
                    alerts[Deployment.OneExporter]
                        .Where(first => first.Pages && !pages.Exists(page => page.Name == first.Name && page.After <= first.After))
                        .Should().BeEmpty($"no alert may fire later with {deployment.Name}");
                }
            }
        }

        if (others.Contains(Deployment.SlowScrapes))
        {
            ReadPublishedRow(row).Should().EndWith($"| {FormatSlowest(firstPagesWithSlowScrapes)} |");
        }
    }

    [HistoryTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Outages))]
    public async Task Outage_pages_on_time_with_only_the_metrics_of_the_previous_release(string scenario)
    {
        var row = ScorecardRow.Get(scenario);
        var recording = row.Load();
        var reference = PreviousRelease.ReadFile("docs/metrics.md");
        var series = Deployment.OneExporter.SelectSeries(recording).Where(one => !IsNewMetric(one.Metric));

        var alerts = await RecordingReplay.RunAsync(series, recording.Duration, await GetRulesAsync(Deployment.OneExporter));

        alerts.Should().Contain(alert => alert.Pages && alert.After.TotalSeconds <= row.Page!.DeadlineSeconds);

        bool IsNewMetric(string metric) => metric.StartsWith("etcd_probe_", StringComparison.Ordinal)
            && !reference.Contains($"`{Regex.Replace(metric, "_(bucket|count|sum)$", "")}`", StringComparison.Ordinal);
    }

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(PartlyQuickScenarios))]
    public async Task Minimal_rules_page_for_the_same_outages_at_most_one_scrape_later(string scenario)
    {
        var row = ScorecardRow.Get(scenario);
        foreach (var recording in row.LoadWithHistories())
        {
            var alerts = await ReplayMinimalRulesAsync(recording);

            output.WriteLine(string.Join(", ", alerts.OrderBy(alert => alert.After)));
            AssertMinimalRow(row, alerts);
        }
    }

    /// <summary>This does not rely on what the row requires, so a new row cannot declare that only the minimal rules page.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Scenarios))]
    public async Task Full_rules_page_wherever_the_minimal_rules_do(string scenario)
    {
        var row = ScorecardRow.Get(scenario);
        foreach (var recording in row.LoadWithHistories())
        {
            var minimal = FindFirstPage(await ReplayMinimalRulesAsync(recording));
            var full = FindFirstPage((await ReplayAsync(recording, [Deployment.OneExporter]))[Deployment.OneExporter]);

            (full ?? TimeSpan.MaxValue).Should().BeLessThanOrEqualTo(minimal + Recording.ScrapeInterval ?? TimeSpan.MaxValue);
        }
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("exporter-cut-off")]
    [InlineData("exporter-cannot-connect-again")]
    public async Task Both_rule_sets_page_if_the_failing_exporter_is_the_only_one(string scenario)
    {
        var recording = ScorecardRow.Get(scenario).Load();
        var series = new Deployment("only the additional exporter").SelectSeries(recording).ToList();

        foreach (var rules in (string[][])[[RuleFiles.MinimalRulesPath], await GetRulesAsync(Deployment.OneExporter)])
        {
            (await RecordingReplay.RunAsync(series, recording.Duration, rules)).Should()
                .Contain(alert => alert.Name == "EtcdClusterWritesFailing");
        }
    }

    /// <summary>The recorder has no TLS clusters or host names, so this changes the cause of the failing connections.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("client_certificate_expired", "EtcdProbeExporterMisconfigured")]
    [InlineData("client_certificate_refused", "EtcdProbeExporterMisconfigured")]
    [InlineData("certificate_untrusted", "EtcdProbeExporterMisconfigured")]
    [InlineData("name_server_silent", "EtcdProbeExporterMisconfigured")]
    [InlineData("name_unknown", "EtcdClusterWritesFailing")]
    [InlineData("certificate_expired", "EtcdClusterWritesFailing")]
    public async Task New_connections_page_as_misconfigured_only_for_the_exporters_own_certificate_or_DNS_server(string cause, string page)
    {
        var recording = ScorecardRow.Get("new-connections-dropped").Load();
        var series = Deployment.OneExporter.SelectSeries(recording).Select(one => one.Replace("closed_to_new_clients", cause));

        var alerts = await RecordingReplay.RunAsync(series, recording.Duration, await GetRulesAsync(Deployment.OneExporter));

        alerts.Where(alert => alert.Pages).Select(alert => (alert.Name, alert.After)).Should()
            .Equal((page, ReadPublishedFirstPage(ScorecardRow.Get("new-connections-dropped"))));
    }

    /// <summary>Without DNS, the exporter cannot connect again to a member that died, and reports only the failed lookup.</summary>
    [ToolFact(Tools.NewestPromtool)]
    public async Task Outage_pages_on_time_while_the_DNS_server_is_unresponsive()
    {
        var row = ScorecardRow.Get("two-killed");
        var recording = row.Load();
        var series = Deployment.OneExporter.SelectSeries(recording)
            .Select(one => one.Replace("cause=\"down\"", "cause=\"name_server_silent\"")).ToList();
        series.Should().Contain(one => one.Name.Contains("name_server_silent", StringComparison.Ordinal));

        var alerts = await RecordingReplay.RunAsync(series, recording.Duration, await GetRulesAsync(Deployment.OneExporter));

        alerts.Should().Contain(alert => alert.Name == "EtcdClusterWritesFailing" && alert.After <= ReadPublishedFirstPage(row));
    }

    [HistoryTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Scenarios))]
    public async Task Rules_of_the_previous_release_still_page_for_outages_only_and_never_sooner(string scenario)
    {
        var row = ScorecardRow.Get(scenario);
        foreach (var (name, content) in PreviousRelease.ReadRules())
        {
            await File.WriteAllTextAsync(Path.Combine(_directory.FullName, name), content);
        }

        foreach (var recording in TestEffort.IsExhaustive ? row.LoadWithHistories() : [row.Load()])
        {
            var series = Deployment.OneExporter.SelectSeries(recording).ToList();
            var rules = RecordingReplay.GetFullRules(_directory.FullName);

            var previous = FindFirstPage(await RecordingReplay.RunAsync(series, recording.Duration, rules, recording.History));

            output.WriteLine($"the previous release pages after {FormatSlowest([previous])}");
            (previous?.TotalSeconds <= (row.Page?.DeadlineSeconds ?? int.MaxValue)).Should().Be(row.Page is not null);
            if (previous is not null)
            {
                var current = await ReplayAsync(recording, [Deployment.OneExporter]);
                FindFirstPage(current[Deployment.OneExporter]).Should().BeLessThanOrEqualTo(previous.Value);
            }
        }
    }

    [ToolFact(Tools.NewestPromtool)]
    public async Task Cluster_that_shrinks_to_two_voters_warns()
    {
        var row = ScorecardRow.Get("member-removed");

        var alerts = await ReplayAsync(row.Load(), [Deployment.OneExporter]);

        alerts[Deployment.OneExporter].Should().Contain(alert => alert.Name == "EtcdFaultToleranceExhausted");
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static IReadOnlyList<Deployment> SelectOtherDeployments(ScorecardRow row)
    {
        var others = Deployment.Others.Except(row.NeedsMemberMetrics ? [Deployment.WithoutMemberMetrics] : []).ToList();
        var position = ScorecardRow.All.TakeWhile(other => other.Scenario != row.Scenario).Count();
        return TestEffort.SelectVariants(others, position);
    }

    private static string ReadPublishedRow(ScorecardRow row) => PublishedScorecards.ReadRow(row.Description);

    /// <summary>Returns when the full rules page with one exporter. Another test compares the published time with a replay.</summary>
    private static TimeSpan ReadPublishedFirstPage(ScorecardRow row)
    {
        var cells = ReadPublishedRow(row).Split('|', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return TimeSpan.FromSeconds(int.Parse(cells[2].TrimEnd('s'), CultureInfo.InvariantCulture));
    }

    private static TimeSpan? FindFirstPage(IEnumerable<FiredAlert> alerts) =>
        alerts.Where(alert => alert.Pages).Min(page => (TimeSpan?)page.After);

    private static string FormatSlowest(List<TimeSpan?> firstPages) =>
        firstPages.Max() is { } slowest ? $"{(int)slowest.TotalSeconds}s" : "none";

    /// <summary>In every other row, this warning would be false, or a second notification for one event.</summary>
    private static void AssertTimeoutWarning(IReadOnlyList<FiredAlert> alerts, bool isExpected, string because) =>
        alerts.Where(alert => alert.Name == ScorecardRow.TimeoutWarning).Should().HaveCount(isExpected ? 1 : 0, because);

    private static void AssertMinimalRow(ScorecardRow row, IReadOnlyList<FiredAlert> alerts)
    {
        var pages = alerts.Where(alert => alert.Pages).ToList();
        alerts.Should().NotContain(alert => Regex.IsMatch(alert.Name, row.MustNotFire) && alert.Name == ScorecardRow.StallWarning);
        AssertTimeoutWarning(alerts, isExpected: row.MustWarn == ScorecardRow.TimeoutWarning, "of the scorecard");
        if (row.MustWarn == ScorecardRow.StallWarning)
        {
            alerts.Should().Contain(alert => alert.Name == row.MustWarn && alert.After <= row.WarningDeadline);
        }

        if (row.Page is null)
        {
            pages.Should().BeEmpty();
            return;
        }

        var deadline = ReadPublishedFirstPage(row) + Recording.ScrapeInterval;
        pages.Should().Contain(page => page.After <= deadline).And.OnlyContain(page => page.After > TimeSpan.Zero);
        var namedDeadline = TimeSpan.FromSeconds(row.Page.DeadlineSeconds) + Recording.ScrapeInterval;
        pages.Should().Contain(page => page.Name == row.MinimalPage && page.After <= namedDeadline);
    }

    private static Task<IReadOnlyList<FiredAlert>> ReplayMinimalRulesAsync(Recording recording)
    {
        var series = Deployment.OneExporter.SelectSeries(recording).Where(one => one.Target != Deployment.AdditionalExporter);
        return RecordingReplay.RunAsync(series, recording.Duration, [RuleFiles.MinimalRulesPath], recording.History);
    }

    /// <summary>Replays the deployments concurrently, because the tests of one class would otherwise use a single CPU.</summary>
    private async Task<IReadOnlyDictionary<Deployment, IReadOnlyList<FiredAlert>>> ReplayAsync(
        Recording recording, IReadOnlyList<Deployment> deployments)
    {
        var rules = new Dictionary<Deployment, string[]>();
        var replays = new ConcurrentDictionary<Deployment, IReadOnlyList<FiredAlert>>();
        foreach (var deployment in deployments)
        {
            rules[deployment] = await GetRulesAsync(deployment);
        }

        await Parallel.ForEachAsync(deployments, async (deployment, _) => replays[deployment] =
            await RecordingReplay.RunAsync(deployment.SelectSeries(recording), recording.Duration, rules[deployment], recording.History));
        return replays;
    }

    /// <summary>Returns the alerts that page.</summary>
    private List<FiredAlert> AssertRow(
        ScorecardRow row, Deployment deployment, IReadOnlyDictionary<Deployment, IReadOnlyList<FiredAlert>> replays)
    {
        var alerts = replays[deployment];
        output.WriteLine($"{deployment.Name}: {string.Join(", ", alerts.OrderBy(alert => alert.After))}");

        var (pages, because) = (alerts.Where(alert => alert.Pages).ToList(), $"of the scorecard, with {deployment.Name}");
        var aboutFault = alerts.Where(alert => alert.Name != deployment.StandingWarning);
        aboutFault.Where(alert => alert.After <= TimeSpan.Zero || Regex.IsMatch(alert.Name, row.MustNotFire)).Should().BeEmpty(because);
        alerts.Where(alert => alert.Team == Deployment.OtherTeam).Should().BeEmpty(because);
        var warning = row.WarningExceptions.GetValueOrDefault(deployment, row.MustWarn);
        AssertTimeoutWarning(alerts, isExpected: warning == ScorecardRow.TimeoutWarning, because);
        if (warning is not (null or ScorecardRow.TimeoutWarning))
        {
            alerts.Should().Contain(alert => alert.Name == warning && alert.After - deployment.Delay <= row.WarningDeadline, because);
        }

        if (row.Exceptions.GetValueOrDefault(deployment, row.Page) is not { } required)
        {
            pages.Should().BeEmpty(because);
            return pages;
        }

        var deadline = TimeSpan.FromSeconds(required.DeadlineSeconds) + deployment.Delay;
        pages.FindAll(page => page.Name == required.Alert && page.After <= deadline).Should()
            .NotBeEmpty($"{required.Alert} must page within {deadline.TotalSeconds}s with {deployment.Name}");
        return pages;
    }

    private async Task<string[]> GetRulesAsync(Deployment deployment)
    {
        var directories = deployment.Teams.Count == 0
            ? [await GenerateRulesAsync("default")]
            : await Task.WhenAll(deployment.Teams.Select(team =>
                GenerateRulesAsync(team, $"probe_selector=team=\"{team}\"", $"etcd_selector=team=\"{team}\"", $"labels.team={team}")));
        return [.. directories.SelectMany(RecordingReplay.GetFullRules)];
    }

    private async Task<string> GenerateRulesAsync(string name, params string[] settings)
    {
        var directory = Path.Combine(_directory.FullName, name);
        if (!Directory.Exists(directory))
        {
            var (exitCode, _, errors) = await ExporterProcess.RunAsync(
                ["rules", "--output", directory, .. settings.SelectMany(setting => new[] { "--set", setting })]);
            exitCode.Should().Be(0, errors);
        }

        return directory;
    }
}
