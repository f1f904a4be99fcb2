using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks that the sidecar does not change how the kubelet and users interact with the etcd container.</summary>
public sealed class SidecarTests
{
    /// <summary>
    /// Without the annotation, <c>kubectl logs</c> and <c>exec</c> use the first container. The kubelet starts containers in order and
    /// pulls each image before it moves on to the next container.
    /// </summary>
    [KubectlFact]
    public void Etcd_stays_the_container_that_is_meant_and_that_starts_first()
    {
        var pod = Overlay.Get(Overlay.Sidecar).Pods.Single();

        pod["spec"]!["containers"].Items().Select(c => $"{c["name"]}").Should().Equal("etcd", "etcd-probe-exporter");
        $"{pod["metadata"]!["annotations"]!["kubectl.kubernetes.io/default-container"]}".Should().Be("etcd");
    }

    /// <summary>A required host directory that is missing would prevent the whole pod from starting.</summary>
    [KubectlFact]
    public void Etcd_starts_also_where_the_exporter_has_no_configuration() =>
        Overlay.Get(Overlay.Sidecar).Pods.Single()["spec"]!["volumes"].Items()
            .Should().OnlyContain(v => $"{v["hostPath"]!["type"]}" == "DirectoryOrCreate");

    /// <summary>kubeadm ignores files with other names (cmd/kubeadm/app/util/patches).</summary>
    [Fact]
    public void Kubeadm_takes_the_patch_by_its_name() =>
        Directory.GetFiles(Path.Combine(Overlay.Folder, Overlay.Sidecar, "patches")).Select(Path.GetFileName)
            .Should().ContainSingle().Which.Should().Match(name => Regex.IsMatch(name, @"^etcd[^.+]*\+strategic\.yaml$"));

    [KubectlFact]
    public void It_has_the_image_of_the_other_ways() => Overlay.All.Select(o => $"{o.Pods.Single().Exporter()["image"]}").Distinct()
        .Should().ContainSingle();
}
