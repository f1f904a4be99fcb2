using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>Finds the period that a journal covers for each cluster, one line at a time. This class is not thread-safe.</summary>
internal sealed class JournalCoverage
{
    private readonly Dictionary<string, (Coverage Coverage, string Writer)> _clusters = new(StringComparer.Ordinal);

    /// <summary>When each writer last showed that it was probing. Its own events do not, because one of them reports its start.</summary>
    private readonly Dictionary<string, DateTimeOffset> _probingAt = new(StringComparer.Ordinal);

    /// <summary>The time of the first line without an incident. Older incidents are copies, and others may be missing.</summary>
    private DateTimeOffset? _start;

    public void Add(JournalLine line)
    {
        var writer = line.Writer ?? "";
        if (line.Incident is { Cluster: not null } incident)
        {
            _clusters.TryAdd(incident.Cluster, (new Coverage { Cluster = incident.Cluster, Since = incident.Began }, writer));
            return;
        }

        _start ??= line.At;
        if (line.Event is { Cluster: null })
        {
            return;
        }

        if (line.Event is { Cluster: { } cluster } timelineEvent)
        {
            _clusters[cluster] = (Resume(cluster, line.At).Add(timelineEvent), writer);
        }

        if (line.Clusters is { } probed)
        {
            SetClusters([.. probed.OfType<string>()], writer, line.At);
        }

        _probingAt[writer] = line.At;
    }

    /// <param name="lastSeenByWriter">The time of each writer's last line.</param>
    public IReadOnlyList<Coverage> ToList(IReadOnlyDictionary<string, DateTimeOffset> lastSeenByWriter) =>
    [
        .. from known in _clusters.Values
           let until = known.Coverage.Until ?? lastSeenByWriter[known.Writer]
           select known.Coverage.DropBefore(_start ?? until) with { Until = until },
    ];

    private void SetClusters(HashSet<string> probed, string writer, DateTimeOffset at)
    {
        foreach (var (cluster, known) in _clusters.Where(pair => pair.Value.Writer == writer && !probed.Contains(pair.Key)).ToList())
        {
            _clusters[cluster] = (known.Coverage with { Until = known.Coverage.Until ?? _probingAt.GetValueOrDefault(writer, at) }, writer);
        }

        foreach (var cluster in probed)
        {
            _clusters[cluster] = (Resume(cluster, at), writer);
        }
    }

    /// <summary>Returns the coverage of a cluster that is monitored at the given time.</summary>
    private Coverage Resume(string cluster, DateTimeOffset at)
    {
        if (!_clusters.TryGetValue(cluster, out var known))
        {
            return new Coverage { Cluster = cluster, Since = at };
        }

        return known.Coverage.Until is { } removedAt ? known.Coverage.AddGap(removedAt, at) with { Until = null } : known.Coverage;
    }
}
