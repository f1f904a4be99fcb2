namespace EtcdProbeExporter.Probing;

/// <summary>The kind of request that a probe sends. The names are values of the <c>operation</c> label.</summary>
internal enum ProbeOperation : byte
{
    /// <summary>
    /// A write through consensus. It overwrites the probe key or, in write mode <c>commit</c>, proposes a transaction that changes nothing.
    /// </summary>
    Put,

    /// <summary>A linearizable read. The member must confirm with a quorum (ReadIndex) before it responds.</summary>
    Get,

    /// <summary>A serializable read. The member serves its local data without contacting other members.</summary>
    GetLocal,

    /// <summary>Maintenance.Status, which returns the member's in-memory view of itself and of the leader.</summary>
    Status,

    /// <summary>
    /// A watch on the cluster's probe key, which must deliver each acknowledged cluster put. Those puts trigger it, so it has no schedule.
    /// </summary>
    Watch,

    /// <summary>A keep-alive for a lease that is held through this endpoint.</summary>
    Lease,
}
