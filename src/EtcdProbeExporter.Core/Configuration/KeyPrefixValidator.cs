namespace EtcdProbeExporter.Configuration;

/// <summary>Keeps probe writes away from application data. The key prefix is the only setting that could damage a cluster.</summary>
internal static class KeyPrefixValidator
{
    /// <summary>
    /// The default --etcd-prefix of kube-apiserver, followed by the prefixes of OpenShift's API servers (cluster-kube-apiserver-operator,
    /// bindata/assets/config/defaultconfig.yaml; library-go, test/library/encryption).
    /// </summary>
    public static IReadOnlyList<string> ProtectedPrefixes { get; } = ["/registry", "/kubernetes.io/", "/openshift.io/"];

    /// <summary>Returns an error message, or null if it is safe to write under the prefix.</summary>
    public static string? Validate(string prefix) => prefix switch
    {
        _ when string.IsNullOrWhiteSpace(prefix) => "the prefix is empty, so probe keys would mix with application keys",
        "/" => "the prefix covers every key that starts with \"/\"; use a dedicated prefix such as /etcd-probe/",
        _ when prefix.Contains('\0') => "the prefix contains a NUL character",
        _ when ProtectedPrefixes.FirstOrDefault(other => prefix.StartsWith(other, StringComparison.Ordinal)) is { } outer =>
            $"the prefix must not be inside {outer}, where Kubernetes stores its objects",
        _ when ProtectedPrefixes.FirstOrDefault(other => other.StartsWith(prefix, StringComparison.Ordinal)) is { } inner =>
            $"the prefix must not cover {inner}, where Kubernetes stores its objects",
        _ => null,
    };
}
