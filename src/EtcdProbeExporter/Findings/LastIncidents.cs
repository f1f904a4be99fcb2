namespace EtcdProbeExporter.Findings;

/// <summary>
/// Periodically rewrites the recent incidents of every cluster, with their timelines, so that the end of the journal always contains them.
/// This is necessary because only the end is read at startup, and each rotation discards the previously rotated file. This class is not
/// thread-safe.
/// </summary>
/// <param name="most">The number of bytes between checkpoints, which is also the maximum size of a checkpoint.</param>
internal sealed class LastIncidents(IReadOnlyList<Incident> past, long most)
{
    private readonly Dictionary<string, List<Incident>> _clusters =
        past.GroupBy(i => i.Cluster).ToDictionary(g => g.Key, g => g.TakeLast(ClusterHistory.MostIncidents).ToList());

    // Null forces a checkpoint with the first line, because a process in a crash loop may never write enough to reach one.
    private long? _since;

    /// <summary>Forces a checkpoint before the next line. Called when the journal file is new.</summary>
    public void StartAnew() => _since = null;

    /// <summary>
    /// Returns the serialized line, preceded by a checkpoint if one is due. The checkpoint stays due until it has been fully enumerated.
    /// </summary>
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

    /// <summary>
    /// Serializes the latest incident of each cluster, then the second latest, and so on until the size limit is reached.
    /// </summary>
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
