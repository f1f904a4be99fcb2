using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Finds a member's backend quota.</summary>
internal static class DatabaseQuota
{
    /// <summary>
    /// Returns the quota in bytes, or null if it is unknown. Status includes it since etcd 3.6. On earlier releases, it comes from the
    /// member's metrics.
    /// </summary>
    public static long? Find(EndpointSnapshot probes) => probes.Status?.DbSizeQuota ?? probes.Metrics?.QuotaBytes
        ?? (probes.Storage?.Samples is [.., var latest] ? latest.QuotaBytes : null);
}
