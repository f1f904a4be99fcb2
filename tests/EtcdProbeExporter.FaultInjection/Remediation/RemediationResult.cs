namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>The result of one remediation trial. It is stored as one line of JSON.</summary>
internal sealed record RemediationResult
{
    public required int Seed { get; init; }

    public required int TrialNumber { get; init; }

    public required IReadOnlyList<string> Faults { get; init; }

    /// <summary>The name of the trial's FaultTiming value, in lowercase.</summary>
    public string Timing { get; init; } = "";

    public required IReadOnlyList<string> Releases { get; init; }

    public int MemberCount { get; init; }

    public DateTimeOffset StartedAt { get; init; }

    /// <summary>The latest commit that changed the exporter.</summary>
    public string Revision { get; init; } = "";

    /// <summary>The etcd releases that were installed. With other releases, the same seed produces different trials.</summary>
    public IReadOnlyList<string> AvailableReleases { get; init; } = [];

    public string Arguments { get; init; } = "";

    public double DurationSeconds { get; init; }

    /// <summary>Whether the trial was run alone with --trial. Replays do not count toward the published figures.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The reason that the cluster did not recover, or null if it did.</summary>
    public string? FailureReason { get; init; }

    public IReadOnlyList<string> Harms { get; init; } = [];

    /// <summary>The steps that the operator carried out, each with the cause that the exporter reported.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    public IReadOnlyList<string> SkippedFaults { get; init; } = [];

    /// <summary>The reason that the trial is inconclusive, such as a cluster that did not start, or null if it counts.</summary>
    public string? InconclusiveReason { get; init; }

    public bool IsSuccess => FailureReason is null && Harms.Count == 0;
}
