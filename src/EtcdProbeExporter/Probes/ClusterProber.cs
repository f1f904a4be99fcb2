using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Everything that probes one configured cluster: each endpoint by itself, and the cluster over all of them. Endpoints may be added and
/// removed while it runs, by one thread at a time.
/// </summary>
internal sealed class ClusterProber : IDisposable
{
    /// <summary>Renewed files are looked for more often than a human waits for one; connections follow by RotatingLink.</summary>
    private static readonly TimeSpan CredentialsEvery = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan StatusPatience = TimeSpan.FromMilliseconds(500);

    private readonly ClusterContext _cluster;
    private readonly TimeProvider _time;
    private readonly ProbeObserver _tell;
    private readonly Timetable _timetable;
    private readonly StartBarrier _start;
    private readonly FailoverProber _failover;
    private readonly LoopGroup _loops;
    private readonly Dictionary<EndpointProber, LoopGroup.Loop> _running = [];
    private volatile List<EndpointProber> _endpoints = []; // replaced as a whole, never changed
    private int _place = Timetable.ClusterPlace; // the last one that was given away

    public ClusterProber(ClusterContext cluster, ProbeObserver observers)
    {
        (_cluster, _tell, _time) = (cluster, observers, cluster.Time);
        var configured = cluster.Configuration.Endpoints.Count;
        _timetable = new Timetable(cluster.Name, configured, cluster.Probe.Interval, cluster.Configuration.Discover);
        _start = new StartBarrier(configured, _time);
        _loops = new LoopGroup(_time);
        _failover = new FailoverProber(cluster, _timetable, _tell, () => _endpoints);
        foreach (var address in cluster.Configuration.Endpoints)
        {
            Start(address, EndpointSource.Configured);
        }

        _loops.Add(cluster.Part(ExporterPart.Probe, "cluster probe"), token => _failover.RunAsync(_start, token));
        _loops.Repeat(
            cluster.Part(ExporterPart.Link, "credential reload"),
            RefreshCredentialsAsync,
            CredentialsEvery * SlotSchedule.PhaseOf($"{cluster.Name} credentials"));
    }

    /// <summary>Runs until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => _loops.RunAsync(cancellationToken);

    /// <summary>
    /// One round of everything, now, instead of <see cref="RunAsync"/>. <paramref name="ended"/> gets each endpoint that is done.
    /// </summary>
    public async Task CheckAsync(Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        var endpoints = _endpoints;
        var statuses = endpoints.ToDictionary(e => e, e => e.CheckStatusAsync(cancellationToken));
        await WaitABitAsync(Task.WhenAll(statuses.Values), cancellationToken);
        await Task.WhenAll([
            .. endpoints.Select(e => CheckAsync(e, statuses[e], ended, cancellationToken)), _failover.CheckAsync(cancellationToken)]);

        // The round ran into an election, and the endpoints have been asked again since: so must be the cluster.
        if (_failover.Snapshot().Any(o => o.Last is { Succeeded: false }) && Snapshot().Writable == true)
        {
            await _failover.CheckAsync(cancellationToken);
        }
    }

    /// <summary>The same for one endpoint that was found by the first round.</summary>
    public async Task CheckAsync(EndpointAddress address, Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        if (_endpoints.Find(e => e.Address == address) is { } endpoint)
        {
            var status = endpoint.CheckStatusAsync(cancellationToken);
            await WaitABitAsync(status, cancellationToken);
            await CheckAsync(endpoint, status, ended, cancellationToken);
        }
    }

    /// <summary>Probes one more endpoint, by itself and as part of the cluster.</summary>
    public void AddDiscovered(EndpointAddress address) => Start(address, EndpointSource.Discovered);

    /// <summary>Ends the probes of an endpoint, and its series with them.</summary>
    public async Task RemoveAsync(EndpointAddress address)
    {
        if (_endpoints.Find(e => e.Address == address) is { } gone)
        {
            _endpoints = [.. _endpoints.Where(e => e != gone)];
            _running.Remove(gone, out var loop);
            await loop!.StopAsync();
            _cluster.Identity.Remove(address.Label);
            _tell(address, new ProbeEvent.Closed());
            gone.Dispose();
        }
    }

    public ClusterSnapshot Snapshot()
    {
        IReadOnlyList<EndpointSnapshot> endpoints = [.. _endpoints.Select(e => e.Snapshot())];
        var operations = _failover.Snapshot();
        var puts = endpoints.SelectMany(e => e.Operations).Concat(operations).Where(o => o.Operation == ProbeOperation.Put);
        return new ClusterSnapshot
        {
            Name = _cluster.Name,
            TakenAt = _time.GetUtcNow(),
            Taken = _time.Now(),
            Endpoints = endpoints,
            Operations = operations,
            ClusterId = endpoints.Any(e => e.Kind.SpeaksForAMember()) ? _cluster.Identity.Id : null,
            Writable = Writable(
                [.. puts],
                Pauses.Of(_time).AwakeNow() - _cluster.Probe.Interval - _cluster.Probe.Timeout,
                [.. _failover.WriteRefusals(slot: 1)]),
        };
    }

    /// <summary>Asks all members for their status at once, outside the slots. See <see cref="EndpointProber.LookAgainAsync"/>.</summary>
    public Task LookAgainAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        Task.WhenAll(_endpoints.Select(e => e.LookAgainAsync(timeout, cancellationToken)));

    /// <summary>Asks one member after the other: each scans all its keys, and holds up its own commits while it does.</summary>
    public async Task<IReadOnlyList<MemberHash>> HashesAsync(long revision, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var hashes = new List<MemberHash>();
        foreach (var endpoint in _endpoints)
        {
            if (await endpoint.HashAsync(revision, timeout, cancellationToken) is { } hash
                && hashes.TrueForAll(h => h.MemberId != hash.MemberId))
            {
                hashes.Add(hash);
            }
        }

        return hashes;
    }

    public void Dispose() => _endpoints.ForEach(e => e.Dispose());

    /// <summary>See <see cref="ClusterSnapshot.Writable"/>.</summary>
    /// <param name="puts">The put probes, of endpoints and of the cluster.</param>
    /// <param name="since">A success that is older does not count; on the clock of <see cref="Pauses.AwakeNow"/>.</param>
    /// <param name="refusals">Why puts are not made on each endpoint; null: they are.</param>
    internal static bool? Writable(IReadOnlyList<OperationSnapshot> puts, TimeSpan since, IReadOnlyList<SkipReason?> refusals)
    {
        if (puts.Any(p => p.LastSuccess > since))
        {
            return true;
        }

        // Under an alarm every member refuses every write, whether we have tried since or not. While the quota guard holds puts back, those
        // that fail all the same are those of members that are down. A success that is old although nothing has failed since: none was
        // tried. Who refuses us may serve everybody else.
        return refusals.Contains(SkipReason.Alarm) && puts.Any(p => p.Last is not null) ? false
            : !refusals.Contains(SkipReason.QuotaGuard) && puts.Any(p => p.Last is { Succeeded: false, IsOurs: false }) ? false
            : null;
    }

    // What a member says of itself decides whether it may be asked for more; one that hangs must not hold up the rest for a whole timeout.
    private Task<Task> WaitABitAsync(Task statuses, CancellationToken cancellationToken) =>
        Task.WhenAny(statuses, Task.Delay(StatusPatience, _time, cancellationToken));

    private static async Task CheckAsync(
        EndpointProber endpoint, Task status, Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        await endpoint.CheckDataAsync(status, cancellationToken);
        ended(endpoint.Address);
    }

    private void Start(EndpointAddress address, EndpointSource source)
    {
        _tell(address, new ProbeEvent.Opened(EndpointProber.OperationsOf(_cluster.Probe), address));
        _cluster.Identity.Add(address.Label);
        var prober = new EndpointProber(address, ++_place, _timetable, _cluster, _tell) { Source = source };
        _running.Add(prober, _loops.Add(_cluster.Part(ExporterPart.Probe, address.Label), token => prober.RunAsync(_start, token)));
        _endpoints = [.. _endpoints, prober];
    }

    private Task<TimeSpan> RefreshCredentialsAsync(CancellationToken cancellationToken)
    {
        _cluster.Credentials.Refresh();
        return Task.FromResult(CredentialsEvery);
    }
}

/// <summary>
/// Where the endpoints of a cluster wait for each other before the first of them is written to: the one that answers first may be the one
/// that belongs to another cluster. None waits long for a silent one.
/// </summary>
internal sealed class StartBarrier(int endpoints, TimeProvider time)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMilliseconds(500);

    private readonly TaskCompletionSource _all = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _missing = endpoints;

    /// <summary>One has shown what it can without being written to.</summary>
    public void Arrive()
    {
        if (Interlocked.Decrement(ref _missing) <= 0)
        {
            _all.TrySetResult();
        }
    }

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAny(_all.Task, Task.Delay(Longest, time, enough.Token));
        await enough.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
    }
}
