namespace EtcdProbeExporter.Configuration;

/// <summary>Keeps probe writes away from application data. The key prefix is the only setting that could damage a cluster.</summary>
internal static class KeyPrefixValidator
{
    private const string KubernetesPrefix = "/registry";

    /// <summary>Returns an error message, or null if it is safe to write under the prefix.</summary>
    public static string? Validate(string prefix) => prefix switch
    {
        _ when string.IsNullOrWhiteSpace(prefix) => "the prefix is empty, so probe keys would mix with application keys",
        "/" => "the prefix covers every key that starts with \"/\"; use a dedicated prefix such as /etcd-probe/",
        _ when prefix.Contains('\0') => "the prefix contains a NUL character",
        _ when prefix.StartsWith(KubernetesPrefix, StringComparison.Ordinal) =>
            "the prefix must not be inside /registry, where Kubernetes stores its objects",
        _ when KubernetesPrefix.StartsWith(prefix, StringComparison.Ordinal) =>
            "the prefix must not cover /registry, where Kubernetes stores its objects",
        _ => null,
    };
}
