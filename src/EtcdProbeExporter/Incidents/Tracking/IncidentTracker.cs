using EtcdProbeExporter.Diagnostics;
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
/// incident opens with the first fault, and every fault belongs to it until it closes, so incidents cannot overlap. It closes
/// <paramref name="RecoveryPeriod"/> after its last row has ended.
/// </summary>
internal sealed record IncidentTracker(TimeSpan RecoveryPeriod)
{
    public static readonly IncidentTracker Default = new(TimeSpan.FromMinutes(1));

    /// <summary>The latest incident, which has an end time once it is closed. Null if there is none.</summary>
    public Incident? Incident { get; init; }

    public bool IsOpen => Incident is { Ended: null };

    public WriteObservation Writes { get; init; }

    /// <summary>The earliest time at which the faults of the open or the next incident can begin, or null if there is no limit.</summary>
    private DateTimeOffset? NotBefore { get; init; }

    /// <summary>The incident that was closed last, or null.</summary>
    private Incident? Previous { get; init; }

    /// <summary>Null until the open incident's first evaluation since the exporter started or resumed.</summary>
    private EndpointOutages? Endpoints { get; init; }

    private StallAttribution Stalls { get; init; } = StallAttribution.None;

    /// <summary>Returns a tracker that continues the incidents of an earlier process, which are in the order in which they began.</summary>
    public IncidentTracker Restore(IReadOnlyList<Incident> incidents)
    {
        var restored = this with
        {
            NotBefore = incidents.Max(GetEarliestNextStart),
            Previous = incidents.LastOrDefault(incident => incident.Ended is not null),
        };
        if (incidents is not [.., { Ended: null } open])
        {
            return restored;
        }

        // The journal records only which fault was the cause, so that fault gets the whole time of its rows.
        var faults = open.Faults.Select(fault => fault.HasSameCause(open.Cause) ? fault with { SecondsAsCause = fault.Seconds } : fault);
        var lastSeen = open.KnownUntil;
        return restored with { Incident = IncidentFactory.Interrupt(open with { Faults = [.. faults] }, lastSeen), NotBefore = lastSeen };
    }

    /// <summary>Ends the ongoing rows, because the exporter observed nothing between the two times.</summary>
    public IncidentTracker Interrupt(DateTimeOffset lastSeen, DateTimeOffset resumedAt) => this with
    {
        Incident = IsOpen ? IncidentFactory.Interrupt(Incident!, lastSeen) : Incident,
        Writes = WriteObservation.InterruptAt(resumedAt),
        NotBefore = NotBefore > resumedAt ? NotBefore : resumedAt,
        Endpoints = null,
    };

    /// <summary>Closes the incident if its last row is old enough. The clock may have been set back since an earlier process.</summary>
    public IncidentTracker CloseIfRecovered(ClusterState state)
    {
        if (Incident is not { Ended: null, RecoveredAt: { } end } incident || (state.TakenAt - end).Duration() < RecoveryPeriod)
        {
            return this;
        }

        return Close(end, incident.IsEndUnobserved ? "not observed: the exporter was down or paused" : DescribeRecovery(incident, state));
    }

    public IncidentTracker Update(Diagnosis diagnosis, EvaluationDelta delta)
    {
        var state = diagnosis.State;
        var faults = FaultFactory.FromDiagnosis(diagnosis, delta.Elapsed, NotBefore);
        if (FaultFactory.FindGatewayOutage(state, faults, Incident) is { } gatewayOutage)
        {
            faults.Add(gatewayOutage);
        }

        var writes = Writes.Update(state);
        if (faults.Count == 0 && writes.FailingSince is not null)
        {
            writes = WriteObservation.InterruptAt(Writes.Until); // Without a fault, there is no row for the failed write.
        }

        if (!IsOpen && faults.Count == 0)
        {
            return this with { Writes = writes };
        }

        var current = IsOpen
            ? this
            : this with { Incident = IncidentFactory.Open(state, delta, faults), Endpoints = null, Stalls = StallAttribution.None };
        var extended = IncidentFactory.Extend(current.Incident!, state, delta, faults, writes);
        var (endpoints, incident) = (current.Endpoints ?? new(extended.Cost.Endpoints, Failing: [])).Update(extended, state, delta.Elapsed);
        var next = current with { Incident = incident, Writes = writes, Endpoints = endpoints };

        // The recovery period counts, because etcd reports a slow fsync only when it completes.
        return (incident.IsEndUnobserved ? next : next.AddMeasurements(diagnosis)).CloseIfRecovered(state);
    }

    private IncidentTracker AddMeasurements(Diagnosis diagnosis)
    {
        var stalls = Stalls.Add(diagnosis.State, Incident!);
        var measured = IncidentFactory.AddMeasurements(Incident!, diagnosis, Previous);
        return this with { Incident = stalls.Apply(measured, diagnosis.State), Stalls = stalls };
    }

    /// <summary>Names the endpoint whose row ended last, unless it is no longer probed.</summary>
    private static string DescribeRecovery(Incident incident, ClusterState state)
    {
        var last = incident.Faults.FirstOrDefault(fault => fault.Endpoint is not null && fault.Until == incident.RecoveredAt);
        return state.FindEndpoint(last?.Endpoint) is { IsHealthy: true } endpoint
            ? $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} is healthy again"
            : "all faults cleared";
    }

    /// <summary>
    /// Shifts the timestamps of the open incident after the system clock was set, so that an incident of seconds does not appear to last
    /// hours.
    /// </summary>
    public IncidentTracker ShiftTimestamps(TimeSpan offset)
    {
        var shifted = this with { Writes = Writes.ShiftTimestamps(offset) };
        if (Incident is not { Ended: null } open)
        {
            return shifted;
        }

        return shifted with
        {
            Incident = open with
            {
                Began = open.Began + offset,
                Faults = [.. open.Faults.Select(ShiftFault)],
                Outages = open.Outages?.Select(o => o with { Since = o.Since + offset, Until = o.Until + offset }).ToList(),
                Timeline = [.. open.Timeline.Select(e => e with { At = e.At + offset })],
            },
        };

        Fault ShiftFault(Fault f) =>
            f with { Since = f.Since + offset, Until = f.Until + offset, LastSymptomAt = f.LastSymptomAt + offset };
    }

    /// <summary>Closes the open incident. Faults that are still ongoing end at the given time.</summary>
    public IncidentTracker Close(DateTimeOffset at, string reason)
    {
        var closed = IncidentFactory.Close(Incident!, at, reason);
        return this with { Incident = closed, Previous = closed, NotBefore = new[] { NotBefore, GetEarliestNextStart(closed) }.Max() };
    }

    /// <summary>The ID of an incident is the second in which it began, so the next one must begin in another.</summary>
    private static DateTimeOffset? GetEarliestNextStart(Incident incident)
    {
        var nextSecond = incident.Began.AddSeconds(1);
        return incident.Ended < nextSecond ? nextSecond : incident.Ended;
    }
}
