namespace EtcdProbeExporter.Findings;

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
