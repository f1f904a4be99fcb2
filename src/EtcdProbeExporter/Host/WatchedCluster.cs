using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Ties a <see cref="ClusterMonitor"/> to the cluster's history and metrics. Probe events and evaluated states are forwarded to both. The
/// cluster's series are exported until this object is disposed.
/// </summary>
internal sealed class WatchedCluster : IDisposable
{
    private readonly ClusterHistory _history;
    private readonly ClusterInstruments _instruments;
    private readonly CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    public WatchedCluster(ClusterContext context, ProductMetrics metrics, History history)
    {
        Context = context;
        _history = history.Begin(context.Configuration);
        _instruments = new ClusterInstruments(metrics, context.Configuration);
        try
        {
            Monitor = new ClusterMonitor(context, Complete, (ProbeObserver)_history.Happened + _instruments.Happened);
        }
        catch
        {
            _instruments.Dispose();
            throw;
        }
    }

    public ClusterContext Context { get; }

    public ClusterMonitor Monitor { get; }

    public void Start() => _running = Monitor.RunAsync(_stop.Token);

    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The monitor ends only by cancellation.
        Dispose();
    }

    public void Dispose()
    {
        _instruments.Dispose();
        Monitor.Dispose();
        _stop.Dispose();
    }

    /// <summary>Adds the findings and the incident to a state, and publishes it to the metrics even if that step throws.</summary>
    private Round Complete(Round seen)
    {
        var round = seen;
        try
        {
            return round = _history.After(seen);
        }
        finally
        {
            _instruments.Show(round);
        }
    }
}
