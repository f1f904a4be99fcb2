using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Metrics;

/// <summary>Every metric that this program exposes, and what is asked for its value at a scrape.</summary>
internal sealed class ProductMetrics
{
    private readonly TimeProvider _time;
    private readonly SubjectSeries<ProbeEvent> _lags;
    private readonly SubjectSeries<ExporterState> _exporter;
    private readonly SubjectSeries<TimeSpan?> _syncs;
    private readonly SubjectSeries<DiskSnapshot> _disk;
    private readonly SubjectSeries<ProcessState> _process;
    private readonly Dictionary<string, ClusterInstruments> _clusters = new(StringComparer.Ordinal);
    private readonly ProcessState _processState = new();
    private ExporterState _state;

    /// <param name="build">Version and source revision of this build.</param>
    public ProductMetrics(TimeProvider time, (string Version, string Revision) build, InternalErrors errors)
    {
        (_time, _state) = (time, new ExporterState(build, errors));
        Registry = new MetricRegistry(time);
        _exporter = new(Registry.Add(ExporterMetrics.State));
        _lags = new(Registry.Add(ExporterMetrics.Probes));
        _syncs = new(Registry.Add(DiskMetrics.Syncs));
        _disk = new(Registry.Add(DiskMetrics.State));
        EndpointProbes = Registry.Add(EndpointMetrics.Probes);
        EndpointRounds = Registry.Add(EndpointMetrics.Round, StatusMetrics.Round);
        EndpointsNow = Registry.Add(EndpointMetrics.Running);
        ClusterProbes = Registry.Add(ClusterMetrics.Probes);
        ClusterRounds = Registry.Add(ClusterMetrics.Round);
        _process = new(Registry.Add(ProcessMetrics.State));
        _lags.Count(new ProbeEvent.Opened([]));
    }

    /// <summary>The rows of all tables, in the order of the reference.</summary>
    public static IReadOnlyList<Metric> Rows { get; } =
    [
        .. ExporterMetrics.State.Rows, .. ExporterMetrics.Probes.Rows,
        .. EndpointMetrics.Probes.Rows, .. EndpointMetrics.Running.Rows, .. EndpointMetrics.Round.Rows, .. StatusMetrics.Round.Rows,
        .. ClusterMetrics.Probes.Rows, .. ClusterMetrics.Round.Rows,
        .. DiskMetrics.Syncs.Rows, .. DiskMetrics.State.Rows,
        .. ProcessMetrics.State.Rows,
    ];

    /// <summary>Asked at a scrape: see <see cref="ExporterState.PendingLines"/>.</summary>
    public Func<int?> PendingLines { private get; set; } = static () => null;

    /// <summary>Asked at a scrape: see <see cref="ExporterState.Load"/>.</summary>
    public Func<double?> Load { private get; set; } = static () => null;

    /// <summary>Asked at a scrape; null: none is written to.</summary>
    public Func<DiskSnapshot?> Disk { private get; set; } = static () => null;

    public MetricRegistry Registry { get; }

    public Families<ProbeEvent> EndpointProbes { get; }

    public Families<RoundEndpoint> EndpointRounds { get; }

    public Families<RoundEndpoint> EndpointsNow { get; }

    public Families<ProbeEvent> ClusterProbes { get; }

    public Families<Round> ClusterRounds { get; }

    /// <summary>Records an attempt to load the configuration: accepted and in force from now on, or refused.</summary>
    public void ConfigurationLoaded(bool accepted) => Registry.Changes.Post(() =>
        _state = _state with { Loaded = accepted, LoadedAt = accepted ? _time.GetUtcNow() : _state.LoadedAt });

    /// <summary>A slot was started late or in time.</summary>
    public void CountLag(ProbeEvent happened) => _lags.Count(happened);

    /// <summary>A record is on the disk beside the exporter.</summary>
    /// <param name="took">How long its fdatasync took; null: there will be some, and none is there yet.</param>
    public void CountSync(TimeSpan? took) => Registry.Changes.Post(() => _syncs.Count(took));

    /// <summary>
    /// The cluster is shown from now on. One that it replaces is not any more, even if it is disposed later: both would have the same
    /// series.
    /// </summary>
    public void Add(string name, ClusterInstruments cluster)
    {
        if (_clusters.Remove(name, out var before))
        {
            before.Remove();
        }

        _clusters.Add(name, cluster);
    }

    public void Remove(string name, ClusterInstruments cluster)
    {
        if (_clusters.GetValueOrDefault(name) == cluster)
        {
            _clusters.Remove(name);
            cluster.Remove();
        }
    }

    /// <summary>Brings up to date what is read at a scrape.</summary>
    /// <exception cref="InvalidOperationException">Part of the metrics cannot be shown, and the rest would look like all there
    /// is.</exception>
    public void Refresh()
    {
        _exporter.Show(_state with { Throttled = Pauses.Of(_time).Throttling.Look(), PendingLines = PendingLines(), Load = Load() });
        _process.Show(_processState.Now());
        if (Disk() is { } disk)
        {
            _disk.Show(disk);
        }

        foreach (var cluster in _clusters.Values)
        {
            cluster.Refresh();
        }
    }
}
