using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>
/// Finds the period that a journal covers for each cluster, one line at a time. It begins with the first list that names the cluster.
/// Earlier lines are copies, or do not show whether writes were probed. This class is not thread-safe.
/// </summary>
internal sealed class JournalCoverage
{
    private readonly Dictionary<string, (Coverage Coverage, string Writer)> _clusters = new(StringComparer.Ordinal);

    /// <summary>When each writer last showed that it was probing. Its own events do not, because one of them reports its start.</summary>
    private readonly Dictionary<string, DateTimeOffset> _probingAt = new(StringComparer.Ordinal);

    public void Add(JournalLine line)
    {
        if (line.Incident is not null || line.Event is { Cluster: null })
        {
            return;
        }

        if (line.Event is { Cluster: { } cluster } timelineEvent && _clusters.TryGetValue(cluster, out var known))
        {
            _clusters[cluster] = (known.Coverage.Add(timelineEvent), known.Writer);
        }

        var writer = line.Writer ?? "";
        if (line.Clusters is { } probed)
        {
            SetClusters([.. probed.OfType<string>()], writer, line.At);
        }

        _probingAt[writer] = line.At;
    }

    /// <param name="lastSeenByWriter">The time of each writer's last line.</param>
    public IReadOnlyList<Coverage> ToList(IReadOnlyDictionary<string, DateTimeOffset> lastSeenByWriter) =>
        [.. _clusters.Values.Select(known => known.Coverage.Suspend(lastSeenByWriter[known.Writer]))];

    private void SetClusters(HashSet<string> probed, string writer, DateTimeOffset at)
    {
        foreach (var (cluster, known) in _clusters.Where(pair => pair.Value.Writer == writer && !probed.Contains(pair.Key)).ToList())
        {
            _clusters[cluster] = (known.Coverage.Suspend(_probingAt.GetValueOrDefault(writer, at)), writer);
        }

        foreach (var cluster in probed)
        {
            var coverage = _clusters.TryGetValue(cluster, out var known) ? known.Coverage : new Coverage { Cluster = cluster, Since = at };
            _clusters[cluster] = (coverage.Resume(at), writer);
        }
    }
}
