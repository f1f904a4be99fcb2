using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Host;

/// <summary>A cluster that is watched, with its history and the series that live exactly as long as that.</summary>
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
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it ends by cancellation only
        Dispose();
    }

    public void Dispose()
    {
        _instruments.Dispose();
        Monitor.Dispose();
        _stop.Dispose();
    }

    /// <summary>Where findings or history fail, the metrics still show what was seen.</summary>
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
