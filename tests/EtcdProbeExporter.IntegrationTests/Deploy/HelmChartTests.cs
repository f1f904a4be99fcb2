using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks that the Helm chart produces the same objects as <c>kubectl apply -k</c> and that its other values work.</summary>
[Trait("Run", "quick")]
public sealed class HelmChartTests
{
    private const string Endpoints = "etcd.endpoints={https://10.90.4.97:2379,https://10.90.4.98:2379,https://10.90.4.99:2379}";

    /// <summary>Maps each overlay in deploy/kubernetes to the equivalent namespace and chart values.</summary>
    private static readonly Dictionary<string, (string Namespace, string[] Values)> OverlayValues = new()
    {
        ["sidecar"] = ("kube-system", ["etcd.distribution=kubeadm-sidecar"]),
        ["daemonset"] = ("kube-system", ["etcd.distribution=kubeadm"]),
        ["k3s"] = ("kube-system", ["etcd.distribution=k3s"]),
        ["rke2"] = ("kube-system", ["etcd.distribution=rke2"]),
        ["deployment"] = ("monitoring", [Endpoints, "etcd.existingSecret=etcd-client"]),
    };

    /// <summary>The labels that only the Helm chart sets.</summary>
    private static readonly string[] HelmLabels =
        ["app.kubernetes.io/instance", "app.kubernetes.io/version", "app.kubernetes.io/managed-by", "helm.sh/chart"];

    [HelmFact]
    public void Chart_renders_the_same_objects_as_the_kustomizations()
    {
        OverlayValues.Keys.Should().BeEquivalentTo(Overlay.Names);
        foreach (var (name, (namespaceName, values)) in OverlayValues)
        {
            var chart = Helm.Template(namespaceName, [.. values, "image.registry=registry.example.com"]).Select(Normalize)
                .ToDictionary(GetIdentity);
            var kustomization = Overlay.Get(name).Objects.Select(Normalize).ToDictionary(GetIdentity);

            chart.Keys.Should().BeEquivalentTo(kustomization.Keys, name);
            foreach (var (identity, expected) in kustomization)
            {
                JsonNode.DeepEquals(chart[identity], expected).Should()
                    .BeTrue("{0}, {1}: the chart has\n{2}\nbut the kustomization has\n{3}", name, identity, chart[identity], expected);
            }
        }
    }

    [HelmFact]
    public void Chart_output_matches_the_Kubernetes_schema_with_optional_values_set() => OverlayValues.Values.Should().AllSatisfy(overlay =>
        Helm.Template(
            overlay.Namespace,
            [
                .. overlay.Values, "replicas=2", "extraArgs={--web.enable-lifecycle}", "extraEnv[0].name=ETCDCTL_USER",
                "extraEnv[0].value=prober",
                "extraSecretMounts[0].name=more", "extraSecretMounts[0].secretName=more", "extraSecretMounts[0].mountPath=/more",
                "podAnnotations.a=b", "podLabels.a=b", "podSecurityContext.runAsUser=7", "securityContext.readOnlyRootFilesystem=true",
                "nodeSelector.a=b", "tolerations[0].operator=Exists", "priorityClassName=high", "service.labels.a=b",
                "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].key=a",
                "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].operator=Exists",
                "service.annotations.a=b", "imagePullSecrets[0].name=registry", "image.pullPolicy=Always", "dashboards.annotations.a=b",
                "image.registry=registry.example.com",
                "serviceMonitor.additionalLabels.a=b", "scrapeConfig.additionalLabels.a=b", "prometheusRule.additionalLabels.a=b",
            ]).SelectMany(ManifestSchema.Validate).Should().BeEmpty());

    [HelmFact]
    public void All_optional_resources_have_the_common_labels_and_the_right_namespace()
    {
        var objects = Helm.TemplateValues(
            File.ReadAllText(Path.Combine(Repository.Root, "tests/EtcdProbeExporter.IntegrationTests/Deploy/all-values.yaml")),
            "--set=namespaceOverride=probes,extraManifests=null");
        var monitoring = objects.Where(o => $"{o["apiVersion"]}".StartsWith("monitoring.", StringComparison.Ordinal)
            || o["metadata"]!["labels"]!["grafana_dashboard"] is not null).ToList();

        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
        objects.Select(o => $"{o["metadata"]!["labels"]!["team"]}").Should().AllBe("platform");
        monitoring.Select(o => $"{o["metadata"]!["namespace"]}").Should().HaveCount(8).And.AllBe("default");
        objects.Except(monitoring).Select(o => $"{o["metadata"]!["namespace"]}").Should().HaveCount(9).And.AllBe("probes");
        $"{objects.Get("ServiceMonitor")["spec"]!["namespaceSelector"]!["matchNames"]![0]}".Should().Be("probes");
        $"{objects.Get("ScrapeConfig")["spec"]!["httpSDConfigs"]![0]!["url"]}".Should().EndWith(".probes.svc:443/sd/etcd");
    }

    [HelmFact]
    public void Disabled_chart_renders_nothing() => Helm.Render("enabled: false").Should()
        .Match<(int ExitCode, string Output, string)>(result => result.ExitCode == 0 && string.IsNullOrWhiteSpace(result.Output));

    [HelmFact]
    public void Release_image_and_name_overrides_apply_to_all_objects()
    {
        var objects = Helm.Template(
            "observability", Endpoints, "kubePrometheusStack.release=watch", "image.registry=registry.example.com",
            "fullnameOverride=probe", "image.tag=1.2.3");

        new[] { "PrometheusRule", "ServiceMonitor", "ScrapeConfig" }.Select(kind => objects.Single(o => $"{o["kind"]}" == kind))
            .Should().OnlyContain(o => $"{o["metadata"]!["labels"]!["release"]}" == "watch");
        objects.Should().OnlyContain(o => $"{o["metadata"]!["namespace"]}" == "observability");
        var pod = objects.Single(o => $"{o["kind"]}" == "Deployment")["spec"]!["template"]!;
        $"{pod.ExporterContainer()["image"]}".Should().Be("registry.example.com/etcd-probe-exporter:1.2.3");
        pod["spec"]!["volumes"].Items().Select(v => $"{v["configMap"]?["name"]}").Should().Equal("probe"); // No Secret was specified.
        $"{objects.Single(o => $"{o["kind"]}" == "ScrapeConfig")["spec"]!["httpSDConfigs"]![0]!["url"]}".Should()
            .Be("http://probe.observability.svc:10379/sd/etcd");
    }

    [HelmFact]
    public void Exporter_accepts_the_configuration_rendered_from_chart_values()
    {
        var generated =
            LoadConfiguration("etcd.endpoints=https://a:1", "etcd.name=east", "etcd.probe.interval=10s", "etcd.probe.write=commit");
        var custom = LoadConfiguration("config.clusters[0].name=west", "config.clusters[0].endpoints={b:1}");

        (generated.Name, generated.Endpoints.Single().Label, generated.Probe.Interval, generated.Probe.Write).Should()
            .Be(("east", "a:1", TimeSpan.FromSeconds(10), WriteMode.Commit));
        (custom.Name, custom.Endpoints.Single().Label).Should().Be(("west", "b:1"));
    }

    [HelmFact]
    public void Optional_chart_resources_can_be_disabled() => Helm.Template(
            "monitoring", Endpoints, "serviceMonitor.enabled=false", "scrapeConfig.enabled=false", "prometheusRule.enabled=false",
            "dashboards.enabled=false")
        .Select(o => $"{o["kind"]}").Should().BeEquivalentTo("ConfigMap", "Service", "Deployment");

    [HelmFact]
    public void Missing_or_misspelled_values_are_reported_and_the_chart_passes_lint()
    {
        Helm.Run("template", "x", Helm.ChartDirectory).Errors.Should().Contain("no etcd endpoints are configured. Set etcd.endpoints");
        Helm.Run("template", "x", Helm.ChartDirectory, "--set", "etcd.endpoint=a").Errors.Should().Contain("'endpoint' not allowed");
        Helm.Run("lint", "--strict", Helm.ChartDirectory).Should().Match<(int ExitCode, string, string)>(lint => lint.ExitCode == 0);
    }

    [HelmFact]
    public void Documented_helm_install_commands_render_successfully()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/kubernetes.md")).Replace("\\\n", "", StringComparison.Ordinal);
        var commands = Regex.Matches(page, "(?m)^ *helm install (.+)$").Select(m => m.Groups[1].Value).ToList();

        commands.Should().NotBeEmpty().And.AllSatisfy(command =>
        {
            var arguments = Regex.Matches(command, @"'([^']+)'|(\S+)").Select(m => m.Groups[1].Value + m.Groups[2].Value)
                .Select(argument => argument.StartsWith("deploy/", StringComparison.Ordinal)
                    ? Path.Combine(Repository.Root, argument) : argument);
            var (code, output, errors) = Helm.Run(["template", .. arguments]);
            code.Should().Be(0, errors);
            output.Should().Contain($"image: \"registry.example.com/etcd-probe-exporter:{BuildInformation.Current.Version}\"");
        });
    }

    private static ClusterConfiguration LoadConfiguration(params string[] values) => TestConfigurationLoader.Load(yaml:
        $"{Helm.Template("monitoring", values).First(o => $"{o["kind"]}" == "ConfigMap")["data"]!["clusters.yml"]}").SingleCluster();

    private static string GetIdentity(JsonNode o) => $"{o["kind"]} {o["metadata"]!["namespace"]}/{o["metadata"]!["name"]}";

    /// <summary>Removes the Helm-specific labels and parses the ConfigMap data, so that formatting differences are ignored.</summary>
    private static JsonNode Normalize(JsonNode manifest)
    {
        var copy = manifest.DeepClone();
        foreach (var map in GetNestedObjects(copy).ToList())
        {
            foreach (var label in HelmLabels)
            {
                map.Remove(label);
            }
        }

        if ($"{copy["kind"]}" == "ScrapeConfig")
        {
            copy["metadata"]!["name"] = "members"; // The chart's name differs because a namespace can contain several releases.
        }

        // Only the chart knows its clusters, and so can require them.
        foreach (var rule in GetNestedObjects(copy).Where(map => $"{map["alert"]}" == "EtcdClusterNotMonitored").ToList())
        {
            rule["expr"] = $"{rule["expr"]}".Replace("etcd_cluster=~\"prod\"", "etcd_cluster=~\"\"", StringComparison.Ordinal);
        }

        // The kustomizations put the release label on every object in the operator component, but it matters only on Prometheus Operator
        // objects.
        if (!$"{copy["apiVersion"]}".StartsWith("monitoring.coreos.com/", StringComparison.Ordinal))
        {
            (copy["metadata"]!["labels"] as JsonObject)?.Remove("release");
        }

        // ConfigMaps are referenced by name. Their labels matter only for Grafana dashboard discovery.
        if ($"{copy["kind"]}" == "ConfigMap")
        {
            (copy["metadata"]!["labels"] as JsonObject)?.Remove("app.kubernetes.io/name");
            if ($"{copy["data"]!["rule-values.yml"]}".Trim() == "{}")
            {
                copy["data"]!.AsObject().Remove("rule-values.yml"); // The chart keeps this file even if no pod reads it.
            }

            foreach (var (file, text) in copy["data"]!.AsObject().ToList())
            {
                copy["data"]![file] = Yaml.ParseDocuments($"{text}").Single();
            }
        }

        if (copy["metadata"]!["labels"] is JsonObject { Count: 0 })
        {
            copy["metadata"]!.AsObject().Remove("labels");
        }

        return copy;
    }

    private static IEnumerable<JsonObject> GetNestedObjects(JsonNode? node) => node switch
    {
        JsonObject map => map.SelectMany(entry => GetNestedObjects(entry.Value)).Append(map),
        JsonArray list => list.SelectMany(GetNestedObjects),
        _ => [],
    };
}
