namespace EtcdProbeExporter.FaultInjection.Degradation;

/// <summary>The stored result of one degradation trial.</summary>
internal sealed record DegradationResult
{
    public required int Seed { get; init; }

    public required int TrialNumber { get; init; }

    public required string Kind { get; init; }

    public required string Release { get; init; }

    /// <summary>The exporter's Git revision.</summary>
    public required string Revision { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>Whether the trial is a replay or has a different duration. Such trials are not published.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The victims and the severity of the fault.</summary>
    public string Fault { get; init; } = "";

    /// <summary>What the independent client observed during the fault.</summary>
    public string Effect { get; init; } = "";

    /// <summary>The score, or null if the trial is inconclusive.</summary>
    public DegradationScore? Score { get; init; }

    /// <summary>The failure of etcd or a tool that ended the trial, or null if there was none.</summary>
    public string? InconclusiveReason { get; init; }
}
