using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Probes one cluster and exports the results until it is disposed. Each probe event updates the counters and histograms. For the
/// gauges, the host either calls <see cref="ExportStates"/> or passes the monitor's states to the instruments itself.
/// </summary>
internal sealed class ClusterMetricsService : IHostedService, IDisposable
{
    private readonly ClusterInstruments _instruments;
    private readonly CancellationTokenSource _stop = new();
    private Task _monitorTask = Task.CompletedTask;

    /// <param name="instruments">The cluster's series. This service disposes them, even if its constructor fails.</param>
    /// <param name="previous">The service for the cluster's previous configuration, if any.</param>
    public ClusterMetricsService(
        ClusterContext cluster, ClusterInstruments instruments, OptionalProbeCatalog probes, ClusterMetricsService? previous = null)
    {
        _instruments = instruments;
        try
        {
            Monitor = new ClusterMonitor(cluster, probes, instruments, previous?.Monitor);
            instruments.Prober = Monitor.Prober;
        }
        catch
        {
            instruments.Dispose();
            throw;
        }
    }

    public ClusterMonitor Monitor { get; }

    public void ExportStates()
    {
        _instruments.Update(Monitor.Latest);
        Monitor.Evaluated += state => _instruments.Update(state);
        Monitor.EvaluationFailed += _instruments.OnEvaluationFailed;
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _monitorTask = Monitor.RunAsync(_stop.Token);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        await _monitorTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The monitor ends only by cancellation.
    }

    public void Dispose()
    {
        _instruments.Dispose();
        Monitor.Dispose();
        _stop.Dispose();
    }
}
