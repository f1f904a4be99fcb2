using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Watches one configured cluster: its probes run by themselves, and once a second all that they know is put together and judged. When
/// something is strange, all members are asked once more a quarter of a second later, and in every round until it is over.
/// </summary>
internal sealed class ClusterMonitor : IDisposable
{
    private const int LooksOfCheck = 4;

    /// <summary>Judged at once, hundreds of clusters would hold up all probes; each at its own moment, they take more CPU.</summary>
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

    /// <param name="complete">Gets every round, one after the other, and returns it with what follows from it.</param>
    /// <param name="observers">Are told all that happens in probes.</param>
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
        _seen = Judge(); // so that there is one from the first moment
    }

    /// <summary>Runs until cancelled.</summary>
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
    /// A single round of everything instead of <see cref="RunAsync"/>, with as many further looks at something strange as it takes to tell
    /// a stale leader from a moment of election.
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

        if (_seen.Endpoints.Any(e => e is { WantsLook: true, WantsMetrics: true })) // the metrics have raised a question
        {
            await LookAgainAsync(cancellationToken);
        }

        return Newest;
    }

    /// <summary>Compares the data of all members, once there is a round.</summary>
    /// <returns>What is known then, and of how many members a hash was had.</returns>
    public async Task<(Round Round, int Members)> CheckHashesAsync(CancellationToken cancellationToken)
    {
        var members = await CompareHashesAsync(cancellationToken);
        Judge();
        return (Newest, members);
    }

    /// <summary>What a hang takes a timeout to show began before: members' indexes must have been seen then to show where.</summary>
    private async Task JudgeDuringAsync(Task probing, CancellationToken cancellationToken)
    {
        while (await Task.WhenAny(probing, Task.Delay(SecondLookAfter, _time, cancellationToken)) != probing)
        {
            Judge();
        }

        await probing;
    }

    /// <summary>One round of every operation is done, well or not. It stays done when a member is discovered later.</summary>
    public bool RoundDone => _roundDone;

    /// <summary>The newest round. Where it could not be completed, whoever asks fails as well, instead of getting an old one.</summary>
    public Round Newest => _newest ?? throw new InvalidOperationException($"the latest evaluation of cluster {_cluster.Name} failed");

    public void Dispose() => _prober.Dispose();

    /// <summary>One slot. Not to be called for two at once.</summary>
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
        if (_judge.WantsAnotherLook || due.Count > 0) // metrics are answered by then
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
        _cluster.Part(ExporterPart.History, "history update").Run(() => complete = _complete(round)); // the next one may succeed
        (_seen, _newest) = (round, complete);
        _roundDone |= round.Probes.RoundDone;
        return round;
    }

    /// <summary>Returns the endpoints that are probed since now.</summary>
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
/// Right after a pause of our own everything known is older than it looks: probes get a round to bring news. Never twice in a row, or an
/// exporter that is throttled without end would not judge at all. One thread at a time.
/// </summary>
internal sealed class OwnPause(TimeProvider time)
{
    private readonly Pauses _pauses = Pauses.Of(time);
    private TimeSpan _lookedAt = time.Now();
    private bool _waited;

    /// <summary>
    /// Asked once before each judgement: whether this process stood still since the last one, and the next round is to judge.
    /// </summary>
    public bool WaitsForTheNext()
    {
        var now = time.Now();
        _waited = !_waited && _pauses.During(_lookedAt, now) > TimeSpan.Zero;
        _lookedAt = now;
        return _waited;
    }
}
