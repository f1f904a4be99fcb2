using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// The series of one cluster and of its endpoints, fed by all that happens there. They live as long as this, those of an endpoint as long
/// as it is probed. Safe for use by many threads; none of them waits for a scrape.
/// </summary>
internal sealed class ClusterInstruments : IDisposable
{
    private readonly ProductMetrics _metrics;
    private readonly ClusterConfiguration _cluster;
    private readonly Dictionary<string, EndpointInstruments> _endpoints = new(StringComparer.Ordinal);
    private SubjectSeries<ProbeEvent>? _probes; // null: it is gone
    private SubjectSeries<Round>? _round;
    private Round? _unseen; // the newest one, until a scrape shows it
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
    /// Shows a round, and adds to the counters what it found. There are ten rounds and more between two scrapes: one with nothing to count
    /// is written down when somebody looks.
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
            _defect = null; // where no round can be shown, the next one says so again
            throw new InvalidOperationException($"failed to update the metrics of cluster {_cluster.Name}", defect);
        }

        foreach (var endpoint in _endpoints.Values)
        {
            endpoint.Refresh();
        }
    }

    /// <summary>Takes all series away. What is still reported counts for nothing.</summary>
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
        _unseen = null; // first: what could not be written is not counted twice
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

    /// <summary>A defect fails the next scrape, and not the probe that happens to be here.</summary>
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

    /// <summary>The series of one endpoint.</summary>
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
