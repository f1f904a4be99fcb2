using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Owns the series of one cluster and its endpoints, and updates them from probe events and cluster states. The cluster's series exist
/// until this instance is disposed, and an endpoint's series exist while it is probed. Reporting an event or a state is thread-safe and
/// never waits for a scrape.
/// </summary>
internal sealed class ClusterInstruments : IDisposable
{
    private readonly MetricsCollector _metrics;
    private readonly ClusterConfiguration _cluster;
    private readonly Dictionary<string, EndpointInstruments> _endpoints = new(StringComparer.Ordinal);
    private readonly FeatureSeries _featureSeries;
    private SeriesSet<ProbeEvent>? _probeSeries; // Null after the cluster is removed.
    private SeriesSet<ClusterState>? _stateSeries;
    private ClusterState? _pendingState; // The latest state, if it has not been applied to the series yet.
    private Action<FeatureSeries>? _pendingFeatureUpdate;
    private Exception? _updateError;

    public ClusterInstruments(MetricsCollector metrics, ClusterConfiguration cluster)
    {
        _metrics = metrics;
        _cluster = cluster;
        _featureSeries = new FeatureSeries(metrics.Registry, cluster.Name, _endpoints.ContainsKey);
        metrics.Registry.Updates.Post(() =>
        {
            metrics.Add(cluster.Name, this);
            _probeSeries = new(metrics.ClusterProbeFamilies, cluster.Name);
            _stateSeries = new(metrics.ClusterStateFamilies, cluster.Name);
            RunGuarded(() => _probeSeries.Record(new ProbeEvent.ProbingStarted(FailoverProber.GetOperations(cluster.Probe))));
        });
    }

    /// <inheritdoc cref="ProbeObserver"/>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent) => PostUpdate(() =>
    {
        if (probeEvent is ProbeEvent.ProbingStarted or ProbeEvent.ProbingStopped && endpoint is not null
            && _endpoints.Remove(endpoint.Label, out var removed))
        {
            removed.Remove();
            _featureSeries.RemoveEndpoint(endpoint.Label);
        }

        if (probeEvent is ProbeEvent.ProbingStarted { Address: { } address })
        {
            _endpoints.Add(address.Label, new EndpointInstruments(_metrics, _cluster.Name, address.Label));
        }

        if ((endpoint is null ? _probeSeries : _endpoints.GetValueOrDefault(endpoint.Label)?.Probes) is { } series)
        {
            series.Record(probeEvent);
            _metrics.RecordSchedulerLag(probeEvent);
        }
    });

    /// <summary>
    /// Records a new cluster state. A state that increments a counter is applied immediately. Otherwise, the gauges are not updated until
    /// the next scrape, because ten or more evaluations occur between scrapes.
    /// </summary>
    /// <param name="updateFeatures">Updates the feature metrics for this state. It runs when the state is applied.</param>
    public void Update(ClusterState state, Action<FeatureSeries>? updateFeatures = null) => PostUpdate(() =>
    {
        _pendingState = state;
        _pendingFeatureUpdate = updateFeatures;
        if (state.Changes.AffectsCounters)
        {
            ApplyState(state);
        }
    });

    public void Dispose() => _metrics.Registry.Updates.Post(() => _metrics.Remove(_cluster.Name, this));

    /// <inheritdoc cref="MetricsCollector.Refresh"/>
    public void Refresh()
    {
        if (_pendingState is { } state)
        {
            RunGuarded(() => ApplyState(state));
        }

        if (_updateError is { } error)
        {
            _updateError = null; // If the error persists, the next state raises it again.
            throw new InvalidOperationException($"failed to update the metrics of cluster {_cluster.Name}", error);
        }

        foreach (var endpoint in _endpoints.Values)
        {
            endpoint.Refresh();
        }
    }

    /// <summary>Removes all series. Events and states that are reported later are ignored.</summary>
    public void Remove()
    {
        _probeSeries?.Remove();
        _stateSeries?.Remove();
        foreach (var endpoint in _endpoints.Values)
        {
            endpoint.Remove();
        }

        _endpoints.Clear();
        _featureSeries.RemoveAll();
        _probeSeries = null;
        _stateSeries = null;
        _pendingState = null;
        _pendingFeatureUpdate = null;
    }

    private void ApplyState(ClusterState state)
    {
        _pendingState = null; // Cleared first, so that a state that fails partway is not counted twice.
        _stateSeries!.Update(state);
        foreach (var endpoint in state.Endpoints)
        {
            if (_endpoints.TryGetValue(endpoint.Probes.Address.Label, out var instruments))
            {
                instruments.Update(new EvaluatedEndpoint(state, endpoint));
            }
        }

        _pendingFeatureUpdate?.Invoke(_featureSeries);
    }

    private void PostUpdate(Action update) => _metrics.Registry.Updates.Post(() =>
    {
        if (_probeSeries is not null)
        {
            RunGuarded(update);
        }
    });

    /// <summary>Runs an update and saves any exception, so that a bug fails the next scrape instead of the calling probe.</summary>
    private void RunGuarded(Action update)
    {
        try
        {
            update();
        }
        catch (Exception e)
        {
            _updateError = e;
        }
    }

    /// <summary>Owns the series of one endpoint.</summary>
    private sealed class EndpointInstruments(MetricsCollector metrics, params string[] subjectLabels)
    {
        private readonly SeriesSet<EvaluatedEndpoint> _stateSeries = new(metrics.EndpointStateFamilies, subjectLabels);
        private readonly SeriesSet<EvaluatedEndpoint> _inFlightSeries = new(metrics.EndpointInFlightFamilies, subjectLabels);
        private EvaluatedEndpoint? _latest;

        public SeriesSet<ProbeEvent> Probes { get; } = new(metrics.EndpointProbeFamilies, subjectLabels);

        public void Update(EvaluatedEndpoint endpoint)
        {
            _latest = endpoint;
            _stateSeries.Update(endpoint);
        }

        public void Refresh()
        {
            if (_latest is { } latest)
            {
                _inFlightSeries.Update(latest);
            }
        }

        public void Remove()
        {
            Probes.Remove();
            _stateSeries.Remove();
            _inFlightSeries.Remove();
        }
    }
}
