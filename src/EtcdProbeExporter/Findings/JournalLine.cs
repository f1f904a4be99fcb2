using System.Text.Json;
using System.Text.Json.Serialization;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// One line of the journal: an event, an incident as it was then, or neither, which shows that the exporter ran. An incident has many
/// lines, of which the last one counts. While it goes on most are without its timeline, whose events have lines of their own.
/// </summary>
internal sealed record JournalLine
{
    public required DateTimeOffset At { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimelineEvent? Event { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Incident? Incident { get; init; }

    /// <summary>With its line break.</summary>
    public byte[] ToBytes() => [.. JsonSerializer.SerializeToUtf8Bytes(this, HistoryJson.Stored.JournalLine), (byte)'\n'];

    /// <summary>Null: it is no whole line, because its writer was killed in the middle of it.</summary>
    public static JournalLine? Parse(string line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, HistoryJson.Stored.JournalLine);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>
/// Which lines to write so that the end of a journal always has the last incidents of every cluster, with their timelines: older ones are
/// written again from time to time. What is read at a start is bounded, and a file that was put aside is lost with the next one. Not safe
/// for use by two threads.
/// </summary>
/// <param name="most">In bytes, from one time to the next, and for all of them together.</param>
internal sealed class LastIncidents(IReadOnlyList<Incident> past, long most)
{
    private readonly Dictionary<string, List<Incident>> _clusters =
        past.GroupBy(i => i.Cluster).ToDictionary(g => g.Key, g => g.TakeLast(ClusterHistory.MostIncidents).ToList());

    private long? _since; // null: nothing is written yet; a process that is killed again and again never writes much

    /// <summary>All are due again with the next line, since the file is a new one.</summary>
    public void StartAnew() => _since = null;

    /// <summary>The line as it is written, after those that are due again. They stay due until all of them have been taken.</summary>
    public IEnumerable<byte[]> With(JournalLine line)
    {
        if (line.Incident is { } incident)
        {
            Keep(incident);
        }

        if (_since is null || _since >= most)
        {
            foreach (var again in Again(line.At))
            {
                yield return again;
            }

            _since = 0;
        }

        var written = line.Incident is { Ended: null } open ? line with { Incident = open with { Timeline = [] } } : line;
        var bytes = written.ToBytes();
        _since += bytes.Length;
        yield return bytes;
    }

    private void Keep(Incident incident)
    {
        if (!_clusters.TryGetValue(incident.Cluster, out var known))
        {
            _clusters.Add(incident.Cluster, known = []);
        }

        known.RemoveAll(i => i.Id == incident.Id);
        known.Add(incident);
        if (known.Count > ClusterHistory.MostIncidents)
        {
            known.RemoveAt(0);
        }
    }

    /// <summary>The newest of each cluster first, then the one before it, as far as there is room.</summary>
    private IEnumerable<byte[]> Again(DateTimeOffset now)
    {
        var left = most;
        foreach (var (incident, _) in _clusters.Values
            .SelectMany(c => c.AsEnumerable().Reverse().Select((i, rank) => (i, rank))).OrderBy(i => i.rank).ToList())
        {
            var bytes = new JournalLine { At = now, Incident = incident }.ToBytes();
            left -= bytes.Length;
            if (left < 0)
            {
                yield break;
            }

            yield return bytes;
        }
    }
}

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
