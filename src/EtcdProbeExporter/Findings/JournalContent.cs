namespace EtcdProbeExporter.Findings;

/// <summary>The events and incidents read from a journal.</summary>
/// <param name="Events">The events in the order in which they occurred.</param>
/// <param name="Incidents">The incidents in the order in which they began, with their timelines.</param>
/// <param name="LastSeen">When the last line was written, or null if the journal is empty.</param>
internal sealed record JournalContent(IReadOnlyList<TimelineEvent> Events, IReadOnlyList<Incident> Incidents, DateTimeOffset? LastSeen)
{
    /// <summary>Events up to this long before the first failed request also belong to the incident.</summary>
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(5);

    public static JournalContent Of(IEnumerable<string> lines)
    {
        var events = new List<TimelineEvent>();
        var incidents = new Dictionary<string, (Incident Incident, DateTimeOffset At)>(StringComparer.Ordinal);
        DateTimeOffset? seen = null;
        foreach (var line in lines)
        {
            if (JournalLine.Parse(line) is not { } written)
            {
                continue;
            }

            seen = written.At;
            if (written.Event is { } happened)
            {
                events.Add(happened);
            }

            // If two exporters write to the same journal, one of them may not have seen the incident end.
            if (written.Incident is { Faults.Count: > 0 } incident && incidents.GetValueOrDefault(incident.Id).Incident is var known
                && !(known is { Ended: not null } && incident.Ended is null))
            {
                incidents[incident.Id] =
                    (incident.Timeline.Count > 0 ? incident : incident with { Timeline = known?.Timeline ?? [] }, written.At);
            }
        }

        return new JournalContent(
            events, [.. incidents.Values.Select(i => Whole(i.Incident, i.At, events, seen!.Value)).OrderBy(i => i.Began)], seen);
    }

    /// <summary>
    /// Brings an open incident up to date with the time that has passed and the events that were written since its last line.
    /// </summary>
    private static Incident Whole(Incident incident, DateTimeOffset written, List<TimelineEvent> events, DateTimeOffset seen)
    {
        if (incident.Ended is not null)
        {
            return incident;
        }

        var own = incident.Timeline
            .Concat(events.Where(e => e.Cluster == incident.Cluster && e.At >= incident.Began - Before))
            .Distinct().OrderBy(e => e.At).ToList();
        var surplus = Math.Max(0, own.Count - IncidentFold.MostEvents);
        own.RemoveRange(Math.Min(own.Count, IncidentFold.FirstEvents), surplus);
        return incident with
        {
            DurationSeconds = incident.DurationSeconds + Math.Max(0, (seen - written).TotalSeconds),
            Timeline = own,
            EventsLeftOut = Math.Max(incident.EventsLeftOut, surplus),
        };
    }
}
