using System.ComponentModel;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// From the moment a cluster leaves health until it has been healthy for a while: what was first, what followed, what it cost, what ended
/// it. Immutable; the same shape is kept, written to the journal and served by <c>/api/v1/incidents</c>.
/// </summary>
[Description("From the moment a cluster leaves health until it has been healthy for a while.")]
internal sealed record Incident
{
    [Description("of this incident in all answers and in the journal")]
    public required string Id { get; init; }

    [Description("name of the cluster")]
    public required string Cluster { get; init; }

    [Description("RFC 3339; when the first call was sent that failed because of it, as far as probes show")]
    public required DateTimeOffset Began { get; init; }

    [Description("RFC 3339; when the cluster was healthy again; null: it goes on")]
    public DateTimeOffset? Ended { get; init; }

    [Description("for how long it lasted, or has lasted so far, on a clock that cannot be set")]
    public double DurationSeconds { get; init; }

    [Description("a sentence; null: it goes on")]
    public string? EndedBy { get; init; }

    [Description("critical or warning: the worst of its faults")]
    public string Level => Faults.Any(f => f.IsCritical)
        ? Severity.Critical.Label()
        : Severity.Warning.Label();

    [Description("what failed and what it cost, in one sentence for people: not stable")]
    public string Sentence => IncidentWords.Sentence(this);

    [Description("the fault that explains the others: the earliest specific one; it may be corrected while the incident goes on")]
    public Fault Cause => IncidentCause.Of(this);

    [Description("everything that failed, in the order in which it began")]
    public required IReadOnlyList<Fault> Faults { get => field ?? []; init; }

    [Description("what clients lost, as far as probes show")]
    public IncidentCost Cost { get => field ?? new(); init; }

    [Description("what happened in it, oldest first")]
    public IReadOnlyList<TimelineEvent> Timeline { get => field ?? []; init; }

    [Description("events that are not kept, from the middle of a long incident")]
    public int EventsLeftOut { get; init; }

    /// <summary>How long it took, or has taken so far.</summary>
    [JsonIgnore]
    public TimeSpan Lasted => TimeSpan.FromSeconds(DurationSeconds);
}

[Description("Something that failed during an incident.")]
internal sealed record Fault
{
    [Description("the alert of the same matter; its runbook has the same name")]
    public required string Alert { get; init; }

    [Description("host:port; null: it concerns the cluster")]
    public required string? Endpoint { get; init; }

    [Description("name of the member there; empty when not known, or when another member has it, too")]
    public required string Member { get; init; }

    [Description("critical or warning")]
    public required string Level { get; init; }

    [Description("the label state of etcd_probe_endpoint_state; null: it concerns the cluster")]
    public required string? State { get; init; }

    [Description("where the member hangs: the label where of etcd_probe_endpoint_stall_info; null: it does not hang")]
    public required string? Stall { get; init; }

    [Description("what is wrong: the label cause of etcd_probe_endpoint_cause_info, or what is so of the cluster; missing in incidents of "
        + "older releases")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cause { get; init; }

    [Description("a sentence with its evidence, for people: not stable")]
    public required string Text { get; init; }

    [Description("what to do first while it lasts, a sentence for people: not stable; missing in incidents of older releases")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DoNow { get; init; }

    [Description("RFC 3339; when the first call was sent that failed so")]
    public required DateTimeOffset Since { get; init; }

    [Description("RFC 3339; null: it is still so")]
    public DateTimeOffset? Until { get; init; }

    [Description("for how long it was so, pauses in between not counted")]
    public required double Seconds { get; init; }

    /// <summary>What there is to say of it.</summary>
    [JsonIgnore]
    public Cause Row => Findings.Cause.Of(Cause, Alert, EnumLabels.Find<EndpointState>(State), EnumLabels.Find<StallSite>(Stall));

    /// <summary>Users of the cluster feel it.</summary>
    [JsonIgnore]
    public bool IsCritical => EnumLabels.Find<Severity>(Level) == Severity.Critical;
}

[Description("What an incident cost clients, measured by probes.")]
internal sealed record IncidentCost
{
    [Description("probe writes that failed, through single endpoints and through any")]
    public long WritesFailed { get; init; }

    [Description("for how long no endpoint acknowledged a write; null: writes are not probed")]
    public double? NotWritableSeconds { get; init; }

    [Description("the slowest probe write that was acknowledged; null: none was")]
    public double? SlowestWriteSeconds { get; init; }

    [Description("endpoints through which writes failed for a while, in the order in which that began")]
    public IReadOnlyList<EndpointCost> Endpoints { get => field ?? []; init; }
}

[Description("For how long clients of one endpoint could not write.")]
internal sealed record EndpointCost
{
    [Description("host:port")]
    public required string Endpoint { get; init; }

    [Description("name of the member there; empty when not known, or when another member has it, too")]
    public required string Member { get; init; }

    [Description("for how long")]
    public required double NotWritableSeconds { get; init; }
}

/// <summary>
/// Which of the faults of an incident explains the others. What is specific (a disk that hangs, a process that is gone) explains what is
/// vague (slow) and what can only follow (no leader, quorum lost), although these often show first: followers miss their leader at once,
/// and that it is frozen shows when the first call to it runs out of time. Pure.
/// </summary>
internal static class IncidentCause
{
    /// <summary>What is specific and begins within that time explains what was there before; later it must weigh more.</summary>
    public static readonly TimeSpan ShowsWithin = TimeSpan.FromSeconds(30);

    // What says most of them first.
    private static readonly List<string> Following =
    [
        .. new[]
        {
            ClusterCauses.QuorumLost, ClusterCauses.NoLeader, EndpointCauses.StaleLeader, ClusterCauses.WritesFail, ClusterCauses.ReadsFail,
            ClusterCauses.NoReserve,
        }.Select(cause => cause.Alert.Name),
    ];

    /// <summary>
    /// The alerts whose runbooks say what to do, the first one first: where a quorum was lost, it matters in which order what is done.
    /// </summary>
    public static IEnumerable<string> Runbooks(Incident incident) => new[] { ClusterCauses.QuorumLost.Alert.Name, incident.Cause.Alert }
        .Where(alert => incident.Faults.Any(f => f.Alert == alert)).Distinct();

    /// <summary>Of what fails now, as long as something does: a fault that is over explains nothing that is still so.</summary>
    public static Fault Of(Incident incident)
    {
        var all = incident.Ended is null && incident.Faults.Any(f => f.Until is null)
            ? [.. incident.Faults.Where(f => f.Until is null)]
            : incident.Faults;
        var first = all.Min(f => f.Since);
        var faults = all.ToLookup(f => f.Row.Explains);
        var vague = faults[Specificity.Vague].MaxBy(f => f.Seconds); // all miss a leader that is cut off; it alone goes on without one
        var possible = faults[Specificity.Specific].Where(f => vague is null || !IsOutlasted(f, vague)).ToList();
        var early = possible.FindAll(f => f.Since - first <= ShowsWithin);
        var specific = early.Count > 0 ? early : possible.FindAll(f => vague is null || Outweighs(f, vague, all));
        var earliest = specific.MinBy(f => f.Since)
            ?? vague
            ?? faults[Specificity.Follows].MinBy(f => Following.IndexOf(f.Alert))
            ?? all[0];

        // A member that is going down passes through several states: the one that lasted says what was wrong with it.
        return specific.Where(f => f.Endpoint == earliest.Endpoint).MaxBy(f => f.Seconds) ?? earliest;
    }

    /// <summary>A member that sees no leader for long, while the others have one, does not do so because another was away.</summary>
    private static bool IsOutlasted(Fault specific, Fault vague) => vague.Row.Name == EndpointCauses.CutFromPeers.Name
        && specific.Until is not null && specific.Endpoint != vague.Endpoint && vague.Seconds - specific.Seconds > ShowsWithin.TotalSeconds;

    /// <summary>
    /// Whether something specific matters more than the vague fault that was there long before it. A member that was slow for an hour and
    /// is restarted for it refuses connections for a moment: that is over soon, and explains nothing.
    /// </summary>
    private static bool Outweighs(Fault specific, Fault vague, IReadOnlyList<Fault> all) =>
        specific.Until is null
        || specific.Seconds >= vague.Seconds
        || specific.IsCritical
        || (specific.Endpoint == vague.Endpoint && !specific.Row.IsAbsence)
        || all.Any(f => f.IsCritical && f.Row.Explains == Specificity.Follows
            && f.Since >= specific.Since - ShowsWithin && f.Since <= specific.Until);
}
