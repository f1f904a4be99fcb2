using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Owns the series of one cluster and its endpoints, and updates them from probe events and cluster states. The cluster's series exist
/// until this instance is disposed, and an endpoint's series exist while it is probed. Reporting an event or a state is thread-safe and
/// never waits for a scrape.
/// </summary>
internal sealed class ClusterInstruments : IDisposable
{
    private readonly ProductMetrics _metrics;
    private readonly ClusterConfiguration _cluster;
    private readonly Dictionary<string, EndpointInstruments> _endpoints = new(StringComparer.Ordinal);
    private SubjectSeries<ProbeEvent>? _probes; // Null after the cluster is removed.
    private SubjectSeries<Round>? _round;
    private Round? _unseen; // The latest state, if it has not been applied to the series yet.
    private Exception? _defect;

    public ClusterInstruments(ProductMetrics metrics, ClusterConfiguration cluster)
    {
        (_metrics, _cluster) = (metrics, cluster);
        metrics.Registry.Changes.Post(() =>
        {
            metrics.Add(cluster.Name, this);
            _probes = new(metrics.ClusterProbes, cluster.Name);
            _round = new(metrics.ClusterRounds, cluster.Name);
            Try(() => _probes.Count(new ProbeEvent.Opened(FailoverProber.OperationsOf(cluster.Probe))));
        });
    }

    /// <inheritdoc cref="ProbeObserver"/>
    public void Happened(EndpointAddress? endpoint, ProbeEvent happened) => Change(() =>
    {
        if (happened is ProbeEvent.Opened or ProbeEvent.Closed && endpoint is not null && _endpoints.Remove(endpoint.Label, out var gone))
        {
            gone.Remove();
        }

        if (happened is ProbeEvent.Opened { Address: { } address })
        {
            _endpoints.Add(address.Label, new EndpointInstruments(_metrics, _cluster.Name, address.Label));
        }

        if ((endpoint is null ? _probes : _endpoints.GetValueOrDefault(endpoint.Label)?.Probes) is { } series)
        {
            series.Count(happened);
            _metrics.CountLag(happened);
        }
    });

    /// <summary>
    /// Records a new cluster state. A state that increments a counter is applied immediately. Otherwise, the gauges are not updated until
    /// the next scrape, because ten or more evaluations occur between scrapes.
    /// </summary>
    public void Show(Round round) => Change(() =>
    {
        _unseen = round;
        if (round.News.Counts)
        {
            Write(round);
        }
    });

    public void Dispose() => _metrics.Registry.Changes.Post(() => _metrics.Remove(_cluster.Name, this));

    /// <inheritdoc cref="ProductMetrics.Refresh"/>
    public void Refresh()
    {
        if (_unseen is { } round)
        {
            Try(() => Write(round));
        }

        if (_defect is { } defect)
        {
            _defect = null; // If the error persists, the next state raises it again.
            throw new InvalidOperationException($"failed to update the metrics of cluster {_cluster.Name}", defect);
        }

        foreach (var endpoint in _endpoints.Values)
        {
            endpoint.Refresh();
        }
    }

    /// <summary>Removes all series. Events and states that are reported later are ignored.</summary>
    public void Remove()
    {
        _probes?.Remove();
        _round?.Remove();
        foreach (var endpoint in _endpoints.Values)
        {
            endpoint.Remove();
        }

        _endpoints.Clear();
        (_probes, _round, _unseen) = (null, null, null);
    }

    private void Write(Round round)
    {
        _unseen = null; // Cleared first, so that a state that fails partway is not counted twice.
        _round!.Show(round);
        foreach (var endpoint in round.Endpoints)
        {
            if (_endpoints.TryGetValue(endpoint.Probes.Address.Label, out var own))
            {
                own.Show(new RoundEndpoint(round, endpoint));
            }
        }
    }

    private void Change(Action change) => _metrics.Registry.Changes.Post(() =>
    {
        if (_probes is not null)
        {
            Try(change);
        }
    });

    /// <summary>Runs an update and saves any exception, so that a bug fails the next scrape instead of the calling probe.</summary>
    private void Try(Action change)
    {
        try
        {
            change();
        }
        catch (Exception e)
        {
            _defect = e;
        }
    }

    /// <summary>Owns the series of one endpoint.</summary>
    private sealed class EndpointInstruments(ProductMetrics metrics, params string[] subject)
    {
        private readonly SubjectSeries<RoundEndpoint> _round = new(metrics.EndpointRounds, subject);
        private readonly SubjectSeries<RoundEndpoint> _running = new(metrics.EndpointsNow, subject);
        private RoundEndpoint? _newest;

        public SubjectSeries<ProbeEvent> Probes { get; } = new(metrics.EndpointProbes, subject);

        public void Show(RoundEndpoint found)
        {
            _newest = found;
            _round.Show(found);
        }

        public void Refresh()
        {
            if (_newest is { } newest)
            {
                _running.Show(newest);
            }
        }

        public void Remove()
        {
            Probes.Remove();
            _round.Remove();
            _running.Remove();
        }
    }
}
