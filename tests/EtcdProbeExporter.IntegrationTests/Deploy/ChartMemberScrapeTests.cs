using System.Text.Json.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks how the chart scrapes etcd's own metrics on a cluster without the ScrapeConfig CRD.</summary>
public sealed class ChartMemberScrapeTests
{
    private const string DaemonSet = "etcd: { distribution: kubeadm }\n";
    private const string HasServiceMonitor = "--api-versions=monitoring.coreos.com/v1/ServiceMonitor";
    private const string HasScrapeConfig = "--api-versions=monitoring.coreos.com/v1alpha1/ScrapeConfig";

    [HelmFact]
    public void ServiceMonitor_replaces_the_ScrapeConfig_only_if_that_cannot_work() => new (string Values, string[] Apis, string Kind)[]
    {
        (DaemonSet, [], "ScrapeConfig"), (DaemonSet, [HasServiceMonitor, HasScrapeConfig], "ScrapeConfig"),
        (DaemonSet, [HasServiceMonitor], "ServiceMonitor"), (DaemonSet + "scrapeConfig: { kind: ServiceMonitor }", [], "ServiceMonitor"),
        (DaemonSet + "serviceMonitor: { enabled: false }", [HasServiceMonitor], "ServiceMonitor"),
        (DaemonSet + "scrapeConfig: { enabled: false }", [HasServiceMonitor], ""),
        ("etcd: { distribution: kubeadm-sidecar, name: east }", [HasServiceMonitor], "ServiceMonitor"),
        ("etcd: { distribution: openshift }", [HasServiceMonitor, HasScrapeConfig], "ServiceMonitor"),
    }.Should().AllSatisfy(test =>
    {
        var monitors = Render(test.Values, test.Apis).Where(o => $"{o}".Contains("kv-members", StringComparison.Ordinal)).ToList();

        string.Join(',', monitors.Select(o => o["kind"])).Should().Be(test.Kind, test.Values);
        monitors.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
    });

    [HelmFact]
    public void Deployment_requests_every_configured_endpoint_by_the_label_that_the_exporter_gives_it()
    {
        var objects = Render("""
            config:
              clusters:
                - name: east
                  endpoints: [A, "m=https://b:1", "https://[fd00::1]/", { url: "http://c:2" }, { url: d, name: x }, "unix:///run/e=1.sock"]
                - endpoints: a:2, b:2
                - { name: srv, discovery_srv: etcd.example.com }
            """, HasServiceMonitor);
        var clusters = TestConfigurationLoader.Load(yaml: $"{objects.Get("ConfigMap")["data"]!["clusters.yml"]}").Configuration!.Clusters;

        GetMemberEndpoints(objects).Select(endpoint => $"{endpoint["params"]!["cluster"]![0]} {endpoint["params"]!["endpoint"]![0]}")
            .Should().HaveCount(8).And.Equal(clusters.SelectMany(cluster => cluster.Endpoints.Select(e => $"{cluster.Name} {e.Label}")));
    }

    [HelmFact]
    public void Member_endpoint_uses_the_scrapeConfig_values_and_the_web_credentials()
    {
        var endpoint = GetMemberEndpoints(Render(DaemonSet + """
            web: { tlsSecret: web }
            scrapeConfig: { interval: 30s, relabelings: [{ targetLabel: site }], metricRelabelings: [{ action: drop }] }
            """, HasServiceMonitor)).Single();

        $"{endpoint["interval"]} {endpoint["scheme"]} {endpoint["tlsConfig"]!["ca"]!["secret"]!["name"]}".Should().Be("30s https web");
        $"{endpoint["relabelings"].Items().Last()["targetLabel"]} {endpoint["metricRelabelings"]![0]!["action"]}".Should().Be("site drop");
    }

    private static IReadOnlyList<JsonNode> Render(string values, params string[] arguments) =>
        Helm.TemplateValues(values, ["--set=dashboards.enabled=false,prometheusRule.enabled=false", .. arguments]);

    private static IEnumerable<JsonNode> GetMemberEndpoints(IReadOnlyList<JsonNode> objects) =>
        objects.Get("ServiceMonitor")["spec"]!["endpoints"].Items().Where(endpoint => $"{endpoint["path"]}" == "/etcd/metrics");
}
