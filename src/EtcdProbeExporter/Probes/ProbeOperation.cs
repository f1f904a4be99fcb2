namespace EtcdProbeExporter.Probes;

/// <summary>What a probe does, and the label <c>operation</c>.</summary>
internal enum ProbeOperation : byte
{
    /// <summary>
    /// A write through consensus: overwrites the probe key, or in commit mode proposes a write that is never carried out.
    /// </summary>
    Put,

    /// <summary>A linearizable read: the member must confirm with a quorum (ReadIndex) before it answers.</summary>
    Get,

    /// <summary>A serializable read: the member's own data, answered without the others.</summary>
    GetLocal,

    /// <summary>Maintenance.Status: what the member knows of itself and of the leader, from its memory.</summary>
    Status,

    /// <summary>
    /// A watch on the cluster's probe key: each acknowledged cluster put is to be delivered here. Not started in slots, but by those puts.
    /// </summary>
    Watch,

    /// <summary>A keep-alive of a lease that is held through this endpoint.</summary>
    Lease,
}
