using System.Collections.Concurrent;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What happened to all clusters and to the exporter itself. A cluster that is configured anew goes on with its history. Safe for use by
/// many threads.
/// </summary>
/// <param name="journal">Where all of it is written down, and what earlier processes wrote there; null: nowhere.</param>
internal sealed class History(TimeProvider time, Journal? journal)
{
    private const string Removed = "the cluster was removed from the configuration";

    private readonly ConcurrentDictionary<string, ClusterHistory> _clusters = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<TimelineEvent> _own = new();
    private volatile JournalContent? _past = journal?.TakePast();

    /// <summary>By the clock of the events.</summary>
    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Null: what happens is written down, or is to be written nowhere.</summary>
    public JournalBacklog? Backlog => journal?.Backlog;

    /// <summary>What is known of the disk beside the exporter; null: nothing.</summary>
    public Func<DiskSnapshot?> Disk { private get; set; } = static () => null;

    /// <summary>Why the newest configuration is not in force; empty: it is.</summary>
    public IReadOnlyList<string> ConfigurationObjections { private get; set; } = [];

    /// <summary>Lines of the journal that are not in its file yet; null where there is none.</summary>
    public int? PendingLines => journal?.Pending;

    /// <summary>Incidents of all clusters in the order in which they began, of one cluster if it is named.</summary>
    public IReadOnlyList<Incident> Incidents(string? cluster = null, DateTimeOffset? since = null) =>
    [
        .. Of(cluster).SelectMany(c => c.Incidents).Where(i => i.Ended is null || since is null || i.Ended >= since).OrderBy(i => i.Began),
    ];

    /// <summary>The same of events; those of the exporter itself belong to every cluster.</summary>
    public IReadOnlyList<TimelineEvent> Events(string? cluster = null, DateTimeOffset? since = null) =>
    [
        .. _own.Concat(Of(cluster).SelectMany(c => c.Events)).Where(e => since is null || e.At >= since).OrderBy(e => e.At),
    ];

    /// <summary>The cluster is watched from now on.</summary>
    public ClusterHistory Begin(ClusterConfiguration cluster)
    {
        var history = _clusters.GetOrAdd(cluster.Name, Make);
        history.Begin(cluster.Probe);
        return history;
    }

    /// <summary>
    /// The others are not watched any more, and forgotten. To be called once all clusters of a configuration have begun: what an earlier
    /// process wrote belongs to those of the first one. One that is added later was not watched before.
    /// </summary>
    public void Keep(IReadOnlyCollection<string> clusters)
    {
        foreach (var left in _past?.Incidents.Where(i => i.Ended is null && !clusters.Contains(i.Cluster)) ?? [])
        {
            var end = _past!.LastSeen!.Value;
            Write(new JournalLine { At = Now, Incident = left with { Ended = end, EndedBy = Removed } });
        }

        _past = null;
        foreach (var gone in _clusters.Keys.Except(clusters))
        {
            if (_clusters.TryRemove(gone, out var history))
            {
                history.End(Removed);
            }
        }
    }

    /// <summary>The exporter stops: incidents that go on are written down as they are now.</summary>
    public void Stop()
    {
        foreach (var cluster in _clusters.Values)
        {
            cluster.Save();
        }

        Add(EventKind.Exporter, "the exporter stopped");
    }

    /// <summary>Something happened to the exporter itself.</summary>
    public void Add(EventKind kind, string text)
    {
        var happened = new TimelineEvent { At = time.GetUtcNow(), Cluster = null, Kind = kind, Text = text };
        _own.Enqueue(happened);
        while (_own.Count > ClusterHistory.MostEvents)
        {
            _own.TryDequeue(out _);
        }

        Write(new JournalLine { At = happened.At, Event = happened });
    }

    private IEnumerable<ClusterHistory> Of(string? cluster) => _clusters.Values.Where(c => cluster is null || c.Cluster == cluster);

    /// <summary>It is nothing of etcd's: no more than a note on a cluster.</summary>
    private Finding? RefusedConfiguration() => ConfigurationObjections is { Count: > 0 } objections
        ? Finding.Note(
            Alerts.ConfigRefused,
            null,
            $"config reload failed, so the previous configuration remains in effect: {objections[0]}"
                + (objections.Count > 1 ? $" (and {objections.Count - 1} more, see the log output)" : ""))
        : null;

    private ClusterHistory Make(string name)
    {
        var history = new ClusterHistory(name, time, Write)
        {
            OfExporter = () =>
            [
                .. new[] { RefusedConfiguration(), Backlog?.ToFinding(), Disk() is { } disk ? DiskFinding.Of(disk) : null }
                    .OfType<Finding>(),
            ],
        };
        if (_past is { LastSeen: { } seen } past)
        {
            history.Restore(
                [.. past.Events.Where(e => e.Cluster == name)], [.. past.Incidents.Where(i => i.Cluster == name)], seen,
                past.Events.Count > 0 ? past.Events[0].At : null);
        }

        return history;
    }

    private void Write(JournalLine line) => journal?.Add(line);
}
