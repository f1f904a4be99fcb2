using System.Text.Json.Nodes;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the defaults that depend on etcd.distribution, and that explicit values take precedence over them.</summary>
public sealed class ChartDistributionTests
{
    private const string Rke2 = "etcd: { distribution: rke2 }\n";

    [HelmFact]
    public void SELinux_type_can_read_the_credentials_unless_the_values_choose_one() => new (string Values, string Type)[]
    {
        (Rke2, "rke2_service_t"), ("etcd: { distribution: k3s }", "spc_t"), ("etcd: { distribution: kubeadm }", ""),
        (Rke2 + "journal: { enabled: true }", "spc_t"), (Rke2 + "podSecurityContext: { runAsGroup: 7 }", "rke2_service_t"),
        (Rke2 + "podSecurityContext: { seLinuxOptions: { type: site_t } }", "site_t"),
        (Rke2 + "securityContext: { seLinuxOptions: { type: site_t } }", ""),
    }.Should().AllSatisfy(test =>
        $"{Render(test.Values).Get("DaemonSet")["spec"]!["template"]!["spec"]!["securityContext"]!["seLinuxOptions"]?["type"]}".Should()
            .Be(test.Type, test.Values));

    [HelmFact]
    public void JSON_gateway_of_Kubernetes_is_not_probed_unless_the_values_ask_for_it() => new (string Values, bool Setting)[]
    {
        (Rke2, false), ("etcd: { distribution: kubeadm }", false), ("etcd: { distribution: openshift }", false),
        ("etcd: { distribution: kubeadm, probe: { json_gateway: true } }", true),
    }.Should().AllSatisfy(test => LoadCluster(Render(test.Values)).Probe.JsonGateway.Should().Be(test.Setting, test.Values));

    /// <summary>The critical thresholds are half the election timeout for fsyncs, up to 500 ms, and a quarter for commits.</summary>
    [HelmFact]
    public void Election_timeout_applies_to_exporter_and_rules() => new (string Values, double Seconds, double Fsync, double Commit)[]
    {
        (Rke2, 5, 0.5, 1.25), ("etcd: { distribution: k3s, probe: { election_timeout: 2s } }", 2, 0.5, 0.5),
        (Rke2 + "prometheusRule: { settings: { election_timeout: 500ms } }", 5, 0.25, 0.125),
        (Rke2 + "prometheusRule: { settings: { profile: slow-disk } }", 5, 1.25, 1.25),
        (Rke2 + "config: { clusters: [{ endpoints: a:1, probe: { election_timeout: 4s } }] }", 4, 0.5, 1),
        ("etcd: { distribution: openshift, probe: { election_timeout: 2500ms } }", 2.5, 0.5, 0.625),
        ("etcd: { distribution: openshift }\nprometheusRule: { settings: { profile: slow-disk } }", 1, 1.25, 0.625),
        (Rke2 + "config: { clusters: [{ endpoints: a:1 }] }", 1, 0.5, 1.25),
        ("etcd: { distribution: kubeadm, probe: { election_timeout: 3s } }", 3, 0.5, 0.25),
        ("etcd: { distribution: kubeadm }\nprometheusRule: { settings: { EtcdWalFsyncSlow: { page: 2s } } }", 1, 2, 0.25),
    }.Should().AllSatisfy(test =>
    {
        var objects = Render(test.Values);
        var cluster = LoadCluster(objects);

        cluster.Probe.ElectionTimeout.TotalSeconds.Should().Be(test.Seconds, test.Values);
        foreach (var (alert, threshold) in new[] { ("EtcdWalFsyncSlow", test.Fsync), ("EtcdBackendCommitSlow", test.Commit) })
        {
            var page = objects.GetAlerts().Single(rule => $"{rule["alert"]} {rule["labels"]!["severity"]}" == $"{alert} critical");

            GetThreshold(cluster, $"{alert}.page").Should().Be(threshold, test.Values);
            $"{page["expr"]}".Split('\n').Single(line => line.Contains(":p99", StringComparison.Ordinal))
                .Should().EndWith($"> {threshold}", test.Values);
        }
    });

    [HelmFact]
    public void Length_of_a_recurring_stall_is_the_same_in_the_exporter_and_the_rules() => new (string Values, double Seconds, string Bound)[]
    {
        (Rke2, 1, "1.024"),
        ("etcd: { distribution: openshift, probe: { election_timeout: 2500ms } }", 1, "1.024"),
        (Rke2 + "prometheusRule: { settings: { election_timeout: 500ms } }", 0.5, "0.512"),
        (Rke2 + "prometheusRule: { settings: { EtcdWalFsyncSlow.page: 1s } }", 2, "2.048"),
        (Rke2 + "prometheusRule: { settings: { EtcdWalFsyncStalled.longer_than: 3s } }", 3, "4.096"),
        (Rke2 + "prometheusRule: { settings: { profile: slow-disk } }", 2.5, "4.096"),
        (Rke2 + "prometheusRule: { settings: { profile: slow-disk, EtcdWalFsyncSlow.page: 4s } }", 8, "8.192"),
        ("etcd: { distribution: kubeadm }\nprometheusRule: { settings: { profile: slow-disk, election_timeout: 1s } }", 2.5, "4.096"),
    }.Should().AllSatisfy(test =>
    {
        var objects = Render(test.Values);
        var ticket = objects.GetAlerts().Single(rule => rule["labels"]!["stalls"] is not null);

        GetThreshold(LoadCluster(objects), "EtcdWalFsyncStalled.longer_than").Should().Be(test.Seconds, test.Values);
        $"{ticket["expr"]}".Should().Contain($"le=\"{test.Bound}\"}} >= 30", test.Values);
    });

    [HelmFact]
    public void Rule_profile_applies_to_the_exporter()
    {
        var objects = Render(Rke2 + "prometheusRule: { settings: { profile: slow-disk } }");

        GetThreshold(LoadCluster(objects), "EtcdWalFsyncSlow.ticket").Should().Be(0.1);
    }

    [HelmFact]
    public void Talos_1_14_serves_metrics_on_a_separate_port() =>
        new[] { "distribution: talos", "distribution: talos-1.14", "distribution: talos-1.14, metricsUrl: 'http://{host}:2381'" }
            .Select(values => LoadCluster(Render($"etcd: {{ {values} }}")).MetricsUrl).Should()
            .Equal(null, "https://{host}:2383/metrics", "http://{host}:2381");

    [HelmFact]
    public void Notes_say_how_to_make_the_metrics_of_etcd_available() => new (string Distribution, string Text)[]
    {
        ("k3s", "\"etcd-expose-metrics: true\" in /etc/rancher/k3s/"), ("rke2", "\"etcd-expose-metrics: true\" in /etc/rancher/rke2/"),
        ("talos", "etcd.distribution=talos-1.14"), ("openshift", "enableUserWorkload"),
    }.Should().AllSatisfy(test =>
        Helm.Run("install", "x", Helm.ChartDirectory, "--dry-run=client", $"--set=etcd.distribution={test.Distribution}")
            .Output.Split("\nNOTES:\n")[^1].Should().Contain(test.Text));

    private static IReadOnlyList<JsonNode> Render(string values) => Helm.TemplateValues(values, "--set=dashboards.enabled=false");

    private static JsonNode GetContainer(IReadOnlyList<JsonNode> objects) =>
        objects.Get("DaemonSet")["spec"]!["template"]!["spec"]!["containers"]![0]!;

    private static double GetThreshold(ClusterConfiguration cluster, string key) => new Thresholds(cluster.Rules.Thresholds)[key];

    private static ClusterConfiguration LoadCluster(IReadOnlyList<JsonNode> objects)
    {
        var file = Yaml.ParseDocuments($"{objects.Get("ConfigMap")["data"]!["clusters.yml"]}").Single();
        file["clusters"]![0]!.AsObject().Remove("tls");
        var variables = GetContainer(objects)["env"].Items().ToDictionary(e => $"{e["name"]}", e => $"{e["value"]}");
        var files = objects.Get("ConfigMap")["data"]!.AsObject().ToDictionary(pair => $"/config/{pair.Key}", pair => $"{pair.Value}");
        return TestConfigurationLoader.Load(new Flags { { "--endpoints", "a:1" } }, file.ToJsonString(), variables, files).SingleCluster();
    }
}
