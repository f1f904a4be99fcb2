using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Connects probing to evaluation for one cluster. The probes (<see cref="ClusterProber"/>) run on their own schedules. Periodically, the
/// monitor takes a snapshot of their results, evaluates it (<see cref="ClusterEvaluator"/>) and publishes the resulting
/// <see cref="ClusterState"/>. Scrapes and the status page read that state and never wait for etcd.
/// </summary>
/// <remarks>
/// If an evaluation finds an anomaly, the monitor refreshes the status of all members 250 ms later and evaluates again. It repeats this
/// after every evaluation until the anomaly is gone.
/// </remarks>
internal sealed class ClusterMonitor : IDisposable
{
    private const int MaxRechecks = 4;

    /// <summary>
    /// The number of points in the interval at which evaluations start. Evaluating hundreds of clusters at once would delay all probes, and
    /// giving each cluster its own time would use more CPU.
    /// </summary>
    private const int EvaluationPhaseCount = 40;

    private static readonly TimeSpan RecheckDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RecheckTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ClusterContext _cluster;
    private readonly Action<ClusterState>? _onEvaluated;
    private readonly Func<bool>? _isSlowDiskSuspected;
    private readonly Action? _onEvaluationFailed;
    private readonly TimeProvider _time;
    private readonly EvaluationTiming _timing;
    private readonly ClusterProber _prober;
    private readonly ClusterEvaluator _evaluator;
    private readonly ClusterStateLogger _stateLogger;
    private readonly StorageSampler _storageSampler;
    private readonly PeerTrafficSampler _peerSampler;
    private readonly ProcessSampler _processSampler;
    private readonly FsyncSampler _fsyncSampler;
    private readonly HashProbe _hashProbe;
    private readonly BackupProbe _backupProbe;
    private readonly LoopGroup _loops;
    private readonly MemberDiscovery? _discovery;
    private readonly PauseGate _pauseGate;
    private readonly SteadyStateGate _steadyStateGate;
    private volatile ClusterState _latest;
    private volatile bool _isFirstRoundComplete;

    /// <param name="onEvaluated">Called sequentially with each new state. The constructor makes the first call.</param>
    /// <param name="observers">Receives all probe events.</param>
    /// <param name="isSlowDiskSuspected">
    /// Called after <paramref name="onEvaluated"/>. While it returns true, the monitor samples the members' WAL fsync durations.
    /// </param>
    /// <param name="onEvaluationFailed">Called instead of <paramref name="onEvaluated"/> when an evaluation throws.</param>
    public ClusterMonitor(
        ClusterContext cluster, Action<ClusterState>? onEvaluated = null, ProbeObserver? observers = null,
        Func<bool>? isSlowDiskSuspected = null, Action? onEvaluationFailed = null)
    {
        _cluster = cluster;
        _onEvaluated = onEvaluated;
        _isSlowDiskSuspected = isSlowDiskSuspected;
        _onEvaluationFailed = onEvaluationFailed;
        _time = cluster.Time;
        _timing = new EvaluationTiming(cluster.Probe);
        _pauseGate = new PauseGate(_time, cluster.Pauses);
        _steadyStateGate = new SteadyStateGate(cluster.Limits.SteadyEvaluations, cluster.Probe.Interval);
        _evaluator = new ClusterEvaluator(_timing.ClaimRetention, _timing.GracePeriod);
        _stateLogger = new ClusterStateLogger(cluster.Name, cluster.LoggerFactory);
        _prober = new ClusterProber(cluster, observers + _evaluator.OnProbeEvent);
        _storageSampler = new StorageSampler(cluster);
        _peerSampler = new PeerTrafficSampler(cluster);
        _processSampler = new ProcessSampler(cluster);
        _fsyncSampler = new FsyncSampler(cluster);
        _hashProbe = new HashProbe(cluster, _prober, () => Latest.View.MinRevision, _evaluator.ReportViolation);
        _backupProbe = new BackupProbe(cluster, FileGlob.Find);
        _loops = new LoopGroup(_time);
        _discovery = cluster.Configuration.Discover ? new MemberDiscovery(cluster.Configuration) : null;
        _latest = Evaluate(); // A state must be available before the first probe completes.
    }

    /// <summary>
    /// Prepares to replace the monitor of the cluster's previous configuration. Its discovered endpoints are kept, because the configured
    /// ones may be down. Call this before <see cref="RunAsync"/>.
    /// </summary>
    public void ContinueFrom(ClusterMonitor previous)
    {
        // A broken predecessor must not fail the reload, which applies to all clusters.
        IReadOnlyList<EndpointAddress> retained = [];
        _cluster.CreateErrorBoundary(ExporterComponent.Discovery, "discovery")
            .Run(() => retained = _discovery?.SelectRetained(previous._prober.GetSnapshot().Endpoints) ?? []);
        foreach (var address in retained)
        {
            _prober.AddDiscovered(address);
        }

        _hashProbe.ContinueFrom(previous._hashProbe);
    }

    /// <summary>Runs the probes and evaluations until canceled.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var phase = Math.Floor(TickSchedule.ComputePhase($"{_cluster.Name} round") * EvaluationPhaseCount) / EvaluationPhaseCount;
        _loops.Add(_cluster.CreateErrorBoundary(ExporterComponent.Probe, "probes"), _prober.RunAsync);
        ProbeScheduler.AddPeriodicTask(_loops, _cluster.CreateErrorBoundary(ExporterComponent.Round, "evaluation"),
            new(_timing.Interval, phase), RunEvaluationAsync, _time, _cluster.Pauses);
        _backupProbe.AddLoops(_loops);
        _hashProbe.AddLoops(_loops, phase);
        return _loops.RunAsync(cancellationToken);
    }

    /// <summary>
    /// Runs one probe round and evaluates it, as an alternative to <see cref="RunAsync"/>. An anomaly is rechecked a few times to
    /// distinguish a stale leader from an election in progress.
    /// </summary>
    public async Task<ClusterState> CheckAsync(Action<EndpointAddress> onEndpointCompleted, CancellationToken cancellationToken)
    {
        var backupTask = _cluster.CreateErrorBoundary(ExporterComponent.Backup, "backup check")
            .RunAsync(_backupProbe.CheckAsync, cancellationToken);
        await EvaluateUntilCompleteAsync(_prober.CheckAsync(onEndpointCompleted, cancellationToken), cancellationToken);
        var discovered = await DiscoverAsync(Evaluate());
        await EvaluateUntilCompleteAsync(
            Task.WhenAll(discovered.Select(endpoint => _prober.CheckEndpointAsync(endpoint, onEndpointCompleted, cancellationToken))),
            cancellationToken);
        await backupTask;
        var state = Evaluate();
        await Task.WhenAll(_processSampler.GetDueEndpoints(state).Where(e => e.State == EndpointState.Unresponsive).Select(e =>
            CreateSamplingBoundary(e.Probes)
                .RunAsync(token => _processSampler.SampleAsync(e.Probes, state.View, token), cancellationToken)));
        Evaluate();
        for (var recheck = 0; recheck < MaxRechecks && _evaluator.NeedsStatusRefresh; recheck++)
        {
            await RecheckAsync(cancellationToken);
        }

        for (var due = GetEndpointsDueForSampling(); due.Count > 0; due = GetEndpointsDueForSampling())
        {
            await Task.WhenAll(
                due.Select(e => CreateSamplingBoundary(e).RunAsync(token => _storageSampler.SampleAsync(e, token), cancellationToken)));
            if (Evaluate().Probes.Endpoints.Any(e => e.Storage?.NeedsMoreSamples == true))
            {
                await Task.Delay(StorageSampler.SecondSampleDelay, _time, cancellationToken);
            }
        }

        // The member metrics need a fresh status to confirm.
        if (_latest.Endpoints.Any(e => e is { NeedsStatusRefresh: true, NeedsMetrics: true }))
        {
            await RecheckAsync(cancellationToken);
        }

        return Latest;
    }

    /// <summary>Compares the data hashes of all members. Call this after a probe round.</summary>
    /// <returns>The updated state, and the number of members that returned a hash.</returns>
    public async Task<(ClusterState State, int MemberCount)> CheckHashesAsync(CancellationToken cancellationToken)
    {
        var memberCount = await _hashProbe.CompareAsync(cancellationToken);
        Evaluate();
        return (Latest, memberCount);
    }

    /// <summary>
    /// Evaluates repeatedly while the probes run. A hang is detected only after a timeout, but locating it requires the members' raft
    /// indexes from before then.
    /// </summary>
    private async Task EvaluateUntilCompleteAsync(Task probing, CancellationToken cancellationToken)
    {
        while (await Task.WhenAny(probing, Task.Delay(RecheckDelay, _time, cancellationToken)) != probing)
        {
            Evaluate();
        }

        await probing;
    }

    /// <summary>
    /// Whether every operation has completed its first tick, successfully or not. It stays true if a member is discovered later.
    /// </summary>
    public bool IsFirstRoundComplete => _isFirstRoundComplete;

    public ClusterState Latest => _latest;

    public void Dispose() => _prober.Dispose();

    /// <summary>Runs one scheduled evaluation and starts any follow-up requests that it needs. Calls must not overlap.</summary>
    internal async Task RunEvaluationAsync(CancellationToken cancellationToken)
    {
        var isOverdue = _pauseGate.HasSkippedLast;
        if (_pauseGate.ShouldSkipEvaluation())
        {
            return;
        }

        var state = Evaluate(canSkip: !isOverdue && !_evaluator.NeedsStatusRefresh && !_evaluator.HasPendingViolations);
        var due = GetEndpointsDueForSampling();
        foreach (var endpoint in due)
        {
            _loops.AddOnce(CreateSamplingBoundary(endpoint), token => _storageSampler.SampleAsync(endpoint, token));
        }

        foreach (var probes in _processSampler.GetDueEndpoints(state).Select(e => e.Probes))
        {
            _loops.AddOnce(CreateSamplingBoundary(probes), token => _processSampler.SampleAsync(probes, state.View, token));
        }

        if (_peerSampler.GetDueMember(state) is { } peerSource)
        {
            _loops.AddOnce(
                _cluster.CreateErrorBoundary(ExporterComponent.Witness, "peer traffic sampling"),
                token => _peerSampler.SampleAsync(peerSource, token));
        }

        if (_fsyncSampler.GetDueMembers(state, _isSlowDiskSuspected?.Invoke() == true) is { } voters)
        {
            _loops.AddOnce(_cluster.CreateErrorBoundary(ExporterComponent.Witness, "WAL fsync sampling"), token =>
                _fsyncSampler.SampleAsync(voters, token));
        }

        if (_hashProbe.TryReserveComparison(state))
        {
            _loops.AddOnce(_cluster.CreateErrorBoundary(ExporterComponent.Hash, "hash comparison"), _hashProbe.RefreshAsync);
        }

        await _cluster.CreateErrorBoundary(ExporterComponent.Discovery, "discovery").RunAsync(_ => DiscoverAsync(state), cancellationToken);
        if (_evaluator.NeedsStatusRefresh || due.Count > 0) // The member metrics should have arrived by the time of the recheck.
        {
            await RecheckAsync(cancellationToken);
        }
    }

    private async Task RecheckAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(RecheckDelay, _time, cancellationToken);
        await _prober.RefreshStatusAsync(RecheckTimeout, cancellationToken);
        if (!_pauseGate.ShouldSkipEvaluation())
        {
            Evaluate();
        }
    }

    private IReadOnlyList<EndpointSnapshot> GetEndpointsDueForSampling() =>
        _storageSampler.GetDueEndpoints(
            [.. _latest.Endpoints.Where(e => e.NeedsMetrics || e.Traits.NeedsMetrics || e.NeedsQuota).Select(e => e.Probes)]);

    private ErrorBoundary CreateSamplingBoundary(EndpointSnapshot endpoint) =>
        _cluster.CreateErrorBoundary(ExporterComponent.Witness, $"member metrics fetch, endpoint {endpoint.Address.Label}");

    /// <summary>Evaluates the latest probe results, publishes the state and then logs what changed.</summary>
    /// <param name="canSkip">Whether the previous state may be returned instead. See <see cref="SteadyStateGate"/>.</param>
    private ClusterState Evaluate(bool canSkip = false)
    {
        ClusterState state;
        try
        {
            var snapshot = _prober.GetSnapshot();
            if (canSkip && _steadyStateGate.ShouldSkipEvaluation(_latest, snapshot))
            {
                return _latest;
            }

            state = CreateState(snapshot);
        }
        catch
        {
            _isFirstRoundComplete = true; // One broken cluster must not keep the exporter from becoming ready.
            _onEvaluationFailed?.Invoke();
            throw;
        }

        // An exception in the subscriber or the logger must not stop the evaluations.
        _cluster.CreateErrorBoundary(ExporterComponent.History, "history update").Run(() => _onEvaluated?.Invoke(state));
        _latest = state;
        _isFirstRoundComplete |= state.Probes.IsFirstRoundComplete;
        _cluster.CreateErrorBoundary(ExporterComponent.Round, "state logging").Run(() => _stateLogger.Write(state));
        return state;
    }

    private ClusterState CreateState(ClusterSnapshot probes)
    {
        var snapshot = _processSampler.AttachSamples(_storageSampler.AttachSamples(probes));
        var state = _evaluator.Evaluate(snapshot, _time.Now()) with
        {
            MembersOverDiscoveryLimit = _discovery?.SkippedCount ?? 0,
            CredentialErrors = _cluster.Credentials.Errors,
            ThrottledRatio = _cluster.Pauses.Throttling.GetThrottledFraction(),
            Backups = _backupProbe.States,
            PeerTraffic = _peerSampler.Latest,
            HealthyFsyncs = _fsyncSampler.Latest,
        };
        return state with { HashComparison = _hashProbe.Update(state) };
    }

    /// <summary>Applies membership changes to the set of probed endpoints. Returns the endpoints that were added.</summary>
    private async Task<IReadOnlyList<EndpointAddress>> DiscoverAsync(ClusterState state)
    {
        if (_discovery?.Update(state.View, state.Probes.Endpoints) is not { } changes)
        {
            return [];
        }

        _stateLogger.Write(changes);
        foreach (var address in changes.Removed)
        {
            await _prober.RemoveAsync(address);
        }

        foreach (var address in changes.Added)
        {
            _prober.AddDiscovered(address);
        }

        return changes.Added;
    }
}
