using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Tests EtcdProbeWatchdog with the Alertmanager configuration of kube-prometheus-stack. Its absence pages, so it must never be inhibited.
/// </summary>
public sealed class DeadMansSwitchTests
{
    /// <summary>The default inhibit rules of kube-prometheus-stack. InfoInhibitor fires while only info alerts are firing.</summary>
    private const string StackInhibitRules = """
        inhibit_rules:
          - { source_matchers: ['severity = critical'], target_matchers: ['severity =~ warning|info'], equal: [namespace, alertname] }
          - { source_matchers: ['severity = warning'], target_matchers: ['severity = info'], equal: [namespace, alertname] }
          - { source_matchers: ['alertname = InfoInhibitor'], target_matchers: ['severity = info'], equal: [namespace] }
          - { target_matchers: ['alertname = InfoInhibitor'] }
        """;

    [ToolFact("amtool", "prometheus-alertmanager")]
    public async Task Kube_prometheus_stack_does_not_inhibit_the_watchdog()
    {
        var severity = RuleFiles.Alerts.Single(alert => alert.Alert == "EtcdProbeWatchdog").Labels["severity"];
        var directory = Directory.CreateTempSubdirectory("dead-mans-switch-");
        try
        {
            await using var receiver = await WebhookReceiver.StartAsync();
            var configuration = Path.Combine(directory.FullName, "alertmanager.yml");
            await File.WriteAllTextAsync(configuration, $$"""
                route: { receiver: watchdog, group_by: [alertname], group_wait: 0s, group_interval: 1s }
                receivers: [{ name: watchdog, webhook_configs: [{ url: '{{receiver.Url}}/watchdog' }] }]
                {{StackInhibitRules}}
                """);
            var address = $"127.0.0.1:{Ports.Next()}";
            await using var alertmanager = RunningProcess.Start(
                Tools.Find("prometheus-alertmanager")!,
                [
                    "--config.file", configuration, "--storage.path", directory.FullName, "--web.listen-address", address,
                    "--cluster.listen-address", "",
                ]);
            await Condition.EventuallyAsync(
                async () => await TryAddAlertAsync("InfoInhibitor", "none"), TimeSpan.FromSeconds(60), "Alertmanager accepts alerts");

            await TryAddAlertAsync("AnyOther", "info");
            await TryAddAlertAsync("EtcdProbeWatchdog", severity);

            await Condition.EventuallyAsync(
                () => Task.FromResult(receiver.GetDeliveredNames("watchdog").Contains("EtcdProbeWatchdog")),
                TimeSpan.FromSeconds(60),
                "the dead man's switch receives the watchdog alert");
            receiver.GetDeliveredNames("watchdog").Should()
                .NotContain("AnyOther", "InfoInhibitor inhibits info alerts while nothing else fires");

            async Task<bool> TryAddAlertAsync(string name, string severity)
            {
                await using var amtool = RunningProcess.Start(
                    "amtool", ["--alertmanager.url", $"http://{address}", "alert", "add", name, $"severity={severity}"]);
                await amtool.WaitForExitAsync();
                return amtool.ExitCode == 0;
            }
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
