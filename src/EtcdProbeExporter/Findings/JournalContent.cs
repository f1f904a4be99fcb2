namespace EtcdProbeExporter.Findings;

/// <summary>What a journal holds.</summary>
/// <param name="Events">In the order in which they happened.</param>
/// <param name="Incidents">In the order in which they began, with their timelines.</param>
/// <param name="LastSeen">When the last line was written; null: there is none.</param>
internal sealed record JournalContent(IReadOnlyList<TimelineEvent> Events, IReadOnlyList<Incident> Incidents, DateTimeOffset? LastSeen)
{
    /// <summary>Events that show shortly before the first call fails are the incident's all the same.</summary>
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

            // Of two exporters that write here, one may not have seen the end.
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

    /// <summary>An incident that goes on was written some time before the last line: it has aged since, and more has happened.</summary>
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
