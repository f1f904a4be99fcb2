namespace EtcdProbeExporter.Incidents;

/// <summary>
/// Periodically rewrites the recent incidents of every cluster, with their timelines, so that the end of the journal always contains them.
/// This is necessary because only the end is read at startup, and each rotation discards the previously rotated file. This class is not
/// thread-safe.
/// </summary>
/// <param name="maxBytes">The number of bytes between checkpoints, which is also the maximum size of a checkpoint.</param>
internal sealed class JournalCheckpointer(IReadOnlyList<Incident> restored, long maxBytes)
{
    private readonly Dictionary<string, List<Incident>> _clusters =
        restored.GroupBy(i => i.Cluster).ToDictionary(g => g.Key, g => g.TakeLast(ClusterHistory.MaxIncidents).ToList());

    // Null forces a checkpoint with the first line, because a process in a crash loop may never write enough to reach one.
    private long? _bytesSinceCheckpoint;

    /// <summary>Forces a checkpoint before the next line. Called when the journal file is new.</summary>
    public void ForceCheckpoint() => _bytesSinceCheckpoint = null;

    /// <summary>
    /// Returns the serialized line, preceded by a checkpoint if one is due. The checkpoint stays due until it has been fully enumerated.
    /// </summary>
    public IEnumerable<byte[]> Serialize(JournalLine line)
    {
        if (line.Incident is { } incident)
        {
            Track(incident);
        }

        if (_bytesSinceCheckpoint is null || _bytesSinceCheckpoint >= maxBytes)
        {
            foreach (var checkpointLine in CreateCheckpoint(line.At))
            {
                yield return checkpointLine;
            }

            _bytesSinceCheckpoint = 0;
        }

        var written = line.Incident is { Ended: null } open ? line with { Incident = open with { Timeline = [] } } : line;
        var bytes = written.ToBytes();
        _bytesSinceCheckpoint += bytes.Length;
        yield return bytes;
    }

    private void Track(Incident incident)
    {
        if (!_clusters.TryGetValue(incident.Cluster, out var known))
        {
            _clusters.Add(incident.Cluster, known = []);
        }

        known.RemoveAll(i => i.Id == incident.Id);
        known.Add(incident);
        if (known.Count > ClusterHistory.MaxIncidents)
        {
            known.RemoveAt(0);
        }
    }

    /// <summary>
    /// Serializes the latest incident of each cluster, then the second latest, and so on until the size limit is reached.
    /// </summary>
    private IEnumerable<byte[]> CreateCheckpoint(DateTimeOffset now)
    {
        var remainingBytes = maxBytes;
        foreach (var (incident, _) in _clusters.Values
            .SelectMany(c => c.AsEnumerable().Reverse().Select((i, rank) => (i, rank))).OrderBy(i => i.rank).ToList())
        {
            var bytes = new JournalLine { At = now, Incident = incident }.ToBytes();
            remainingBytes -= bytes.Length;
            if (remainingBytes < 0)
            {
                yield break;
            }

            yield return bytes;
        }
    }
}
