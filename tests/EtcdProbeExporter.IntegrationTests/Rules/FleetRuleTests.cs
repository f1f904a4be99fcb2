using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Evaluates the rules for clusters with different values with promtool. An exhaustive run uses every rule test and recording.
/// </summary>
public sealed class FleetRuleTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("fleet-rules-");

    public FleetRuleTests()
    {
        Write("db.yml",
            "{ labels.team: db, EtcdWriteLatencyBudgetBurn.slow: 100ms, EtcdWalFsyncSlow.page_for: 1m, EtcdQuorumLost.for: 0s }");
        Write("web.yml", "{ labels.team: web, EtcdProbeSlowWrites.slow: 500ms, EtcdEndpointDown.enabled: false }");
        Write("clusters.yml", """
            clusters:
              - { name: db.1, rules: { values: db.yml } }
              - { name: 'db "2" (\)', rules: { values: db.yml }, probe: { election_timeout: 2s } }
              - { name: web, rules: { values: web.yml, profile: slow-disk } }
              - { name: plain, probe: { election_timeout: 3s } }
            """);
    }

    public static TheoryData<string> TestFiles { get; } =
        TestEffort.IsExhaustive ? [.. Promtool.GetTestFiles()] : ["probe-and-server-overlap.test.yml"];

    public static TheoryData<string> Scenarios { get; } = TestEffort.IsExhaustive
        ? [.. ScorecardRow.All.Where(row => row.Page is not null).Select(row => row.Scenario).Distinct()]
        : ["shared-disk-slow"];

    [ToolTheory(Tools.OldestPromtool, Tools.NewestPromtool)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Printed_and_written_rules_pass_all_lints(bool usesConfigurationFile)
    {
        string[] flags = usesConfigurationFile ? ["--config.file", GetPath("clusters.yml")] : [];
        Write("printed.yml", (await ExporterProcess.RunAsync(["rules", .. flags])).Output);
        string[] files = [GetPath("printed.yml"), .. await GenerateAsync("rules", flags)];

        foreach (var promtool in new[] { Promtool.Oldest, Promtool.Newest })
        {
            (await RunningProcess.RunAsync(promtool, ["check", "rules", "--lint=all", "--lint-fatal", .. files])).Should()
                .Contain("SUCCESS", Exactly.Times(4));
        }
    }

    /// <summary>The tests expect exact labels, so they fail if a named cluster's rule fires too, or if no rule fires.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(TestFiles))]
    public async Task Unnamed_clusters_and_targets_without_a_cluster_pass_the_tests_of_the_default_rules(string file)
    {
        await GenerateAsync("rules", "--config.file", GetPath("clusters.yml"));
        var path = Path.Combine(_directory.CreateSubdirectory("rules/tests").FullName, file);
        File.Copy(Path.Combine(Promtool.TestsDirectory, file), path);

        await Promtool.AssertPassesAsync(Promtool.Newest, path);
    }

    /// <summary>The unnamed cluster dbx1 would match db.1 without escaping. The last row also has targets without a cluster.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Scenarios))]
    public async Task Each_cluster_alerts_at_the_same_times_as_with_a_rule_set_of_its_own(string scenario)
    {
        var recording = ScorecardRow.All.First(row => row.Scenario == scenario).Load();
        var recorded = Deployment.OneExporter.SelectSeries(recording).ToList();
        (string? Team, List<RecordedSeries> Series, string[] Flags)[] clusters =
        [
            ("db", Rename(recorded, "db.1"), ["--values", GetPath("db.yml")]),
            ("web", Rename(recorded, "web"), ["--values", GetPath("web.yml"), "--profile", "slow-disk"]),
            (null, [.. Rename(recorded, "dbx1"), .. Rename(recorded.Where(series => series.IsMember), "")], []),
        ];
        var expected = new List<FiredAlert>();
        foreach (var (team, series, flags) in clusters)
        {
            expected.AddRange(await RecordingReplay.RunAsync(series, recording.Duration, await GenerateAsync(team ?? "default", flags)));
        }

        var rules = await GenerateAsync("fleet", "--config.file", GetPath("clusters.yml"));
        var fired = await RecordingReplay.RunAsync(clusters.SelectMany(cluster => cluster.Series), recording.Duration, rules);

        fired.Should().Contain(alert => alert.Pages);
        Describe(fired).Should().BeEquivalentTo(Describe(expected));
    }

    public void Dispose() => _directory.Delete(recursive: true);

    /// <summary>Lists each time at which an alert fired. An alert about an exporter has no team in the common rule set.</summary>
    private static IEnumerable<string> Describe(IEnumerable<FiredAlert> alerts) =>
        from alert in alerts
        let team = Regex.IsMatch(alert.Descriptions[0], @"^Exporter \S+( \(|: etcd's| kept| reported)") ? null : alert.Team
        group alert by (alert.Name, alert.Pages, team) into same
        select $"{same.Key}: {string.Join(' ', same.SelectMany(alert => alert.FiringAt).Order())}";

    private static List<RecordedSeries> Rename(IEnumerable<RecordedSeries> recorded, string cluster) =>
    [
        .. recorded.Select(series => series.PrefixInstance($"{cluster}-").Replace("job=\"", $"job=\"{cluster}-")
            .Replace("etcd_cluster=\"default\"", $"etcd_cluster=\"{cluster}\"")
            .Replace("etcd_cluster=\"\",", "").Replace(",etcd_cluster=\"\"", "")),
    ];

    private async Task<string[]> GenerateAsync(string directory, params string[] flags)
    {
        var (exitCode, _, errors) = await ExporterProcess.RunAsync(["rules", "--output", GetPath(directory), .. flags]);
        exitCode.Should().Be(0, errors);
        return [.. RecordingReplay.GetFullRules(GetPath(directory))];
    }

    private string GetPath(string name) => Path.Combine(_directory.FullName, name);

    private void Write(string name, string text) => File.WriteAllText(GetPath(name), text);
}
