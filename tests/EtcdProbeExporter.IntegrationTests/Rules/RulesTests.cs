using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Validates the shipped rules and Alertmanager configuration with promtool and amtool.</summary>
public sealed class RulesTests
{
    private static readonly string RulesDirectory = Path.Combine(Repository.Root, "rules");

    public static TheoryData<string> Promtools { get; } = [Promtool.Oldest, Promtool.Newest];

    [ToolTheory(Tools.OldestPromtool, Tools.NewestPromtool)]
    [MemberData(nameof(Promtools))]
    [Trait("Run", "quick")]
    public async Task Rules_pass_all_promtool_lints(string promtool) =>
        await RunningProcess.RunAsync(
            promtool,
            ["check", "rules", "--lint=all", "--lint-fatal", RuleFiles.MinimalRulesPath, .. RecordingReplay.GetFullRules(RulesDirectory)]);

    [ToolFact("amtool")]
    [Trait("Run", "quick")]
    public async Task Alertmanager_config_passes_amtool_check() =>
        (await RunningProcess.RunAsync("amtool", ["check-config", Path.Combine(RulesDirectory, "alertmanager.yml")])).Should()
            .Contain("SUCCESS");

    [ToolTheory("amtool", "promtool")]
    [InlineData("cluster_labels=etcd_cluster,cluster", "EtcdQuorumLost.for=0s")]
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

    [ToolTheory("amtool")]
    [InlineData("pager", "alertname=EtcdQuorumLost", "severity=critical", "etcd_cluster=a")]
    [InlineData("pager", "alertname=EtcdWalFsyncSlow", "severity=critical", "instance=a:2379")]
    [InlineData("tickets", "alertname=EtcdWalFsyncSlow", "severity=warning", "instance=a:2379")]
    [InlineData("tickets", "alertname=EtcdStaleLeader", "severity=warning", "etcd_cluster=a")]
    [InlineData("pager", "alertname=Something", "severity=critical")]
    [InlineData("watchdog", "alertname=EtcdProbeWatchdog", "severity=none")]
    [InlineData("nobody", "alertname=Something", "severity=info")]
    [Trait("Run", "quick")]
    public async Task Alerts_are_routed_by_severity(string receiver, params string[] labels) =>
        (
            await RunningProcess.RunAsync(
                "amtool", ["config", "routes", "test", "--config.file", Path.Combine(RulesDirectory, "alertmanager.yml"), .. labels]))
            .Trim().Should().Be(receiver);
}
