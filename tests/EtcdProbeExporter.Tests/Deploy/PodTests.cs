using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Settings;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks the flags, configuration and privileges with which each overlay starts the exporter.</summary>
public sealed class PodTests
{
    [KubectlFact]
    public void The_exporter_accepts_its_flags_and_its_configuration()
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
    public void Metrics_of_etcd_in_k3s_and_RKE2_have_a_port_of_their_own() => new[] { "k3s", "rke2" }.Select(Load).Should().AllSatisfy(
        cluster => MetricsUrlTemplate.Resolve(cluster, cluster.Endpoints.Single()).ToString().Should().Be("http://[fd00::1]:2381/metrics"));

    [KubectlFact]
    public void Certificates_come_from_where_each_distribution_keeps_them() =>
        Overlay.All.Select(HostPaths).Should().SatisfyRespectively(
            sidecar => sidecar.Should().Contain("/etc/kubernetes/pki/etcd"),
            daemonset => daemonset.Should().Contain("/etc/kubernetes/pki/etcd"),
            k3s => k3s.Should().Contain("/var/lib/rancher/k3s/server/tls/etcd"),
            rke2 => rke2.Should().Contain("/var/lib/rancher/rke2/server/tls/etcd"),
            deployment => deployment.Should().BeEmpty());

    [KubectlFact]
    public void The_exporter_has_no_right_that_it_does_not_need() => Overlay.All.Should().AllSatisfy(overlay =>
    {
        var pod = overlay.Pods.Single();
        var context = pod.Exporter()["securityContext"]!;

        context["readOnlyRootFilesystem"]!.GetValue<bool>().Should().BeTrue();
        context["allowPrivilegeEscalation"]!.GetValue<bool>().Should().BeFalse();
        context["capabilities"]!.ToJsonString().Should().Be("""{"drop":["ALL"]}""");
        $"{pod["spec"]!["securityContext"]!["seccompProfile"]!["type"]}".Should().Be("RuntimeDefault", overlay.Name);
        // The only writable mount is a dedicated directory for the disk probe.
        pod.Exporter()["volumeMounts"].Items().Where(m => m["readOnly"]?.GetValue<bool>() != true)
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
    public void The_Deployment_runs_without_root_and_without_the_node()
    {
        var spec = Overlay.Get("deployment").Pods.Single()["spec"]!;

        spec["securityContext"]!["runAsNonRoot"]!.GetValue<bool>().Should().BeTrue();
        new[] { spec["hostNetwork"], spec["securityContext"]!["runAsUser"], spec["securityContext"]!["fsGroup"] }.Should().OnlyContain(
            field => field == null);
        spec["volumes"].Items().Should().OnlyContain(v => v["configMap"] != null || v["secret"] != null);
    }

    /// <summary>CPU throttling of the exporter would be measured as etcd latency.</summary>
    [KubectlFact]
    public void No_exporter_has_a_limit_of_CPU() => Overlay.All.Select(o => o.Pods.Single().Exporter()["resources"]!["limits"]!).Should()
        .OnlyContain(limits => limits["cpu"] == null && limits["memory"] != null);

    private static IEnumerable<string> HostPaths(Overlay overlay) =>
        overlay.Pods.Single()["spec"]!["volumes"].Items().Select(v => v["hostPath"]).OfType<JsonNode>().Select(path => $"{path["path"]}");

    private static ClusterConfiguration Load(string name)
    {
        var overlay = Overlay.Get(name);
        var pod = overlay.Pods.Single();
        var exporter = pod.Exporter();
        var mounts = exporter["volumeMounts"].Items().Select(m => $"{m["mountPath"]}/").ToList();
        var arguments = exporter["args"].Items().Select(a => Regex.Replace($"{a}", @"\$\((\w+)\)", m => Variable(pod, m.Groups[1].Value)))
            .ToList();
        arguments[..2].Should().Equal("--config.file", "/config/clusters.yml");
        mounts.Should().Contain("/config/");
        var yaml = name == Overlay.Sidecar
            ? File.ReadAllText(Path.Combine(Overlay.Folder, name, "clusters.yml"))
            : $"{overlay.Objects.Select(o => o["data"]?["clusters.yml"]).OfType<JsonNode>().Single()}";
        var files = Regex.Matches(yaml, @"_file: ([^\s,}]+)").Select(m => m.Groups[1].Value).ToList();
        files.Should().HaveCount(3).And.OnlyContain(file => mounts.Any(m => file.StartsWith(m, StringComparison.Ordinal)), name);
        Flags flags = [];
        foreach (var flag in arguments[2..])
        {
            flags.Add(flag.Split('=', 2)[0], flag.Split('=', 2)[1]);
        }

        return Loading.Load(flags, yaml, files: files.ToDictionary(file => file, _ => Loading.Pem)).Only();
    }

    /// <summary>Resolves an environment variable as the kubelet does on an IPv6-only node.</summary>
    private static string Variable(JsonNode pod, string name)
    {
        var field = $"{pod.Exporter()["env"].Items().Single(e => $"{e["name"]}" == name)["valueFrom"]!["fieldRef"]!["fieldPath"]}";
        return field == "status.hostIP"
            ? "fd00::1"
            : $"{pod["metadata"]!["annotations"]![Regex.Match(field, @"^metadata\.annotations\['(.+)'\]$").Groups[1].Value]}";
    }
}
