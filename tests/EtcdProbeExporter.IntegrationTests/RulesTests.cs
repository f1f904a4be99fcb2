using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Validates the shipped rules and Alertmanager configuration with promtool and amtool.</summary>
[Trait("NeedsEtcd", "no")]
public sealed class RulesTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "rules");

    /// <summary>The oldest and the newest supported promtool: the distribution's, and the one that eng/fetch-newer.sh unpacks.</summary>
    public static TheoryData<string> Promtools { get; } = ["promtool", Newest];

    private static string Newest => Path.Combine(Repository.Root, "artifacts/promtool-new/usr/bin/promtool");

    [EtcdTheory("promtool")]
    [MemberData(nameof(Promtools))]
    [Trait("Run", "quick")]
    public async Task Promtool_accepts_the_rules_with_every_lint(string promtool) =>
        await RunningProcess.RunAsync(
            promtool, ["check", "rules", "--lint=all", "--lint-fatal", .. Directory.GetFiles(Folder, "*.rules.yml")]);

    [EtcdFact("promtool")]
    public async Task Every_alert_fires_stays_calm_and_resolves_as_its_tests_say() =>
        (await RunningProcess.RunAsync(Path.Combine(Repository.Root, "eng/test-rules.sh"), ["promtool"])).Should()
            .MatchRegex(@"==> (\d{2,}) of \1 tests passed");

    /// <summary>
    /// The newest promtool runs the variants, and the oldest runs the original tests. Only a <see cref="Thorough"/> run covers all
    /// variants.
    /// </summary>
    [EtcdFact("promtool")]
    public async Task Every_alert_does_as_its_tests_say_at_sites_that_differ_a_little()
    {
        var folder = Directory.CreateTempSubdirectory("rule-test-variants-");
        try
        {
            foreach (var file in Directory.GetFiles(Path.Combine(Folder, "tests"), "*.test.yml"))
            {
                var changed = ChangedRuleTests.Of(await File.ReadAllTextAsync(file), Thorough.IsRun);
                await File.WriteAllTextAsync(Path.Combine(folder.FullName, Path.GetFileName(file)), changed);
            }

            var tests = Path.Combine(Repository.Root, "eng/test-rules.sh");
            (await RunningProcess.RunAsync(tests, [Newest, folder.FullName], deadline: TimeSpan.FromMinutes(15))).Should()
                .MatchRegex(@"==> (\d{2,}) of \1 tests passed");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [EtcdFact("amtool")]
    [Trait("Run", "quick")]
    public async Task Amtool_accepts_the_configuration_of_Alertmanager() =>
        (await RunningProcess.RunAsync("amtool", ["check-config", Path.Combine(Folder, "alertmanager.yml")])).Should().Contain("SUCCESS");

    [EtcdTheory("amtool", "promtool")]
    [InlineData("cluster_labels=etcd_cluster,cluster")]
    [InlineData("cluster_labels=cluster, etcd_cluster,region,cluster", "severity.critical=page", "object_labels=release=a")]
    [InlineData("probe_selector=job=~\"a|b\"", "etcd_selector=env!=\"x\"", "scrape_interval=2m", "runbook_url=http://a/{name}?x=1#y")]
    public async Task Whatever_a_site_sets_loads(params string[] sets)
    {
        var folder = Directory.CreateTempSubdirectory("custom-rules-");
        try
        {
            var (exitCode, _, errors) = await ExporterProcess.RunAsync(
                ["rules", "--output", folder.FullName, .. sets.SelectMany(set => new[] { "--set", set })]);

            exitCode.Should().Be(0, errors);
            await RunningProcess.RunAsync("promtool", ["check", "rules", .. Directory.GetFiles(folder.FullName, "*.rules.yml")]);
            await RunningProcess.RunAsync("amtool", ["check-config", Path.Combine(folder.FullName, "alertmanager.yml")]);
        }
        finally
        {
            folder.Delete(recursive: true);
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
    public async Task Alerts_go_where_their_severity_says(string receiver, params string[] labels) =>
        (
            await RunningProcess.RunAsync(
                "amtool", ["config", "routes", "test", "--config.file", Path.Combine(Folder, "alertmanager.yml"), .. labels]))
            .Trim().Should().Be(receiver);
}
