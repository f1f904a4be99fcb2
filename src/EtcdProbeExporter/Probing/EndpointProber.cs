using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Logging;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Probes one endpoint over a dedicated connection. Each operation has its own <see cref="ScheduledProbe"/>, so a hung put does not delay a
/// get, and a hung endpoint does not delay other endpoints. The class also runs the endpoint's auxiliary checks, such as the member list
/// poll and connection rotation. <see cref="RunAsync"/> lists them all.
/// </summary>
internal sealed partial class EndpointProber : IDisposable
{
    private readonly ILogger _logger;
    private readonly WatchProbe? _watch;
    private readonly ScheduledProbe? _lease;
    private readonly ProbeObserver _observer;
    private readonly ProbeTimetable _timetable;
    private readonly ClusterContext _cluster;
    private readonly EndpointRequests _requests;
    private readonly TimeProvider _time;
    private readonly RotatingConnection _connection;
    private readonly IReadOnlyList<ScheduledProbe> _probes;
    private readonly OperationState _getState;
    private readonly OperationState? _putState;
    private readonly int _position;
    private readonly EndpointKindDetector _kindDetector;
    private readonly MemberTracker _member;
    private readonly MemberListProbe _memberList;
    private readonly NetworkDelayProbe _networkDelay;
    private readonly PeerCertificateProbe _peerCertificate;
    private readonly NewConnectionProbe _newConnections;
    private readonly LargeValueProbe _largeValues;
    private readonly WatchStarvationProbe? _watchStarvation;

    /// <param name="position">The endpoint's position in the cluster's <see cref="ProbeTimetable"/>.</param>
    public EndpointProber(EndpointAddress address, int position, ProbeTimetable timetable, ClusterContext cluster, ProbeObserver observer)
    {
        (Address, _position, _timetable, _cluster, _observer, _time) = (address, position, timetable, cluster, observer, cluster.Time);
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _kindDetector = new EndpointKindDetector(OnKindChanged);
        _member = new MemberTracker(address.Label, cluster.Identity, _kindDetector);
        _connection = new RotatingConnection(address, cluster, OnConnectAttempt);
        _memberList = new MemberListProbe(_connection, _member, cluster.Probe.Timeout, _time);
        _networkDelay = new NetworkDelayProbe(cluster.Probe.Timeout, _time);
        _peerCertificate = new PeerCertificateProbe(_member, cluster);
        _newConnections = new NewConnectionProbe(_connection, _member, cluster);
        _largeValues = new LargeValueProbe(_connection, address.Label, position, cluster, () => LastPut);
        _watchStarvation = cluster.Probe.ReadBesideWatch is { Length: > 0 }
            ? new(_connection, address.Label, cluster, () => _kindDetector.Kind == EndpointKind.Member && ShouldProbe(ProbeOperation.Watch))
            : null;
        Unsupported = new UnsupportedOperations(address.Label, cluster, _kindDetector);
        _requests = new EndpointRequests(cluster, _member, _memberList, Unsupported);
        _probes = [.. EndpointRequests.GetHealthOperations(cluster.Probe).Select(CreateProbe)];
        _getState = _probes.Select(o => o.State).First(o => o.Operation == ProbeOperation.Get);
        _putState = _probes.Select(o => o.State).FirstOrDefault(o => o.Operation == ProbeOperation.Put);
        _watch = IsWatchEnabled(cluster.Probe)
            ? new(cluster.Keys.Cluster, cluster.Probe, new(ProbeOperation.Watch, Publish, _time),
                CreateBoundary(ExporterComponent.Watch, "watch"), _time)
            : null;
        _lease = IsLeaseEnabled(cluster.Probe) ? CreateProbe(ProbeOperation.Lease) : null;
    }

    public EndpointAddress Address { get; }

    public EndpointSource Source { get; init; }

    public UnsupportedOperations Unsupported { get; }

    /// <summary>
    /// The latest status reported through this endpoint, or null if it is unknown. Behind a proxy, it can come from any member.
    /// </summary>
    public MemberStatus? Status => _member.Sample?.Status;

    public bool IsLearner => _kindDetector.Kind.RepresentsMember() && Status is { IsLearner: true };

    /// <summary>The latest put result, or null if no put has completed or writes are disabled.</summary>
    public ProbeResult? LastPut => _putState?.Last;

    public ProbeResult? LastGet => _getState.Last;

    /// <inheritdoc cref="OperationState.MinLatency"/>
    public TimeSpan MinGetLatency => _getState.MinLatency;

    /// <summary>Returns all operations that are probed on each endpoint under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> GetOperations(ProbeConfiguration options) =>
    [
        .. EndpointRequests.GetHealthOperations(options),
        .. Enumerable.Repeat(ProbeOperation.Lease, IsLeaseEnabled(options) ? 1 : 0),
        .. Enumerable.Repeat(ProbeOperation.Watch, IsWatchEnabled(options) ? 1 : 0),
    ];

    /// <summary>Returns whether the watch probe is enabled. It requires real puts, because only those produce events.</summary>
    private static bool IsWatchEnabled(ProbeConfiguration options) => options is { Watch: true, Write: WriteMode.Put };

    /// <summary>Returns whether the lease probe is enabled. It requires real puts, because granting a lease is a write.</summary>
    private static bool IsLeaseEnabled(ProbeConfiguration options) => options is { Lease: true, Write: WriteMode.Put };

    /// <summary>Warms up the connection and then runs the probes until canceled.</summary>
    public async Task RunAsync(StartBarrier startBarrier, CancellationToken cancellationToken)
    {
        // The first call in a process spends about 50 ms on JIT compilation, and it opens the connection. Warm up first, so that this time
        // is not reported as etcd latency. Only a few endpoints warm up at once, because .NET permanently retains the buffers that
        // concurrent starts allocate.
        await WarmUpAsync(() => Task.WhenAll(
            _connection.UseAsync(client => _requests.SendReadsAsync(client, cancellationToken)), DetectGatewayAsync(cancellationToken)));
        startBarrier.Signal();
        await startBarrier.WaitAsync(cancellationToken);
        await WarmUpAsync(() => _connection.UseAsync(client => _requests.SendWarmUpPutAsync(client, cancellationToken)));

        var loops = new LoopGroup(_time);
        foreach (var probe in _lease is null ? _probes : _probes.Append(_lease))
        {
            loops.Add(CreateBoundary(ExporterComponent.Probe, "probe scheduler"), probe.RunAsync);
        }

        ProbeScheduler.AddPeriodicTask(loops, CreateBoundary(ExporterComponent.Probe, "member list poll"),
            _timetable.GetMemberListPace(_position), _memberList.PollAsync, _time);
        if (_watch is { } watch)
        {
            loops.Add(CreateBoundary(ExporterComponent.Watch, "watch"), token => _connection.RunStreamAsync(watch.WatchAsync, token));
        }

        if (_watchStarvation is { } watchStarvation)
        {
            loops.AddRecurring(CreateBoundary(ExporterComponent.Watch, "watch probe under read load"), watchStarvation.CheckAsync,
                watchStarvation.InitialDelay);
        }

        loops.AddRecurring(CreateBoundary(ExporterComponent.Link, "connection rotation"), token =>
            _connection.RotateIfNeededAsync(_requests.ValidateConnectionAsync, token));
        loops.AddRecurring(CreateBoundary(ExporterComponent.Link, "peer port check"), _peerCertificate.CheckAsync);
        loops.AddRecurring(CreateBoundary(ExporterComponent.Link, "new connection check"), _newConnections.CheckIfDueAsync);
        try
        {
            await loops.RunAsync(cancellationToken);
        }
        finally
        {
            using var connection = _connection.Acquire();
            await _requests.Lease.RevokeAsync(connection.Client);
        }

        Task WarmUpAsync(Func<Task> calls) => _cluster.WarmUpLimiter.RunAsync(calls, _time, cancellationToken);
    }

    /// <summary>Runs the first half of a one-off probe round: the status, which determines which other requests may be sent.</summary>
    public Task CheckStatusAsync(CancellationToken cancellationToken) => _probes[^1].ProbeNowAsync(0, cancellationToken);

    /// <summary>
    /// Runs the second half of a one-off probe round. The remaining operations run concurrently, so that a hung member costs only one
    /// timeout. Those that succeed are repeated, because their first call includes connection setup and JIT compilation. If the round
    /// overlapped an election, all operations are repeated to report the state after the election.
    /// </summary>
    /// <param name="statusTask">The first half, which may still be running.</param>
    public async Task CheckDataAsync(Task statusTask, CancellationToken cancellationToken)
    {
        Task[] others = [_memberList.PollAsync(cancellationToken), DetectGatewayAsync(cancellationToken), statusTask];
        await Task.WhenAll([.. _probes.SkipLast(1).Select(o => o.ProbeNowAsync(0, cancellationToken)), .. others]);

        // Status is excluded because it also reports "no leader" for a partitioned member, which a retry does not change.
        var failures = _probes.SkipLast(1).Select(o => o.State.Last?.Failure);
        if (failures.Any(f => f is FailureReason.NoLeader or FailureReason.LeaderChanged))
        {
            await Task.WhenAll(_probes.Select(o => o.ProbeNowAsync(0, cancellationToken)));
            return;
        }

        var peerCertificateTask = _peerCertificate.CheckAsync(cancellationToken);
        foreach (var probe in _probes.Where(o => o.State.Last is { Succeeded: true }))
        {
            await probe.ProbeNowAsync(0, cancellationToken);
        }

        await peerCertificateTask;
    }

    /// <summary>Runs a request of the cluster probe on this endpoint's connection.</summary>
    public async Task<ProbeResult> SendAsync(ProbeOperation operation, Func<EtcdClient, Task<ProbeResult>> call)
    {
        using var connection = _connection.Acquire();
        return await _requests.SendAndRecordAsync(operation, connection.Client, () => call(connection.Client));
    }

    /// <summary>Registers an expected watch event. See <see cref="WatchProbe.Expect"/>.</summary>
    public void ExpectEvent(long revision, TimeSpan sentAt)
    {
        if (ShouldProbe(ProbeOperation.Watch))
        {
            _watch?.Expect(revision, sentAt);
        }
    }

    /// <summary>Fails an expected watch event that has not arrived. See <see cref="WatchProbe.Expire"/>.</summary>
    public void ExpireEvent(long revision) => _watch?.Expire(revision);

    public EndpointSnapshot GetSnapshot()
    {
        var memberList = _member.MemberList;
        var kind = _kindDetector.Kind;

        // Member data is omitted until the endpoint is known to represent a member.
        var representsMember = kind is EndpointKind.Member or EndpointKind.Gateway;
        var probed = _probes.Select(o => o.State).Where(o => Unsupported.IsSupported(o.Operation));
        return new EndpointSnapshot
        {
            Address = Address,
            Source = Source,
            Kind = kind,
            Operations = [.. (_watch is null ? probed : probed.Append(_watch.State)).Select(o => o.GetSnapshot())],
            Lease = representsMember && _lease is not null && Unsupported.IsSupported(ProbeOperation.Lease)
                ? new LeaseSnapshot(_lease.State.GetSnapshot(), _requests.Lease.TimeSinceEarlyExpiry, _requests.Lease.OverdueDuration)
                : null,
            Sample = representsMember ? _member.Sample : null,
            LastMemberId = representsMember ? _member.LastId : null,

            // Members is empty if the endpoint returned a list that does not describe etcd members.
            Members = representsMember || memberList.Members is null ? memberList.Members : [],
            MemberListReceivedAt = memberList.ReceivedAt,
            MemberListUnresponsiveSince = memberList.UnresponsiveSince,
            ClientCertificate = _connection.Current.ClientCertificate,
            ServerCertificate = _connection.ServerCertificate,
            PeerPortCertificate = _peerCertificate.Certificate,
            NewConnectionError = _newConnections.Error,
            AcceptsConnections = _connection.AcceptsConnections,
            HasLateResponses = IsUnresponsive() && _connection.Current.Connection.LastReceivedAt is { } lastReceivedAt
                && lastReceivedAt > _probes.Select(o => o.State.Last).OfType<ProbeResult>().Max(last => last.SentAt),
            IsNetworkSlow = _networkDelay.IsSlow,
            AreLargeValuesDropped = _largeValues.AreDropped,
            WatchDelayUnderLoad = _watchStarvation?.Delay,
            Unsupported = Unsupported.All,
        };
    }

    /// <summary>
    /// Requests the status outside the schedule to confirm an anomaly. The request is not counted in the metrics. If it fails, the previous
    /// status is kept.
    /// </summary>
    public async Task RefreshStatusAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var sentAt = _time.Now();
        var response = await _connection.UseAsync(client => client.StatusAsync(timeout, cancellationToken));
        if (response.IsOk && MemberStatus.From(response.Message) is { } status)
        {
            _member.RecordStatus(new StatusSample(Address.Label, status, sentAt, _time.Now()));
        }
    }

    /// <summary>
    /// Returns the hash of the member's data up to <paramref name="revision"/>, or null if the endpoint does not represent a member or the
    /// request fails (for example, on a timeout, a denied permission or a compacted revision).
    /// </summary>
    public async Task<MemberHash?> GetHashAsync(long revision, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (!_kindDetector.Kind.RepresentsMember())
        {
            return null;
        }

        var response = await _connection.UseAsync(client => client.HashKVAsync(revision, timeout, cancellationToken));
        return response.IsOk && ResponseMetadata.From(response.Message.Header) is { } metadata
            ? new MemberHash(Address.Label, metadata.MemberId, response.Message.Hash, response.Message.CompactRevision)
            : null;
    }

    public void Dispose() => _connection.Dispose();

    private ScheduledProbe CreateProbe(ProbeOperation operation) => new(
        new OperationState(operation, Publish, _time),
        _timetable.GetPace(_position, operation),
        CreateBoundary(ExporterComponent.Probe, operation.Label()),
        _time)
    {
        ShouldRun = () => ShouldProbe(operation),
        GetSkipReason = tick => operation == ProbeOperation.Put ? WriteGuard.GetSkipReason(Status, tick.Number) : null,
        Execute = (tick, cancellationToken) => ProbeAsync(operation, tick, cancellationToken),
    };

    /// <summary>
    /// Returns whether an operation currently applies to this endpoint. A learner serves no writes, linearizable reads, watches or leases.
    /// A lease is requested only while puts succeed, so that a grant that cannot succeed does not cost a raft proposal on every tick.
    /// </summary>
    private bool ShouldProbe(ProbeOperation operation) =>
        !(IsLearner && operation is ProbeOperation.Put or ProbeOperation.Get or ProbeOperation.Watch or ProbeOperation.Lease)
        && Unsupported.ShouldProbe(operation)
        && (operation != ProbeOperation.Lease || (_kindDetector.Kind is EndpointKind.Member or EndpointKind.Gateway
            && (!_requests.Lease.NeedsGrant || LastPut is { Succeeded: true })));

    private async Task<ProbeResult> ProbeAsync(ProbeOperation operation, Tick tick, CancellationToken cancellationToken)
    {
        var largePutResult = operation == ProbeOperation.Put && _kindDetector.Kind == EndpointKind.Member
            ? await _largeValues.TryPutAsync(tick, cancellationToken)
            : null;
        if (largePutResult is not { } result)
        {
            using var connection = _connection.Acquire();
            var call = _requests.SendAsync(operation, connection.Client, cancellationToken);
            await ((Task)call).WaitAsync(_networkDelay.SlowThreshold, _time, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!call.IsCompleted && !cancellationToken.IsCancellationRequested)
            {
                // Racing two operations gives enough evidence. Racing all of them would double the requests to a member that is already
                // slow.
                var shouldRace = operation is ProbeOperation.Put or ProbeOperation.GetLocal;
                await Task.WhenAll(
                    shouldRace ? _networkDelay.RaceAsync(call, connection.Client, cancellationToken) : Task.CompletedTask,
                    _memberList.CheckLivenessAsync(call, _networkDelay.SlowThreshold, cancellationToken));
            }

            result = await call;
        }

        _member.RecordIds(result.Response?.ClusterId, result.Response?.MemberId);
        return operation == ProbeOperation.Put ? result with { BaselineLatency = MinGetLatency } : result;
    }

    private void Publish(ProbeEvent probeEvent)
    {
        _observer(Address, probeEvent);
        if (probeEvent is not ProbeEvent.Finished { HasOutcomeChanged: true, Result: var result })
        {
            return;
        }

        if (result.Failure is { } reason)
        {
            Log.ProbeFailed(_logger, result.Operation.Label(), Address.Label, _cluster.Name, reason.Label(), result.Detail);
        }
        else
        {
            Log.ProbeRecovered(_logger, result.Operation.Label(), Address.Label, _cluster.Name);
        }
    }

    private ErrorBoundary CreateBoundary(ExporterComponent component, string description) =>
        _cluster.CreateErrorBoundary(component, $"{description}, endpoint {Address.Label}");

    /// <summary>
    /// Sends a read on a second connection. A gateway that picks a different member for each connection is then detected immediately,
    /// instead of at the first connection rotation ten minutes later.
    /// </summary>
    private Task<ProbeResult> DetectGatewayAsync(CancellationToken cancellationToken) =>
        _connection.UseSeparateConnectionAsync(
            client => _requests.SendAsync(ProbeOperation.GetLocal, client, cancellationToken, isValidation: true));

    private void OnKindChanged(EndpointKind? previous, EndpointKind kind)
    {
        if (kind != EndpointKind.Member)
        {
            Log.NotSingleMember(_logger, Address.Label, _cluster.Name, $"the endpoint {kind.Describe()}");
        }
        else if (previous is not null)
        {
            Log.SingleMember(_logger, Address.Label, _cluster.Name);
        }
    }

    /// <summary>
    /// Returns whether the latest attempt of every operation timed out, failed to connect or found the endpoint unavailable.
    /// </summary>
    private bool IsUnresponsive() =>
        _probes.All(o => o.State.Last?.Failure is FailureReason.Timeout or FailureReason.Connect or FailureReason.Unavailable);

    private void OnConnectAttempt(ConnectAttempt attempt)
    {
        Unsupported.OnConnectAttempt(attempt);

        // This runs inside the HTTP handler, which would treat an exception as a connection failure.
        CreateBoundary(ExporterComponent.Link, "connection event").Run(() => Publish(new ProbeEvent.ConnectAttempted(attempt)));
    }

    private static partial class Log
    {
        [LoggerMessage(115, LogLevel.Information, "endpoint is not a single etcd member")]
        public static partial void NotSingleMember(ILogger logger, string endpoint, string cluster, string explanation);

        [LoggerMessage(116, LogLevel.Information, "endpoint now points to a single etcd member")]
        public static partial void SingleMember(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(102, LogLevel.Warning, "probe failed")]
        public static partial void ProbeFailed(
            ILogger logger, string operation, string endpoint, string cluster, string reason, string detail);

        [LoggerMessage(103, LogLevel.Information, "probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string operation, string endpoint, string cluster);
    }
}
