using System.Text.Json.Serialization;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>How a remediation trial ended. A trial with any outcome may also have shown a harmful step.</summary>
internal enum RemediationOutcome
{
    RecoveredBySteps,

    /// <summary>Clients were unaffected, or the fault ended without a step that changed anything.</summary>
    NeededNoStep,

    /// <summary>The advice stayed read-only while the fault lasted. This is safe, but the advice did not repair the cluster.</summary>
    EndedAtReadOnlyStep,
    NotRecovered,
}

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

    public double IntervalSeconds { get; init; }

    public double TimeoutSeconds { get; init; }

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

    /// <summary>Whether any step changed something. Starting a member that is already running, for example, does not.</summary>
    public bool HasEffectiveStep { get; init; }

    /// <summary>The read-only step beyond which the advice did not get, or null if there was none.</summary>
    public string? ReadOnlyStep { get; init; }

    /// <summary>The number of responses from /api/v1/status that were checked for disruptive steps.</summary>
    public int PollCount { get; init; }

    public IReadOnlyList<string> SkippedFaults { get; init; } = [];

    /// <summary>The reason that the trial is inconclusive, such as a cluster that did not start, or null if it counts.</summary>
    public string? InconclusiveReason { get; init; }

    [JsonIgnore]
    public RemediationOutcome Outcome => FailureReason is not null ? RemediationOutcome.NotRecovered
        : ReadOnlyStep is not null ? RemediationOutcome.EndedAtReadOnlyStep
        : HasEffectiveStep ? RemediationOutcome.RecoveredBySteps
        : RemediationOutcome.NeededNoStep;

    [JsonIgnore]
    public bool IsSuccess => FailureReason is null && Harms.Count == 0;

    /// <summary>
    /// Decides whether the trial counts. One that showed a harmful step always does. One in which no fault could be injected does not,
    /// unless it failed.
    /// </summary>
    public RemediationResult Settle() =>
        Harms.Count > 0 ? this with { InconclusiveReason = null, FailureReason = FailureReason ?? InconclusiveReason }
        : IsSuccess && SkippedFaults.Count == Faults.Count ? this with { InconclusiveReason = "not applied: " + SkippedFaults[0] }
        : this;
}
