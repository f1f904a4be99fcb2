using System.ComponentModel;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Incidents.Tracking;

[Description("One uninterrupted period of a failure. A failure that returns is another fault, except in incidents of older releases.")]
internal sealed record Fault
{
    [Description("Name of the corresponding alert and of its runbook.")]
    public required string Alert { get; init; }

    [Description("The endpoint as host:port. Null for a cluster-wide fault, such as a time in which no JSON gateway worked.")]
    public required string? Endpoint { get; init; }

    [Description("Name of the member at the endpoint. Empty if the name is unknown or not unique.")]
    public required string Member { get; init; }

    [Description("Severity: critical or warning.")]
    public required string Level { get; init; }

    [Description("Value of the state label of etcd_probe_endpoint_state. Null for a cluster-wide fault.")]
    public required string? State { get; init; }

    [Description("Stall location, as in the where label of etcd_probe_endpoint_stall_info. Null if the member is not stalled.")]
    public required string? Stall { get; init; }

    [Description("Value of the cause label of etcd_probe_endpoint_cause_info, or the name of a cluster-wide cause. "
        + "Absent in incidents recorded by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cause { get; init; }

    [Description("Human-readable description with evidence. The wording is not stable.")]
    public required string Text { get; init; }

    [Description("First step to take while the fault lasts. The wording is not stable. Absent in incidents recorded by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DoNow { get; init; }

    [Description("When the first probe that failed because of this fault was sent (RFC 3339).")]
    public required DateTimeOffset Since { get; init; }

    [Description("When the fault ended (RFC 3339). Slowness ends with its last slow request. Null while the fault is ongoing.")]
    public DateTimeOffset? Until { get; init; }

    [Description("When ongoing slowness last delayed a request (RFC 3339). It ends there unless it returns. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? LastSymptomAt { get; init; }

    [Description("Total time for which the fault was active, excluding gaps.")]
    public required double Seconds { get; init; }

    [Description("Time during which writes through the endpoint failed within this fault. Absent if none did, and in older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? NotWritableSeconds { get; init; }

    [Description("True if until is only when the fault was last observed, as before a restart of the exporter. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EndNotObserved { get; init; }

    [Description("True for the fault that is the cause of the incident. Otherwise absent, as in incidents recorded by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCause { get; init; }

    /// <summary>The time for which the fault ranked first. Zero for a fault that was read from the journal or the API.</summary>
    internal double SecondsAsCause { get; init; }

    /// <summary>Whether slowness has stopped affecting requests, and its row stays open only because it may return.</summary>
    internal bool IsInQuietPeriod { get; init; }

    /// <summary>The causes diagnosed so far. Null for a fault that was read from the journal or the API.</summary>
    internal FaultEvidence? Evidence { get; init; }

    /// <summary>The definition of the fault's cause.</summary>
    [JsonIgnore]
    public Cause Definition => KnownDefinition ?? UnclassifiedCauses.Unknown;

    /// <summary>Whether only <see cref="Text"/> describes the fault, because it is one event with figures or has no known cause.</summary>
    internal bool IsQuoted => !HasKnownCause || Definition == RestoreFinding.RolledBack || Definition == SlowDiskSearch.StalledFsync;

    internal bool HasKnownCause => KnownDefinition is not null;

    /// <summary>Whether the fault is a state of its endpoint in which writes fail.</summary>
    internal bool FailsWrites => Definition.State is { } state && EndpointStateTraits.Get(state).FailsWrites;

    internal bool IsGatewayOutage => Endpoint is null && Definition.Kind == CauseKind.JsonGateway;

    /// <summary>The name of the member, or else the endpoint. Null for a cluster-wide fault.</summary>
    internal string? Subject => Member.Length > 0 ? Member : Endpoint;

    /// <summary>Whether the fault has critical severity, which means that clients are affected.</summary>
    [JsonIgnore]
    public bool IsCritical => EnumLabels.Find<Severity>(Level) == Severity.Critical;

    private Cause? KnownDefinition => RecordedCauses.Find(Cause, Alert, EnumLabels.Find<EndpointState>(State));

    public bool HasSameCause(Fault other) => other.Endpoint == Endpoint && other.Cause == Cause;
}
