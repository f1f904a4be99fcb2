using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Connects probing to evaluation for one cluster. The probes (<see cref="ClusterProber"/>) run on their own schedules. Periodically, the
/// monitor takes a snapshot of their results, evaluates it (<see cref="RoundJudge"/>) and publishes the resulting <see cref="Round"/>.
/// Scrapes and the status page read that state and never wait for etcd.
/// </summary>
/// <remarks>
/// If an evaluation finds an anomaly, the monitor refreshes the status of all members 250 ms later and evaluates again. It repeats this
/// after every evaluation until the anomaly is gone.
/// </remarks>
internal sealed class ClusterMonitor : IDisposable
{
    private const int LooksOfCheck = 4;

    /// <summary>
    /// The number of points in the interval at which evaluations start. Evaluating hundreds of clusters at once would delay all probes, and
    /// giving each cluster its own time would use more CPU.
    /// </summary>
    private const int MomentsOfRounds = 40;

    private static readonly TimeSpan SecondLookAfter = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SecondLookTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ClusterContext _cluster;
    private readonly Func<Round, Round> _complete;
    private readonly TimeProvider _time;
    private readonly RoundTiming _timing;
    private readonly ClusterProber _prober;
    private readonly RoundJudge _judge;
    private readonly RoundLog _log;
    private readonly StorageMetrics _storage;
    private readonly PeerMetrics _peers;
    private readonly SyncMetrics _syncs;
    private readonly HashComparison _hashes;
    private readonly BackupWatch _backups;
    private readonly LoopGroup _loops;
    private readonly Discovery? _discovery;
    private readonly OwnPause _pause;
    private TimeSpan _comparedAt = TimeSpan.MinValue / 2;
    private volatile Round _seen;
    private volatile Round? _newest;
    private volatile bool _roundDone;

    /// <param name="complete">
    /// Called sequentially with each evaluated state. Returns the state with its findings and incident added.
    /// </param>
    /// <param name="observers">Receives all probe events.</param>
    public ClusterMonitor(ClusterContext cluster, Func<Round, Round> complete, ProbeObserver? observers = null)
    {
        _cluster = cluster;
        _complete = complete;
        _time = cluster.Time;
        _timing = new RoundTiming(cluster.Probe);
        _pause = new OwnPause(_time);
        _judge = new RoundJudge(_timing.ClaimMemory, _timing.Patience);
        _log = new RoundLog(cluster.Name, cluster.LoggerFactory);
        _prober = new ClusterProber(cluster, observers + _judge.Happened);
        _storage = new StorageMetrics(cluster);
        _peers = new PeerMetrics(cluster);
        _syncs = new SyncMetrics(cluster);
        _hashes = new HashComparison(_prober, _time);
        _backups = new BackupWatch(cluster, MatchingFiles.Of);
        _loops = new LoopGroup(_time);
        _discovery = cluster.Configuration.Discover ? new Discovery(cluster.Configuration) : null;
        _seen = Judge(); // A state must be available before the first probe completes.
    }

    /// <summary>Runs the probes and evaluations until canceled.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var phase = Math.Floor(SlotSchedule.PhaseOf($"{_cluster.Name} round") * MomentsOfRounds) / MomentsOfRounds;
        _loops.Add(_cluster.Part(ExporterPart.Probe, "probes"), _prober.RunAsync);
        SlotTimer.AddTo(_loops, _cluster.Part(ExporterPart.Round, "evaluation"), new(_timing.Every, phase), RoundAsync, _time);
        _loops.Add(_cluster.Part(ExporterPart.Backup, "backup check"), _backups.RunAsync);
        if (_cluster.Probe.HashCheckInterval is { Ticks: > 0 } every)
        {
            SlotTimer.AddTo(_loops, _cluster.Part(ExporterPart.Hash, "hash comparison"), new(every, phase), CompareHashesAsync, _time);
        }

        return _loops.RunAsync(cancellationToken);
    }

    /// <summary>
    /// Runs one probe round and evaluates it, as an alternative to <see cref="RunAsync"/>. An anomaly is rechecked a few times to
    /// distinguish a stale leader from an election in progress.
    /// </summary>
    public async Task<Round> CheckAsync(Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        var backups = _cluster.Part(ExporterPart.Backup, "backup check").RunAsync(_backups.LookAsync, cancellationToken);
        await JudgeDuringAsync(_prober.CheckAsync(ended, cancellationToken), cancellationToken);
        var found = await DiscoverAsync(Judge());
        await JudgeDuringAsync(
            Task.WhenAll(found.Select(endpoint => _prober.CheckAsync(endpoint, ended, cancellationToken))), cancellationToken);
        await backups;
        Judge();
        for (var look = 0; look < LooksOfCheck && _judge.WantsAnotherLook; look++)
        {
            await LookAgainAsync(cancellationToken);
        }

        for (var due = DueForMetrics(); due.Count > 0; due = DueForMetrics())
        {
            await Task.WhenAll(due.Select(e => PartOf(e).RunAsync(token => _storage.AskAsync(e, token), cancellationToken)));
            if (Judge().Probes.Endpoints.Any(e => e.Storage?.IsOpen == true))
            {
                await Task.Delay(StorageMetrics.AgainAfter, _time, cancellationToken);
            }
        }

        if (_seen.Endpoints.Any(e => e is { WantsLook: true, WantsMetrics: true })) // The member metrics need a fresh status to confirm.
        {
            await LookAgainAsync(cancellationToken);
        }

        return Newest;
    }

    /// <summary>Compares the data hashes of all members. Call this after a probe round.</summary>
    /// <returns>The updated state, and the number of members that returned a hash.</returns>
    public async Task<(Round Round, int Members)> CheckHashesAsync(CancellationToken cancellationToken)
    {
        var members = await CompareHashesAsync(cancellationToken);
        Judge();
        return (Newest, members);
    }

    /// <summary>
    /// Evaluates repeatedly while the probes run. A hang is detected only after a timeout, but locating it requires the members' raft
    /// indexes from before then.
    /// </summary>
    private async Task JudgeDuringAsync(Task probing, CancellationToken cancellationToken)
    {
        while (await Task.WhenAny(probing, Task.Delay(SecondLookAfter, _time, cancellationToken)) != probing)
        {
            Judge();
        }

        await probing;
    }

    /// <summary>
    /// Whether every operation has completed its first tick, successfully or not. It stays true if a member is discovered later.
    /// </summary>
    public bool RoundDone => _roundDone;

    /// <summary>The latest cluster state. Throws if the latest evaluation failed, so that callers never get a stale state.</summary>
    public Round Newest => _newest ?? throw new InvalidOperationException($"the latest evaluation of cluster {_cluster.Name} failed");

    public void Dispose() => _prober.Dispose();

    /// <summary>Runs one scheduled evaluation and starts any follow-up requests that it needs. Calls must not overlap.</summary>
    internal async Task RoundAsync(CancellationToken cancellationToken)
    {
        if (_pause.WaitsForTheNext())
        {
            return;
        }

        var round = Judge();
        var due = DueForMetrics();
        foreach (var endpoint in due)
        {
            _loops.AddOnce(PartOf(endpoint), token => _storage.AskAsync(endpoint, token));
        }

        if (_peers.Due(round) is { } asked)
        {
            _loops.AddOnce(
                _cluster.Part(ExporterPart.Witness, "peer traffic sampling"), token => _peers.AskAsync(asked, token));
        }

        if (_syncs.Due(_newest ?? round) is { } voters)
        {
            _loops.AddOnce(_cluster.Part(ExporterPart.Witness, "WAL fsync sampling"), token => _syncs.AskAsync(voters, token));
        }

        if ((round.Data?.AreSame == false || round.Endpoints.Any(e => e.WantsHashes))
            && _time.Now() - _comparedAt >= HashComparison.Every)
        {
            _comparedAt = _time.Now();
            _loops.AddOnce(
                _cluster.Part(ExporterPart.Hash, "hash comparison"), token => _hashes.LookAsync(round.View.MinRevision, token));
        }

        await _cluster.Part(ExporterPart.Discovery, "discovery").RunAsync(_ => DiscoverAsync(round), cancellationToken);
        if (_judge.WantsAnotherLook || due.Count > 0) // The member metrics should have arrived by the time of the recheck.
        {
            await LookAgainAsync(cancellationToken);
        }
    }

    private async Task LookAgainAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(SecondLookAfter, _time, cancellationToken);
        await _prober.LookAgainAsync(SecondLookTimeout, cancellationToken);
        if (!_pause.WaitsForTheNext())
        {
            Judge();
        }
    }

    private IReadOnlyList<EndpointSnapshot> DueForMetrics() =>
        _storage.Due([.. _seen.Endpoints.Where(e => e.WantsMetrics || e.Traits.MetricsTellWhy).Select(e => e.Probes)]);

    private SupervisedPart PartOf(EndpointSnapshot endpoint) =>
        _cluster.Part(ExporterPart.Witness, $"member metrics fetch, endpoint {endpoint.Address.Label}");

    private Round Judge()
    {
        var round = _judge.Judge(_storage.AddTo(_prober.Snapshot()), _time.Now()) with
        {
            LeftUndiscovered = _discovery?.Left ?? 0,
            CredentialObjections = _cluster.Credentials.Objections,
            ThrottledShare = Pauses.Of(_time).Throttling.Share(),
            Backups = _backups.States,
            Data = _hashes.Newest,
            Peers = _peers.Newest,
            Disks = _syncs.Newest,
        };
        _log.Write(round);
        Round? complete = null;

        // An exception fails only this evaluation. The next one may succeed.
        _cluster.Part(ExporterPart.History, "history update").Run(() => complete = _complete(round));
        (_seen, _newest) = (round, complete);
        _roundDone |= round.Probes.RoundDone;
        return round;
    }

    /// <summary>Applies membership changes to the set of probed endpoints. Returns the endpoints that were added.</summary>
    private async Task<IReadOnlyList<EndpointAddress>> DiscoverAsync(Round round)
    {
        if (_discovery?.Follow(round.View, round.Probes.Endpoints) is not { } changes)
        {
            return [];
        }

        _log.Write(changes);
        foreach (var address in changes.Gone)
        {
            await _prober.RemoveAsync(address);
        }

        foreach (var address in changes.Found)
        {
            _prober.AddDiscovered(address);
        }

        return changes.Found;
    }

    private async Task<int> CompareHashesAsync(CancellationToken cancellationToken)
    {
        var (found, members) = await _hashes.CompareAsync(() => _seen.View.MinRevision, cancellationToken);
        if (found is { } violation)
        {
            _judge.Found(violation);
        }

        return members;
    }
}

/// <summary>
/// Skips one evaluation after an exporter pause, so that the probes can replace their stale results first. It never skips two in a row,
/// because a continuously throttled exporter would then never evaluate. This class is not thread-safe.
/// </summary>
internal sealed class OwnPause(TimeProvider time)
{
    private readonly Pauses _pauses = Pauses.Of(time);
    private TimeSpan _lookedAt = time.Now();
    private bool _waited;

    /// <summary>
    /// Returns whether to skip this evaluation because the process was paused since the previous call. Call it once before each evaluation.
    /// </summary>
    public bool WaitsForTheNext()
    {
        var now = time.Now();
        _waited = !_waited && _pauses.During(_lookedAt, now) > TimeSpan.Zero;
        _lookedAt = now;
        return _waited;
    }
}
