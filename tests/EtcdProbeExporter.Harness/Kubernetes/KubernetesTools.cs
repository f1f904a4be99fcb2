namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>Locates the Kubernetes binaries that eng/tools/install-test-tools.sh installs for a full test run.</summary>
internal static class KubernetesTools
{
    public static string ApiServer => GetPath("kube-apiserver");

    public static string ControllerManager => GetPath("kube-controller-manager");

    public static string Kubeadm => GetPath("kubeadm");

    public static string Kubectl => GetPath("kubectl");

    public static string Helm => GetPath("helm");

    public static bool AreInstalled => Array.TrueForAll([ApiServer, ControllerManager, Kubeadm, Kubectl, Helm], File.Exists);

    private static string GetPath(string binary) => Path.Combine(Repository.Root, "artifacts/kubernetes/bin", binary);
}
