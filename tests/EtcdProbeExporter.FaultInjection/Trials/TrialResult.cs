namespace EtcdProbeExporter.FaultInjection.Trials;

/// <summary>The result of one trial. It is stored as one line of JSON.</summary>
internal sealed record TrialResult
{
    public required int Seed { get; init; }

    public required int TrialNumber { get; init; }

    public string Plan { get; init; } = "";

    public required IReadOnlyList<string> Faults { get; init; }

    public required IReadOnlyList<string> Releases { get; init; }

    public required int MemberCount { get; init; }

    public required string Security { get; init; }

    public double IntervalSeconds { get; init; }

    public double TimeoutSeconds { get; init; }

    public bool HasAlerting { get; init; }

    public DateTimeOffset StartedAt { get; init; }

    /// <summary>The latest commit that changed the exporter.</summary>
    public string Revision { get; init; } = "";

    /// <summary>The etcd releases that were installed. With other releases, the same seed produces different trials.</summary>
    public IReadOnlyList<string> AvailableReleases { get; init; } = [];

    /// <summary>The other command-line arguments that affect trial generation.</summary>
    public string Arguments { get; init; } = "";

    public double DurationSeconds { get; init; }

    /// <summary>Whether the trial was run alone with --trial. Replays do not count toward the published figures.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The faults that could not be injected, with the reasons. They do not count against the exporter.</summary>
    public IReadOnlyList<string> SkippedFaults { get; init; } = [];

    /// <summary>The reason that the trial is inconclusive, such as a cluster that did not start, or null if it counts.</summary>
    public string? InconclusiveReason { get; init; }

    public IReadOnlyList<string> Misclassifications { get; init; } = [];

    /// <summary>The number of scrapes by ground truth and reported state.</summary>
    public IReadOnlyList<ConfusionMatrixCell> ConfusionMatrix { get; init; } = [];

    public IReadOnlyList<FaultDetection> Detections { get; init; } = [];

    /// <summary>The number of scrapes that were compared with the ground truth, by cluster fact.</summary>
    public IReadOnlyDictionary<string, int> ComparisonCounts { get; init; } = new Dictionary<string, int>();

    /// <summary>The pages that were delivered, if the trial used alerting.</summary>
    public IReadOnlyList<string> Pages { get; init; } = [];

    public IReadOnlyList<string> Tickets { get; init; } = [];

    /// <summary>The number of pages that had to be delivered.</summary>
    public int RequiredPageCount { get; init; }

    public int RequiredTicketCount { get; init; }

    /// <summary>The number of incidents that the exporter reported.</summary>
    public int IncidentCount { get; init; }

    /// <summary>The number of incidents that blamed a member with an injected fault.</summary>
    public int AttributedIncidentCount { get; init; }

    /// <summary>The total time for which the host stalled.</summary>
    public double HostLagSeconds { get; init; }
}

/// <summary>The details that all trials of a run share. See <see cref="TrialResult"/>.</summary>
internal sealed record RunInfo(string Revision, IReadOnlyList<string> Releases, string Arguments);

internal sealed record ConfusionMatrixCell(string GroundTruth, string State, int Scrapes);

/// <summary>The time that a fault took to be detected. <c>Seconds</c> is null if it was never detected.</summary>
internal sealed record FaultDetection(string Fault, double? Seconds, double DeadlineSeconds);
