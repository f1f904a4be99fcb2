using System.Text.RegularExpressions;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks that the sidecar does not change how the kubelet and users interact with the etcd container.</summary>
[Trait("Run", "quick")]
public sealed class SidecarTests
{
    /// <summary>
    /// Without the annotation, <c>kubectl logs</c> and <c>exec</c> use the first container. The kubelet starts containers in order and
    /// pulls each image before it moves on to the next container.
    /// </summary>
    [KubectlFact]
    public void Etcd_remains_the_first_and_default_container()
    {
        var pod = Overlay.Get(Overlay.Sidecar).Pods.Single();

        pod["spec"]!["containers"].Items().Select(c => $"{c["name"]}").Should().Equal("etcd", "etcd-probe-exporter");
        $"{pod["metadata"]!["annotations"]!["kubectl.kubernetes.io/default-container"]}".Should().Be("etcd");
    }

    /// <summary>A required host directory that is missing would prevent the whole pod from starting.</summary>
    [KubectlFact]
    public void Missing_host_directories_do_not_prevent_the_etcd_pod_from_starting() =>
        Overlay.Get(Overlay.Sidecar).Pods.Single()["spec"]!["volumes"].Items()
            .Should().OnlyContain(v => $"{v["hostPath"]!["type"]}" == "DirectoryOrCreate");

    /// <summary>A pod is not ready while its etcd container is unhealthy, which is when the exporter is needed most.</summary>
    [KubectlFact]
    public void Service_includes_pods_that_are_not_ready() =>
        $"{Overlay.Get(Overlay.Sidecar).GetObject("Service")["spec"]!["publishNotReadyAddresses"]}".Should().Be("true");

    /// <summary>kubeadm ignores files with other names (cmd/kubeadm/app/util/patches).</summary>
    [Fact]
    public void Patch_file_name_follows_the_kubeadm_convention() =>
        Directory.GetFiles(Path.Combine(Overlay.RootDirectory, Overlay.Sidecar, "patches")).Select(Path.GetFileName)
            .Should().ContainSingle().Which.Should().Match(name => Regex.IsMatch(name, @"^etcd[^.+]*\+strategic\.yaml$"));

    [KubectlFact]
    public void Sidecar_uses_the_same_image_as_the_other_overlays() =>
        Overlay.All.Select(o => $"{o.Pods.Single().ExporterContainer()["image"]}").Distinct()
        .Should().ContainSingle();
}
