using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Runs all probes of one configured cluster: an <see cref="EndpointProber"/> for each endpoint, and the cluster probe
/// (<see cref="FailoverProber"/>). Results are published as <see cref="ProbeEvent"/>s and can be read at any time as a
/// <see cref="ClusterSnapshot"/>.
/// </summary>
/// <remarks>Endpoints can be added and removed while the probes run, but only by one thread at a time.</remarks>
internal sealed class ClusterProber : IDisposable
{
    /// <summary>
    /// How often credential files are checked for changes, short enough that an operator need not wait for a renewal to take effect.
    /// <see cref="RotatingLink"/> then replaces the connections.
    /// </summary>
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
    private volatile List<EndpointProber> _endpoints = []; // Copy-on-write.
    private int _place = Timetable.ClusterPlace; // The most recently assigned timetable position.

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

    /// <summary>Runs the probes until canceled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => _loops.RunAsync(cancellationToken);

    /// <summary>Runs one probe round immediately, as an alternative to <see cref="RunAsync"/>.</summary>
    /// <param name="ended">Called for each endpoint when its probes have completed.</param>
    public async Task CheckAsync(Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        var endpoints = _endpoints;
        var statuses = endpoints.ToDictionary(e => e, e => e.CheckStatusAsync(cancellationToken));
        await WaitABitAsync(Task.WhenAll(statuses.Values), cancellationToken);
        await Task.WhenAll([
            .. endpoints.Select(e => CheckAsync(e, statuses[e], ended, cancellationToken)), _failover.CheckAsync(cancellationToken)]);

        // The round overlapped an election and the endpoint probes have since succeeded on a retry, so retry the cluster probe too.
        if (_failover.Snapshot().Any(o => o.Last is { Succeeded: false }) && Snapshot().Writable == true)
        {
            await _failover.CheckAsync(cancellationToken);
        }
    }

    /// <summary>Runs one probe round against an endpoint that was discovered during the first round.</summary>
    public async Task CheckAsync(EndpointAddress address, Action<EndpointAddress> ended, CancellationToken cancellationToken)
    {
        if (_endpoints.Find(e => e.Address == address) is { } endpoint)
        {
            var status = endpoint.CheckStatusAsync(cancellationToken);
            await WaitABitAsync(status, cancellationToken);
            await CheckAsync(endpoint, status, ended, cancellationToken);
        }
    }

    /// <summary>Starts probing a discovered endpoint and includes it in the cluster probe.</summary>
    public void AddDiscovered(EndpointAddress address) => Start(address, EndpointSource.Discovered);

    /// <summary>Stops probing an endpoint and notifies the observers, which remove its series.</summary>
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

    /// <summary>
    /// Requests the status of all members concurrently, outside the schedule. See <see cref="EndpointProber.LookAgainAsync"/>.
    /// </summary>
    public Task LookAgainAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        Task.WhenAll(_endpoints.Select(e => e.LookAgainAsync(timeout, cancellationToken)));

    /// <summary>
    /// Requests the data hash of each member. The requests are sequential because HashKV scans all keys and delays the member's commits
    /// while it runs.
    /// </summary>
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

    /// <summary>Computes <see cref="ClusterSnapshot.Writable"/>.</summary>
    /// <param name="puts">The put probes of all endpoints and of the cluster.</param>
    /// <param name="since">Successes before this time are ignored. It uses the clock of <see cref="Pauses.AwakeNow"/>.</param>
    /// <param name="refusals">For each endpoint, the reason that puts are skipped, or null if they are not.</param>
    internal static bool? Writable(IReadOnlyList<OperationSnapshot> puts, TimeSpan since, IReadOnlyList<SkipReason?> refusals)
    {
        if (puts.Any(p => p.LastSuccess > since))
        {
            return true;
        }

        // During an alarm, every member rejects every write, even if no put has been attempted since it was raised. While the quota guard
        // skips puts, the only puts that fail are those to members that are down. An old success with no later failure means that no put
        // was attempted. A member that rejects the exporter may still serve other clients.
        return refusals.Contains(SkipReason.Alarm) && puts.Any(p => p.Last is not null) ? false
            : !refusals.Contains(SkipReason.QuotaGuard) && puts.Any(p => p.Last is { Succeeded: false, IsOurs: false }) ? false
            : null;
    }

    // A member's status determines which other requests may be sent to it. The wait is short so that a hung member does not delay the other
    // probes by a full timeout.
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
/// Delays the first write until all endpoints of a cluster have completed their initial reads, because the first endpoint to respond may
/// belong to another cluster. The wait is limited so that an unresponsive endpoint does not block the others.
/// </summary>
internal sealed class StartBarrier(int endpoints, TimeProvider time)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMilliseconds(500);

    private readonly TaskCompletionSource _all = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _missing = endpoints;

    /// <summary>Signals that an endpoint has completed its initial reads.</summary>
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
