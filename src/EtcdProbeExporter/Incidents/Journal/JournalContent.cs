using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>The events and incidents read from a journal, which one or more exporters wrote.</summary>
/// <param name="Events">The latest events of each cluster, in the order in which they occurred.</param>
/// <param name="IncidentLines">
/// One line for each incident, in the order in which they began. It has the full timeline, and is dated when its writer was last seen.
/// </param>
/// <param name="LastSeen">The latest time of any line, or null if the journal is empty.</param>
internal sealed record JournalContent(
    IReadOnlyList<TimelineEvent> Events, IReadOnlyList<JournalLine> IncidentLines, DateTimeOffset? LastSeen)
{
    /// <summary>The closed incidents that an exporter retains of each cluster, and an open one.</summary>
    public const int RestoredIncidents = Incident.MaxRetained + 1;

    /// <summary>The limit for each cluster. Every line of an open incident searches these events, and a closed one has its own.</summary>
    public const int MaxEvents = 1000;

    /// <summary>Events up to this long before the first failed request also belong to the incident.</summary>
    private static readonly TimeSpan EventLeadTime = TimeSpan.FromSeconds(5);

    /// <summary>The incidents in the order in which they began, with their timelines.</summary>
    public IReadOnlyList<Incident> Incidents => [.. IncidentLines.Select(line => line.Incident!)];

    /// <summary>The period that the journal covers for each cluster of which it has a line.</summary>
    public IReadOnlyList<Coverage> Coverage { get; private init; } = [];

    /// <summary>When the record of each cluster begins.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> RecordedSince { get; private init; } = new Dictionary<string, DateTimeOffset>();

    /// <summary>When each writer was last probing. Lines without a writer have an empty key.</summary>
    private Dictionary<string, DateTimeOffset> LastSeenByWriter { get; init; } = [];

    /// <summary>The writer that last named each cluster.</summary>
    private Dictionary<string, string> WriterByCluster { get; init; } = [];

    public static JournalContent Parse(IEnumerable<string> lines) => Parse(lines, maxIncidents: int.MaxValue, MaxEvents);

    /// <summary>Keeps only what an exporter holds of each cluster, so that the memory does not depend on the size of the journal.</summary>
    public static JournalContent ParseRecent(IEnumerable<string> lines) => Parse(lines, RestoredIncidents, IncidentRecorder.MaxEvents);

    private static JournalContent Parse(IEnumerable<string> lines, int maxIncidents, int maxEvents)
    {
        var events = new Dictionary<string, Queue<(int Position, TimelineEvent Event)>>(StringComparer.Ordinal);
        var incidents = new LatestIncidents(maxIncidents);
        var lastSeenByWriter = new Dictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        var writerByCluster = new Dictionary<string, string>(StringComparer.Ordinal);
        var runByWriter = new Dictionary<string, Run>(StringComparer.Ordinal);
        var runByIncident = new Dictionary<string, Run>(StringComparer.Ordinal);
        var coverage = new JournalCoverage(incidents);
        DateTimeOffset? lastSeen = null;
        var recordedSince = new Dictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        foreach (var (position, line) in lines.Select(JournalLine.Parse).OfType<JournalLine>().Index())
        {
            // The copy of an incident keeps the time of its original.
            var writer = line.Writer ?? "";
            var isCurrent = line is { ShowsProbing: true, Incident: null }; // Its time counts even if the clock was set back.
            lastSeen = lastSeen > line.At ? lastSeen : line.At;
            if (isCurrent || (line.ShowsProbing && line.At > lastSeenByWriter.GetValueOrDefault(writer)))
            {
                lastSeenByWriter[writer] = line.At;
            }

            // The lines of a later process do not show that an open incident went on.
            if (line.IsStartOrStop && runByWriter.Remove(writer, out var endedRun))
            {
                endedRun.LastSeen = lastSeenByWriter[writer];
            }

            // An incident's line does not count, because it can be a copy from a file that is gone.
            string?[] named = [line.Event?.Cluster, .. line.Monitored ?? line.Clusters ?? []];
            foreach (var name in named.OfType<string>())
            {
                recordedSince[name] = new[] { recordedSince.GetValueOrDefault(name, line.At), line.At }.Min();
                writerByCluster[name] = writer;
            }

            coverage.Add(line);
            if (line.Event is { } timelineEvent)
            {
                var cluster = timelineEvent.Cluster ?? "";
                var clusterEvents = events[cluster] = events.GetValueOrDefault(cluster) ?? [];
                clusterEvents.Enqueue((position, timelineEvent));
                if (clusterEvents.Count > maxEvents)
                {
                    clusterEvents.Dequeue();
                }
            }

            if (line.Incident is { Faults.Count: > 0 } incident)
            {
                Add(line, incident);
            }
        }

        var completed =
            from line in incidents.Lines
            let endOfRun = runByIncident[line.Incident!.Id].LastSeen ?? lastSeenByWriter[line.Writer ?? ""]
            let seenAt = line.MayBeOutdated ? line.At : endOfRun
            orderby line.Incident!.Began
            select line with { At = seenAt, Incident = AddTime(AddEvents(line.Incident!), seenAt - line.At) };
        var allEvents = events.Values.SelectMany(entries => entries).OrderBy(entry => entry.Position).Select(entry => entry.Event);
        return new JournalContent([.. allEvents], [.. completed], lastSeen)
        {
            Coverage = coverage.ToList(),
            RecordedSince = recordedSince,
            LastSeenByWriter = lastSeenByWriter,
            WriterByCluster = writerByCluster,
        };

        void Add(JournalLine line, Incident incident)
        {
            // If two exporters write to the same journal, one of them may not have seen the incident end.
            var known = incidents.Find(incident)?.Incident;
            if (known is { Ended: not null } && incident.Ended is null)
            {
                return;
            }

            runByWriter.TryAdd(line.Writer ?? "", new Run());
            runByIncident[incident.Id] = runByWriter[line.Writer ?? ""];

            // The first events of a long incident are added now, because later events displace them.
            var merged = incident.Timeline.Count > 0 ? incident : incident with { Timeline = known?.Timeline ?? [] };
            incidents.Add(line with { Incident = merged.Timeline.Count < IncidentFactory.LeadingEvents ? AddEvents(merged) : merged });
        }

        // The lines of an open incident omit its timeline.
        Incident AddEvents(Incident incident)
        {
            if (incident.Ended is not null)
            {
                return incident;
            }

            var known = events.GetValueOrDefault(incident.Cluster)?.Select(entry => entry.Event) ?? [];
            var timeline = incident.Timeline.Union(known.Where(e => e.At >= incident.Began - EventLeadTime)).OrderBy(e => e.At);
            var merged = IncidentFactory.AddEvents(incident with { Timeline = [], EventsLeftOut = 0 }, timeline);
            return merged with { EventsLeftOut = Math.Max(incident.EventsLeftOut, merged.EventsLeftOut) };
        }
    }

    /// <summary>
    /// Returns when a cluster was last monitored, either by the given writer or by another one that recorded it. Returns null if the
    /// journal has no line from any of them.
    /// </summary>
    public DateTimeOffset? GetLastSeen(string cluster, JournalWriter writer)
    {
        var incidentWriters = IncidentLines.Where(line => line.Incident!.Cluster == cluster).Select(line => line.Writer ?? "");
        var writers = incidentWriters.Append(WriterByCluster.GetValueOrDefault(cluster, "")).Append(writer.Id);
        return writers.Max(id => LastSeenByWriter.TryGetValue(id, out var at) ? at : (DateTimeOffset?)null);
    }

    /// <summary>Adds the time since its last line to an incident with an ongoing fault. The end of a row would have been written.</summary>
    private static Incident AddTime(Incident incident, TimeSpan elapsed)
    {
        if (!incident.HasOngoingFault)
        {
            return incident;
        }

        var longer = incident with { DurationSeconds = incident.DurationSeconds + Math.Max(0, elapsed.TotalSeconds) };
        return OutageRows.UpdateOngoing(longer, outage => outage.ContinueTo(longer.KnownUntil));
    }

    /// <summary>One process of a writer.</summary>
    private sealed class Run
    {
        /// <summary>Null until a start or a stop has ended the run.</summary>
        public DateTimeOffset? LastSeen { get; set; }
    }
}
