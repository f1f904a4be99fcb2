using System.Text;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Configuration;

/// <summary>
/// Selects the clusters that this exporter probes when several exporters share one configuration file. A cluster is assigned by the jump
/// consistent hash of the FNV-1a hash of its name, as kube-state-metrics assigns objects by their UID (pkg/sharding/listwatch.go).
/// </summary>
/// <remarks>
/// The assignment must never change. Exporters of different versions run side by side during an upgrade, and must agree on it.
/// </remarks>
internal sealed record ShardConfiguration
{
    /// <summary>The zero-based number of this exporter's shard.</summary>
    public int Ordinal { get; init; }

    public int Total { get; init; } = 1;

    public bool IsSharded => Total > 1;

    public bool Owns(string cluster) => GetOwner(cluster) == Ordinal;

    /// <summary>Returns the ordinal of the shard that probes the cluster with this name.</summary>
    public int GetOwner(string cluster) => JumpHash(Fnv1a.Hash64(Encoding.UTF8.GetBytes(cluster)), Total);

    /// <summary>Names the shard that a cluster name is assigned to. Returns null if that is this shard, or if there is no name.</summary>
    public string? DescribeOtherOwner(string? cluster) => cluster is null || Owns(cluster) ? null
        : $"this exporter is {this}, and that cluster name is assigned to shard {GetOwner(cluster)}";

    public override string ToString() => $"shard {Ordinal} of {Total}";

    /// <summary>
    /// Implements "A Fast, Minimal Memory, Consistent Hash Algorithm" by Lamping and Veach (arXiv:1406.2294). Going from n to n + 1 buckets
    /// moves 1/(n + 1) of the keys, all of them to the new bucket.
    /// </summary>
    private static int JumpHash(ulong key, int buckets)
    {
        var bucket = 0L;
        var next = 0L;
        while (next < buckets)
        {
            bucket = next;
            key = unchecked((key * 2862933555777941757UL) + 1);
            next = (long)((bucket + 1) * ((double)(1L << 31) / ((key >> 33) + 1)));
        }

        return (int)bucket;
    }
}
