using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Turns the states of a <see cref="ClusterMetricsService"/> into reports and metrics, as <see cref="Report"/> shows. It also forwards
/// probe events to the history and the liveness check. The cluster's series are exported until this object is disposed.
/// </summary>
internal sealed class ClusterReporter : IDisposable
{
    private readonly ClusterDiagnoser _diagnoser;
    private readonly ExporterFindings _exporterFindings;
    private readonly IncidentStore _incidentStore;
    private readonly ClusterInstruments _instruments;
    private readonly ClusterMetricsService _service;
    private readonly ClusterState _initialState; // The state before the first probe, in which everything is unknown.
    private bool _isDisposed;
    private volatile IncidentRecorder? _recorder; // Null while this instance is on standby.
    private volatile ClusterReport _latest;

    /// <param name="predecessor">The instance that monitors this cluster with the previous configuration, if any.</param>
    public ClusterReporter(
        ClusterContext context, MetricsCollector metrics, IncidentStore incidentStore, ExporterFindings exporterFindings,
        ClusterReporter? predecessor = null)
    {
        Liveness = new ClusterLiveness(context.Probe);
        _diagnoser = predecessor?._diagnoser ?? new ClusterDiagnoser();
        _exporterFindings = exporterFindings;
        _incidentStore = incidentStore;
        _instruments = new ClusterInstruments(metrics, context.Configuration, isStandby: predecessor is not null);
        Handover = new ClusterHandover(predecessor, context.Time, _instruments.Activate, StopMonitorAsync);

        // A predecessor on standby has never been in effect, and may have had a wrong address.
        var active = predecessor?.Handover.Predecessor ?? predecessor;
        _service = new ClusterMetricsService(context, _instruments, FeatureProbes.All, active?._service);
        _initialState = Monitor.Latest;
        _latest = predecessor?._latest ?? Report(_initialState); // A successor publishes nothing yet, because the reload can still fail.
        Monitor.ProbeEventReceived += OnProbeEvent;
        Monitor.Evaluating += TakeOverIfDue;
        Monitor.Evaluated += OnEvaluated;
        Monitor.EvaluationFailed += OnEvaluationFailed;
    }

    public ClusterContext Context => Monitor.Cluster;

    public ClusterHandover Handover { get; }

    public ClusterMonitor Monitor => _service.Monitor;

    public ClusterLiveness Liveness { get; }

    /// <summary>Whether the cluster has been probed, with this configuration or an earlier one.</summary>
    public bool IsReady => Handover.WasPredecessorReady || Monitor.IsFirstRoundComplete;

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

            if (Handover.Predecessor?.Latest is { } predecessorReport)
            {
                return predecessorReport;
            }

            return Monitor.Prober.HasExpired(_latest.State.Probes) ? CreateEvaluationErrorReport() : _latest;
        }
    }

    /// <summary>The prober whose results <see cref="Latest"/> reports.</summary>
    public ClusterProber ActiveProber => Handover.Predecessor?.ActiveProber ?? Monitor.Prober;

    /// <inheritdoc cref="ClusterLiveness.Update"/>
    public bool UpdateLiveness(TimeSpan elapsed, bool toleratesExceptions)
    {
        var hasProgress = Liveness.Update(Monitor.Latest, elapsed, toleratesExceptions);

        // A stuck timer thread looks like an endless pause, during which the state does not expire by itself.
        for (var cluster = this; cluster is not null; cluster = cluster.Handover.Predecessor)
        {
            cluster._instruments.IsStateExpired = Liveness.HasEvaluationStopped;
        }

        return hasProgress;
    }

    public Task StartAsync()
    {
        Handover.SkipPredecessorOnStandby();
        return _service.StartAsync(CancellationToken.None);
    }

    public Task StopAsync() => Handover.StopAsync();

    public void Dispose()
    {
        if (!Interlocked.Exchange(ref _isDisposed, true))
        {
            _service.Dispose();
        }
    }

    private void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        Liveness.OnProbeEvent(endpoint, probeEvent);
        _recorder?.OnProbeEvent(endpoint, probeEvent);
    }

    private void TakeOverIfDue(ClusterSnapshot? probes)
    {
        if (Handover.TryEndStandby(probes))
        {
            Monitor.TakeOver();
        }
    }

    private void OnEvaluated(ClusterState state) => Handover.Publish(() => _latest = Report(state));

    private void OnEvaluationFailed()
    {
        Liveness.OnEvaluationFailed();
        TakeOverIfDue(probes: null);
        Handover.Publish(() =>
        {
            _instruments.OnEvaluationFailed();
            _latest = CreateEvaluationErrorReport();
        });
    }

    /// <summary>Runs the pipeline of a cluster. The metrics of the probes are updated even if a later stage fails.</summary>
    private ClusterReport Report(ClusterState state)
    {
        try
        {
            var recorder = _recorder ??= ApplyConfiguration();
            var diagnosis = _diagnoser.Diagnose(state, _exporterFindings.GetFindings(_diagnoser.Thresholds));
            recorder.Record(diagnosis);
            var report = ClusterReport.Create(diagnosis, recorder);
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

    /// <summary>The predecessor uses the same diagnoser and recorder, so they must keep its configuration until it retires.</summary>
    private IncidentRecorder ApplyConfiguration()
    {
        _diagnoser.Configure(Context.Configuration);
        return _incidentStore.StartCluster(Context.Configuration);
    }

    /// <summary>Creates a report in which everything about the cluster is unknown.</summary>
    private ClusterReport CreateEvaluationErrorReport() => ClusterReport.ForInternalError(
        _initialState with { Probes = _initialState.Probes with { TakenAtUtc = Monitor.Latest.TakenAt } }, "evaluate");

    private async Task StopMonitorAsync()
    {
        await _service.StopAsync(CancellationToken.None);
        Dispose();
    }
}
