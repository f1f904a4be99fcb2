using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Probes one endpoint over a dedicated connection. Each operation has its own <see cref="Probe"/>, so a hung put does not delay a get, and
/// a hung endpoint does not delay other endpoints. The class also runs the endpoint's auxiliary checks, such as the member list poll and
/// connection rotation. <see cref="RunAsync"/> lists them all.
/// </summary>
internal sealed partial class EndpointProber : IDisposable
{
    private readonly ILogger _logger;
    private readonly WatchProbe? _watch;
    private readonly Probe? _lease;
    private readonly ProbeObserver _tell;
    private readonly Timetable _timetable;
    private readonly ClusterContext _cluster;
    private readonly EndpointCalls _calls;
    private readonly TimeProvider _time;
    private readonly RotatingLink _link;
    private readonly IReadOnlyList<Probe> _operations;
    private readonly OperationState _get;
    private readonly OperationState? _put;
    private readonly int _place;
    private readonly ServerRecognition _server;
    private readonly KnownMember _member;
    private readonly MemberListProbe _memberList;
    private readonly WayProbe _way;
    private readonly PeerPort _peerPort;
    private readonly NewConnections _newConnections;
    private readonly LargeValues _largeValues;
    private readonly WatchBesideReads? _watchBesideReads;

    /// <param name="place">The endpoint's position in the cluster's <see cref="Timetable"/>.</param>
    public EndpointProber(EndpointAddress address, int place, Timetable timetable, ClusterContext cluster, ProbeObserver tell)
    {
        (Address, _place, _timetable, _cluster, _tell, _time) = (address, place, timetable, cluster, tell, cluster.Time);
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _server = new ServerRecognition(OnRecognised);
        _member = new KnownMember(address.Label, cluster.Identity, _server);
        _link = new RotatingLink(address, cluster, OnConnectAttempt);
        _memberList = new MemberListProbe(_link, _member, cluster.Probe.Timeout, _time);
        _way = new WayProbe(cluster.Probe.Timeout, _time);
        _peerPort = new PeerPort(_member, cluster);
        _newConnections = new NewConnections(_link, _member, cluster);
        _largeValues = new LargeValues(_link, address.Label, place, cluster, () => LastPut);
        _watchBesideReads = cluster.Probe.ReadBesideWatch is { Length: > 0 }
            ? new(_link, address.Label, cluster, () => _server.Kind == EndpointKind.Member && IsDue(ProbeOperation.Watch))
            : null;
        Unsupported = new UnsupportedOperations(address.Label, cluster, _server);
        _calls = new EndpointCalls(cluster, _member, _memberList, Unsupported);
        _operations = [.. EndpointCalls.OperationsOf(cluster.Probe).Select(ProbeOf)];
        _get = _operations.Select(o => o.State).First(o => o.Operation == ProbeOperation.Get);
        _put = _operations.Select(o => o.State).FirstOrDefault(o => o.Operation == ProbeOperation.Put);
        _watch = Watches(cluster.Probe)
            ? new(cluster.Keys.Cluster, cluster.Probe, new(ProbeOperation.Watch, Tell, _time), Part(ExporterPart.Watch, "watch"), _time)
            : null;
        _lease = HoldsLease(cluster.Probe) ? ProbeOf(ProbeOperation.Lease) : null;
    }

    public EndpointAddress Address { get; }

    public EndpointSource Source { get; init; }

    public UnsupportedOperations Unsupported { get; }

    /// <summary>
    /// The latest status reported through this endpoint, or null if it is unknown. Behind a proxy, it can come from any member.
    /// </summary>
    public MemberStatus? Status => _member.Sample?.Status;

    public bool IsLearner => _server.Kind.SpeaksForAMember() && Status is { IsLearner: true };

    /// <summary>The latest put result, or null if no put has completed or writes are disabled.</summary>
    public ProbeResult? LastPut => _put?.Last;

    public ProbeResult? LastGet => _get.Last;

    /// <inheritdoc cref="OperationState.Fastest"/>
    public TimeSpan FastestGet => _get.Fastest;

    /// <summary>Returns all operations that are probed on each endpoint under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) =>
    [
        .. EndpointCalls.OperationsOf(probe),
        .. Enumerable.Repeat(ProbeOperation.Lease, HoldsLease(probe) ? 1 : 0),
        .. Enumerable.Repeat(ProbeOperation.Watch, Watches(probe) ? 1 : 0),
    ];

    /// <summary>Returns whether the watch probe is enabled. It requires real puts, because only those produce events.</summary>
    private static bool Watches(ProbeConfiguration probe) => probe is { Watch: true, Write: WriteMode.Put };

    /// <summary>Returns whether the lease probe is enabled. It requires real puts, because granting a lease is a write.</summary>
    private static bool HoldsLease(ProbeConfiguration probe) => probe is { Lease: true, Write: WriteMode.Put };

    /// <summary>Warms up the connection and then runs the probes until canceled.</summary>
    public async Task RunAsync(StartBarrier start, CancellationToken cancellationToken)
    {
        // The first call in a process spends about 50 ms on JIT compilation, and it opens the connection. Warm up first, so that this time
        // is not reported as etcd latency. Only a few endpoints warm up at once, because .NET permanently retains the buffers that
        // concurrent starts allocate.
        await InTurnAsync(() => Task.WhenAll(
            _link.UseAsync(client => _calls.ReadAsync(client, cancellationToken)), RecogniseGatewayAsync(cancellationToken)));
        start.Arrive();
        await start.WaitAsync(cancellationToken);
        await InTurnAsync(() => _link.UseAsync(client => _calls.FirstPutAsync(client, cancellationToken)));

        var loops = new LoopGroup(_time);
        foreach (var operation in _lease is null ? _operations : _operations.Append(_lease))
        {
            loops.Add(Part(ExporterPart.Probe, "probe scheduler"), operation.RunAsync);
        }

        SlotTimer.AddTo(loops, Part(ExporterPart.Probe, "member list poll"), _timetable.OfMemberList(_place), _memberList.AskAsync, _time);
        if (_watch is { } watch)
        {
            loops.Add(Part(ExporterPart.Watch, "watch"), token => _link.StreamAsync(watch.WatchAsync, token));
        }

        if (_watchBesideReads is { } beside)
        {
            loops.Repeat(Part(ExporterPart.Watch, "watch probe under read load"), beside.LookAsync, beside.First);
        }

        loops.Repeat(Part(ExporterPart.Link, "connection rotation"), token => _link.LookAsync(_calls.ProveAsync, token));
        loops.Repeat(Part(ExporterPart.Link, "peer port check"), _peerPort.LookAsync);
        loops.Repeat(Part(ExporterPart.Link, "new connection check"), _newConnections.LookAsync);
        try
        {
            await loops.RunAsync(cancellationToken);
        }
        finally
        {
            using var link = _link.Use();
            await _calls.Lease.RevokeAsync(link.Client);
        }

        Task InTurnAsync(Func<Task> calls) => _cluster.FirstCalls.MakeAsync(calls, _time, cancellationToken);
    }

    /// <summary>Runs the first half of a one-off probe round: the status, which determines which other requests may be sent.</summary>
    public Task CheckStatusAsync(CancellationToken cancellationToken) => _operations[^1].ProbeNowAsync(0, cancellationToken);

    /// <summary>
    /// Runs the second half of a one-off probe round. The remaining operations run concurrently, so that a hung member costs only one
    /// timeout. Those that succeed are repeated, because their first call includes connection setup and JIT compilation. If the round
    /// overlapped an election, all operations are repeated to report the state after the election.
    /// </summary>
    /// <param name="status">The first half, which may still be running.</param>
    public async Task CheckDataAsync(Task status, CancellationToken cancellationToken)
    {
        Task[] others = [_memberList.AskAsync(cancellationToken), RecogniseGatewayAsync(cancellationToken), status];
        await Task.WhenAll([.. _operations.SkipLast(1).Select(o => o.ProbeNowAsync(0, cancellationToken)), .. others]);

        // Status is excluded because it also reports "no leader" for a partitioned member, which a retry does not change.
        var failures = _operations.SkipLast(1).Select(o => o.State.Last?.Failure);
        if (failures.Any(f => f is FailureReason.NoLeader or FailureReason.LeaderChanged))
        {
            await Task.WhenAll(_operations.Select(o => o.ProbeNowAsync(0, cancellationToken)));
            return;
        }

        var peerPort = _peerPort.LookAsync(cancellationToken);
        foreach (var operation in _operations.Where(o => o.State.Last is { Succeeded: true }))
        {
            await operation.ProbeNowAsync(0, cancellationToken);
        }

        await peerPort;
    }

    /// <summary>Runs a request of the cluster probe on this endpoint's connection.</summary>
    public async Task<ProbeResult> AskAsync(ProbeOperation operation, Func<EtcdClient, Task<ProbeResult>> call)
    {
        using var link = _link.Use();
        return await _calls.NoteAsync(operation, link.Client, () => call(link.Client));
    }

    /// <summary>Registers an expected watch event. See <see cref="WatchProbe.Expect"/>.</summary>
    public void ExpectEvent(long revision, TimeSpan sent)
    {
        if (IsDue(ProbeOperation.Watch))
        {
            _watch?.Expect(revision, sent);
        }
    }

    /// <summary>Fails an expected watch event that has not arrived. See <see cref="WatchProbe.Expire"/>.</summary>
    public void ExpireEvent(long revision) => _watch?.Expire(revision);

    public EndpointSnapshot Snapshot()
    {
        var members = _member.List;
        var kind = _server.Kind;

        // Member data is omitted until the endpoint is known to represent a member.
        var speaks = kind is EndpointKind.Member or EndpointKind.Gateway;
        var probed = _operations.Select(o => o.State).Where(o => Unsupported.Has(o.Operation));
        return new EndpointSnapshot
        {
            Address = Address,
            Source = Source,
            Kind = kind,
            Operations = [.. (_watch is null ? probed : probed.Append(_watch.State)).Select(o => o.Snapshot())],
            Lease = speaks && _lease is not null && Unsupported.Has(ProbeOperation.Lease)
                ? new LeaseSnapshot(_lease.State.Snapshot(), _calls.Lease.SinceEndedEarly, _calls.Lease.Overdue)
                : null,
            Sample = speaks ? _member.Sample : null,
            LastMemberId = speaks ? _member.LastId : null,

            // Members is empty if the endpoint returned a list that does not describe etcd members.
            Members = speaks || members.List is null ? members.List : [],
            MembersAnsweredAt = members.AnsweredAt,
            MembersSilentSince = members.SilentSince,
            ClientCertificate = _link.Current.Certificate,
            PeerCertificate = _link.PeerCertificate,
            PeerPortCertificate = _peerPort.Certificate,
            NewConnectionObjection = _newConnections.Objection,
            AcceptsConnections = _link.AcceptsConnections,
            AnswersLate = IsAway() && _link.Current.Connection.HeardAt is { } heard
                && heard > _operations.Select(o => o.State.Last).OfType<ProbeResult>().Max(last => last.Sent),
            IsWaySlow = _way.IsSlow,
            AreLargeValuesLost = _largeValues.AreLost,
            WatchDelayBesideReads = _watchBesideReads?.Delay,
            Unsupported = Unsupported.All,
        };
    }

    /// <summary>
    /// Requests the status outside the schedule to confirm an anomaly. The request is not counted in the metrics. If it fails, the previous
    /// status is kept.
    /// </summary>
    public async Task LookAgainAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var sent = _time.Now();
        var answer = await _link.UseAsync(client => client.StatusAsync(timeout, cancellationToken));
        if (answer.IsOk && MemberStatus.From(answer.Message) is { } status)
        {
            _member.Keep(new MemberSample(Address.Label, status, sent, _time.Now()));
        }
    }

    /// <summary>
    /// Returns the hash of the member's data up to <paramref name="revision"/>, or null if the endpoint does not represent a member or the
    /// request fails (for example, on a timeout, a denied permission or a compacted revision).
    /// </summary>
    public async Task<MemberHash?> HashAsync(long revision, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (!_server.Kind.SpeaksForAMember())
        {
            return null;
        }

        var answer = await _link.UseAsync(client => client.HashKVAsync(revision, timeout, cancellationToken));
        return answer.IsOk && ResponseFacts.From(answer.Message.Header) is { } facts
            ? new MemberHash(Address.Label, facts.MemberId, answer.Message.Hash, answer.Message.CompactRevision)
            : null;
    }

    public void Dispose() => _link.Dispose();

    private Probe ProbeOf(ProbeOperation operation) => new(
        new OperationState(operation, Tell, _time),
        _timetable.Of(_place, operation),
        Part(ExporterPart.Probe, operation.Label()),
        _time)
    {
        IsDue = () => IsDue(operation),
        Refusal = slot => operation == ProbeOperation.Put ? WriteGuard.Refusal(Status, slot.Number) : null,
        Call = (slot, cancellationToken) => CallAsync(operation, slot, cancellationToken),
    };

    /// <summary>
    /// Returns whether an operation currently applies to this endpoint. A learner serves no writes, linearizable reads, watches or leases.
    /// A lease is requested only while puts succeed, so that a grant that cannot succeed does not cost a raft proposal on every tick.
    /// </summary>
    private bool IsDue(ProbeOperation operation) =>
        !(IsLearner && operation is ProbeOperation.Put or ProbeOperation.Get or ProbeOperation.Watch or ProbeOperation.Lease)
        && Unsupported.IsDue(operation)
        && (operation != ProbeOperation.Lease || (_server.Kind is EndpointKind.Member or EndpointKind.Gateway
            && (!_calls.Lease.NeedsGrant || LastPut is { Succeeded: true })));

    private async Task<ProbeResult> CallAsync(ProbeOperation operation, Slot slot, CancellationToken cancellationToken)
    {
        var large = operation == ProbeOperation.Put && _server.Kind == EndpointKind.Member
            ? await _largeValues.PutAsync(slot, cancellationToken)
            : null;
        if (large is not { } result)
        {
            using var link = _link.Use();
            var call = _calls.CallAsync(operation, link.Client, cancellationToken);
            await ((Task)call).WaitAsync(_way.Late, _time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!call.IsCompleted && !cancellationToken.IsCancellationRequested)
            {
                // Racing two operations gives enough evidence. Racing all of them would double the requests to a member that is already
                // slow.
                var isRaced = operation is ProbeOperation.Put or ProbeOperation.GetLocal;
                await Task.WhenAll(
                    isRaced ? _way.RaceAsync(call, link.Client, cancellationToken) : Task.CompletedTask,
                    _memberList.LookForAsync(call, _way.Late, cancellationToken));
            }

            result = await call;
        }

        _member.Recognise(result.Answer?.ClusterId, result.Answer?.MemberId);
        return operation == ProbeOperation.Put ? result with { Way = FastestGet } : result;
    }

    private void Tell(ProbeEvent happened)
    {
        _tell(Address, happened);
        if (happened is not ProbeEvent.Finished { IsNews: true, Result: var result })
        {
            return;
        }

        if (result.Failure is { } reason)
        {
            Log.Failing(_logger, result.Operation.Label(), Address.Label, _cluster.Name, reason.Label(), result.Detail);
        }
        else
        {
            Log.Succeeding(_logger, result.Operation.Label(), Address.Label, _cluster.Name);
        }
    }

    private SupervisedPart Part(ExporterPart where, string what) => _cluster.Part(where, $"{what}, endpoint {Address.Label}");

    /// <summary>
    /// Sends a read on a second connection. A gateway that picks a different member for each connection is then detected immediately,
    /// instead of at the first connection rotation ten minutes later.
    /// </summary>
    private Task<ProbeResult> RecogniseGatewayAsync(CancellationToken cancellationToken) =>
        _link.UseAnotherAsync(client => _calls.CallAsync(ProbeOperation.GetLocal, client, cancellationToken, isTrial: true));

    private void OnRecognised(EndpointKind? before, EndpointKind kind)
    {
        if (kind != EndpointKind.Member)
        {
            Log.NoMember(_logger, Address.Label, _cluster.Name, $"the endpoint {kind.Explain()}");
        }
        else if (before is not null)
        {
            Log.Member(_logger, Address.Label, _cluster.Name);
        }
    }

    /// <summary>
    /// Returns whether the latest attempt of every operation timed out, failed to connect or found the endpoint unavailable.
    /// </summary>
    private bool IsAway() =>
        _operations.All(o => o.State.Last?.Failure is FailureReason.Timeout or FailureReason.Connect or FailureReason.Unavailable);

    private void OnConnectAttempt(ConnectAttempt attempt)
    {
        Unsupported.Connected(attempt);

        // This runs inside the HTTP handler, which would treat an exception as a connection failure.
        Part(ExporterPart.Link, "connection event").Run(() => Tell(new ProbeEvent.Connected(attempt)));
    }

    private static partial class Log
    {
        [LoggerMessage(115, LogLevel.Information, "endpoint is not a single etcd member")]
        public static partial void NoMember(ILogger logger, string endpoint, string cluster, string explanation);

        [LoggerMessage(116, LogLevel.Information, "endpoint now points to a single etcd member")]
        public static partial void Member(ILogger logger, string endpoint, string cluster);

        [LoggerMessage(102, LogLevel.Warning, "probe failed")]
        public static partial void Failing(
            ILogger logger, string operation, string endpoint, string cluster, string reason, string detail);

        [LoggerMessage(103, LogLevel.Information, "probe recovered")]
        public static partial void Succeeding(ILogger logger, string operation, string endpoint, string cluster);
    }
}
