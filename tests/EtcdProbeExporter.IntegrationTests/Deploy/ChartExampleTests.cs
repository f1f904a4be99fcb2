using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the example values files of the Kubernetes guide. The chart of kube-prometheus-stack is not rendered.</summary>
public sealed class ChartExampleTests
{
    private static readonly string Page = Read("docs/kubernetes.md");
    private static readonly string ExporterValues = Read("deploy/helm/examples/kubeadm.yaml");
    private static readonly JsonNode StackValues = Yaml.ParseDocuments(Read("deploy/helm/examples/kube-prometheus-stack.yaml")).Single();

    [HelmFact]
    public void Kubeadm_values_render_a_DaemonSet_and_monitors_that_the_documented_stack_selects()
    {
        var release = Regex.Match(Page, @"helm upgrade --install (\S+)").Groups[1].Value;

        var objects = Helm.TemplateValues(ExporterValues);

        objects.Select(o => $"{o["kind"]}").Should().Contain("DaemonSet");
        new[] { "ServiceMonitor", "ScrapeConfig", "PrometheusRule" }.Should()
            .AllSatisfy(kind => $"{objects.Get(kind)["metadata"]!["labels"]!["release"]}".Should().Be(release));
        ((bool?)StackValues["kubeEtcd"]!["enabled"]).Should().BeFalse("the ScrapeConfig already scrapes the members");
    }

    [HelmFact]
    public void StatefulSet_values_render_a_Deployment_that_probes_each_pod_and_monitors_that_the_documented_stack_selects()
    {
        var release = Regex.Match(Page, @"helm upgrade --install (\S+)").Groups[1].Value;

        var objects = Helm.TemplateValues(Read("deploy/helm/examples/statefulset.yaml"));

        objects.Select(o => $"{o["kind"]}").Should().Contain("Deployment").And.NotContain("DaemonSet");
        var configuration = objects.Select(o => o["data"]?["clusters.yml"]).OfType<JsonNode>().Single();
        Yaml.ParseDocuments($"{configuration}").Single()["clusters"]![0]!["endpoints"]!.AsArray().Select(url => $"{url}").Should()
            .Equal(Enumerable.Range(0, 3).Select(pod => $"http://etcd-{pod}.etcd.default.svc.cluster.local:2379"));
        new[] { "ServiceMonitor", "ScrapeConfig", "PrometheusRule" }.Should()
            .AllSatisfy(kind => $"{objects.Get(kind)["metadata"]!["labels"]!["release"]}".Should().Be(release));
    }

    [ToolTheory("amtool")]
    [InlineData("alertname=EtcdQuorumLost severity=critical etcd_problem=outage", "pager")]
    [InlineData("alertname=EtcdEndpointDown severity=warning etcd_problem=member", "tickets")]
    [InlineData("alertname=EtcdWalFsyncSlow severity=warning", "tickets")]
    [InlineData("alertname=EtcdProbeWatchdog severity=none", "default")]
    [InlineData("alertname=KubePodCrashLooping severity=warning", "default")]
    [InlineData("alertname=KubeAPIDown severity=critical", "default")]
    public async Task Stack_values_route_only_etcd_alerts_by_their_severity(string labels, string receiver) =>
        (await ChartRoutes.FindReceiversAsync(StackRoutes, labels)).Should().Be(receiver);

    [Fact]
    public void Stack_values_start_with_the_documented_routes()
    {
        var documented = Yaml.ParseDocuments(Manual.ReadBlock("docs/alerting.md", "group_by")).Single().Items();

        StackRoutes.Items().Take(2).Select(route => route.ToJsonString()).Should().Equal(documented.Select(route => route.ToJsonString()));
    }

    [ToolFact("amtool")]
    public async Task Stack_values_are_a_valid_Alertmanager_configuration()
    {
        // Helm merges the values into the stack's defaults, which set the root receiver.
        var config = StackValues["alertmanager"]!["config"]!.DeepClone();
        config["route"]!["receiver"] = "null";
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, config.ToJsonString());
            (await RunningProcess.RunAsync("amtool", ["check-config", file])).Should().Contain("SUCCESS");
        }
        finally
        {
            File.Delete(file);
        }
    }

    [ToolFact(Requirements.Kubernetes, "amtool")]
    public async Task Documented_test_page_reaches_the_pager_through_both_kinds_of_route()
    {
        var labels = Regex.Match(Page, @"(alertname=EtcdTestPage .*) \\").Groups[1].Value;
        var namespaceName = Regex.Match(Page, @"helm install .* -n (\S+) .*kubeadm").Groups[1].Value;
        var objects = Helm.TemplateValues(ExporterValues, $"--namespace={namespaceName}");

        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
        (await ChartRoutes.FindReceiversAsync(ChartRoutes.GetRoutes(objects), labels)).Should().Be("pages");
        (await ChartRoutes.FindReceiversAsync(StackRoutes, labels)).Should().Be("pager");
        labels.Should().NotContain("etcd_cluster=prod", "the test page must not share a group with a real incident");
    }

    private static JsonNode StackRoutes => StackValues["alertmanager"]!["config"]!["route"]!["routes"]!;

    private static string Read(string path) => File.ReadAllText(Path.Combine(Repository.Root, path));
}
