using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>
/// Reads the periods in which each cluster's writes were observed, one line at a time. A period begins with a list that names the cluster,
/// and ends at the last checkpoint before a list that does not, or before a start or stop. This class is not thread-safe.
/// </summary>
internal sealed class JournalCoverage(LatestIncidents incidents)
{
    private readonly Dictionary<string, (Coverage Coverage, string Writer)> _clusters = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTimeOffset> _observedUntil = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<string>> _lists = new(StringComparer.Ordinal);
    private readonly HashSet<string> _writersWithCheckpoints = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Incident> _longIncidents = new(StringComparer.Ordinal); // The latest of each cluster.

    public void Add(JournalLine line)
    {
        var writer = line.Writer ?? "";
        var isResumed = line.ObservedUntil is not null && _writersWithCheckpoints.Add(writer); // The start was another process's.
        if (line.ObservedUntil is { } until)
        {
            _observedUntil[writer] = until;
        }
        else if (line.Clusters is not null || line.IsStartOrStop)
        {
            _writersWithCheckpoints.Remove(writer);
        }

        if (line.Clusters is not null || line.IsStartOrStop || isResumed)
        {
            _lists[writer] = line.Clusters?.OfType<string>().ToHashSet() ?? _lists.GetValueOrDefault(writer) ?? [];
            SetClusters(line.IsStartOrStop ? [] : _lists[writer], writer, line.At);
        }

        if (line is { MayBeOutdated: true, Incident: { } incident })
        {
            _longIncidents[incident.Cluster] = incident;
        }

        if (line.ShowsProbing && !_writersWithCheckpoints.Contains(writer))
        {
            AddLineOfOlderRelease(line, writer);
        }
    }

    public IReadOnlyList<Coverage> ToList() => [.. _clusters.Values.Select(known => Suspend(known.Coverage, known.Writer))];

    private Coverage Suspend(Coverage coverage, string writer)
    {
        var observedUntil = _observedUntil.GetValueOrDefault(writer);
        var latest = _longIncidents.TryGetValue(coverage.Cluster, out var incident) ? incidents.Find(incident) : null;
        return coverage.Suspend(latest is { MayBeOutdated: true } && latest.At < observedUntil ? latest.At : observedUntil);
    }

    /// <summary>Those releases wrote no checkpoints. They reported a gap in an event, or in an incident that hid the writes.</summary>
    private void AddLineOfOlderRelease(JournalLine line, string writer)
    {
        var (cluster, gapStart, gapEnd) = line switch
        {
            { Incident: { Cost: { NotWritableSeconds: null } or { NotObservedSeconds: > 0 } } i } => (i.Cluster, i.Began, i.KnownUntil),
            _ => (line.Event?.Cluster, line.Event?.NothingKnownSince, line.At),
        };
        if (gapStart is { } since && _clusters.TryGetValue(cluster ?? "", out var known) && known.Coverage.Until is null)
        {
            _clusters[cluster!] = (known.Coverage.Suspend(since).Resume(gapEnd), known.Writer);
        }

        if (line.At > _observedUntil.GetValueOrDefault(writer))
        {
            _observedUntil[writer] = line.At;
        }
    }

    private void SetClusters(HashSet<string> observed, string writer, DateTimeOffset at)
    {
        foreach (var (cluster, known) in _clusters.Where(pair => pair.Value.Writer == writer && !observed.Contains(pair.Key)).ToList())
        {
            _clusters[cluster] = (Suspend(known.Coverage, writer), writer);
        }

        foreach (var cluster in observed)
        {
            var (coverage, previousWriter) = _clusters.GetValueOrDefault(cluster, (new Coverage { Cluster = cluster, Since = at }, writer));
            var previous = previousWriter == writer ? coverage : Suspend(coverage, previousWriter);
            _clusters[cluster] = (previous.Resume(at), writer);
        }
    }
}
