using EtcdProbeExporter.Diagnostics;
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
    private volatile ClusterReport? _latest;

    public MonitoredCluster(ClusterContext context, MetricsCollector metrics, HistoryStore history)
    {
        Context = context;
        _history = history.StartCluster(context.Configuration);
        _instruments = new ClusterInstruments(metrics, context.Configuration);
        try
        {
            Monitor = new ClusterMonitor(
                context, OnEvaluated, (ProbeObserver)_history.OnProbeEvent + _instruments.OnProbeEvent, IsSlowDiskSuspected);
        }
        catch
        {
            _instruments.Dispose();
            throw;
        }
    }

    public ClusterContext Context { get; }

    public ClusterMonitor Monitor { get; }

    /// <summary>The latest report. Throws if the latest state could not be diagnosed, so that callers never get a stale report.</summary>
    public ClusterReport Latest =>
        _latest ?? throw new InvalidOperationException($"the latest evaluation of cluster {Context.Name} failed");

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

    /// <summary>Diagnoses and records a state. The core metrics are updated even if that throws.</summary>
    private void OnEvaluated(ClusterState state)
    {
        ClusterReport? report = null;
        try
        {
            report = _history.Update(state);
        }
        finally
        {
            FeatureMetrics.Publish(_instruments, report ?? new ClusterReport(new Diagnosis(state, Findings: [], FirstStep: null)));
            _latest = report;
        }
    }

    private bool IsSlowDiskSuspected() => _latest?.Diagnosis.SuspectsSlowDisk() == true;
}
