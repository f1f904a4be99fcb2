using System.Text.Json.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>
/// Catches silent errors in the overlays. Kubernetes accepts objects with dangling references, and Prometheus then scrapes nothing.
/// </summary>
public sealed class OverlayTests
{
    [Fact]
    public void Every_overlay_directory_is_covered_by_the_tests() =>
        Directory.GetFiles(Overlay.RootDirectory, "kustomization.yaml", SearchOption.AllDirectories)
        .Where(file => File.ReadAllText(file).Contains("kind: Kustomization", StringComparison.Ordinal))
        .Select(file => Path.GetFileName(Path.GetDirectoryName(file))).Should().BeEquivalentTo(Overlay.Names);

    [KubectlFact]
    public void Overlays_match_the_Kubernetes_schema() => Overlay.All.Should().AllSatisfy(overlay =>
        overlay.Objects.Concat(overlay.Pods.Where(pod => pod["kind"] is not null)).SelectMany(ManifestSchema.Validate)
            .Should().BeEmpty(overlay.Name));

    [KubectlFact]
    public void Selectors_and_ports_connect_Prometheus_to_the_exporter() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var service = overlay.GetObject("Service");
        var monitor = overlay.GetObject("ServiceMonitor")["spec"]!;
        var pod = overlay.Pods.Should().ContainSingle().Subject;
        var port = service["spec"]!["ports"].Items().Should().ContainSingle().Subject;

        Overlay.Selects(monitor["selector"]!["matchLabels"], service["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        monitor["endpoints"].Items().Select(e => $"{e["port"]}").Should().Equal($"{port["name"]}");
        Overlay.Selects(service["spec"]!["selector"], pod["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        pod.ExporterContainer()["ports"].Items().Select(p => $"{p["name"]}").Should().Equal($"{port["targetPort"]}");
        $"{pod.ExporterContainer()["ports"]![0]!["containerPort"]}".Should().Be("10379", "the exporter listens on this port");
        foreach (var workload in overlay.Objects.Where(o => o["spec"]?["template"] is not null))
        {
            Overlay.Selects(workload["spec"]!["selector"]!["matchLabels"], pod["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        }
    });

    /// <summary>Prometheus runs in a different namespace, where the unqualified Service name does not resolve.</summary>
    [KubectlFact]
    public void Service_discovery_URL_includes_the_Service_namespace() => Overlay.All.Should().AllSatisfy(overlay =>
        GetDiscoveryUrl(overlay).Should().Be(GetExpectedDiscoveryUrl(overlay.GetObject("Service"))));

    [KubectlFact]
    public void Pod_probes_and_mounts_reference_existing_ports_and_volumes() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var pod = overlay.Pods.Single();
        var exporter = pod.ExporterContainer();
        var volumes = pod["spec"]!["volumes"].Items().ToDictionary(v => $"{v["name"]}");

        exporter["volumeMounts"].Items().Select(m => $"{m["name"]}").Should().NotBeEmpty().And.BeSubsetOf(volumes.Keys, overlay.Name);
        new[] { exporter["livenessProbe"], exporter["readinessProbe"] }.OfType<JsonNode>().Select(p => $"{p["httpGet"]!["port"]}")
            .Should().NotBeEmpty().And.OnlyContain(port => port == $"{exporter["ports"]![0]!["name"]}");
        volumes.Values.Select(v => v["configMap"]).OfType<JsonNode>().Select(map => $"{map["name"]}")
            .Should().BeSubsetOf(overlay.Objects.Where(o => $"{o["kind"]}" == "ConfigMap").Select(o => $"{o["metadata"]!["name"]}"));
    });

    /// <summary>A user changes each setting in one place, and the change applies to every object that needs it.</summary>
    [KubectlFact]
    public void Release_image_and_namespace_can_each_be_changed_in_one_place()
    {
        var clone = Directory.CreateTempSubdirectory("etcd-probe-overlays-").FullName;
        var directory = Path.Combine(clone, "deploy/kubernetes");
        string[] sources = [Overlay.RootDirectory, Path.Combine(Repository.Root, "grafana")];
        try
        {
            foreach (var file in sources.SelectMany(source => Directory.GetFiles(source, "*", SearchOption.AllDirectories)))
            {
                var copy = Path.Combine(clone, Path.GetRelativePath(Repository.Root, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.WriteAllText(copy, File.ReadAllText(file));
            }

            Change("operator", "release: kube-prometheus-stack", "release: watch");
            Change("common", "newName: registry.example.com/etcd-probe-exporter", "newName: registry.example.com/probe");
            Change("deployment", "namespace: monitoring", "namespace: observability");

            var overlays = Overlay.Names.Select(name => Overlay.Render(directory, name)).ToList();

            overlays.Should().AllSatisfy(overlay => new[] { "PrometheusRule", "ServiceMonitor", "ScrapeConfig" }.Should()
                .OnlyContain(kind => $"{overlay.GetObject(kind)["metadata"]!["labels"]!["release"]}" == "watch", overlay.Name));
            overlays.Where(overlay => overlay.Name != Overlay.Sidecar).SelectMany(overlay => overlay.Pods).Should().HaveCount(4).And
                .OnlyContain(
                    pod => $"{pod.ExporterContainer()["image"]}".StartsWith("registry.example.com/probe:", StringComparison.Ordinal));
            overlays[^1].Objects.Should().OnlyContain(o => $"{o["metadata"]!["namespace"]}" == "observability");
            overlays[^1].Objects.GetAlerts().Select(rule => $"{rule["labels"]!["namespace"]}").Should().AllBe("observability");
            GetDiscoveryUrl(overlays[^1]).Should().Be("http://etcd-probe-exporter.observability.svc:10379/sd/etcd");
        }
        finally
        {
            Directory.Delete(clone, recursive: true);
        }

        void Change(string component, string from, string to)
        {
            var file = Path.Combine(directory, component, "kustomization.yaml");
            var text = File.ReadAllText(file);
            text.Split(from).Should().HaveCount(2, "{0} must appear exactly once", from);
            File.WriteAllText(file, text.Replace(from, to, StringComparison.Ordinal));
        }
    }

    private static string GetDiscoveryUrl(Overlay overlay) =>
        $"{overlay.GetObject("ScrapeConfig")["spec"]!["httpSDConfigs"].Items().Should().ContainSingle().Subject["url"]}";

    private static string GetExpectedDiscoveryUrl(JsonNode service) =>
        $"http://{service["metadata"]!["name"]}.{service["metadata"]!["namespace"]}.svc:{service["spec"]!["ports"]![0]!["port"]}/sd/etcd";
}
