namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Whether a member can participate in quorum.</summary>
internal enum QuorumStatus
{
    Participating,
    Excluded,

    /// <summary>Participation is unknown or ambiguous, so either result is accepted.</summary>
    Unknown,
}

/// <summary>
/// The effect of an injected fault on one endpoint, with the states that are correct while it lasts. The effect sets in between
/// <c>StartedAt</c> and <c>ConfirmedAt</c>, and wears off between <c>RepairStartedAt</c> and <c>EndedAt</c>.
/// </summary>
/// <param name="FaultName">The name of the fault.</param>
/// <param name="Endpoint">The host:port of the affected endpoint.</param>
/// <param name="States">The states that are correct while the effect lasts.</param>
internal sealed record FaultEffect(string FaultName, string Endpoint, IReadOnlyList<string> States)
{
    public TimeSpan StartedAt { get; set; }

    public TimeSpan ConfirmedAt { get; set; } = TimeSpan.MaxValue;

    public TimeSpan RepairStartedAt { get; set; } = TimeSpan.MaxValue;

    public TimeSpan EndedAt { get; set; } = TimeSpan.MaxValue;

    /// <summary>Whether client errors during the effect are attributed to the fault, so that they justify no other state.</summary>
    public bool IsStrict { get; init; }

    /// <summary>
    /// Whether the exporter must report one of the states. If false, the states are allowed in addition to those that the independent
    /// client's results justify.
    /// </summary>
    public bool IsRequired { get; init; } = true;

    /// <summary>Additional states that are allowed while the effect sets in or wears off.</summary>
    public IReadOnlyList<string> TransitionStates { get; init; } = [];

    public QuorumStatus Quorum { get; init; } = QuorumStatus.Participating;

    /// <summary>Whether the member still responds to requests.</summary>
    public bool IsResponsive { get; init; } = true;

    /// <summary>Whether some peer messages are dropped. One hung write then does not predict the next, on any member.</summary>
    public bool DropsPeerMessages { get; init; }

    /// <summary>Whether some client packets are dropped. One hung request then does not predict the next, on this endpoint.</summary>
    public bool DropsClientRequests { get; init; }

    /// <summary>Whether the independent client bypasses the fault, so that its requests succeed while the exporter's fail.</summary>
    public bool IsBypassedByClient { get; init; }

    /// <summary>Whether the endpoint points to another cluster.</summary>
    public bool PointsToOtherCluster { get; init; }

    /// <summary>Whether the endpoint's member has been removed from the cluster.</summary>
    public bool IsMemberRemoved { get; init; }

    /// <summary>Time added to the detection deadline for reporting recovery, for example to allow for TCP retransmission.</summary>
    public TimeSpan RecoveryDelay { get; init; }

    public bool Overlaps(TimeSpan from, TimeSpan to) => StartedAt <= to && EndedAt + RecoveryDelay >= from;

    /// <summary>Returns whether the effect was fully active for the whole window.</summary>
    public bool Covers(TimeSpan from, TimeSpan to) => ConfirmedAt <= from && to <= RepairStartedAt;
}
