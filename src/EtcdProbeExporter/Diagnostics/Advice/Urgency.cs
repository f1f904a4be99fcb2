namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>The kinds of problems, most urgent first. The <see cref="Ranking"/> also moves critical faults ahead.</summary>
internal enum Urgency
{
    /// <summary>Other steps could destroy the only copy of the data.</summary>
    DataAtRisk,

    /// <summary>A member has become a separate cluster. Its finding names it, unlike that for the whole split brain.</summary>
    SplitMember,

    /// <summary>The problem keeps failed members from coming back, so their own steps would not work.</summary>
    BlocksRecovery,

    /// <summary>A fault in etcd that has a known fix.</summary>
    Repair,

    /// <summary>A fault in the exporter's configuration or environment that has a known fix.</summary>
    RepairExporter,

    /// <summary>A fault whose step is to investigate or to wait.</summary>
    Investigate,

    /// <summary>The cluster has no leader, and no other finding explains why.</summary>
    NoLeader,

    /// <summary>Writes or reads fail on the whole cluster, and no other finding explains why.</summary>
    UnexplainedOutage,

    /// <summary>The revision went back. That is reported for an hour, so it must not hide the step for a member that fails.</summary>
    Rollback,

    /// <summary>A member that is not in the member list. After a rollback, it may have the only copy of the data.</summary>
    UnlistedMember,

    /// <summary>Slowness that affects clients.</summary>
    Degradation,

    /// <summary>A member whose data is likely from another history. It cannot be replaced until the other members work.</summary>
    OtherHistory,

    /// <summary>A fault that always results from another one.</summary>
    Consequence,

    /// <summary>A fault on the exporter's side while a member reports no leader, which fixing the exporter would not change.</summary>
    ExporterWhileLeaderless,

    /// <summary>A JSON gateway fails. Every other fault affects the gateway's clients too.</summary>
    JsonGateway,

    /// <summary>A problem that has not caused a fault yet.</summary>
    Prevention,

    /// <summary>The exporter's certificate expires together with one of etcd's, which must be renewed first.</summary>
    ExporterCertificateAfterEtcd,
}
