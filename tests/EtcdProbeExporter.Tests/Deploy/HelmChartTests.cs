using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Settings;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks that the Helm chart produces the same objects as <c>kubectl apply -k</c> and that its other values work.</summary>
public sealed class HelmChartTests
{
    private const string Endpoints = "etcd.endpoints={https://10.90.4.97:2379,https://10.90.4.98:2379,https://10.90.4.99:2379}";

    /// <summary>Maps each overlay in deploy/kubernetes to the equivalent namespace and chart values.</summary>
    private static readonly Dictionary<string, (string Namespace, string[] Values)> Ways = new()
    {
        ["sidecar"] = ("kube-system", ["etcd.distribution=kubeadm-sidecar"]),
        ["daemonset"] = ("kube-system", ["etcd.distribution=kubeadm"]),
        ["k3s"] = ("kube-system", ["etcd.distribution=k3s"]),
        ["rke2"] = ("kube-system", ["etcd.distribution=rke2"]),
        ["deployment"] = ("monitoring", [Endpoints, "etcd.existingSecret=etcd-client"]),
    };

    /// <summary>The labels that only the Helm chart sets.</summary>
    private static readonly string[] LabelsOfHelm =
        ["app.kubernetes.io/instance", "app.kubernetes.io/version", "app.kubernetes.io/managed-by", "helm.sh/chart"];

    [HelmFact]
    public void The_chart_gives_what_the_kustomizations_give()
    {
        Ways.Keys.Should().BeEquivalentTo(Overlay.Names);
        foreach (var (name, (space, values)) in Ways)
        {
            var chart = Helm.Template(space, values).Select(Compared).ToDictionary(Identity);
            var kustomization = Overlay.Get(name).Objects.Select(Compared).ToDictionary(Identity);

            chart.Keys.Should().BeEquivalentTo(kustomization.Keys, name);
            foreach (var (identity, expected) in kustomization)
            {
                JsonNode.DeepEquals(chart[identity], expected).Should()
                    .BeTrue("{0}, {1}: the chart has\n{2}\nbut the kustomization has\n{3}", name, identity, chart[identity], expected);
            }
        }
    }

    [HelmFact]
    public void The_cluster_knows_every_kind_and_field_whatever_is_set() => Ways.Values.Should().AllSatisfy(way =>
        Helm.Template(
            way.Namespace,
            [
                .. way.Values, "replicas=2", "extraArgs={--web.enable-lifecycle}", "extraEnv[0].name=ETCDCTL_USER",
                "extraEnv[0].value=prober",
                "extraSecretMounts[0].name=more", "extraSecretMounts[0].secretName=more", "extraSecretMounts[0].mountPath=/more",
                "podAnnotations.a=b", "podLabels.a=b", "podSecurityContext.runAsUser=7", "securityContext.readOnlyRootFilesystem=true",
                "nodeSelector.a=b", "tolerations[0].operator=Exists", "priorityClassName=high", "service.labels.a=b",
                "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].key=a",
                "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].operator=Exists",
                "service.annotations.a=b", "imagePullSecrets[0].name=registry", "image.pullPolicy=Always", "dashboards.annotations.a=b",
                "serviceMonitor.additionalLabels.a=b", "scrapeConfig.additionalLabels.a=b", "prometheusRule.additionalLabels.a=b",
            ]).SelectMany(ManifestSchema.Errors).Should().BeEmpty());

    [HelmFact]
    public void Release_image_and_names_reach_all_that_needs_them()
    {
        var objects = Helm.Template(
            "observability", Endpoints, "kubePrometheusStack.release=watch", "image.registry=registry.example.com",
            "fullnameOverride=probe", "image.tag=1.2.3");

        new[] { "PrometheusRule", "ServiceMonitor", "ScrapeConfig" }.Select(kind => objects.Single(o => $"{o["kind"]}" == kind))
            .Should().OnlyContain(o => $"{o["metadata"]!["labels"]!["release"]}" == "watch");
        objects.Should().OnlyContain(o => $"{o["metadata"]!["namespace"]}" == "observability");
        var pod = objects.Single(o => $"{o["kind"]}" == "Deployment")["spec"]!["template"]!;
        $"{pod.Exporter()["image"]}".Should().Be("registry.example.com/etcd-probe-exporter:1.2.3");
        pod["spec"]!["volumes"].Items().Select(v => $"{v["configMap"]?["name"]}").Should().Equal("probe"); // No Secret was specified.
        $"{objects.Single(o => $"{o["kind"]}" == "ScrapeConfig")["spec"]!["httpSDConfigs"]![0]!["url"]}".Should()
            .Be("http://probe.observability.svc:10379/sd/etcd");
    }

    [HelmFact]
    public void The_exporter_accepts_what_the_values_make()
    {
        var one = Configuration("etcd.endpoints=https://a:1", "etcd.name=east", "etcd.probe.interval=10s", "etcd.probe.write=commit");
        var own = Configuration("config.clusters[0].name=west", "config.clusters[0].endpoints={b:1}");

        (one.Name, one.Endpoints.Single().Label, one.Probe.Interval, one.Probe.Write).Should()
            .Be(("east", "a:1", TimeSpan.FromSeconds(10), WriteMode.Commit));
        (own.Name, own.Endpoints.Single().Label).Should().Be(("west", "b:1"));
    }

    [HelmFact]
    public void Each_part_can_be_left_out() => Helm.Template(
            "monitoring", Endpoints, "serviceMonitor.enabled=false", "scrapeConfig.enabled=false", "prometheusRule.enabled=false",
            "dashboards.enabled=false")
        .Select(o => $"{o["kind"]}").Should().BeEquivalentTo("ConfigMap", "Service", "Deployment");

    [HelmFact]
    public void What_is_forgotten_or_misspelt_is_told()
    {
        Helm.Try("template", "x", Helm.Chart).Errors.Should().Contain("no etcd endpoints are configured. Set etcd.endpoints");
        Helm.Try("template", "x", Helm.Chart, "--set", "etcd.endpoint=a").Errors.Should().Contain("'endpoint' not allowed");
        Helm.Try("lint", "--strict", Helm.Chart).Should().Match<(int ExitCode, string, string)>(lint => lint.ExitCode == 0);
    }

    [HelmFact]
    public void The_commands_of_the_page_install_something()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/kubernetes.md")).Replace("\\\n", "", StringComparison.Ordinal);
        var commands = Regex.Matches(page, "(?m)^helm install (.+)$").Select(m => m.Groups[1].Value).ToList();

        commands.Should().HaveCount(2).And.AllSatisfy(command =>
        {
            var words = Regex.Matches(command, @"'([^']+)'|(\S+)").Select(m => m.Groups[1].Value + m.Groups[2].Value)
                .Select(word => word.StartsWith("deploy/", StringComparison.Ordinal) ? Path.Combine(Repository.Root, word) : word);
            var (code, output, errors) = Helm.Try(["template", .. words]);
            code.Should().Be(0, errors);
            output.Should().Contain("image: \"registry.example.com/etcd-probe-exporter:0.1.0\"");
        });
    }

    /// <summary>Helm rejects any value that is missing from the schema, including the chart's own defaults.</summary>
    [Fact]
    public void The_schema_knows_every_value()
    {
        var values = Yaml.Objects(File.ReadAllText(Path.Combine(Helm.Chart, "values.yaml"))).Single().AsObject();
        var schema = JsonNode.Parse(File.ReadAllText(Path.Combine(Helm.Chart, "values.schema.json")))!["properties"]!.AsObject();

        schema.Select(p => p.Key).Should().BeEquivalentTo(values.Select(v => v.Key).Append("global")); // Helm adds "global".
    }

    [Fact]
    public void The_chart_has_the_version_of_the_program()
    {
        var version = Regex.Match(File.ReadAllText(Path.Combine(Repository.Root, "Directory.Build.props")), "<VersionPrefix>(.+)</")
            .Groups[1].Value;

        Regex.Matches(File.ReadAllText(Path.Combine(Helm.Chart, "Chart.yaml")), "(?m)^(?:appV|v)ersion: (.+)$")
            .Select(m => m.Groups[1].Value).Should().Equal(version, version);
    }

    private static ClusterConfiguration Configuration(params string[] values) => Loading.Load(yaml:
        $"{Helm.Template("monitoring", values).First(o => $"{o["kind"]}" == "ConfigMap")["data"]!["clusters.yml"]}").Only();

    private static string Identity(JsonNode o) => $"{o["kind"]} {o["metadata"]!["namespace"]}/{o["metadata"]!["name"]}";

    /// <summary>Removes the Helm-specific labels and parses the ConfigMap data, so that formatting differences are ignored.</summary>
    private static JsonNode Compared(JsonNode manifest)
    {
        var copy = manifest.DeepClone();
        foreach (var map in Maps(copy).ToList())
        {
            foreach (var label in LabelsOfHelm)
            {
                map.Remove(label);
            }
        }

        if ($"{copy["kind"]}" == "ScrapeConfig")
        {
            copy["metadata"]!["name"] = "members"; // The chart's name differs because a namespace can contain several releases.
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
            foreach (var (file, text) in copy["data"]!.AsObject().ToList())
            {
                copy["data"]![file] = Yaml.Objects($"{text}").Single();
            }
        }

        if (copy["metadata"]!["labels"] is JsonObject { Count: 0 })
        {
            copy["metadata"]!.AsObject().Remove("labels");
        }

        return copy;
    }

    private static IEnumerable<JsonObject> Maps(JsonNode? node) => node switch
    {
        JsonObject map => map.SelectMany(entry => Maps(entry.Value)).Append(map),
        JsonArray list => list.SelectMany(Maps),
        _ => [],
    };
}
