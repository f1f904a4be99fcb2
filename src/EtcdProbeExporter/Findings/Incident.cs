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
