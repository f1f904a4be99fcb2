using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Turns the states of a <see cref="ClusterMetricsService"/> into reports, by adding the diagnosis and the cluster's history. It forwards
/// probe events and states to the history and to the metrics. The cluster's series are exported until this object is disposed.
/// </summary>
/// <remarks>
/// When a reload changes a cluster, the new instance starts on standby. Its predecessor keeps probing and publishing until the new instance
/// has completed a probe round, so that the series have neither a gap nor stale values.
/// </remarks>
internal sealed class ClusterReporter : IClusterObserver, IDisposable
{
    /// <summary>Limits how long the previous configuration stays in use if the new probe interval is very long.</summary>
    private static readonly TimeSpan MaxStandbyDuration = TimeSpan.FromMinutes(2);

    private readonly IncidentStore _incidentStore;
    private readonly ClusterInstruments _instruments;
    private readonly ClusterMetricsService _service;
    private readonly Lock _lock = new(); // A successor takes its own lock before its predecessor's.
    private readonly long _standbyStartedAt; // Inherited from a predecessor on standby, so that reloads do not extend the limit.
    private readonly bool _wasPredecessorReady;
    private Task _predecessorStopTask = Task.CompletedTask;
    private Task? _stopTask;
    private bool _isRetired; // Whether this instance has stopped publishing.
    private bool _isDisposed;
    private ClusterState? _initialState; // The state before the first probe, in which everything is unknown.
    private volatile ClusterReporter? _predecessor; // Null unless this instance is on standby.
    private volatile IncidentRecorder? _recorder; // Null while this instance is on standby.
    private volatile ClusterReport? _latest;

    /// <param name="predecessor">The instance that monitors this cluster with the previous configuration, if any.</param>
    public ClusterReporter(
        ClusterContext context, MetricsCollector metrics, IncidentStore incidentStore, ClusterReporter? predecessor = null)
    {
        Context = context;
        Liveness = new ClusterLiveness(context.Probe);
        _incidentStore = incidentStore;
        _predecessor = predecessor;
        _standbyStartedAt = predecessor?._predecessor is not null ? predecessor._standbyStartedAt : context.Time.GetTimestamp();
        _wasPredecessorReady = predecessor?.IsReady == true;
        _instruments = new ClusterInstruments(metrics, context.Configuration, isStandby: predecessor is not null);
        _service = new ClusterMetricsService(context, _instruments, FeatureProbes.All, this, predecessor?._service);
    }

    public ClusterContext Context { get; }

    public ClusterMonitor Monitor => _service.Monitor;

    public ClusterLiveness Liveness { get; }

    /// <summary>Whether the cluster has been probed, with this configuration or an earlier one.</summary>
    public bool IsReady => _wasPredecessorReady || Monitor.IsFirstRoundComplete;

    /// <summary>
    /// The latest report. After an internal error, or if evaluations have stopped, it reports an error instead of earlier results.
    /// </summary>
    public ClusterReport Latest
    {
        get
        {
            if (Liveness.HasEvaluationStopped)
            {
                return CreateEvaluationErrorReport();
            }

            if (_predecessor?.Latest is { } predecessorReport)
            {
                return predecessorReport;
            }

            return Monitor.Prober.HasExpired(_latest!.State.Probes) ? CreateEvaluationErrorReport() : _latest;
        }
    }

    /// <summary>The prober whose results <see cref="Latest"/> reports.</summary>
    public ClusterProber ActiveProber => _predecessor?.ActiveProber ?? Monitor.Prober;

    /// <inheritdoc cref="ClusterLiveness.Update"/>
    public bool UpdateLiveness(TimeSpan elapsed, bool toleratesExceptions)
    {
        var hasProgress = Liveness.Update(Monitor.Latest, elapsed, toleratesExceptions);

        // A stuck timer thread looks like an endless pause, during which the state does not expire by itself.
        for (var cluster = this; cluster is not null; cluster = cluster._predecessor)
        {
            cluster._instruments.IsStateExpired = Liveness.HasEvaluationStopped;
        }

        return hasProgress;
    }

    public Task StartAsync()
    {
        lock (_lock)
        {
            if (_predecessor?.StopIfOnStandby() is var (active, stopTask))
            {
                _predecessor = active;
                _predecessorStopTask = stopTask;
            }
        }

        return _service.StartAsync(CancellationToken.None);
    }

    /// <summary>Stops and disposes this instance and its predecessors.</summary>
    public Task StopAsync()
    {
        lock (_lock)
        {
            _isRetired = true;
            return _stopTask ??= Task.WhenAll(_predecessor?.StopAsync() ?? Task.CompletedTask, _predecessorStopTask, StopMonitorAsync());
        }
    }

    public void Dispose()
    {
        if (!Interlocked.Exchange(ref _isDisposed, true))
        {
            _service.Dispose();
        }
    }

    private async Task StopMonitorAsync()
    {
        await _service.StopAsync(CancellationToken.None);
        Dispose();
    }

    /// <summary>Stops and disposes an instance that is replaced on standby, so that rapid reloads do not multiply the load.</summary>
    /// <returns>The active instance, which the caller must stop later, and the stop task. Null if this instance is active.</returns>
    private (ClusterReporter Active, Task StopTask)? StopIfOnStandby()
    {
        lock (_lock)
        {
            if (_predecessor is not { } active)
            {
                return null;
            }

            _isRetired = true;
            _stopTask ??= Task.WhenAll(_predecessorStopTask, StopMonitorAsync());
            return (active, _stopTask);
        }
    }

    private void Retire()
    {
        lock (_lock)
        {
            _isRetired = true;
            _predecessor?.Retire();
        }
    }

    void IProbeObserver.OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        Liveness.OnProbeEvent(endpoint, probeEvent);
        _recorder?.OnProbeEvent(endpoint, probeEvent);
        _instruments.OnProbeEvent(endpoint, probeEvent);
    }

    void IClusterObserver.OnEvaluated(ClusterState state)
    {
        // The constructor's evaluation must not take over, because the reload can still fail.
        var isStandbyOver = _initialState is not null && Context.Time.GetElapsedTime(_standbyStartedAt) >= MaxStandbyDuration;
        _initialState ??= state;
        if (_predecessor is null || state.Probes.IsFirstRoundComplete || isStandbyOver)
        {
            Publish(() => Diagnose(state));
        }
    }

    void IClusterObserver.OnEvaluationFailed()
    {
        if (_initialState is null)
        {
            return; // The constructor is failing.
        }

        Liveness.OnEvaluationFailed();
        Publish(() =>
        {
            _instruments.OnEvaluationFailed();
            return CreateEvaluationErrorReport();
        });
    }

    /// <summary>Creates a report in which everything about the cluster is unknown.</summary>
    private ClusterReport CreateEvaluationErrorReport() => ClusterReport.ForInternalError(
        _initialState! with { Probes = _initialState.Probes with { TakenAtUtc = Monitor.Latest.TakenAt } }, "evaluate");

    /// <summary>Publishes the result of an evaluation, and takes over from the predecessor if there is one.</summary>
    /// <param name="update">Updates the metrics and returns the report.</param>
    private void Publish(Func<ClusterReport> update)
    {
        lock (_lock)
        {
            if (_isRetired)
            {
                return;
            }

            _predecessor?.Retire();
            _latest = update();
            if (_predecessor is { } predecessor)
            {
                _instruments.Activate();
                _predecessor = null;
                _predecessorStopTask = Task.WhenAll(_predecessorStopTask, predecessor.StopAsync());
            }
        }
    }

    /// <summary>Diagnoses and records a state. The metrics of the probes are updated even if that fails.</summary>
    private ClusterReport Diagnose(ClusterState state)
    {
        try
        {
            var recorder = _recorder ??= _incidentStore.StartCluster(Context.Configuration);
            var report = recorder.Update(state); // This runs the diagnosis, whose memory the recorder keeps.
            FeatureMetrics.Publish(_instruments, report);
            return report;
        }
        catch (Exception e)
        {
            Context.CreateErrorBoundary(ExporterComponent.History, "diagnosis").Report(e);
            FeatureMetrics.PublishWithoutDiagnosis(_instruments, state);
            return ClusterReport.ForInternalError(state, "diagnose");
        }
    }
}
