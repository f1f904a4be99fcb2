namespace EtcdProbeExporter.Health;

/// <summary>The overall state of an endpoint. <see cref="EndpointStateClassifier"/> defines which evidence produces which state.</summary>
internal enum EndpointState
{
    Healthy,
    Slow,
    WriteStalled,
    ApplyStalled,
    ReadStalled,
    WatchStalled,
    Defragmenting,
    Unresponsive,
    Unreachable,
    TlsError,
    Unauthorized,
    NoLeader,
    NoSpace,
    Corrupt,
    Learner,
    Foreign,
    Unknown,
}

/// <summary>Whether a member in a given endpoint state counts toward quorum.</summary>
internal enum QuorumParticipation
{
    /// <summary>
    /// The member participates in raft regardless of what clients see. This includes a member that writes its WAL and stalls at a later
    /// stage.
    /// </summary>
    Always,

    /// <summary>
    /// The member counts only while there is no leader, because any voting member that responds may be part of the next quorum.
    /// </summary>
    WhileLeaderless,

    /// <summary>The member counts if it responds.</summary>
    IfResponding,
    /// <summary>The member does not count.</summary>
    Never,
}
