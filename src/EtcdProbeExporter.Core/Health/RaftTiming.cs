using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Health;

/// <summary>
/// The time limits that depend on etcd's election timeout. A shorter timeout than etcd's default does not lower them, because they also
/// allow for the exporter's own sampling.
/// </summary>
internal sealed class RaftTiming(TimeSpan electionTimeout)
{
    public static readonly RaftTiming Default = new(ProbeConfiguration.DefaultElectionTimeout);

    /// <summary>etcd rejects a heartbeat interval above a fifth of the election timeout (server/embed/config.go, Validate).</summary>
    public TimeSpan MaxHeartbeatInterval => electionTimeout / 5;

    /// <summary>
    /// The longest time until a member without a leader starts an election, or a leader without a quorum steps down. Both take one to two
    /// election timeouts (etcd-io/raft raft.go: resetRandomizedElectionTimeout, tickHeartbeat).
    /// </summary>
    public TimeSpan MaxElectionDelay => 2 * electionTimeout.AtLeast(ProbeConfiguration.DefaultElectionTimeout);

    /// <summary>How long a cluster may have no leader before its election is overdue. This allows for one split vote.</summary>
    public TimeSpan MaxElectionDuration => (2 * MaxElectionDelay) + TimeSpan.FromSeconds(6);

    /// <summary>How long two members must claim the same term before a split brain is suspected.</summary>
    public TimeSpan MinSuspicionDuration => MaxElectionDelay + TimeSpan.FromSeconds(3);

    /// <summary>How long conflicting claims must last before their commits count as evidence of a split brain.</summary>
    public TimeSpan MinProofDuration => MaxElectionDelay + TimeSpan.FromSeconds(8);
}
