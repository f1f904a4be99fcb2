using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the flags, configuration and privileges with which each overlay starts the exporter.</summary>
[Trait("Run", "quick")]
public sealed class PodTests
{
    [KubectlFact]
    public void Exporter_accepts_the_flags_and_configuration_of_every_overlay()
    {
        Load("deployment").Endpoints.Should().HaveCount(3).And.OnlyContain(e => e.IsTls);
        foreach (var name in Overlay.Names.Where(name => name != "deployment"))
        {
            var cluster = Load(name);

            // All exporters must use the same address for this member. With a loopback address, the members on all nodes would share a
            // name.
            (cluster.Discover, cluster.Endpoints.Single().ToString()).Should().Be((true, "https://[fd00::1]:2379"), name);
        }
    }

    /// <summary>The etcd in these distributions serves only gRPC on its client address.</summary>
    [KubectlFact]
    public void K3s_and_RKE2_overlays_fetch_etcd_metrics_from_a_separate_port() => new[] { "k3s", "rke2" }.Select(Load).Should().AllSatisfy(
        cluster => MetricsUrlTemplate.Resolve(cluster, cluster.Endpoints.Single()).ToString().Should().Be("http://[fd00::1]:2381/metrics"));

    /// <summary>
    /// The directory also contains the CA's private key. Runbook commands run on the node, so the paths must be the same.
    /// </summary>
    [KubectlFact]
    public void Overlays_mount_only_the_CA_certificate_and_the_client_key_pair_at_the_paths_of_the_node()
    {
        string[] kubeadm = ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"];
        string[] rancher = ["server-ca.crt", "client.crt", "client.key"];

        Overlay.All.Select(overlay => overlay.Pods.Single().GetHostMounts().Where(mount => mount.Container is not ("/config" or "/disk")))
            .Should().SatisfyRespectively(
                sidecar => sidecar.Should().Equal(Mounts("/etc/kubernetes/pki/etcd", kubeadm)),
                daemonset => daemonset.Should().Equal(Mounts("/etc/kubernetes/pki/etcd", kubeadm)),
                k3s => k3s.Should().Equal(Mounts("/var/lib/rancher/k3s/server/tls/etcd", rancher)),
                rke2 => rke2.Should().Equal(Mounts("/var/lib/rancher/rke2/server/tls/etcd", rancher)),
                deployment => deployment.Should().BeEmpty());

        static IEnumerable<(string, string)> Mounts(string directory, string[] files) =>
            files.Select(file => ($"{directory}/{file}", $"{directory}/{file}"));
    }

    [KubectlFact]
    public void Exporter_runs_with_least_privilege_in_every_overlay() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var pod = overlay.Pods.Single();
        var context = pod.ExporterContainer()["securityContext"]!;

        context["readOnlyRootFilesystem"]!.GetValue<bool>().Should().BeTrue();
        context["allowPrivilegeEscalation"]!.GetValue<bool>().Should().BeFalse();
        context["capabilities"]!.ToJsonString().Should().Be("""{"drop":["ALL"]}""");
        $"{pod["spec"]!["securityContext"]!["seccompProfile"]!["type"]}".Should().Be("RuntimeDefault", overlay.Name);
        // The only writable mount is a dedicated directory for the disk probe.
        pod.ExporterContainer()["volumeMounts"].Items().Where(m => m["readOnly"]?.GetValue<bool>() != true)
            .Select(m => $"{m["name"]}/{m["subPath"]} at {m["mountPath"]}").Should()
            .Equal(overlay.Name == Overlay.Sidecar ? ["etcd-data/etcd-probe-exporter at /disk"] : Array.Empty<string>());
        if (overlay.Name != Overlay.Sidecar) // Static pods have no service account token.
        {
            pod["spec"]!["automountServiceAccountToken"]!.GetValue<bool>().Should().BeFalse();
        }
    });

    /// <summary>
    /// Namespaces with the "restricted" Pod Security level reject other pods, and OpenShift rejects pods that set their own user.
    /// </summary>
    [KubectlFact]
    public void Deployment_runs_as_non_root_without_host_access()
    {
        var spec = Overlay.Get("deployment").Pods.Single()["spec"]!;

        spec["securityContext"]!["runAsNonRoot"]!.GetValue<bool>().Should().BeTrue();
        new[] { spec["hostNetwork"], spec["securityContext"]!["runAsUser"], spec["securityContext"]!["fsGroup"] }.Should().OnlyContain(
            field => field == null);
        spec["volumes"].Items().Should().OnlyContain(v => v["configMap"] != null || v["secret"] != null);
    }

    /// <summary>CPU throttling of the exporter would be measured as etcd latency.</summary>
    [KubectlFact]
    public void Exporter_has_a_memory_limit_but_no_CPU_limit() =>
        Overlay.All.Select(o => o.Pods.Single().ExporterContainer()["resources"]!["limits"]!).Should()
        .OnlyContain(limits => limits["cpu"] == null && limits["memory"] != null);

    private static ClusterConfiguration Load(string name)
    {
        var overlay = Overlay.Get(name);
        var pod = overlay.Pods.Single();
        var exporter = pod.ExporterContainer();
        var mounts = exporter["volumeMounts"].Items().Select(m => $"{m["mountPath"]}/").ToList();
        var arguments = exporter["args"].Items()
            .Select(a => Regex.Replace($"{a}", @"\$\((\w+)\)", m => ResolveVariable(pod, m.Groups[1].Value)))
            .ToList();
        arguments[..2].Should().Equal("--config.file", "/config/clusters.yml");
        mounts.Should().Contain("/config/");
        var yaml = name == Overlay.Sidecar
            ? File.ReadAllText(Path.Combine(Overlay.RootDirectory, name, "clusters.yml"))
            : $"{overlay.Objects.Select(o => o["data"]?["clusters.yml"]).OfType<JsonNode>().Single()}";
        var files = Regex.Matches(yaml, @"_file: ([^\s,}]+)").Select(m => m.Groups[1].Value).ToList();
        files.Should().HaveCount(3).And.OnlyContain(file => mounts.Any(m => $"{file}/".StartsWith(m, StringComparison.Ordinal)), name);
        Flags flags = [];
        foreach (var flag in arguments[2..])
        {
            flags.Add(flag.Split('=', 2)[0], flag.Split('=', 2)[1]);
        }

        return TestConfigurationLoader.Load(flags, yaml, files: files.ToDictionary(file => file, _ => TestConfigurationLoader.Pem))
            .SingleCluster();
    }

    /// <summary>Resolves an environment variable as the kubelet does on an IPv6-only node.</summary>
    private static string ResolveVariable(JsonNode pod, string name)
    {
        var field = $"{pod.ExporterContainer()["env"].Items().Single(e => $"{e["name"]}" == name)["valueFrom"]!["fieldRef"]!["fieldPath"]}";
        return field == "status.hostIP"
            ? "fd00::1"
            : $"{pod["metadata"]!["annotations"]![Regex.Match(field, @"^metadata\.annotations\['(.+)'\]$").Groups[1].Value]}";
    }
}
