using System.Net.Http.Json;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Sends every critical alert through each shipped or documented route to a receiver that deduplicates like PagerDuty.</summary>
public sealed class PageGroupingTests
{
    /// <summary>The pages after which the cluster still serves requests, and has all of its data.</summary>
    private static readonly string[] LesserPages =
    [
        "EtcdWalFsyncSlow", "EtcdWalFsyncStalled", "EtcdBackendCommitSlow", "EtcdDiskStalled", "EtcdEndpointWriteStalled",
        "EtcdEndpointReadStalled", "EtcdWatchStalled", "EtcdLeaseFailing", "EtcdWriteLatencyBudgetBurn", "EtcdCertificateExpiring",
        "EtcdDatabaseFillingUp", "EtcdDiskSpaceLow", "EtcdProbeExporterMisconfigured",
    ];

    [ToolTheory("prometheus-alertmanager")]
    [InlineData("rules/alertmanager.yml")]
    [InlineData("deploy/helm/examples/kube-prometheus-stack.yaml")]
    [InlineData("docs/kubernetes.md")]
    [Trait("Run", "quick")]
    public async Task Outage_rings_again_after_any_lesser_page(string file) =>
        await AssertRouteAsync(await File.ReadAllTextAsync(Path.Combine(Repository.Root, file)));

    [ToolFact(Requirements.Kubernetes, "prometheus-alertmanager")]
    public async Task Outage_rings_again_with_the_route_from_the_chart_notes() => await AssertRouteAsync(await RunningProcess.RunAsync(
        KubernetesTools.Helm,
        [
            "install", "exporter", Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter"), "--dry-run=client",
            "--set=etcd.distribution=kubeadm",
        ]));

    /// <summary>Each outage is in a cluster of its own, in which all lesser pages already fire. The last one gets them all.</summary>
    private static async Task AssertRouteAsync(string text)
    {
        var outages = RuleFiles.Alerts.Where(rule => rule.Labels["severity"] == "critical").Select(rule => rule.Alert)
            .Except(LesserPages).ToList();
        string[] clusters = [.. outages, "all"];
        await using var inbox = await NotificationInbox.StartAsync();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(CreateConfiguration(text, inbox));

        await PostAsync(alertmanager, clusters.SelectMany(cluster => LesserPages.Select(name => (name, cluster))));
        await WaitForPagesAsync(inbox, clusters.Length);
        await PostAsync(alertmanager, outages.SelectMany(name => new[] { (name, name), (name, "all") }));
        var pages = await WaitForPagesAsync(inbox, 2 * clusters.Length);

        pages.Take(clusters.Length).Select(page => page.Title).Should().BeEquivalentTo(clusters);
        pages.Skip(clusters.Length).Select(page => page.Title).Should().BeEquivalentTo(clusters);
        pages.Skip(clusters.Length).SelectMany(page => page.Text.Split(' ')).Should().NotIntersectWith(LesserPages);
    }

    private static string CreateConfiguration(string text, NotificationInbox inbox)
    {
        var route = Regex.Match(text, @"(?m)^( *)- matchers: \[.*severity = ""?critical.*\n(?:\1  .*\n)+");
        route.Value.Should().Contain("group_wait: 10s", "the published times assume it");
        return $$$"""
            global: { pagerduty_url: '{{{inbox.PagerDutyUrl}}}' }
            route:
              receiver: nobody
              routes:
            {{{Regex.Replace(route.Value, $"(?m)^{route.Groups[1]}(?=.)", "    ").Replace(": 10s", ": 1s", StringComparison.Ordinal)}}}
            receivers:
              - name: nobody
              - name: pager
                pagerduty_configs:
                  - routing_key: key
                    description: '{{ .GroupLabels.etcd_cluster }}'
                    details: { firing: '{{ range .Alerts }}{{ .Labels.alertname }} {{ end }}' }
            """;
    }

    private static async Task PostAsync(AlertmanagerProcess alertmanager, IEnumerable<(string Name, string Cluster)> alerts)
    {
        using var http = new HttpClient();
        using var response = await http.PostAsJsonAsync(
            $"http://127.0.0.1:{alertmanager.Port}/api/v2/alerts",
            alerts.Select(alert => new { labels = new { alertname = alert.Name, etcd_cluster = alert.Cluster, severity = "critical" } }));
        response.EnsureSuccessStatusCode();
    }

    private static Task<IReadOnlyList<Notification>> WaitForPagesAsync(NotificationInbox inbox, int count) => Condition.EventuallyAsync(
        () => Task.FromResult(inbox.Pages), pages => pages.Count >= count, Condition.Deadline, $"{count} pages have rung");
}
