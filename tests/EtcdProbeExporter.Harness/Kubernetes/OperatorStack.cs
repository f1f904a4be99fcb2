using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>Runs Prometheus, Alertmanager and a webhook receiver with the configuration that the chart's resources produce.</summary>
internal sealed class OperatorStack(PrometheusProcess prometheus, WebhookReceiver receiver, int alertmanagerPort)
{
    public PrometheusProcess Prometheus => prometheus;

    public WebhookReceiver Receiver => receiver;

    /// <summary>Starts the processes, which are disposed with the cluster, and waits until all exporters and members are scraped.</summary>
    public static async Task<OperatorStack> StartAsync(
        KubeadmCluster cluster, IReadOnlyList<ExporterPod> pods, OperatorConfiguration configuration)
    {
        var directory = Directory.CreateDirectory(cluster.Nodes[0].GetHostPath("/monitoring")).FullName;
        var (alertmanagerFile, rulesFile) = (Path.Combine(directory, "alertmanager.yml"), Path.Combine(directory, "rules.yml"));
        var receiver = cluster.Add(await WebhookReceiver.StartAsync());
        await File.WriteAllTextAsync(alertmanagerFile, configuration.CreateAlertmanager(receiver.Url));
        await File.WriteAllTextAsync(rulesFile, configuration.CreateRules());
        var port = Ports.Next();
        var alertmanager = cluster.Add(RunningProcess.Start(
            Tools.Find("prometheus-alertmanager")!,
            [
                "--config.file", alertmanagerFile, "--storage.path", Path.Combine(directory, "alertmanager"),
                "--web.listen-address", $"127.0.0.1:{port}", "--cluster.listen-address", "",
            ]));
        var prometheus = cluster.Add(await PrometheusProcess.StartAsync(configuration.CreatePrometheus(pods, rulesFile, port)));
        await Condition.EventuallyAsync(
            async () => alertmanager.HasExited
                ? throw new InvalidOperationException($"Alertmanager exited: {alertmanager.Errors}")
                : (await prometheus.QueryAsync("count_over_time(up[5m]) >= 2 and up == 1")).Count,
            targets => targets == pods.Count + cluster.Nodes.Count,
            TimeSpan.FromSeconds(90),
            "every exporter and member has been scraped twice");
        return new OperatorStack(prometheus, receiver, port);
    }

    /// <summary>Returns the sorted names of the critical alerts that Alertmanager has received, including inhibited alerts.</summary>
    public async Task<IReadOnlyList<string>> GetCriticalAlertsAsync()
    {
        var url = $"http://127.0.0.1:{alertmanagerPort}/api/v2/alerts?filter=severity%3Dcritical";
        var alerts = JsonNode.Parse(await PlainHttp.TryGetAsync(url) ?? "[]")!.AsArray();
        return [.. alerts.Select(alert => alert!["labels"]!["alertname"]!.ToString()).Order(StringComparer.Ordinal)];
    }
}
