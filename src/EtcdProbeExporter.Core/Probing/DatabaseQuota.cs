using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Probing;

/// <summary>Finds a member's backend quota, and what uses it.</summary>
internal static class DatabaseQuota
{
    private const int MinRevisionsPerKey = 10;

    /// <summary>
    /// Returns the quota in bytes, or null if it is unknown. Status includes it since etcd 3.6. On earlier releases, it comes from the
    /// member's metrics.
    /// </summary>
    public static long? Find(MemberStatus? status, MemberMetricsSummary? metrics) => status?.DbSizeQuota ?? metrics?.QuotaBytes;

    /// <inheritdoc cref="Find(MemberStatus, MemberMetricsSummary)"/>
    public static long? Find(EndpointSnapshot probes) =>
        Find(probes.Status, probes.Metrics) ?? (probes.Storage?.Samples is [.., var latest] ? latest.QuotaBytes : null);

    /// <summary>
    /// Describes the history if old revisions far outnumber the keys and fill the file; otherwise returns null. Each revision that has not
    /// been compacted holds at least one version of a key (etcd docs, "Maintenance").
    /// </summary>
    public static string? DescribeUncompactedHistory(EndpointSnapshot probes) =>
        probes is { Status: { } status, Metrics: { Keys: { } keys, CompactRevision: { } compacted } }
        && status.Revision - compacted > MinRevisionsPerKey * keys && 2 * status.DbSizeInUse > status.DbSize
            ? $" by {keys} keys at revision {status.Revision}; "
                + (compacted > 0 ? $"the last compaction was at revision {compacted}" : "the history has never been compacted")
            : null;
}
