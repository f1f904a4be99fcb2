using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Probes one endpoint with put, get and status requests over a dedicated connection. Each operation has its own
/// <see cref="ScheduledProbe"/>, so a hung put does not delay a get, and a hung endpoint does not delay other endpoints. The endpoint's
/// other probes are listed in <see cref="OptionalProbes"/>.
/// </summary>
internal sealed class EndpointProber : IDisposable
{
    private readonly EndpointSource _source;
    private readonly ScheduledProbe[] _probes;
    private readonly OperationState _getState;
    private readonly OperationState? _putState;
    private readonly OptionalProbes _optionalProbes;

    /// <param name="endpoint">The endpoint to probe. The prober disposes it.</param>
    public EndpointProber(EndpointContext endpoint, EndpointSource source)
    {
        Endpoint = endpoint;
        _source = source;
        _probes = [.. EndpointRequests.GetHealthOperations(endpoint.Cluster.Probe).Select(CreateProbe)];
        _getState = _probes.First(o => o.State.Operation == ProbeOperation.Get).State;
        _putState = _probes.FirstOrDefault(o => o.State.Operation == ProbeOperation.Put)?.State;
        _optionalProbes = new OptionalProbes(endpoint, () => LastPut);
    }

    public EndpointContext Endpoint { get; }

    /// <summary>The latest put result, or null if no put has completed or writes are disabled.</summary>
    public ProbeResult? LastPut => _putState?.Last;

    public ProbeResult? LastGet => _getState.Last;

    /// <summary>The estimated network latency of a put through this endpoint.</summary>
    public TimeSpan BaselineLatency =>
        NetworkBaseline.Estimate(_getState.MinLatency, Endpoint.MemberList.MinRoundTrip, Endpoint.Cluster.MemberMetrics);

    /// <summary>The watch probe, which expects an event for each cluster put. Null if it is disabled.</summary>
    public WatchProbe? Watch => _optionalProbes.Watch;

    /// <summary>Returns all operations that are probed on each endpoint under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> GetOperations(ProbeConfiguration options) =>
        [.. EndpointRequests.GetHealthOperations(options), .. OptionalProbes.GetOperations(options)];

    /// <summary>Warms up the connection and then runs the probes until canceled.</summary>
    public async Task RunAsync(StartBarrier startBarrier, CancellationToken cancellationToken)
    {
        var loops = new LoopGroup(Endpoint.Cluster.Time);
        foreach (var probe in _probes)
        {
            loops.Add(Endpoint.CreateErrorBoundary(ExporterComponent.Probe, "probe scheduler"), probe.RunAsync);
        }

        AddMaintenanceLoops(loops);
        foreach (var probe in _optionalProbes.All)
        {
            probe.AddLoops(loops);
        }

        try
        {
            await WarmUpAsync(startBarrier, cancellationToken);
            await loops.RunAsync(cancellationToken);
        }
        finally
        {
            await Task.WhenAll(_optionalProbes.All.Select(probe => probe.CleanUpAsync()));
        }
    }

    /// <summary>Runs the first half of a one-off probe round: the status, which determines which other requests may be sent.</summary>
    public Task CheckStatusAsync(CancellationToken cancellationToken)
    {
        Endpoint.Expiry.Disable();
        return _probes.First(o => o.State.Operation == ProbeOperation.Status).ProbeNowAsync(0, cancellationToken);
    }

    /// <summary>
    /// Runs the second half of a one-off probe round. The remaining operations run concurrently, so that a hung member costs only one
    /// timeout. Those that succeed are repeated, because their first call includes connection setup and JIT compilation. If the round
    /// overlapped an election, all operations are repeated to report the state after the election.
    /// </summary>
    /// <param name="statusTask">The first half, which may still be running.</param>
    public async Task CheckDataAsync(Task statusTask, CancellationToken cancellationToken)
    {
        var dataProbes = Array.FindAll(_probes, o => o.State.Operation != ProbeOperation.Status);
        Task[] others = [Endpoint.MemberList.PollAsync(cancellationToken), DetectGatewayAsync(cancellationToken), statusTask];
        await Task.WhenAll([.. dataProbes.Select(o => o.ProbeNowAsync(0, cancellationToken)), .. others]);

        // Status is excluded because it also reports "no leader" for a partitioned member, which a retry does not change.
        if (dataProbes.Any(o => o.State.Last?.Failure is FailureReason.NoLeader or FailureReason.LeaderChanged))
        {
            await Task.WhenAll(_probes.Select(o => o.ProbeNowAsync(0, cancellationToken)));
            return;
        }

        var peerCertificateTask = _optionalProbes.PeerCertificate.CheckAsync(cancellationToken);
        foreach (var probe in _probes.Where(o => o.State.Last is { Succeeded: true }))
        {
            await probe.ProbeNowAsync(0, cancellationToken);
        }

        await peerCertificateTask;
    }

    /// <summary>Repeats a one-off probe round, with all operations at once.</summary>
    public async Task RepeatCheckAsync(CancellationToken cancellationToken)
    {
        // Without the member's metrics, only a read that no commit delays can show the network latency. See NetworkBaseline.
        if (Endpoint.Cluster.MemberMetrics.Get(Endpoint.Address.Label).Summary is null)
        {
            await _probes.First(o => o.State == _getState).ProbeNowAsync(0, cancellationToken);
        }

        await Task.WhenAll(_probes.Select(o => o.ProbeNowAsync(0, cancellationToken)));
    }

    /// <summary>
    /// Requests the status outside the schedule to confirm an anomaly. The request is not counted in the metrics. If it fails, the previous
    /// status is kept.
    /// </summary>
    public async Task RefreshStatusAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var time = Endpoint.Cluster.Time;
        var sentAt = time.Now();
        var response = await Endpoint.Connection.UseAsync(client => client.StatusAsync(timeout, cancellationToken));
        if (response.IsOk && MemberStatus.From(response.Message) is { } status)
        {
            Endpoint.Member.RecordStatus(new StatusSample(Endpoint.Address.Label, status, sentAt, time.Now()));
        }
    }

    /// <summary>
    /// Runs a request of the cluster probe, on this endpoint's connection or on a new one that is closed afterward. New connections do not
    /// count toward the endpoint's kind: only the fastest completes, so a gateway would appear to reach a single member.
    /// </summary>
    public Task<ProbeResult> SendAsync(ProbeOperation operation, bool useNewConnection, Func<EtcdClient, Task<ProbeResult>> call) =>
        useNewConnection ? Endpoint.Connection.UseSeparateConnectionAsync(call)
        : Endpoint.Connection.UseAsync(client => Endpoint.Requests.SendAndRecordAsync(operation, client, () => call(client)));

    public EndpointSnapshot GetSnapshot()
    {
        var memberList = GetCurrentMemberList();
        var kind = Endpoint.Kind;
        var optional = new OptionalProbeResults();
        foreach (var probe in _optionalProbes.All)
        {
            probe.AddResults(optional);
        }

        // Member data is omitted until the endpoint is known to represent a member.
        var representsMember = kind is EndpointKind.Member or EndpointKind.Gateway;
        var operations = _probes.Where(o => Endpoint.Unsupported.IsSupported(o.State.Operation)).Select(o => o.State.GetSnapshot());
        return new EndpointSnapshot
        {
            Address = Endpoint.Address,
            Source = _source,
            Kind = kind,
            Operations = [.. optional.Watch is null ? operations : operations.Append(optional.Watch)],
            Unsupported = Endpoint.Unsupported.All,
            Sample = representsMember ? GetCurrentSample() : null,
            LastMemberId = representsMember ? Endpoint.Member.LastId : null,

            // Members is empty if the endpoint returned a list that does not describe etcd members.
            Members = representsMember || memberList.Members is null ? memberList.Members : [],
            MemberListReceivedAt = memberList.ReceivedAt,
            MemberListUnresponsiveSince = memberList.UnresponsiveSince,

            ClientCertificate = Endpoint.Connection.Current.ClientCertificate,
            ServerCertificate = Endpoint.Connection.ServerCertificate,
            AcceptsConnections = Endpoint.Connection.AcceptsConnections,
            ReconnectCount = Endpoint.Connection.ReconnectCount,
            HasLateResponses = HasLateResponses(),

            Lease = representsMember ? optional.Lease : null,
            PeerPortCertificate = optional.PeerPortCertificate,
            NewConnectionError = optional.NewConnectionError,
            IsNetworkSlow = optional.IsNetworkSlow,
            AreLargeValuesDropped = optional.AreLargeValuesDropped,
            WatchDelayUnderLoad = optional.WatchDelayUnderLoad,
        };
    }

    public void Dispose() => Endpoint.Dispose();

    private StatusSample? GetCurrentSample() =>
        Endpoint.Member.Sample is { } sample && !Endpoint.Expiry.HasExpired(sample.ReceivedAt) ? sample : null;

    private MemberListResult GetCurrentMemberList()
    {
        var memberList = Endpoint.Member.MemberList;
        var pollInterval = MemberListProbe.GetPollInterval(Endpoint.Cluster.Probe.Interval);
        return memberList is { Members: not null, ReceivedAt: { } receivedAt } && Endpoint.Expiry.HasExpired(receivedAt, pollInterval)
            ? memberList with { Members = null }
            : memberList;
    }

    private ScheduledProbe CreateProbe(ProbeOperation operation) => Endpoint.CreateScheduledProbe(
        operation,
        execute: (tick, cancellationToken) => ProbeAsync(operation, tick, cancellationToken),
        shouldRun: () => Endpoint.ShouldProbe(operation),
        getSkipReason: tick => operation == ProbeOperation.Put ? WriteGuard.GetSkipReason(Endpoint.Status, tick.Number) : null);

    /// <summary>Performs one put, get or status attempt. An occasional large put takes the place of the regular put.</summary>
    private async Task<ProbeResult> ProbeAsync(ProbeOperation operation, Tick tick, CancellationToken cancellationToken)
    {
        if (operation == ProbeOperation.Put && _optionalProbes.LargeValues is { } largeValues
            && await largeValues.TryPutAsync(tick, cancellationToken) is { } largePut)
        {
            return CompleteAttempt(operation, largePut);
        }

        using var connection = Endpoint.Connection.Acquire();
        var call = Endpoint.Requests.SendAsync(operation, connection.Client, cancellationToken);
        await Endpoint.WaitUntilCompletedOrSlowAsync(call);
        if (!call.IsCompleted && !cancellationToken.IsCancellationRequested)
        {
            await InvestigateSlowCallAsync(operation, call, connection.Client, cancellationToken);
        }

        return CompleteAttempt(operation, await call);
    }

    /// <summary>Collects evidence of whether the network, the disk or the whole process delays a call.</summary>
    private Task InvestigateSlowCallAsync(
        ProbeOperation operation, Task<ProbeResult> call, EtcdClient client, CancellationToken cancellationToken)
    {
        // Racing two operations gives enough evidence. Racing all of them would double the requests to a member that is already slow.
        var shouldRace = operation is ProbeOperation.Put or ProbeOperation.GetLocal;
        return Task.WhenAll(
            shouldRace ? _optionalProbes.NetworkDelay.RaceAsync(call, client, cancellationToken) : Task.CompletedTask,
            Endpoint.MemberList.CheckLivenessAsync(call, Endpoint.SlowCallThreshold, cancellationToken));
    }

    private ProbeResult CompleteAttempt(ProbeOperation operation, ProbeResult result)
    {
        Endpoint.Member.RecordIds(result.Response?.ClusterId, result.Response?.MemberId);
        return operation == ProbeOperation.Put ? result with { BaselineLatency = BaselineLatency } : result;
    }

    /// <summary>
    /// Sends each request once without counting it. The first call in a process spends about 50 ms on JIT compilation, and it opens the
    /// connection. That time must not be reported as etcd latency.
    /// </summary>
    private async Task WarmUpAsync(StartBarrier startBarrier, CancellationToken cancellationToken)
    {
        await RunLimitedAsync(() => Task.WhenAll(
            Endpoint.Connection.UseAsync(client => Endpoint.Requests.SendReadsAsync(client, cancellationToken)),
            DetectGatewayAsync(cancellationToken)));
        startBarrier.Signal();
        await startBarrier.WaitAsync(cancellationToken);
        await RunLimitedAsync(
            () => Endpoint.Connection.UseAsync(client => Endpoint.Requests.SendWarmUpPutAsync(client, cancellationToken)));

        // Only a few endpoints warm up at once, because .NET permanently retains the buffers that concurrent starts allocate.
        Task RunLimitedAsync(Func<Task> calls) =>
            Endpoint.Cluster.Limits.WarmUps.RunAsync(calls, Endpoint.Cluster.Time, cancellationToken);
    }

    /// <summary>
    /// Sends a read on a second connection. A gateway that picks a different member for each connection is then detected immediately,
    /// instead of at the first connection rotation ten minutes later.
    /// </summary>
    private Task<ProbeResult> DetectGatewayAsync(CancellationToken cancellationToken) =>
        Endpoint.Connection.UseSeparateConnectionAsync(
            client => Endpoint.Requests.SendAsync(ProbeOperation.GetLocal, client, cancellationToken, isValidation: true));

    /// <summary>Adds the loops that keep the member list and the connection up to date.</summary>
    private void AddMaintenanceLoops(LoopGroup loops)
    {
        ProbeScheduler.AddPeriodicTask(
            loops,
            Endpoint.CreateErrorBoundary(ExporterComponent.Probe, "member list poll"),
            Endpoint.Timetable.GetMemberListPace(Endpoint.Position),
            Endpoint.MemberList.PollAsync,
            Endpoint.Cluster.Time,
            Endpoint.Cluster.Pauses);
        loops.AddRecurring(
            Endpoint.CreateErrorBoundary(ExporterComponent.Connection, "connection rotation"),
            token => Endpoint.Connection.RotateIfNeededAsync(Endpoint.Requests.ValidateConnectionAsync, token));
    }

    /// <inheritdoc cref="EndpointSnapshot.HasLateResponses"/>
    private bool HasLateResponses()
    {
        var isUnresponsive =
            _probes.All(o => o.State.Last?.Failure is FailureReason.Timeout or FailureReason.Connect or FailureReason.Unavailable);
        return isUnresponsive && Endpoint.Connection.Current.Connection.LastReceivedAt is { } lastReceivedAt
            && lastReceivedAt > _probes.Select(o => o.State.Last).OfType<ProbeResult>().Max(last => last.SentAt);
    }
}
