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

    public const int MaxFaults = 60;

    private const int MaxChangeSummaries = 3;

    /// <summary>Returns the incident that one diagnosis shows without any history, or null if it has no fault.</summary>
    public static Incident? FromDiagnosis(Diagnosis diagnosis)
    {
        var faults = FaultFactory.FromDiagnosis(diagnosis, elapsed: TimeSpan.Zero);
        if (faults.Count == 0)
        {
            return null;
        }

        var state = diagnosis.State;
        var delta = EvaluationDelta.Empty;
        var opened = Open(state, delta, faults);
        var costs = new IncidentCostAccumulator(opened.Cost, LastAcknowledgedAt: null).Update(state, delta, isFirst: true);
        var incident = Extend(opened, state, delta, faults) with { Cost = costs.Cost };
        return StallAttribution.None.Add(state, incident).Apply(AddMeasurements(incident, diagnosis), state);
    }

    public static Incident Open(ClusterState state, EvaluationDelta delta, List<Fault> faults)
    {
        var cluster = state.Name;
        var began = faults.Min(f => f.Since);
        return new Incident
        {
            Id = CreateId(cluster, began),
            Cluster = cluster,
            Began = began,
            Faults = [],
            // Earlier events are included, because a hung leader is replaced before the first request to it times out.
            Timeline = [.. delta.EarlierEvents.Where(e => e.At >= began).TakeLast(LeadingEvents)],
        };
    }

    private static string CreateId(string cluster, DateTimeOffset began) => $"{cluster}-{began.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}";

    public static Incident Extend(Incident incident, ClusterState state, EvaluationDelta delta, List<Fault> faults)
    {
        var elapsed = delta.Elapsed.TotalSeconds;
        var recorded = incident.Faults.Select(f => faults.Find(n => FindRecordedFault(n, incident.Faults) == f) is { } current
            ? ContinueFault(f, current, elapsed)
            : EndFault(f, state.TakenAt));
        var added = faults.Where(n => FindRecordedFault(n, incident.Faults) is null)
            .Select(n => n with { Evidence = new FaultEvidence().Add(n, elapsed) });
        var events = incident.Timeline.Concat(delta.Events).ToList();
        var surplus = events.Count - MaxEvents;
        if (surplus > 0)
        {
            events.RemoveRange(LeadingEvents, surplus);
        }

        // A fault that is detected later may have begun earlier.
        var began = faults.Select(f => f.Since).Append(incident.Began).Min();
        var extended = incident with
        {
            Began = began,
            Faults = IncidentCause.Mark([.. recorded.Concat(added).Take(MaxFaults)]),
            Timeline = delta.Events.Count == 0 ? incident.Timeline : events,
            EventsLeftOut = incident.EventsLeftOut + Math.Max(0, surplus),
            QuorumLost = incident.QuorumLost || TimelineEventFactory.IsQuorumLost(state),
            IsQuorumInDoubt = QuorumMessages.IsQuorumInDoubt(state),
        };
        return WithDuration(extended, extended.RecoveredAt ?? state.TakenAt);
    }

    /// <summary>Closes the incident as of its last fault. Faults that are still ongoing end at the given time.</summary>
    public static Incident Close(Incident incident, DateTimeOffset at, string endedBy)
    {
        var closed = EndFaults(incident, at);
        return closed with
        {
            Ended = closed.RecoveredAt,
            EndedBy = endedBy,
            Cost = closed.Cost with { Endpoints = closed.Cost.GetEndpointOutages() },
        };
    }

    public static Incident EndFaults(Incident incident, DateTimeOffset at)
    {
        var ended = incident with { Faults = IncidentCause.Mark([.. incident.Faults.Select(fault => EndFault(fault, at))]) };
        return WithDuration(ended, ended.RecoveredAt!.Value);
    }

    private static Incident WithDuration(Incident incident, DateTimeOffset end)
    {
        var seconds = Math.Round(Math.Max(0, (end - incident.Began).TotalSeconds), 3);
        return incident with { DurationSeconds = seconds, Cost = incident.Cost.FitInto(seconds) };
    }

    /// <summary>
    /// Returns the recorded fault that the current fault continues, or null. The alert may differ if the state is the same.
    /// </summary>
    private static Fault? FindRecordedFault(Fault current, IReadOnlyList<Fault> faults) =>
        faults.FirstOrDefault(f => f.Alert == current.Alert && f.Endpoint == current.Endpoint && !IsSuperseded(f, current))
            ?? faults.FirstOrDefault(f => f.Endpoint == current.Endpoint && f.State == current.State && f.State is not null
                && f.Definition.State == current.Definition.State && f.Definition.State is not null);

    /// <summary>
    /// Whether a specific fault has given way to a less specific one in another state. For example, a member that was down and now has no
    /// leader is no longer down, so one fault ends and another begins. A degradation continues only as itself, and a fault that has
    /// ended returns only in the same state.
    /// </summary>
    private static bool IsSuperseded(Fault recorded, Fault current)
    {
        if (recorded.Definition.IsDegradation || current.Definition.IsDegradation)
        {
            return recorded.Cause != current.Cause;
        }

        var isLessSpecific = recorded.Definition.Specificity == Specificity.Specific
            && current.Definition.Specificity != Specificity.Specific;
        return recorded.State != current.State && (isLessSpecific || recorded.Until is not null);
    }

    /// <summary>Adds the current evaluation to a recorded fault. The name of a removed member and the highest severity are kept.</summary>
    private static Fault ContinueFault(Fault recorded, Fault current, double elapsed)
    {
        // A fault that was restored from the journal has no evidence other than its recorded cause.
        var evidence = (recorded.Evidence ?? new FaultEvidence().Add(recorded, recorded.Seconds)).Add(current, elapsed);
        return WithDescription(recorded, current) with
        {
            Evidence = evidence,
            IsCause = current.IsCause,
            TimeAsCause = recorded.TimeAsCause.Add(current.TimeAsCause),
            Member = current.Member.Length > 0 ? current.Member : recorded.Member,
            Level = recorded.IsCritical ? recorded.Level : current.Level,
            DoNow = current.DoNow, // An earlier step may no longer be safe.
            Until = null,
            LastSymptomAt = current.IsInQuietPeriod ? recorded.LastSymptomAt : current.LastSymptomAt,
            Seconds = recorded.Seconds + elapsed,
        };
    }

    private static Fault EndFault(Fault recorded, DateTimeOffset at)
    {
        if (recorded.Until is not null)
        {
            return recorded;
        }

        var described = recorded.Evidence is { } evidence ? WithDescription(recorded, evidence.SelectBest()) : recorded;
        var until = recorded.LastSymptomAt ?? at;
        until = until > recorded.Since ? until : recorded.Since;
        return described with
        {
            Until = until,
            Seconds = Math.Max(0, recorded.Seconds - (at - until).TotalSeconds),
            LastSymptomAt = null,
            IsInQuietPeriod = false,
        };
    }

    private static Fault WithDescription(Fault recorded, Fault source) =>
        recorded with { Alert = source.Alert, State = source.State, Stall = source.Stall, Cause = source.Cause, Text = source.Text };

    public static Incident AddMeasurements(Incident incident, Diagnosis diagnosis) => incident with
    {
        MemberMetrics = WorstMetricsAccumulator.Update(incident, diagnosis.State),
        Thresholds = diagnosis.Thresholds.Overrides.Count > 0 ? diagnosis.Thresholds.Overrides : null,
        WhatChanged = AddChangeSummary(incident.WhatChanged, diagnosis.Changes ?? FindLateChanges(incident, diagnosis)),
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

    /// <summary>Returns the latest state of a comparison that the incident already has, although its problem is over.</summary>
    private static ChangeSummary? FindLateChanges(Incident incident, Diagnosis diagnosis) =>
        diagnosis.Memory.Changes?.Changes is { } changes && incident.WhatChanged?.Any(old => old.Since == changes.Since) == true
            ? changes
            : null;

    private static IReadOnlyList<ChangeSummary>? AddChangeSummary(IReadOnlyList<ChangeSummary>? recorded, ChangeSummary? current)
    {
        // A summary without an earlier sample adds nothing to an existing one, as after a restart of the exporter.
        if (current is null || (current.Since is null && recorded is not null))
        {
            return recorded;
        }

        var earlier = (recorded ?? []).Where(old => old.Since != current.Since).Take(MaxChangeSummaries - 1);
        return [.. earlier, current];
    }
}
