using System.ComponentModel;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// A period from the moment a cluster becomes unhealthy until it has been healthy for a while, with its faults, its impact and the event
/// that ended it. This immutable record is also written to the journal and served by <c>/api/v1/incidents</c>, so its property names are
/// public.
/// </summary>
[Description("A period that starts when a cluster becomes unhealthy and is closed once the cluster has stayed healthy for a while.")]
internal sealed record Incident
{
    [Description("Identifier of the incident. It is the same in all API responses and in the journal.")]
    public required string Id { get; init; }

    [Description("Name of the cluster.")]
    public required string Cluster { get; init; }

    [Description("When the first probe that failed because of the incident was sent (RFC 3339).")]
    public required DateTimeOffset Began { get; init; }

    [Description("When the cluster became healthy again (RFC 3339). Null while the incident is open.")]
    public DateTimeOffset? Ended { get; init; }

    [Description("Duration of the incident, or its duration so far, measured on a monotonic clock.")]
    public double DurationSeconds { get; init; }

    [Description("Description of the event that ended the incident. Null while the incident is open.")]
    public string? EndedBy { get; init; }

    [Description("Highest severity of the incident's faults: critical or warning.")]
    public string Level => Faults.Any(f => f.IsCritical)
        ? Severity.Critical.Label()
        : Severity.Warning.Label();

    [Description("Human-readable headline with the cause and the impact. The wording is not stable.")]
    public string Sentence => IncidentHeadline.Format(this);

    [Description("The fault that best explains the others, usually the earliest specific one. It can change while the incident is open.")]
    public Fault Cause => RootCauseSelector.Select(this);

    [Description("All faults of the incident, in the order in which they began.")]
    public required IReadOnlyList<Fault> Faults { get => field ?? []; init; }

    [Description("Impact on clients, as measured by probes.")]
    public IncidentCost Cost { get => field ?? new(); init; }

    [Description("Events during the incident, oldest first.")]
    public IReadOnlyList<TimelineEvent> Timeline { get => field ?? []; init; }

    [Description("Number of events dropped from the middle of a long timeline.")]
    public int EventsLeftOut { get; init; }

    /// <summary>The duration of the incident, or its duration so far.</summary>
    [JsonIgnore]
    public TimeSpan Duration => TimeSpan.FromSeconds(DurationSeconds);
}

[Description("A failure observed during an incident.")]
internal sealed record Fault
{
    [Description("Name of the corresponding alert and of its runbook.")]
    public required string Alert { get; init; }

    [Description("The endpoint as host:port. Null for a cluster-wide fault.")]
    public required string? Endpoint { get; init; }

    [Description("Name of the member at the endpoint. Empty if the name is unknown or not unique.")]
    public required string Member { get; init; }

    [Description("Severity: critical or warning.")]
    public required string Level { get; init; }

    [Description("Value of the state label of etcd_probe_endpoint_state. Null for a cluster-wide fault.")]
    public required string? State { get; init; }

    [Description("Stall location, as in the where label of etcd_probe_endpoint_stall_info. Null if the member is not stalled.")]
    public required string? Stall { get; init; }

    [Description("Value of the cause label of etcd_probe_endpoint_cause_info, or the name of a cluster-wide cause. Absent in incidents "
        + "recorded by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cause { get; init; }

    [Description("Human-readable description with evidence. The wording is not stable.")]
    public required string Text { get; init; }

    [Description("First step to take while the fault lasts. The wording is not stable. Absent in incidents recorded by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DoNow { get; init; }

    [Description("When the first probe that failed because of this fault was sent (RFC 3339).")]
    public required DateTimeOffset Since { get; init; }

    [Description("When the fault ended (RFC 3339). Null while it is ongoing.")]
    public DateTimeOffset? Until { get; init; }

    [Description("Total time for which the fault was active, excluding gaps.")]
    public required double Seconds { get; init; }

    /// <summary>The definition of the fault's cause.</summary>
    [JsonIgnore]
    public Cause Definition =>
        Findings.Cause.FromRecordedFault(Cause, Alert, EnumLabels.Find<EndpointState>(State), EnumLabels.Find<StallLocation>(Stall));

    /// <summary>Whether the fault has critical severity, which means that clients are affected.</summary>
    [JsonIgnore]
    public bool IsCritical => EnumLabels.Find<Severity>(Level) == Severity.Critical;
}

[Description("Impact of an incident on clients, as measured by probes.")]
internal sealed record IncidentCost
{
    [Description("Number of failed probe writes, from both the endpoint probes and the cluster probe.")]
    public long WritesFailed { get; init; }

    [Description("Time during which no endpoint acknowledged a write. Null if writes are not probed.")]
    public double? NotWritableSeconds { get; init; }

    [Description("Latency of the slowest acknowledged probe write. Null if no write was acknowledged.")]
    public double? SlowestWriteSeconds { get; init; }

    [Description("Endpoints through which writes failed, in the order in which they began to fail.")]
    public IReadOnlyList<EndpointCost> Endpoints { get => field ?? []; init; }
}

[Description("Write outage of one endpoint.")]
internal sealed record EndpointCost
{
    [Description("The endpoint as host:port.")]
    public required string Endpoint { get; init; }

    [Description("Name of the member at the endpoint. Empty if the name is unknown or not unique.")]
    public required string Member { get; init; }

    [Description("Time during which writes through this endpoint failed.")]
    public required double NotWritableSeconds { get; init; }
}

/// <summary>
/// Selects the fault that explains the other faults of an incident. A specific fault (a stalled disk, a dead process) explains vague faults
/// (slow) and consequences (no leader, quorum lost), even though those often appear first. For example, followers notice a hung leader
/// immediately, but the exporter detects the hang only when a request times out.
/// </summary>
internal static class RootCauseSelector
{
    /// <summary>
    /// A specific fault that begins within this time of the first fault explains the earlier faults. A later one must outweigh them.
    /// </summary>
    public static readonly TimeSpan DetectionWindow = TimeSpan.FromSeconds(30);

    // The alerts of the consequences, most informative first.
    private static readonly List<string> ConsequenceOrder =
    [
        .. new[]
        {
            ClusterCauses.QuorumLost, ClusterCauses.NoLeader, EndpointCauses.StaleLeader, ClusterCauses.WritesFailing,
            ClusterCauses.ReadsFailing,
            ClusterCauses.FailureToleranceExhausted,
        }.Select(cause => cause.Alert.Name),
    ];

    /// <summary>
    /// Returns the alerts whose runbooks apply, in the order to follow them. The runbook for a lost quorum comes first, because the order
    /// of the steps then matters.
    /// </summary>
    public static IEnumerable<string> GetRunbooks(Incident incident) => new[] { ClusterCauses.QuorumLost.Alert.Name, incident.Cause.Alert }
        .Where(alert => incident.Faults.Any(f => f.Alert == alert)).Distinct();

    /// <summary>Returns the root cause. While any fault is ongoing, resolved faults are ignored, because they cannot explain it.</summary>
    public static Fault Select(Incident incident)
    {
        var all = incident.Ended is null && incident.Faults.Any(f => f.Until is null)
            ? [.. incident.Faults.Where(f => f.Until is null)]
            : incident.Faults;
        var firstSince = all.Min(f => f.Since);
        var faults = all.ToLookup(f => f.Definition.Specificity);
        // When the leader is partitioned, all members lose their leader, but only the partitioned one stays without a leader.
        var vague = faults[Specificity.Vague].MaxBy(f => f.Seconds);
        var candidates = faults[Specificity.Specific].Where(f => vague is null || !IsOutlasted(f, vague)).ToList();
        var early = candidates.FindAll(f => f.Since - firstSince <= DetectionWindow);
        var specific = early.Count > 0 ? early : candidates.FindAll(f => vague is null || Outweighs(f, vague, all));
        var earliest = specific.MinBy(f => f.Since)
            ?? vague
            ?? faults[Specificity.Consequence].MinBy(f => ConsequenceOrder.IndexOf(f.Alert))
            ?? all[0];

        // A failing member passes through several states. The longest one best describes its problem.
        return specific.Where(f => f.Endpoint == earliest.Endpoint).MaxBy(f => f.Seconds) ?? earliest;
    }

    /// <summary>
    /// Whether a member stayed without a leader, while the others had one, for much longer than another member's fault lasted. That fault
    /// then cannot be the explanation.
    /// </summary>
    private static bool IsOutlasted(Fault specific, Fault vague) => vague.Definition.Name == EndpointCauses.PartitionedFromPeers.Name
        && specific.Until is not null && specific.Endpoint != vague.Endpoint
        && vague.Seconds - specific.Seconds > DetectionWindow.TotalSeconds;

    /// <summary>
    /// Whether a specific fault matters more than a vague fault that began long before it. For example, a member that is restarted after
    /// being slow for an hour briefly refuses connections, but that does not explain the incident.
    /// </summary>
    private static bool Outweighs(Fault specific, Fault vague, IReadOnlyList<Fault> all) =>
        specific.Until is null
        || specific.Seconds >= vague.Seconds
        || specific.IsCritical
        || (specific.Endpoint == vague.Endpoint && !specific.Definition.IsConnectionFailure)
        || all.Any(f => f.IsCritical && f.Definition.Specificity == Specificity.Consequence
            && f.Since >= specific.Since - DetectionWindow && f.Since <= specific.Until);
}
