using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Creates an incident, and adds the faults, events and measurements of each evaluation to it.</summary>
internal static class IncidentFactory
{
    /// <summary>The maximum length of a timeline. A longer timeline keeps its first and its latest events.</summary>
    public const int MaxEvents = 120;

    /// <summary>The number of events that are always kept at the start of a timeline. Excess events are dropped after them.</summary>
    public const int LeadingEvents = 60;

    /// <summary>The limit on faults, and that on outages. A longer incident keeps its first and its newest rows.</summary>
    public const int MaxRows = 60;

    public const int LeadingRows = MaxRows / 2;

    private const int MaxChangeSummaries = 3;

    /// <summary>Slowness counts as present for this long after its last slow request, because its evidence is intermittent.</summary>
    private static readonly TimeSpan MaxSymptomAge = TimeSpan.FromSeconds(FaultEvidence.HoldSeconds);

    public static Incident Open(ClusterState state, EvaluationDelta delta, List<Fault> faults)
    {
        var began = faults.Min(f => f.Since);
        return new Incident
        {
            Id = $"{state.Name}-{began.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}",
            Cluster = state.Name,
            Began = began,
            Faults = [],
            // Earlier events are included, because a hung leader is replaced before the first request to it times out.
            Timeline = [.. delta.EarlierEvents.Where(e => e.At >= began).TakeLast(LeadingEvents)],
        };
    }

    public static Incident Extend(Incident incident, ClusterState state, EvaluationDelta delta, List<Fault> faults, WriteObservation writes)
    {
        var rows = UpdateFaults(incident.Faults, faults, state.TakenAt, delta.Elapsed.TotalSeconds);
        var dropped = rows.Skip(LeadingRows).Where(f => f is { Until: not null, IsCause: false }).Take(rows.Count - MaxRows).ToList();
        var extended = AddEvents(incident, delta.Events) with
        {
            Began = faults.Select(f => f.Since).Append(incident.Began).Min(), // A fault that is detected later may have begun earlier.
            Faults = [.. rows.Except<Fault>(dropped, ReferenceEqualityComparer.Instance)],
            RowsLeftOut = incident.RowsLeftOut + dropped.Count,
            QuorumLost = incident.QuorumLost || TimelineEventFactory.IsQuorumLost(state),
            IsQuorumInDoubt = QuorumMessages.IsQuorumInDoubt(state),
        };

        // An incident begins before its first evaluation, which may also be the exporter's first.
        var elapsed = incident.Faults.Count == 0 ? state.TakenAt - incident.Began : delta.Elapsed;
        extended = OutageRows.Update(extended, writes, state, elapsed);
        return WithDuration(extended, extended.RecoveredAt ?? state.TakenAt);
    }

    public static Incident AddEvents(Incident incident, IEnumerable<TimelineEvent> added)
    {
        var events = incident.Timeline.Concat(added).ToList();
        var surplus = Math.Max(0, events.Count - MaxEvents);
        events.RemoveRange(Math.Min(events.Count, LeadingEvents), surplus);
        return incident with { Timeline = events, EventsLeftOut = incident.EventsLeftOut + surplus };
    }

    /// <summary>Closes the incident as of its last row. Rows that are still ongoing end at the given time.</summary>
    public static Incident Close(Incident incident, DateTimeOffset at, string endedBy)
    {
        var closed = Interrupt(incident, at);
        return closed with { Ended = closed.RecoveredAt, EndedBy = endedBy };
    }

    /// <summary>Ends the ongoing rows at the time when they were last observed.</summary>
    public static Incident Interrupt(Incident incident, DateTimeOffset at)
    {
        var faults = incident.Faults.Select(fault => fault.Until is null ? EndFault(fault, at) with { EndNotObserved = true } : fault);
        var ended = OutageRows.UpdateOngoing(incident, outage => outage.End(at) with { EndNotObserved = true }) with
        {
            Faults = IncidentCause.Mark([.. faults]),
            WritesSucceed = false,
        };
        return WithDuration(ended, ended.RecoveredAt!.Value);
    }

    private static Incident WithDuration(Incident incident, DateTimeOffset end)
    {
        var seconds = IncidentDuration.Measure(incident.Began, end);
        return incident with { DurationSeconds = seconds, Cost = incident.Cost.FitInto(seconds) };
    }

    /// <summary>Continues or ends the ongoing rows, and adds one for each other fault. A row that has ended never changes.</summary>
    private static List<Fault> UpdateFaults(IReadOnlyList<Fault> recorded, List<Fault> current, DateTimeOffset now, double elapsed)
    {
        var unmatched = current.ToList();
        var rows = recorded.ToList();
        foreach (var (index, row) in recorded.Index().Where(entry => entry.Item.Until is null))
        {
            var next = unmatched.Find(fault => Continues(fault, row));
            unmatched.RemoveAll(fault => ReferenceEquals(fault, next));
            rows[index] = next is null ? EndFault(row, now) : ContinueFault(row, next, now, elapsed);
        }

        foreach (var fault in unmatched)
        {
            // A request can span two outages of an endpoint, and the first one already has that time.
            var earlier = rows.Where(row => row.Endpoint == fault.Endpoint && row.Until <= now)
                .Where(row => row.Alert == fault.Alert || (row.FailsWrites && fault.FailsWrites));
            var since = earlier.Select(row => row.Until!.Value).Append(fault.Since).Max();
            var evidence = new FaultEvidence().Add(fault, elapsed);
            rows.Add(fault with { Since = since, Seconds = IncidentDuration.Measure(since, now), Evidence = evidence });
        }

        return IncidentCause.Mark(rows);
    }

    /// <summary>
    /// Whether a fault continues an ongoing row. The alert may differ if the state is the same. A specific fault does not continue as a
    /// less specific one in another state: a member that was down and now has no leader is no longer down.
    /// </summary>
    private static bool Continues(Fault current, Fault row)
    {
        if (current.Endpoint != row.Endpoint)
        {
            return false;
        }

        if (row.Definition.IsDegradation || current.Definition.IsDegradation)
        {
            return row.Cause == current.Cause; // A slow disk can alternate between the alerts for fsyncs and for commits.
        }

        if (row.State == current.State)
        {
            return row.Alert == current.Alert || (row.Definition.State is { } state && state == current.Definition.State);
        }

        var isLessSpecific = row.Definition.Specificity == Specificity.Specific && current.Definition.Specificity != Specificity.Specific;
        return row.Alert == current.Alert && !isLessSpecific;
    }

    /// <summary>Adds the current evaluation to a row. The name of a removed member and the highest severity are kept.</summary>
    private static Fault ContinueFault(Fault row, Fault current, DateTimeOffset now, double elapsed) => WithDescription(row, current) with
    {
        Evidence = row.Evidence?.Add(current, elapsed),
        IsCause = current.IsCause,
        SecondsAsCause = row.SecondsAsCause + current.SecondsAsCause,
        Member = current.Member.Length > 0 ? current.Member : row.Member,
        Level = row.IsCritical ? row.Level : current.Level,
        DoNow = current.DoNow, // An earlier step may no longer be safe.
        LastSymptomAt = current.IsInQuietPeriod ? row.LastSymptomAt : current.LastSymptomAt,
        IsInQuietPeriod = current.IsInQuietPeriod && now - row.LastSymptomAt > MaxSymptomAge,
        Seconds = IncidentDuration.Measure(row.Since, now),
    };

    private static Fault EndFault(Fault row, DateTimeOffset at)
    {
        var described = row.Evidence is { } evidence ? WithDescription(row, evidence.SelectBest()) : row;
        var until = row.LastSymptomAt ?? at;
        return described with
        {
            Until = until > row.Since ? until : row.Since,
            Seconds = IncidentDuration.Measure(row.Since, until),
            LastSymptomAt = null,
            IsInQuietPeriod = false,
            Evidence = null,
        };
    }

    private static Fault WithDescription(Fault recorded, Fault source) =>
        recorded with { Alert = source.Alert, State = source.State, Stall = source.Stall, Cause = source.Cause, Text = source.Text };

    /// <param name="previous">The previous incident, or null. A measurement that covers part of it is left out.</param>
    public static Incident AddMeasurements(Incident incident, Diagnosis diagnosis, Incident? previous) => incident with
    {
        MemberMetrics = WorstMetricsAccumulator.Update(incident, diagnosis.State, previous),
        Thresholds = diagnosis.Thresholds.Overrides.Count > 0 ? diagnosis.Thresholds.Overrides : null,
        WhatChanged = previous?.Overlaps(diagnosis.Memory.Changes?.Changes.ComparedFrom, diagnosis.State.TakenAt) == true
            ? incident.WhatChanged
            : AddChangeSummary(incident.WhatChanged, diagnosis),
        WritesSucceed = !incident.IsQuorumInDoubt && HasWrittenDespiteFaults(diagnosis),
    };

    /// <summary>Whether a put contradicts the findings that imply an outage. Those rest on samples, which can be an interval old.</summary>
    private static bool HasWrittenDespiteFaults(Diagnosis diagnosis)
    {
        var outages = diagnosis.Findings.Where(finding => finding is { IsFault: true, Cause.StopsWrites: true }).ToList();
        if (outages.Count == 0)
        {
            return false;
        }

        // What a one-off check finds began before its first put.
        var state = diagnosis.State;
        var began = state.IsSingleCheck ? Instant.Origin : state.Probes.TakenAt - outages.Min(finding => finding.Age);
        return state.Probes.HasWrittenSince(began);
    }

    /// <summary>A comparison that the incident already has is also updated after its problem, because a stall is counted late.</summary>
    private static IReadOnlyList<ChangeSummary>? AddChangeSummary(IReadOnlyList<ChangeSummary>? recorded, Diagnosis diagnosis)
    {
        if (diagnosis.Memory.Changes?.Changes is { Since: not null } latest && recorded?.Any(old => old.Since == latest.Since) == true)
        {
            return [.. recorded.Select(old => old.Since == latest.Since ? latest.KeepLargerChanges(old) : old)];
        }

        // A summary without an earlier sample adds nothing to an existing one, as after a restart of the exporter.
        return diagnosis.Changes is not { } current || (current.Since is null && recorded is not null)
            ? recorded
            : [.. (recorded ?? []).Take(MaxChangeSummaries - 1), current];
    }
}
