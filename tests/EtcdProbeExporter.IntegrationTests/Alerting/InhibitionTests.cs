using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Sends alerts to an Alertmanager with the shipped configuration.</summary>
public sealed class InhibitionTests
{
    /// <summary>kube-prometheus-stack inhibits alerts with the severity info, and a missing watchdog alert pages.</summary>
    [Fact]
    [Trait("Run", "quick")]
    public void Watchdog_has_a_severity_that_kube_prometheus_stack_does_not_inhibit() =>
        RuleFiles.Alerts.Single(alert => alert.Alert == "EtcdProbeWatchdog").Labels["severity"].Should().Be("none");

    [ToolTheory("amtool", "prometheus-alertmanager")]
    [InlineData("EtcdQuorumLost", "EtcdFaultToleranceExhausted")]
    [InlineData("EtcdStaleLeader", "EtcdTermDivergence")]
    public async Task Alert_inhibits_its_symptom_only_in_the_same_cluster(string source, string target)
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(AcceleratedRules.CreateAlertmanagerConfig(receiver.Url));

        foreach (var (name, cluster) in new[] { (source, "first"), (target, "first"), (target, "second") })
        {
            await RunAmtoolAsync("add", name, $"etcd_cluster={cluster}");
        }

        var inhibited = await Condition.EventuallyAsync(
            () => RunAmtoolAsync("query", "--inhibited", "--output=extended"),
            alerts => alerts.Contains(target, StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            $"{target} is inhibited");
        inhibited.Should().Contain("first").And.NotContainAny("second", source);

        Task<string> RunAmtoolAsync(params string[] arguments) =>
            RunningProcess.RunAsync("amtool", ["--alertmanager.url", $"http://127.0.0.1:{alertmanager.Port}", "alert", .. arguments]);
    }
}
