namespace EtcdProbeExporter.Tests.Health.Consensus;

/// <summary>The state of one member in a <see cref="RaftSimulation"/>.</summary>
internal sealed class SimulatedMember(ulong id)
{
    public ulong Id { get; } = id;

    /// <summary>Whether the process is running.</summary>
    public bool IsUp { get; set; } = true;

    /// <summary>Whether the raft loop is blocked in fdatasync. The member still responds, but it cannot change roles or commit.</summary>
    public bool IsStalled { get; set; }

    /// <summary>Whether the member is partitioned from its peers. The exporter can still reach it.</summary>
    public bool IsPartitioned { get; set; }

    public bool IsLeader { get; set; }

    /// <summary>The leader that the member reports: its own ID if it is the leader, or 0 if it knows of none.</summary>
    public ulong LeaderId { get; set; }

    public ulong CommitIndex { get; set; }

    public ulong AppliedIndex { get; set; }

    /// <summary>The number of entries applied per step. A member that applies slowly reports an old term for a long time.</summary>
    public int ApplyRate { get; set; } = 50;

    /// <summary>The number of steps since the member last heard from a leader or, as the leader, from a quorum.</summary>
    public int IsolatedSteps { get; set; }

    public bool ParticipatesInQuorum => IsUp && !IsStalled && !IsPartitioned;
}
