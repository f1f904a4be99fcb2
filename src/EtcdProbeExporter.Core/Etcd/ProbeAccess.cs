using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Etcd;

/// <summary>The access that the probes need from etcd, and the user that needs it.</summary>
/// <param name="User">The configured user or else the CN of the client certificate. Null if there is neither.</param>
/// <param name="IsCertificateUser">Whether <paramref name="User"/> is the CN of the client certificate.</param>
internal sealed record ProbeAccess(string KeyPrefix, bool NeedsWrite, string? User, bool IsCertificateUser)
{
    public static readonly ProbeAccess Default = Create(ClusterConfiguration.Default, commonName: null);

    public static ProbeAccess Create(ClusterConfiguration cluster, string? commonName) => new(
        cluster.Probe.KeyPrefix,
        cluster.Probe.Write != WriteMode.None,
        cluster.Auth?.Username ?? commonName,
        cluster.Auth is null && commonName is not null);
}
