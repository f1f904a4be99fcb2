using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Validates the shipped rules and Alertmanager configuration with promtool and amtool.</summary>
[Trait("NeedsEtcd", "no")]
public sealed class RulesTests
{
    private static readonly string RulesDirectory = Path.Combine(Repository.Root, "rules");

    private static readonly string TestScript = Path.Combine(Repository.Root, "eng/test-rules.sh");

    /// <summary>The oldest and the newest supported promtool: the distribution's, and the one that eng/fetch-newer.sh unpacks.</summary>
    public static TheoryData<string> Promtools { get; } = ["promtool", LatestPromtool];

    private static string LatestPromtool => Path.Combine(Repository.Root, "artifacts/promtool-new/usr/bin/promtool");

    [EtcdTheory("promtool")]
    [MemberData(nameof(Promtools))]
    [Trait("Run", "quick")]
    public async Task Rules_pass_all_promtool_lints(string promtool) =>
        await RunningProcess.RunAsync(
            promtool, ["check", "rules", "--lint=all", "--lint-fatal", .. Directory.GetFiles(RulesDirectory, "*.rules.yml")]);

    [EtcdFact("promtool")]
    public async Task Promtool_rule_tests_pass() =>
        (await RunningProcess.RunAsync(TestScript, ["promtool"], timeout: TimeSpan.FromMinutes(15))).Should()
            .MatchRegex(@"==> (\d{2,}) of \1 tests passed");

    /// <summary>
    /// The newest promtool runs the variants, and the oldest runs the original tests. Only a <see cref="TestEffort"/> run covers all
    /// variants.
    /// </summary>
    [EtcdFact("promtool")]
    public async Task Promtool_rule_tests_pass_with_deployment_variants()
    {
        var directory = Directory.CreateTempSubdirectory("rule-test-variants-");
        try
        {
            // The tests refer to the rule files by relative path.
            var testsDirectory = directory.CreateSubdirectory("tests").FullName;
            foreach (var file in Directory.GetFiles(RulesDirectory, "*.rules.yml"))
            {
                File.Copy(file, Path.Combine(directory.FullName, Path.GetFileName(file)));
            }

            foreach (var file in Directory.GetFiles(Path.Combine(RulesDirectory, "tests"), "*.test.yml"))
            {
                var variants = RuleTestVariants.Generate(await File.ReadAllTextAsync(file), TestEffort.IsFullRun);
                await File.WriteAllTextAsync(Path.Combine(testsDirectory, Path.GetFileName(file)), variants);
            }

            var timeout = TimeSpan.FromMinutes(TestEffort.IsFullRun ? 45 : 15);
            (await RunningProcess.RunAsync(TestScript, [LatestPromtool, testsDirectory], timeout: timeout)).Should()
                .MatchRegex(@"==> (\d{2,}) of \1 tests passed");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [EtcdFact("amtool")]
    [Trait("Run", "quick")]
    public async Task Alertmanager_config_passes_amtool_check() =>
        (await RunningProcess.RunAsync("amtool", ["check-config", Path.Combine(RulesDirectory, "alertmanager.yml")])).Should()
            .Contain("SUCCESS");

    [EtcdTheory("amtool", "promtool")]
    [InlineData("cluster_labels=etcd_cluster,cluster")]
    [InlineData("cluster_labels=cluster, etcd_cluster,region,cluster", "severity.critical=page", "object_labels=release=a")]
    [InlineData("probe_selector=job=~\"a|b\"", "etcd_selector=env!=\"x\"", "scrape_interval=2m", "runbook_url=http://a/{name}?x=1#y")]
    public async Task Rules_generated_with_custom_settings_are_valid(params string[] sets)
    {
        var directory = Directory.CreateTempSubdirectory("custom-rules-");
        try
        {
            var (exitCode, _, errors) = await ExporterProcess.RunAsync(
                ["rules", "--output", directory.FullName, .. sets.SelectMany(set => new[] { "--set", set })]);

            exitCode.Should().Be(0, errors);
            await RunningProcess.RunAsync("promtool", ["check", "rules", .. Directory.GetFiles(directory.FullName, "*.rules.yml")]);
            await RunningProcess.RunAsync("amtool", ["check-config", Path.Combine(directory.FullName, "alertmanager.yml")]);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [EtcdTheory("amtool")]
    [InlineData("pager", "alertname=EtcdQuorumLost", "severity=critical", "etcd_cluster=a")]
    [InlineData("pager", "alertname=EtcdWalFsyncSlow", "severity=critical", "instance=a:2379")]
    [InlineData("tickets", "alertname=EtcdWalFsyncSlow", "severity=warning", "instance=a:2379")]
    [InlineData("tickets", "alertname=EtcdStaleLeader", "severity=warning", "etcd_cluster=a")]
    [InlineData("watchdog", "alertname=EtcdProbeWatchdog", "severity=none")]
    [InlineData("nobody", "alertname=Something", "severity=info")]
    [Trait("Run", "quick")]
    public async Task Alerts_are_routed_by_severity(string receiver, params string[] labels) =>
        (
            await RunningProcess.RunAsync(
                "amtool", ["config", "routes", "test", "--config.file", Path.Combine(RulesDirectory, "alertmanager.yml"), .. labels]))
            .Trim().Should().Be(receiver);
}
