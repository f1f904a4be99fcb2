using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Harness;

/// <summary>Locates the Kubernetes binaries that eng/install-test-tools.sh installs from conda-forge for a full test run.</summary>
internal static class KubernetesTools
{
    public static string ApiServer => GetPath("kube-apiserver");

    public static string ControllerManager => GetPath("kube-controller-manager");

    public static string Kubeadm => GetPath("kubeadm");

    public static string Kubectl => GetPath("kubectl");

    public static string Helm => GetPath("helm");

    /// <summary>
    /// The reason to skip tests that need these binaries, or null if they are installed. Unlike other missing tools, they also cause a
    /// skip in CI, because they cannot be installed without micromamba.
    /// </summary>
    public static string? SkipReason => Array.TrueForAll([ApiServer, ControllerManager, Kubeadm, Kubectl, Helm], File.Exists)
        ? null
        : "needs Kubernetes: install micromamba and run TEST_ALL=true ./eng/install-test-tools.sh";

    private static string GetPath(string binary) => Path.Combine(Repository.Root, "artifacts/kubernetes/bin", binary);
}
