using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>What happened between the previous evaluation and the current one.</summary>
/// <param name="Elapsed">The observed time on the monotonic clock. Zero if the exporter was not probing in between.</param>
internal sealed record EvaluationDelta(IReadOnlyList<TimelineEvent> Events, TimeSpan Elapsed)
{
    public static readonly EvaluationDelta Empty = new([], TimeSpan.Zero);

    /// <summary>The events recorded by earlier evaluations, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> EarlierEvents { get; init; } = [];
}

/// <summary>
/// Tracks the current incident of a cluster. The tracker is immutable and performs no I/O: each evaluation returns a new tracker. An
/// incident opens with the first fault, and every fault belongs to it until it closes, so incidents cannot overlap. It closes after
/// <paramref name="RecoveryPeriod"/> without faults, and its end time is that of its last fault. After repeated recent outages of an
/// endpoint, that period is one minute, so that flapping is a single incident.
/// </summary>
internal sealed record IncidentTracker(TimeSpan RecoveryPeriod)
{
    private const string RecoveredDuringDowntime = "recovered while the exporter was down";

    private static readonly TimeSpan FlappingRecoveryPeriod = TimeSpan.FromMinutes(1);

    /// <summary>The other kinds of event that can end an incident if no endpoint recovers, most informative first.</summary>
    private static readonly EventKind[] RecoveryEventKinds = [EventKind.Leader, EventKind.SplitBrain, EventKind.Alarm];

    /// <summary>The latest incident, which has an end time once it is closed. Null if there is none.</summary>
    public Incident? Incident { get; init; }

    public bool IsOpen => Incident is { Ended: null };

    /// <summary>The earliest time at which the faults of the open or the next incident can begin, or null if there is no limit.</summary>
    private DateTimeOffset? NotBefore { get; init; }

    /// <summary>How long the open incident has been without a fault. Null while it has one.</summary>
    private TimeSpan? HealthyDuration { get; init; }

    private bool HasRecoveredDuringDowntime { get; init; }

    /// <summary>The outages as measured, before they are fitted into the incident. Null until an evaluation has been added.</summary>
    private IncidentCostAccumulator? Costs { get; init; }

    private StallAttribution Stalls { get; init; } = StallAttribution.None;

    /// <summary>Returns a tracker that continues the incidents of an earlier process, which are in the order in which they began.</summary>
    public IncidentTracker Restore(IReadOnlyList<Incident> incidents) => this with
    {
        Incident = incidents is [.., { Ended: null } open] ? open : null,
        NotBefore = incidents.Max(GetEarliestNextStart),
    };

    public IncidentTracker Update(Diagnosis diagnosis, EvaluationDelta delta)
    {
        var state = diagnosis.State;
        var faults = FaultFactory.FromDiagnosis(diagnosis, delta.Elapsed, NotBefore);
        if (!IsOpen && faults.Count == 0)
        {
            return this;
        }

        var current = IsOpen
            ? this
            : new IncidentTracker(RecoveryPeriod) { Incident = IncidentFactory.Open(state, delta, faults), NotBefore = NotBefore };
        var incident = current.Incident!;
        var costs = (current.Costs ?? new(incident.Cost, LastAcknowledgedAt: null)).Update(state, delta, isFirst: !IsOpen);
        var outages = faults.Count == 0 && costs.HiddenUntil is not null ? costs.Cost.WithoutZeroOutage() : costs.Cost;
        var cost = outages with { WritesFailed = incident.Cost.WritesFailed, SlowestWriteSeconds = incident.Cost.SlowestWriteSeconds };
        var next = current with
        {
            Incident = IncidentFactory.Extend(incident with { Cost = cost }, state, delta, faults),
            Costs = costs,
            HasRecoveredDuringDowntime = current.HasRecoveredDuringDowntime && faults.Count == 0,
        };
        next = next.AddMeasurements(diagnosis);
        return faults.Count > 0 ? next with { HealthyDuration = null } : next.CloseIfRecovered(state, delta.Elapsed);
    }

    /// <summary>
    /// The recovery period counts, because etcd reports a slow fsync only when it completes. Samples from after the exporter's downtime say
    /// nothing about an incident that ended during it.
    /// </summary>
    private IncidentTracker AddMeasurements(Diagnosis diagnosis)
    {
        if (HasRecoveredDuringDowntime)
        {
            return this;
        }

        var stalls = Stalls.Add(diagnosis.State, Incident!);
        var measured = IncidentFactory.AddMeasurements(Incident!, diagnosis);
        return this with { Incident = stalls.Apply(measured, diagnosis.State), Stalls = stalls };
    }

    private IncidentTracker CloseIfRecovered(ClusterState state, TimeSpan elapsed)
    {
        var incident = Incident!;
        var healthyDuration = HealthyDuration + elapsed ?? TimeSpan.Zero;
        if (healthyDuration < (HasRepeatedOutages(state) ? FlappingRecoveryPeriod : RecoveryPeriod))
        {
            return this with { HealthyDuration = healthyDuration };
        }

        var endedBy = HasRecoveredDuringDowntime ? RecoveredDuringDowntime : DescribeRecovery(incident, state);
        return (this with { Incident = incident with { Cost = GetFinalCost(incident, state) } }).Close(state.TakenAt, endedBy);
    }

    /// <summary>No outage is measured while the cluster is unseen. Afterward, its member list is known.</summary>
    private static IncidentCost GetFinalCost(Incident incident, ClusterState state)
    {
        var cost = incident.Cost;
        if (incident.Faults.FirstOrDefault(fault => fault.Definition == UnseenCluster.Unseen) is not { } unseen)
        {
            return cost;
        }

        if (state.View.Voters is [_] && cost.NotWritableSeconds is { } measured)
        {
            return cost with { NotWritableSeconds = Math.Round(measured + unseen.Seconds, 3) };
        }

        return cost.WithoutZeroOutage(); // The other members may have been down too.
    }

    /// <summary>Describes the event that ended the incident. A slow endpoint becomes healthy a few probes after its fault ends.</summary>
    private static string DescribeRecovery(Incident incident, ClusterState state)
    {
        var end = incident.RecoveredAt;
        var recoveries = incident.Timeline.Where(e => e.Kind == EventKind.State && e.At >= end && IsRecovery(e)).ToList();
        if (state.FindEndpoint(recoveries.LastOrDefault(e => e.At == recoveries[0].At)?.Endpoint) is { } endpoint)
        {
            return $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} is healthy again";
        }

        var recovery = RecoveryEventKinds.Select(kind => incident.Timeline.LastOrDefault(e => e.Kind == kind && e.At == end))
            .FirstOrDefault(e => e is not null);

        // A removed endpoint is no longer probed, so it has no recovery event.
        recovery ??= incident.Timeline.LastOrDefault(e => e is { Kind: EventKind.Membership, Endpoint: null, After: null });
        return recovery?.Text ?? "all faults cleared";

        static bool IsRecovery(TimelineEvent change) => change.After == EndpointState.Healthy.Label();
    }

    /// <summary>
    /// Shifts the timestamps of the open incident after the system clock was set, so that an incident of seconds does not appear to last
    /// hours.
    /// </summary>
    public IncidentTracker ShiftTimestamps(TimeSpan offset)
    {
        if (Incident is not { Ended: null } open)
        {
            return this;
        }

        return this with
        {
            Incident = open with
            {
                Began = open.Began + offset,
                Faults = [.. open.Faults.Select(ShiftFault)],
                Timeline = [.. open.Timeline.Select(e => e with { At = e.At + offset })],
            },
            Costs = Costs?.ShiftTimestamps(offset),
        };

        Fault ShiftFault(Fault f) =>
            f with { Since = f.Since + offset, Until = f.Until + offset, LastSymptomAt = f.LastSymptomAt + offset };
    }

    /// <summary>
    /// Prepares the open incident for the first evaluation after exporter downtime. If the subject of its cause has no fault now, the
    /// faults end when they were last observed. A short downtime keeps the incident open, because some faults are detected only after
    /// several ticks.
    /// </summary>
    public IncidentTracker ResumeAfterDowntime(Diagnosis diagnosis, DateTimeOffset lastSeen)
    {
        if (Incident is not { Ended: null } open)
        {
            return this;
        }

        var restored = open with { Faults = [.. open.Faults.Select(RestoreTimeAsCause)] };
        if (FaultFactory.FromDiagnosis(diagnosis, TimeSpan.Zero).Exists(fault => fault.Endpoint == open.Cause.Endpoint)
            && open.RecoveredAt is null)
        {
            return this with { Incident = restored };
        }

        var next = this with
        {
            Incident = IncidentFactory.EndFaults(restored, lastSeen),
            HasRecoveredDuringDowntime = open.RecoveredAt is null,
        };
        if (diagnosis.State.TakenAt - lastSeen < RecoveryPeriod)
        {
            return next;
        }

        return next.Close(lastSeen, next.HasRecoveredDuringDowntime ? RecoveredDuringDowntime : DescribeRecovery(open, diagnosis.State));
    }

    /// <summary>The journal records only which fault was the cause, so that fault gets its whole time.</summary>
    private static Fault RestoreTimeAsCause(Fault fault)
    {
        if (!fault.IsCause)
        {
            return fault;
        }

        return fault with { TimeAsCause = new(fault.Seconds, SevereSeconds: fault.IsCritical ? fault.Seconds : 0) };
    }

    /// <summary>Closes the open incident. Faults that are still ongoing end at the given time.</summary>
    public IncidentTracker Close(DateTimeOffset at, string reason)
    {
        var closed = IncidentFactory.Close(Incident!, at, reason);
        return this with { Incident = closed, NotBefore = GetEarliestNextStart(closed) };
    }

    /// <summary>The ID of an incident is the second in which it began, so the next one must begin in another.</summary>
    private static DateTimeOffset? GetEarliestNextStart(Incident incident)
    {
        var nextSecond = incident.Began.AddSeconds(1);
        return incident.Ended < nextSecond ? nextSecond : incident.Ended;
    }

    private static bool HasRepeatedOutages(ClusterState state) => state.Endpoints.Any(e => e.Outages.Spans.Length > 1);
}
