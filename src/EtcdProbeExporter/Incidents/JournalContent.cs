namespace EtcdProbeExporter.Incidents;

/// <summary>The events and incidents read from a journal.</summary>
/// <param name="Events">The events in the order in which they occurred.</param>
/// <param name="Incidents">The incidents in the order in which they began, with their timelines.</param>
/// <param name="LastSeen">When the last line was written, or null if the journal is empty.</param>
internal sealed record JournalContent(IReadOnlyList<TimelineEvent> Events, IReadOnlyList<Incident> Incidents, DateTimeOffset? LastSeen)
{
    /// <summary>Events up to this long before the first failed request also belong to the incident.</summary>
    private static readonly TimeSpan EventLeadTime = TimeSpan.FromSeconds(5);

    public static JournalContent Parse(IEnumerable<string> lines)
    {
        var events = new List<TimelineEvent>();
        var incidents = new Dictionary<string, (Incident Incident, DateTimeOffset At)>(StringComparer.Ordinal);
        DateTimeOffset? lastSeen = null;
        foreach (var line in lines)
        {
            if (JournalLine.Parse(line) is not { } parsed)
            {
                continue;
            }

            lastSeen = parsed.At;
            if (parsed.Event is { } timelineEvent)
            {
                events.Add(timelineEvent);
            }

            // If two exporters write to the same journal, one of them may not have seen the incident end.
            if (parsed.Incident is { Faults.Count: > 0 } incident && incidents.GetValueOrDefault(incident.Id).Incident is var known
                && !(known is { Ended: not null } && incident.Ended is null))
            {
                incidents[incident.Id] =
                    (incident.Timeline.Count > 0 ? incident : incident with { Timeline = known?.Timeline ?? [] }, parsed.At);
            }
        }

        return new JournalContent(
            events, [.. incidents.Values.Select(i => CompleteOpenIncident(i.Incident, i.At, events, lastSeen!.Value))
                .OrderBy(i => i.Began)], lastSeen);
    }

    /// <summary>
    /// Brings an open incident up to date with the time that has passed and the events that were written since its last line.
    /// </summary>
    private static Incident CompleteOpenIncident(
        Incident incident, DateTimeOffset writtenAt, List<TimelineEvent> events, DateTimeOffset lastSeen)
    {
        if (incident.Ended is not null)
        {
            return incident;
        }

        var timeline = incident.Timeline
            .Concat(events.Where(e => e.Cluster == incident.Cluster && e.At >= incident.Began - EventLeadTime))
            .Distinct().OrderBy(e => e.At).ToList();
        var surplus = Math.Max(0, timeline.Count - IncidentTracker.MaxEvents);
        timeline.RemoveRange(Math.Min(timeline.Count, IncidentTracker.LeadingEvents), surplus);
        return incident with
        {
            DurationSeconds = incident.DurationSeconds + Math.Max(0, (lastSeen - writtenAt).TotalSeconds),
            Timeline = timeline,
            EventsLeftOut = Math.Max(incident.EventsLeftOut, surplus),
        };
    }
}
