using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Registers every metric that the exporter exposes, tracks the clusters that currently have series, and refreshes the values that are read
/// at scrape time.
/// </summary>
internal sealed class MetricsCollector
{
    private readonly TimeProvider _time;
    private readonly CpuThrottlingTracker _throttling;
    private readonly SeriesSet<ProbeEvent> _schedulerLag;
    private readonly SeriesSet<ExporterState> _exporter;
    private readonly SeriesSet<ProcessState> _process;
    private readonly Dictionary<string, ClusterInstruments> _clusters = new(StringComparer.Ordinal);
    private readonly ProcessState _processState = new();
    private readonly List<Action> _scrapeTimeUpdates = [];
    private ExporterState _state;

    /// <param name="build">The version and the source revision of this build.</param>
    /// <param name="featureMetrics">The metrics that features add to those of the core.</param>
    public MetricsCollector(
        TimeProvider time, (string Version, string Revision) build, InternalErrorReporter errors, CpuThrottlingTracker throttling,
        params IEnumerable<MetricDefinition> featureMetrics)
    {
        _time = time;
        _throttling = throttling;
        _state = new ExporterState(build, errors);
        Registry = new MetricRegistry(time);
        foreach (var definition in GetDefinitions(featureMetrics))
        {
            Registry.Register(definition);
        }

        _exporter = new(Registry.GetFamilies(ExporterMetrics.State));
        _schedulerLag = new(Registry.GetFamilies(ExporterMetrics.Probes));
        EndpointProbeFamilies = Registry.GetFamilies(EndpointMetrics.Probes);
        EndpointStateFamilies = Registry.GetFamilies(EndpointMetrics.State, StatusMetrics.State);
        EndpointInFlightFamilies = Registry.GetFamilies(EndpointMetrics.InFlight);
        ClusterProbeFamilies = Registry.GetFamilies(ClusterMetrics.Probes);
        ClusterStateFamilies = Registry.GetFamilies(ClusterMetrics.State);
        _process = new(Registry.GetFamilies(ProcessMetrics.State));
        _schedulerLag.Record(new ProbeEvent.ProbingStarted([]));
    }

    public InternalErrorReporter Errors => _state.Errors;

    public MetricRegistry Registry { get; }

    public MetricFamilySet<ProbeEvent> EndpointProbeFamilies { get; }

    public MetricFamilySet<EvaluatedEndpoint> EndpointStateFamilies { get; }

    public MetricFamilySet<LiveEndpoint> EndpointInFlightFamilies { get; }

    public MetricFamilySet<ProbeEvent> ClusterProbeFamilies { get; }

    public MetricFamilySet<ClusterState> ClusterStateFamilies { get; }

    /// <summary>Returns the definitions of the core and the given features.</summary>
    public static IReadOnlyList<MetricDefinition> GetDefinitions(IEnumerable<MetricDefinition> featureMetrics) =>
    [
        .. ExporterMetrics.State.Definitions, .. ExporterMetrics.Probes.Definitions,
        .. EndpointMetrics.Probes.Definitions, .. EndpointMetrics.InFlight.Definitions, .. EndpointMetrics.State.Definitions,
        .. StatusMetrics.State.Definitions,
        .. ClusterMetrics.Probes.Definitions, .. ClusterMetrics.State.Definitions,
        .. featureMetrics,
        .. ProcessMetrics.State.Definitions,
    ];

    /// <summary>Reads feature metrics from the source at each scrape. The constructor must have received their definitions.</summary>
    public void Observe<T>(MetricTable<T> table, Func<T> getSource)
    {
        var series = new SeriesSet<T>(Registry.GetFamilies(table));
        Registry.Updates.Post(() => _scrapeTimeUpdates.Add(() => series.Update(getSource())));
    }

    /// <summary>Records whether an attempt to load the configuration succeeded.</summary>
    public void RecordConfigLoad(bool succeeded) => Registry.Updates.Post(() =>
        _state = _state with { LastLoadSucceeded = succeeded, ConfigLoadedAt = succeeded ? _time.GetUtcNow() : _state.ConfigLoadedAt });

    /// <summary>Records the scheduler lag if the event is the start of a probe.</summary>
    public void RecordSchedulerLag(ProbeEvent probeEvent) => _schedulerLag.Record(probeEvent);

    /// <summary>Records <see cref="ExporterState.LoadRatio"/>.</summary>
    public void RecordLoadRatio(double ratio) => Registry.Updates.Post(() => _state = _state with { LoadRatio = ratio });

    public void RecordClusterCount(int count) => Registry.Updates.Post(() => _state = _state with { ClusterCount = count });

    /// <summary>
    /// Starts exporting a cluster. An existing cluster with the same name is removed immediately, even if it has not been disposed yet,
    /// because both would use the same series.
    /// </summary>
    public void Add(string name, ClusterInstruments cluster)
    {
        if (_clusters.Remove(name, out var previous))
        {
            previous.Remove();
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

    /// <summary>Updates the values that are read at scrape time. An error in one cluster affects only the series of that cluster.</summary>
    public void Refresh()
    {
        _exporter.Update(_state with { ThrottledDuration = _throttling.Sample() });
        _scrapeTimeUpdates.ForEach(update => update());
        _process.Update(_processState.Refresh());
        foreach (var cluster in _clusters.Values)
        {
            cluster.Refresh();
        }
    }
}
