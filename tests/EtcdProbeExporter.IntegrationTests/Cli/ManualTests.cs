using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Runs commands from the README and the manual as written, apart from their addresses.</summary>
public sealed class ManualTests
{
    [EtcdFact("curl")]
    [Trait("Run", "quick")]
    public async Task Curl_command_prints_the_metrics_that_the_README_shows()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        var command = Manual.ReadBlock("README.md", "curl ").Replace(":10379", $":{exporter.Port}", StringComparison.Ordinal);
        var expected = MaskVariableParts(Manual.ReadBlock("README.md", "leader_name="));

        await Condition.EventuallyAsync(
            () => RunShellAsync(command), output => MaskVariableParts(output) == expected, Condition.Deadline, $"curl prints\n{expected}");
    }

    [ToolFact("prometheus-alertmanager", "amtool")]
    public async Task Test_page_reaches_the_pager()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(AcceleratedRules.CreateAlertmanagerConfig(receiver.Url));

        await RunAmtoolAsync(alertmanager, Manual.ReadBlock("docs/install.md", "amtool alert add"));

        await Condition.EventuallyAsync(
            () => Task.FromResult(receiver.GetDeliveredNames("pager").Contains("EtcdTestPage")), Condition.Deadline, "the page arrives");
    }

    [ToolTheory("prometheus-alertmanager", "amtool")]
    [InlineData("member maintenance", "EtcdEndpointDown", "EtcdQuorumLost")]
    [InlineData("cluster maintenance", "EtcdQuorumLost", "EtcdDataRolledBack")]
    [InlineData("exporter maintenance", "EtcdClusterNotMonitored", "EtcdQuorumLost")]
    public async Task Maintenance_silence_hides_the_expected_alert_but_not_a_worse_one(string comment, string expected, string worse)
    {
        await using var alertmanager = await AlertmanagerProcess.StartAsync("{ route: { receiver: none }, receivers: [{ name: none }] }");

        await RunAmtoolAsync(alertmanager, Manual.ReadBlock("docs/maintenance.md", comment));
        await RunAmtoolAsync(alertmanager, $"amtool alert add alertname={expected} etcd_cluster=default");
        await RunAmtoolAsync(alertmanager, $"amtool alert add alertname={worse} etcd_cluster=default");
        await RunAmtoolAsync(alertmanager, "amtool alert add alertname=EtcdProbeWatchdog");

        var unsilenced = await RunAmtoolAsync(alertmanager, "amtool alert query");
        unsilenced.Should().ContainAll(worse, "EtcdProbeWatchdog").And.NotContain(expected);
    }

    /// <summary>Removes the addresses, the leader and the measured values, which differ between runs.</summary>
    private static string MaskVariableParts(string metrics)
    {
        var withoutMembers = Regex.Replace(metrics.Trim(), @"(etcd_endpoint|leader_\w+)=""[^""]+""", "$1");
        return Regex.Replace(withoutMembers, @"(?m)^(\w+_(?:sum|count|term|total)\{.*\}) \S+$", "$1");
    }

    /// <summary>Runs the amtool command that ends a block, against the test's own Alertmanager.</summary>
    private static Task<string> RunAmtoolAsync(AlertmanagerProcess alertmanager, string block)
    {
        var arguments = Regex.Replace(block.Split("amtool ")[1], @"--alertmanager\.url=\S+", "");
        return RunShellAsync($"'{Tools.Find("amtool")}' --alertmanager.url=http://127.0.0.1:{alertmanager.Port} {arguments}");
    }

    private static Task<string> RunShellAsync(string command) => RunningProcess.RunAsync("sh", ["-c", $"export no_proxy='*'; {command}"]);
}
