using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>Holds one journal line for each of the latest incidents of every cluster. This class is not thread-safe.</summary>
internal sealed class LatestIncidents(int maxPerCluster)
{
    private readonly Dictionary<string, Dictionary<string, JournalLine>> _clusters = new(StringComparer.Ordinal);

    public IEnumerable<JournalLine> Lines => _clusters.Values.SelectMany(lines => lines.Values);

    public JournalLine? Find(Incident incident) => _clusters.GetValueOrDefault(incident.Cluster)?.GetValueOrDefault(incident.Id);

    /// <summary>Adds the line of an incident, or replaces its earlier line.</summary>
    public void Add(JournalLine line)
    {
        var incident = line.Incident!;
        if (!_clusters.TryGetValue(incident.Cluster, out var lines))
        {
            lines = new(StringComparer.Ordinal);
            _clusters.Add(incident.Cluster, lines);
        }

        lines[incident.Id] = line;
        if (lines.Count > maxPerCluster)
        {
            lines.Remove(lines.MinBy(known => known.Value.Incident!.Began).Key);
        }
    }

    public void Remove(Func<JournalLine, bool> predicate)
    {
        foreach (var incident in Lines.Where(predicate).Select(line => line.Incident!).ToList())
        {
            _clusters[incident.Cluster].Remove(incident.Id);
        }
    }

    /// <summary>Returns the latest incident of each cluster, then the second latest, and so on.</summary>
    public IEnumerable<JournalLine> RankByRecency() => _clusters.Values
        .SelectMany(lines => lines.Values.OrderByDescending(line => line.Incident!.Began).Index())
        .OrderBy(ranked => ranked.Index)
        .Select(ranked => ranked.Item);
}
