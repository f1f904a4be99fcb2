using System.Collections.Concurrent;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Stores the events and incidents of all clusters and of the exporter itself. A cluster keeps its history when it is reconfigured. This
/// class is thread-safe.
/// </summary>
/// <param name="journal">The journal that persists the history and provides that of earlier processes, or null if there is none.</param>
internal sealed class History(TimeProvider time, Journal? journal)
{
    private const string Removed = "the cluster was removed from the configuration";

    private readonly ConcurrentDictionary<string, ClusterHistory> _clusters = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<TimelineEvent> _own = new();
    private volatile JournalContent? _past = journal?.TakePast();

    /// <summary>The current time on the clock that timestamps the events.</summary>
    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>The journal's backlog, or null if journal writes succeed or there is no journal.</summary>
    public JournalBacklog? Backlog => journal?.Backlog;

    /// <summary>Provides the latest results of the disk probe on the exporter's node, or null if there are none.</summary>
    public Func<DiskSnapshot?> Disk { private get; set; } = static () => null;

    /// <summary>The errors of the latest configuration reload. Empty if that configuration is in effect.</summary>
    public IReadOnlyList<string> ConfigurationObjections { private get; set; } = [];

    /// <summary>The number of journal lines not yet written, or null if there is no journal.</summary>
    public int? PendingLines => journal?.Pending;

    /// <summary>Returns the incidents of the named cluster, or of all clusters, in the order in which they began.</summary>
    public IReadOnlyList<Incident> Incidents(string? cluster = null, DateTimeOffset? since = null) =>
    [
        .. Of(cluster).SelectMany(c => c.Incidents).Where(i => i.Ended is null || since is null || i.Ended >= since).OrderBy(i => i.Began),
    ];

    /// <summary>
    /// Returns the events of the named cluster, or of all clusters, oldest first. The exporter's own events are always included.
    /// </summary>
    public IReadOnlyList<TimelineEvent> Events(string? cluster = null, DateTimeOffset? since = null) =>
    [
        .. _own.Concat(Of(cluster).SelectMany(c => c.Events)).Where(e => since is null || e.At >= since).OrderBy(e => e.At),
    ];

    /// <summary>Starts or resumes recording the history of a cluster.</summary>
    public ClusterHistory Begin(ClusterConfiguration cluster)
    {
        var history = _clusters.GetOrAdd(cluster.Name, Make);
        history.Begin(cluster.Probe);
        return history;
    }

    /// <summary>
    /// Discards all clusters except the given ones and closes their incidents. Call this after all clusters of a configuration have been
    /// started. The history from the journal is restored only for the clusters of the first configuration.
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

    /// <summary>Writes the open incidents and a shutdown event to the journal.</summary>
    public void Stop()
    {
        foreach (var cluster in _clusters.Values)
        {
            cluster.Save();
        }

        Add(EventKind.Exporter, "the exporter stopped");
    }

    /// <summary>Records an event about the exporter itself.</summary>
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

    /// <summary>Returns a finding for a failed reload, or null. It is only a note, because etcd is unaffected.</summary>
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
