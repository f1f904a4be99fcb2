using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Registers every metric that the exporter exposes, tracks the clusters that currently have series, and refreshes the values that are read
/// at scrape time.
/// </summary>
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

    /// <param name="build">The version and the source revision of this build.</param>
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

    /// <summary>All metric definitions, in the order of docs/metrics.md.</summary>
    public static IReadOnlyList<Metric> Rows { get; } =
    [
        .. ExporterMetrics.State.Rows, .. ExporterMetrics.Probes.Rows,
        .. EndpointMetrics.Probes.Rows, .. EndpointMetrics.Running.Rows, .. EndpointMetrics.Round.Rows, .. StatusMetrics.Round.Rows,
        .. ClusterMetrics.Probes.Rows, .. ClusterMetrics.Round.Rows,
        .. DiskMetrics.Syncs.Rows, .. DiskMetrics.State.Rows,
        .. ProcessMetrics.State.Rows,
    ];

    /// <summary>Supplies <see cref="ExporterState.PendingLines"/> at scrape time.</summary>
    public Func<int?> PendingLines { private get; set; } = static () => null;

    /// <summary>Supplies <see cref="ExporterState.Load"/> at scrape time.</summary>
    public Func<double?> Load { private get; set; } = static () => null;

    /// <summary>Supplies the state of the disk probe at scrape time, or null if no disk is probed.</summary>
    public Func<DiskSnapshot?> Disk { private get; set; } = static () => null;

    public MetricRegistry Registry { get; }

    public Families<ProbeEvent> EndpointProbes { get; }

    public Families<RoundEndpoint> EndpointRounds { get; }

    public Families<RoundEndpoint> EndpointsNow { get; }

    public Families<ProbeEvent> ClusterProbes { get; }

    public Families<Round> ClusterRounds { get; }

    /// <summary>Records whether an attempt to load the configuration succeeded.</summary>
    public void ConfigurationLoaded(bool accepted) => Registry.Changes.Post(() =>
        _state = _state with { Loaded = accepted, LoadedAt = accepted ? _time.GetUtcNow() : _state.LoadedAt });

    /// <summary>Records the scheduler lag if the event is the start of a probe.</summary>
    public void CountLag(ProbeEvent happened) => _lags.Count(happened);

    /// <summary>Records a completed write of the disk probe.</summary>
    /// <param name="took">The fdatasync duration, or null to create the empty histogram before the first write.</param>
    public void CountSync(TimeSpan? took) => Registry.Changes.Post(() => _syncs.Count(took));

    /// <summary>
    /// Starts exporting a cluster. An existing cluster with the same name is removed immediately, even if it has not been disposed yet,
    /// because both would use the same series.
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

    /// <summary>Updates the values that are read at scrape time.</summary>
    /// <exception cref="InvalidOperationException">
    /// Some metrics could not be updated. The scrape must fail, because a partial result would look complete.
    /// </exception>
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
