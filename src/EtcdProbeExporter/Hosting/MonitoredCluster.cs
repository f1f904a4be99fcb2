using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Ties a <see cref="ClusterMonitor"/> to the cluster's history and metrics. Probe events and evaluated states are forwarded to both. The
/// cluster's series are exported until this object is disposed.
/// </summary>
internal sealed class MonitoredCluster : IDisposable
{
    private readonly ClusterHistory _history;
    private readonly ClusterInstruments _instruments;
    private readonly CancellationTokenSource _stop = new();
    private Task _monitorTask = Task.CompletedTask;

    public MonitoredCluster(ClusterContext context, MetricsCollector metrics, HistoryStore history)
    {
        Context = context;
        _history = history.StartCluster(context.Configuration);
        _instruments = new ClusterInstruments(metrics, context.Configuration);
        try
        {
            Monitor = new ClusterMonitor(context, Diagnose, (ProbeObserver)_history.OnProbeEvent + _instruments.OnProbeEvent);
        }
        catch
        {
            _instruments.Dispose();
            throw;
        }
    }

    public ClusterContext Context { get; }

    public ClusterMonitor Monitor { get; }

    public void Start() => _monitorTask = Monitor.RunAsync(_stop.Token);

    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _monitorTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The monitor ends only by cancellation.
        Dispose();
    }

    public void Dispose()
    {
        _instruments.Dispose();
        Monitor.Dispose();
        _stop.Dispose();
    }

    /// <summary>Adds the findings and the incident to a state, and publishes it to the metrics even if that step throws.</summary>
    private ClusterState Diagnose(ClusterState evaluated)
    {
        var state = evaluated;
        try
        {
            return state = _history.Update(evaluated);
        }
        finally
        {
            _instruments.Update(state);
        }
    }
}
