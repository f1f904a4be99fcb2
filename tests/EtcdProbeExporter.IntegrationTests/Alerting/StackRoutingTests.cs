using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.IntegrationTests.Deploy;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Sends the chart's alerts to a real Alertmanager with the default route of kube-prometheus-stack. Durations of up to 30 seconds are
/// shortened to one second. The group interval of five minutes is unchanged, so an alert that waits for it misses the deadline.
/// </summary>
public sealed class StackRoutingTests : IAsyncLifetime
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);
    private static readonly string Page = File.ReadAllText(Path.Combine(Repository.Root, "docs/kubernetes.md"));

    private WebhookReceiver _receiver = null!;
    private AlertmanagerProcess? _alertmanager;
    private List<JsonNode> _rules = [];

    [ToolFact(Requirements.Kubernetes, "prometheus-alertmanager")]
    public async Task Chart_without_a_route_pages_from_its_own_namespace_while_alerts_of_other_workloads_fire()
    {
        var namespaceName = Regex.Match(Page, @"helm install .* -n (\S+) .*kubeadm").Groups[1].Value;
        await StartAsync(Helm.Template(namespaceName, "etcd.distribution=kubeadm"), routes: new JsonArray());
        await SendAndWaitAsync(CreateWorkloadWarning("kube-system"), CreateWorkloadWarning("monitoring"));

        await SendAndWaitAsync(CreateAlert("EtcdQuorumLost"));
    }

    [ToolFact(Requirements.Kubernetes, "prometheus-alertmanager")]
    public async Task Route_of_the_chart_pages_in_a_shared_namespace()
    {
        var objects = Helm.Template(
            "kube-system", "etcd.distribution=kubeadm", "alertmanagerConfig.receivers.pages.webhookConfigs[0].url=a");
        var routes = ChartRoutes.GetRoutes(objects);
        routes[0]!["receiver"] = "pager";
        await StartAsync(objects, routes);

        await AssertPagesAsync();
    }

    [ToolFact(Requirements.Kubernetes, "prometheus-alertmanager")]
    public async Task Documented_route_pages_for_the_kustomization()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "deploy/kubernetes/operator"));
        var routes = Yaml.ParseDocuments(Manual.ReadBlock("docs/alerting.md", "group_by")).Single();
        await StartAsync([.. files.SelectMany(file => Yaml.ParseDocuments(File.ReadAllText(file)))], routes);

        await AssertPagesAsync();
    }

    public async ValueTask InitializeAsync() => _receiver = await WebhookReceiver.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await (_alertmanager?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _receiver.DisposeAsync();
    }

    private static JsonObject CreateWorkloadWarning(string namespaceName) =>
        new() { ["alertname"] = "KubePodCrashLooping", ["severity"] = "warning", ["namespace"] = namespaceName };

    private async Task AssertPagesAsync()
    {
        await SendAndWaitAsync(CreateWorkloadWarning("kube-system"), CreateAlert("EtcdEndpointDown"));

        var (disk, fsyncs) = (CreateAlert("EtcdDiskStalled"), CreateAlert("EtcdDiskStalled"));
        fsyncs["instance"] = "m1:2379";
        await SendAsync(disk, CreateAlert("EtcdEndpointWriteStalled"), fsyncs);
        await WaitForAsync(disk);
        await SendAndWaitAsync(CreateAlert("EtcdQuorumLost"));

        _receiver.GetFiring("pager").Select(alert => alert.Name).Should().BeEquivalentTo("EtcdDiskStalled", "EtcdQuorumLost");
    }

    private async Task StartAsync(IReadOnlyList<JsonNode> objects, JsonNode routes)
    {
        _rules = [.. objects.GetAlerts()];
        var inhibition = objects.Single(o => o["spec"]?["inhibitRules"] is not null);
        var namespaceName = (string?)inhibition["metadata"]!["namespace"] ?? "kube-system";
        var inhibitRules = inhibition["spec"]!["inhibitRules"]!.AsArray().Select(rule => $$"""
            { source_matchers: {{ToMatchers(rule!["sourceMatch"]!)}}, target_matchers: {{ToMatchers(rule["targetMatch"]!)}},
                equal: {{rule["equal"]!.ToJsonString()}} }
            """);
        _alertmanager = await AlertmanagerProcess.StartAsync($$"""
            route:
              receiver: default
              group_by: [namespace]
              group_wait: 30s
              group_interval: 5m
              repeat_interval: 12h
              routes: {{routes.ToJsonString()}}
            inhibit_rules: [{{string.Join(", ", inhibitRules)}}]
            receivers:
              - { name: default, webhook_configs: [{ url: '{{_receiver.Url}}/default' }] }
              - { name: pager, webhook_configs: [{ url: '{{_receiver.Url}}/pager' }] }
              - { name: tickets, webhook_configs: [{ url: '{{_receiver.Url}}/tickets' }] }
            """.Replace("30s", "1s", StringComparison.Ordinal).Replace("10s", "1s", StringComparison.Ordinal));

        // The operator adds the namespace matcher to both sides (pkg/alertmanager/amcfg.go, namespaceEnforcer).
        string ToMatchers(JsonNode matches) => $"[namespace={namespaceName}"
            + string.Concat(matches.AsArray().Select(m => $", '{m!["name"]}{m["matchType"]}\"{m["value"]}\"'")) + "]";
    }

    private JsonNode CreateAlert(string name)
    {
        var labels = _rules.First(rule => (string?)rule["alert"] == name)["labels"]!.DeepClone();
        (labels["alertname"], labels["etcd_cluster"], labels["etcd_endpoint"], labels["etcd_member"]) = (name, "prod", "m1:2379", "m1");
        return labels;
    }

    private async Task SendAsync(params JsonNode[] alerts)
    {
        using var http = new HttpClient();
        using var response = await http.PostAsJsonAsync(
            $"http://127.0.0.1:{_alertmanager!.Port}/api/v2/alerts", alerts.Select(labels => new { labels }));
        response.EnsureSuccessStatusCode();
    }

    private async Task SendAndWaitAsync(params JsonNode[] alerts)
    {
        await SendAsync(alerts);
        await Task.WhenAll(alerts.Select(WaitForAsync));
    }

    private Task WaitForAsync(JsonNode alert) => Condition.EventuallyAsync(
        () => Task.FromResult(
            _receiver.All.Any(d => d.Name == $"{alert["alertname"]}" && d.Labels["namespace"] == $"{alert["namespace"]}")),
        Deadline,
        $"{alert["alertname"]} is delivered");
}
