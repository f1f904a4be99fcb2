using System.ComponentModel;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Incidents.Timeline;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// A period from the moment a cluster becomes unhealthy until it has been healthy for a while, with its faults, its impact and the event
/// that ended it. This immutable record is also written to the journal and served by <c>/api/v1/incidents</c>, so its property names are
/// public.
/// </summary>
[Description("A period that starts when a cluster becomes unhealthy and is closed once the cluster has stayed healthy for a while.")]
internal sealed record Incident
{
    /// <summary>How many closed incidents of each cluster are kept in memory, and carried over when the journal is rotated.</summary>
    public const int MaxRetained = 20;

    [Description("Identifier of the incident. It is the same in all API responses and in the journal.")]
    public required string Id { get; init; }

    [Description("Name of the cluster.")]
    public required string Cluster { get; init; }

    [Description("When the first probe that failed because of the incident was sent (RFC 3339).")]
    public required DateTimeOffset Began { get; init; }

    [Description("When the last fault ended (RFC 3339). Null while the incident is open.")]
    public DateTimeOffset? Ended { get; init; }

    [Description("Time from the beginning to the end of the last fault, or so far. Setting the system clock does not change it.")]
    public double DurationSeconds { get; init; }

    [Description("Description of the event that ended the incident. Null while the incident is open.")]
    public string? EndedBy { get; init; }

    [Description("Highest severity of the incident's faults: critical or warning.")]
    public string Level => Faults.Any(f => f.IsCritical)
        ? Severity.Critical.Label()
        : Severity.Warning.Label();

    [Description("Human-readable headline with the cause and the impact. The wording is not stable.")]
    public string Sentence => IncidentHeadline.Format(this);

    [Description("The fault that the first step addresses. Once all faults have cleared, the one that did so for the longest time.")]
    public Fault Cause => Faults.FirstOrDefault(fault => fault.IsCause) ?? IncidentCause.Select(Faults);

    [Description("The faults of the incident, in the order in which they began. A long incident keeps the first and the newest.")]
    public required IReadOnlyList<Fault> Faults { get => field ?? []; init; }

    [Description("The periods without writes, oldest first. A long incident keeps the first and the newest. Omitted by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Outage>? Outages { get; init => field = value?.OfType<Outage>().ToList(); }

    [Description("Number of faults and outages dropped from the middle of a long incident. The cost includes them. Absent if none.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int RowsLeftOut { get; init; }

    [Description("Impact on clients, as measured by probes.")]
    public IncidentCost Cost { get => field ?? new(); init; }

    [Description("Each member's worst measurements, for at most nine members. Omitted if no member's metrics were read.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<WorstMemberMetrics>? MemberMetrics { get; init => field = value?.OfType<WorstMemberMetrics>().ToList(); }

    [Description("What changed when the incident began, and when up to two later problems did. Omitted by older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ChangeSummary>? WhatChanged { get; init => field = value?.OfType<ChangeSummary>().ToList(); }

    [Description("The alert thresholds that differed from their defaults, by rule setting. Omitted if there were none.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, double>? Thresholds { get; init; }

    [Description("Events during the incident, oldest first.")]
    public IReadOnlyList<TimelineEvent> Timeline { get => field ?? []; init; }

    [Description("Number of events dropped from the middle of a long timeline.")]
    public int EventsLeftOut { get; init; }

    [Description("True if an ongoing fault would stop all writes, but a probe write has succeeded since it began. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WritesSucceed { get; init; }

    [Description("True if fewer voting members than a quorum responded at some time. Otherwise absent, as in older releases.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool QuorumLost { get; init; }

    /// <summary>Whether any fault is ongoing. An incident stays open for a recovery period after its last fault clears.</summary>
    internal bool HasOngoingFault => Ended is null && Faults.Any(fault => fault.Until is null);

    /// <summary>When the last fault or outage ended, or null while a fault is ongoing.</summary>
    internal DateTimeOffset? RecoveredAt => Faults.Any(fault => fault.Until is null)
        ? null
        : Faults.Select(fault => fault.Until).Append(Outages?.Max(outage => outage.Until)).Max();

    /// <summary>Whether the last faults were still ongoing when the exporter stopped or was paused.</summary>
    internal bool IsEndUnobserved => RecoveredAt is not null && Faults.MaxBy(fault => fault.Until)!.EndNotObserved;

    /// <summary>Whether the last successful write may predate the loss of quorum. It is not written to the journal or the API.</summary>
    internal bool IsQuorumInDoubt { get; init; }

    /// <summary>The duration of the incident, or its duration so far.</summary>
    [JsonIgnore]
    public TimeSpan Duration => TimeSpan.FromSeconds(DurationSeconds);

    /// <summary>The end of the incident, or the time until which an open one is known.</summary>
    internal DateTimeOffset KnownUntil => Ended ?? Began + Duration;

    /// <summary>The periods in which no JSON gateway worked. An ongoing one ends with what is known of the incident.</summary>
    internal IEnumerable<(DateTimeOffset Since, DateTimeOffset Until)> GatewayOutages =>
        Faults.Where(fault => fault.IsGatewayOutage).Select(fault => (fault.Since, fault.Until ?? KnownUntil));

    /// <summary>The total of <see cref="GatewayOutages"/>, or null if there is none.</summary>
    internal double? GatewayOutageSeconds =>
        GatewayOutages.Any() ? GatewayOutages.Sum(outage => IncidentDuration.Measure(outage.Since, outage.Until)) : null;

    /// <summary>Returns whether part of the incident lies between the two times. It is false if the first is unknown.</summary>
    public bool Overlaps(DateTimeOffset? from, DateTimeOffset to) => from < KnownUntil && Began < to;
}
