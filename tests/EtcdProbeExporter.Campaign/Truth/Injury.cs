namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Whether a member can participate in quorum.</summary>
internal enum Part
{
    Takes,
    TakesNone,

    /// <summary>Participation is unknown or ambiguous, so either result is accepted.</summary>
    Either,
}

/// <summary>
/// The effect of an injected fault on one endpoint, with the states that are correct while it lasts. The effect sets in between
/// <c>StartedAt</c> and <c>ConfirmedAt</c>, and wears off between <c>RepairStartedAt</c> and <c>EndedAt</c>.
/// </summary>
/// <param name="Fault">The name of the fault.</param>
/// <param name="Endpoint">The host:port of the affected endpoint.</param>
/// <param name="States">The states that are correct while the effect lasts.</param>
internal sealed record Injury(string Fault, string Endpoint, IReadOnlyList<string> States)
{
    public TimeSpan From { get; set; }

    public TimeSpan Confirmed { get; set; } = TimeSpan.MaxValue;

    public TimeSpan Ending { get; set; } = TimeSpan.MaxValue;

    public TimeSpan To { get; set; } = TimeSpan.MaxValue;

    /// <summary>Whether client errors during the effect are attributed to the fault, so that they justify no other state.</summary>
    public bool Strict { get; init; }

    /// <summary>
    /// Whether the exporter must report one of the states. If false, the states are allowed in addition to those that the independent
    /// client's results justify.
    /// </summary>
    public bool Demanded { get; init; } = true;

    /// <summary>Additional states that are allowed while the effect sets in or wears off.</summary>
    public IReadOnlyList<string> Passing { get; init; } = [];

    public Part Part { get; init; } = Part.Takes;

    /// <summary>Whether the member still responds to requests.</summary>
    public bool Answers { get; init; } = true;

    /// <summary>Whether some peer messages are dropped. One hung write then does not predict the next, on any member.</summary>
    public bool LosesMessages { get; init; }

    /// <summary>Whether some client packets are dropped. One hung request then does not predict the next, on this endpoint.</summary>
    public bool LosesRequests { get; init; }

    /// <summary>Whether the endpoint points to another cluster.</summary>
    public bool LeadsElsewhere { get; init; }

    /// <summary>Whether the endpoint's member has been removed from the cluster.</summary>
    public bool IsNoMember { get; init; }

    /// <summary>Time added to the detection deadline for reporting recovery, for example to allow for TCP retransmission.</summary>
    public TimeSpan Lag { get; init; }

    public bool Touches(TimeSpan from, TimeSpan to) => From <= to && To + Lag >= from;

    /// <summary>Returns whether the effect was fully active for the whole window.</summary>
    public bool Covers(TimeSpan from, TimeSpan to) => Confirmed <= from && to <= Ending;
}
