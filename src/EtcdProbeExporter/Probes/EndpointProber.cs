using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Probes one endpoint on its own connection: a probe for each operation, so that none waits for another, and nothing here is shared with
/// another endpoint.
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

    /// <param name="place">In the cluster's <see cref="Timetable"/>.</param>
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

    /// <summary>As reported here, by one member or, through a proxy, by any.</summary>
    public MemberStatus? Status => _member.Sample?.Status;

    public bool IsLearner => _server.Kind.SpeaksForAMember() && Status is { IsLearner: true };

    /// <summary>Null: none has ended, or nothing may be written.</summary>
    public ProbeResult? LastPut => _put?.Last;

    public ProbeResult? LastGet => _get.Last;

    /// <inheritdoc cref="OperationState.Fastest"/>
    public TimeSpan FastestGet => _get.Fastest;

    /// <summary>All that is probed through an endpoint of a cluster that is configured so.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) =>
    [
        .. EndpointCalls.OperationsOf(probe),
        .. Enumerable.Repeat(ProbeOperation.Lease, HoldsLease(probe) ? 1 : 0),
        .. Enumerable.Repeat(ProbeOperation.Watch, Watches(probe) ? 1 : 0),
    ];

    /// <summary>Whether there is a watch: only a put that is carried out makes an event.</summary>
    private static bool Watches(ProbeConfiguration probe) => probe is { Watch: true, Write: WriteMode.Put };

    /// <summary>Whether a lease is kept through it: where nothing may be written, none is granted.</summary>
    private static bool HoldsLease(ProbeConfiguration probe) => probe is { Lease: true, Write: WriteMode.Put };

    /// <summary>Runs until cancelled.</summary>
    public async Task RunAsync(StartBarrier start, CancellationToken cancellationToken)
    {
        // The first call of a process compiles code for some 50 ms and opens the connection: that is our latency, not etcd's.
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

    /// <summary>First half of a single round: the status, which decides what else may be asked of this member.</summary>
    public Task CheckStatusAsync(CancellationToken cancellationToken) => _operations[^1].ProbeNowAsync(0, cancellationToken);

    /// <summary>
    /// Second half: everything else at once, so that a hung member costs one timeout; then once more what succeeded, because the first call
    /// of each kind paid for the connection and for compiling our code. An election that the round ran into is waited out: then everything
    /// is done once more, to show how the cluster is and not how it was.
    /// </summary>
    /// <param name="status">The first half, which may still be under way.</param>
    public async Task CheckDataAsync(Task status, CancellationToken cancellationToken)
    {
        Task[] others = [_memberList.AskAsync(cancellationToken), RecogniseGatewayAsync(cancellationToken), status];
        await Task.WhenAll([.. _operations.SkipLast(1).Select(o => o.ProbeNowAsync(0, cancellationToken)), .. others]);
        var failures = _operations.SkipLast(1).Select(o => o.State.Last?.Failure); // Status says so of a member that is cut off, too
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

    /// <summary>Makes a call of the cluster's probes, which ask this endpoint among others, on the connection of its own.</summary>
    public async Task<ProbeResult> AskAsync(ProbeOperation operation, Func<EtcdClient, Task<ProbeResult>> call)
    {
        using var link = _link.Use();
        return await _calls.NoteAsync(operation, link.Client, () => call(link.Client));
    }

    /// <summary>See <see cref="WatchProbe.Expect"/>.</summary>
    public void ExpectEvent(long revision, TimeSpan sent)
    {
        if (IsDue(ProbeOperation.Watch))
        {
            _watch?.Expect(revision, sent);
        }
    }

    /// <summary>See <see cref="WatchProbe.Expire"/>.</summary>
    public void ExpireEvent(long revision) => _watch?.Expire(revision);

    public EndpointSnapshot Snapshot()
    {
        var members = _member.List;
        var kind = _server.Kind;
        var speaks = kind is EndpointKind.Member or EndpointKind.Gateway; // until that is known, nothing is passed on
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
            Members = speaks || members.List is null ? members.List : [], // it answers, and what it says is not of etcd's members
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
    /// Asks for the status once more, outside the slots and without counting it: a second look at something strange. A member that does
    /// not answer leaves what was known before as it was.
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
    /// The hash of the member's data up to <paramref name="revision"/>; null when it does not answer, or may not, or cannot any more.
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
    /// A learner takes no writes, linearizable reads, watches and leases. A lease is asked for where writes are taken, so that one that
    /// cannot be had costs no proposal in every slot.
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
                // Two kinds of calls tell enough: what is slow already is not asked twice as much.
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
    /// A gateway that leads to another member with every connection shows it on the second one, and not ten minutes later.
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

    /// <summary>Nothing is answered, be it an error.</summary>
    private bool IsAway() =>
        _operations.All(o => o.State.Last?.Failure is FailureReason.Timeout or FailureReason.Connect or FailureReason.Unavailable);

    private void OnConnectAttempt(ConnectAttempt attempt)
    {
        Unsupported.Connected(attempt);

        // Called from within the HTTP handler, which would take an exception for a connection that failed.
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
