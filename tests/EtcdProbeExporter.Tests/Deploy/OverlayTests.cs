using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Catches silent errors in the overlays. Kubernetes accepts objects with dangling references, and Prometheus then scrapes nothing.
/// </summary>
public sealed class OverlayTests
{
    [Fact]
    public void Every_overlay_is_tested() => Directory.GetFiles(Overlay.Folder, "kustomization.yaml", SearchOption.AllDirectories)
        .Where(file => File.ReadAllText(file).Contains("kind: Kustomization", StringComparison.Ordinal))
        .Select(file => Path.GetFileName(Path.GetDirectoryName(file))).Should().BeEquivalentTo(Overlay.Names);

    [KubectlFact]
    public void The_cluster_knows_every_kind_and_field() => Overlay.All.Should().AllSatisfy(overlay =>
        overlay.Objects.Concat(overlay.Pods.Where(pod => pod["kind"] is not null)).SelectMany(ManifestSchema.Errors)
            .Should().BeEmpty(overlay.Name));

    [KubectlFact]
    public void Selectors_and_ports_lead_from_Prometheus_to_the_exporter() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var service = overlay.One("Service");
        var monitor = overlay.One("ServiceMonitor")["spec"]!;
        var pod = overlay.Pods.Should().ContainSingle().Subject;
        var port = service["spec"]!["ports"].Items().Should().ContainSingle().Subject;

        Overlay.Selects(monitor["selector"]!["matchLabels"], service["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        monitor["endpoints"].Items().Select(e => $"{e["port"]}").Should().Equal($"{port["name"]}");
        Overlay.Selects(service["spec"]!["selector"], pod["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        pod.Exporter()["ports"].Items().Select(p => $"{p["name"]}").Should().Equal($"{port["targetPort"]}");
        $"{pod.Exporter()["ports"]![0]!["containerPort"]}".Should().Be("10379", "the exporter listens on this port");
        foreach (var workload in overlay.Objects.Where(o => o["spec"]?["template"] is not null))
        {
            Overlay.Selects(workload["spec"]!["selector"]!["matchLabels"], pod["metadata"]!["labels"]).Should().BeTrue(overlay.Name);
        }
    });

    /// <summary>Prometheus runs in a different namespace, where the unqualified Service name does not resolve.</summary>
    [KubectlFact]
    public void The_members_are_asked_for_by_an_address_that_resolves_everywhere() => Overlay.All.Should().AllSatisfy(overlay =>
        DiscoveryUrl(overlay).Should().Be(AddressOf(overlay.One("Service"))));

    [KubectlFact]
    public void Probes_and_mounts_of_a_pod_exist() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var pod = overlay.Pods.Single();
        var exporter = pod.Exporter();
        var volumes = pod["spec"]!["volumes"].Items().ToDictionary(v => $"{v["name"]}");

        exporter["volumeMounts"].Items().Select(m => $"{m["name"]}").Should().NotBeEmpty().And.BeSubsetOf(volumes.Keys, overlay.Name);
        new[] { exporter["livenessProbe"], exporter["readinessProbe"] }.OfType<JsonNode>().Select(p => $"{p["httpGet"]!["port"]}")
            .Should().NotBeEmpty().And.OnlyContain(port => port == $"{exporter["ports"]![0]!["name"]}");
        volumes.Values.Select(v => v["configMap"]).OfType<JsonNode>().Select(map => $"{map["name"]}")
            .Should().BeSubsetOf(overlay.Objects.Where(o => $"{o["kind"]}" == "ConfigMap").Select(o => $"{o["metadata"]!["name"]}"));
    });

    /// <summary>A user changes each setting in one place, and the change applies to every object that needs it.</summary>
    [KubectlFact]
    public void Release_image_and_namespace_are_each_set_in_one_place()
    {
        var folder = Directory.CreateTempSubdirectory("etcd-probe-overlays-").FullName;
        try
        {
            foreach (var file in Directory.GetFiles(Overlay.Folder, "*", SearchOption.AllDirectories))
            {
                var copy = Path.Combine(folder, Path.GetRelativePath(Overlay.Folder, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.WriteAllText(copy, File.ReadAllText(file));
            }

            Change("operator", "release: kube-prometheus-stack", "release: watch");
            Change("common", "newName: etcd-probe-exporter", "newName: registry.example.com/probe");
            Change("deployment", "namespace: monitoring", "namespace: observability");

            var overlays = Overlay.Names.Select(name => Overlay.Render(folder, name)).ToList();

            overlays.Should().AllSatisfy(overlay => new[] { "PrometheusRule", "ServiceMonitor", "ScrapeConfig" }.Should()
                .OnlyContain(kind => $"{overlay.One(kind)["metadata"]!["labels"]!["release"]}" == "watch", overlay.Name));
            overlays.Where(overlay => overlay.Name != Overlay.Sidecar).SelectMany(overlay => overlay.Pods).Should().HaveCount(4).And
                .OnlyContain(pod => $"{pod.Exporter()["image"]}".StartsWith("registry.example.com/probe:", StringComparison.Ordinal));
            overlays[^1].Objects.Should().OnlyContain(o => $"{o["metadata"]!["namespace"]}" == "observability");
            DiscoveryUrl(overlays[^1]).Should().Be("http://etcd-probe-exporter.observability.svc:10379/sd/etcd");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        void Change(string component, string from, string to)
        {
            var file = Path.Combine(folder, component, "kustomization.yaml");
            var text = File.ReadAllText(file);
            text.Split(from).Should().HaveCount(2, "{0} must appear exactly once", from);
            File.WriteAllText(file, text.Replace(from, to, StringComparison.Ordinal));
        }
    }

    private static string DiscoveryUrl(Overlay overlay) =>
        $"{overlay.One("ScrapeConfig")["spec"]!["httpSDConfigs"].Items().Should().ContainSingle().Subject["url"]}";

    private static string AddressOf(JsonNode service) =>
        $"http://{service["metadata"]!["name"]}.{service["metadata"]!["namespace"]}.svc:{service["spec"]!["ports"]![0]!["port"]}/sd/etcd";
}
