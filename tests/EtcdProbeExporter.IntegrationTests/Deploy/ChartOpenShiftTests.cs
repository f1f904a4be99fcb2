using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the rendered chart against OpenShift's restrictions that the API server in the integration tests lacks.</summary>
public sealed class ChartOpenShiftTests
{
    private const string OpenShift = "etcd: { distribution: openshift }\n";

    /// <summary>The restricted SCCs assign the user, groups and SELinux context, and forbid access to the host.</summary>
    [HelmFact]
    public void Pods_request_nothing_that_the_default_SCC_forbids()
    {
        var objects = Helm.TemplateValues(
            OpenShift + "journal: { enabled: true }\nnetworkPolicy: { enabled: true }", "--api-versions=security.openshift.io/v1");

        GetPods(objects).Should().HaveCount(3).And.AllSatisfy(pod => pod.ToJsonString().Should()
            .NotContainAny("runAsUser", "runAsGroup", "fsGroup", "seLinuxOptions", "hostNetwork", "hostPath", "hostPort", "\"add\""));
    }

    [HelmFact]
    public void Monitoring_objects_suit_user_workload_monitoring_from_4_14()
    {
        var objects = Helm.TemplateValues(OpenShift);

        $"{objects.Get("PrometheusRule")["metadata"]!["labels"]!["openshift.io/prometheus-rule-evaluation-scope"]}".Should()
            .Be("leaf-prometheus");
        objects.Get("ServiceMonitor")["spec"]!.AsObject().Select(field => field.Key).Should().BeEquivalentTo("selector", "endpoints");
        Helm.Render(OpenShift + "prometheusRule: { namespace: other }").Errors.Should().Contain("must be the exporter's namespace");
        Helm.Render(OpenShift + "alertmanagerConfig: { namespace: other }").Errors.Should().Contain("must be the exporter's namespace");
    }

    [HelmFact]
    public void Documented_values_for_older_releases_remove_the_fields_that_they_reject()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/openshift.md"));
        var rows = Regex.Matches(page, @"(?m)^\| 4\.\d+[^|]*\| `(--set [^`]+)` \|[^|`]*`(\w+)`")
            .Select(row => (Arguments: row.Groups[1].Value.Split(' '), Field: $" {row.Groups[2].Value}:")).ToList();

        rows.Select(row => row.Field).Should().Equal(" keep_firing_for:", " seccompProfile:", " matchType:");
        Helm.Render(OpenShift).Output.Should().ContainAll(rows.Select(row => row.Field));
        Helm.Render(OpenShift, [.. rows.SelectMany(row => row.Arguments), "--kube-version=1.22.0"]).Output.Should()
            .Contain("kind: CronJob").And.NotContainAny(rows.Select(row => row.Field));
    }

    [HelmFact]
    public void Exporter_runs_on_master_and_arbiter_nodes_unless_the_values_select_nodes()
    {
        const string Required = "requiredDuringSchedulingIgnoredDuringExecution";
        var pod = GetPod("affinity: { podAntiAffinity: {} }");

        pod["nodeSelector"].Should().BeNull();
        pod["affinity"]!["podAntiAffinity"].Should().NotBeNull();
        pod["affinity"]!["nodeAffinity"]![Required]!["nodeSelectorTerms"].Items().Select(term => $"{term["matchExpressions"]![0]!["key"]}")
            .Should().Equal("node-role.kubernetes.io/master", "node-role.kubernetes.io/arbiter");
        GetPod("nodeSelector: { a: b }")["affinity"].Should().BeNull();
        $"{GetPod($"affinity: {{ nodeAffinity: {{ {Required}: {{ nodeSelectorTerms: [] }} }} }}")["nodeSelector"]}".Should()
            .Contain("node-role.kubernetes.io/master");

        static JsonNode GetPod(string values) => Helm.TemplateValues(OpenShift + values).Get("DaemonSet")["spec"]!["template"]!["spec"]!;
    }

    [HelmFact]
    public void Existing_secret_replaces_the_job_and_its_permissions()
    {
        var objects = Helm.TemplateValues("etcd: { distribution: openshift, existingSecret: mine }");

        objects.Select(o => $"{o["kind"]}").Should().NotContain(["Job", "CronJob", "Role", "RoleBinding", "ServiceAccount", "Secret"]);
        GetPods(objects).Single()["spec"]!["volumes"].Items().Select(v => $"{v["secret"]?["secretName"]}").Should().Contain("mine");
    }

    /// <summary>Kubernetes rejects changes to a Job's template.</summary>
    [HelmFact]
    public void Another_image_applies_to_both_jobs_and_renames_the_first_one()
    {
        var objects = Helm.TemplateValues(OpenShift + "credentialSync: { image: registry.example.com/cli }");

        GetPods(objects).Count(pod => $"{pod["spec"]!["containers"]![0]!["image"]}" == "registry.example.com/cli").Should().Be(2);
        $"{objects.Get("Job")["metadata"]!["name"]}".Should().NotBe($"{Helm.TemplateValues(OpenShift).Get("Job")["metadata"]!["name"]}");
    }

    private static IEnumerable<JsonNode> GetPods(IEnumerable<JsonNode> objects) =>
        objects.Select(o => (o["spec"]?["jobTemplate"] ?? o)["spec"]?["template"]).OfType<JsonNode>();
}
