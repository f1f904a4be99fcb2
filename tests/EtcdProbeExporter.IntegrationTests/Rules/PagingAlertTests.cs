using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Fires each paging alert that no row of the scorecard requires, under its own name. The cases come from the rule files, so a new paging
/// alert fails here until it has a row or a recording.
/// </summary>
[Trait("Bound", "cpu")]
public sealed class PagingAlertTests
{
    private static readonly Dictionary<string, string> Recordings = new()
    {
        ["EtcdAlarmCorrupt"] = "corrupt-alarm",
        ["EtcdBackendCommitSlow"] = "single-member-slow-disk",
        ["EtcdCertificateExpiring"] = "certificates-expiring",
        ["EtcdClusterWritesFailing"] = "two-killed",
        ["EtcdDatabaseFillingUp"] = "database-nearly-full",
        ["EtcdDiskSpaceLow"] = "disk-nearly-full",
        ["EtcdEndpointReadStalled"] = "blocked-log-output",
        ["EtcdNoLeader"] = "two-killed",
        ["EtcdWriteLatencyBudgetBurn"] = "single-member-slow-disk",
    };

    public static TheoryData<string> FullPages { get; } =
        [.. GetPages(RuleFiles.Alerts).Where(name => !ScorecardRow.All.Any(row => row.Page?.Alert == name))];

    public static TheoryData<string> MinimalPages { get; } =
        [.. GetPages(RuleFiles.ReadFile(RuleFiles.MinimalRulesPath)).Where(name => !ScorecardRow.All.Any(row => row.MinimalPage == name))];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(FullPages))]
    public Task Alert_of_the_full_set_pages_for_its_fault(string name) =>
        AssertPagesAsync(name, RecordingReplay.GetFullRules(RuleFiles.RulesDirectory));

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(MinimalPages))]
    public Task Alert_of_the_minimal_set_pages_for_its_fault(string name) => AssertPagesAsync(name, [RuleFiles.MinimalRulesPath]);

    private static IEnumerable<string> GetPages(IEnumerable<RuleFiles.Rule> rules) =>
        rules.Where(rule => rule.Labels["severity"] == "critical").Select(rule => rule.Alert).Distinct();

    private static async Task AssertPagesAsync(string name, IEnumerable<string> ruleFiles)
    {
        var recording = name == "EtcdWatchStalled" ? CreateStalledWatch() : Recording.Load(Recordings[name]);

        var alerts = await RecordingReplay.RunAsync(Deployment.OneExporter.SelectSeries(recording), recording.Duration, ruleFiles);

        alerts.Should().Contain(alert => alert.Name == name && alert.Pages);
    }

    /// <summary>etcd stalls only its watches if it is built with failpoints, so this changes the state in a healthy recording.</summary>
    private static Recording CreateStalledWatch()
    {
        var series = Recording.Load("calm").Series.Where(one => !one.Name.Contains("state=\"watch_stalled\"", StringComparison.Ordinal));
        return new([.. series.Select(one => one.Replace("state=\"healthy\"", "state=\"watch_stalled\""))]);
    }
}
