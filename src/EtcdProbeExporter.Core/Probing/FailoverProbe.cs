using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// The cluster probe. It measures the cluster as a client with failover would see it. Each tick starts with a different healthy endpoint
/// and moves on to the next if that endpoint fails or is slow to respond. The probe fails only if no endpoint succeeds within the timeout.
/// </summary>
/// <remarks>
/// The reported latency is that of the successful request. Time spent waiting for other endpoints is reported by their own probes. Requests
/// share each <see cref="EndpointProber"/>'s connection: HTTP/2 keeps the streams independent, and a second connection per endpoint would
/// double the memory that a large fleet needs. An endpoint that fronts several members is tried twice, so that the probe also fails over
/// between those members.
/// </remarks>
internal sealed partial class FailoverProbe
{
    /// <summary>The lower bound of the hedge delay. A shorter delay can be a slow disk write rather than a hang.</summary>
    private static readonly TimeSpan MinHedgeDelay = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan MaxHedgeDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// The number of simultaneous requests in the second attempt through a proxy or gateway. Both assign members in rotation, so three
    /// requests reach a working member even if two of five are unresponsive. Spaced requests could all reach the same member.
    /// </summary>
    private const int FanOut = 3;

    private readonly ILogger _logger;
    private readonly ClusterContext _cluster;
    private readonly ProbeObserver _observer;
    private readonly ProbeKeyClient _keyProbe;
    private readonly TimeProvider _time;
    private readonly ResultExpiry _expiry;
    private volatile LoopGroup? _loops; // Null during a one-off check, which does not wait for watch events.
    private readonly Func<List<EndpointProber>> _getEndpoints;
    private readonly IReadOnlyList<ScheduledProbe> _probes;

    /// <param name="getEndpoints">
    /// Returns the current endpoint probers, which provide each endpoint's latest results and its connection.
    /// </param>
    public FailoverProbe(ClusterContext cluster, ProbeTimetable timetable, ProbeObserver observer, Func<List<EndpointProber>> getEndpoints)
    {
        _cluster = cluster;
        _observer = observer;
        _getEndpoints = getEndpoints;
        _time = cluster.Time;
        _expiry = ResultExpiry.ForProbes(cluster);
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _keyProbe = new ProbeKeyClient(cluster, cluster.Keys.Cluster);
        _probes = [.. GetOperations(cluster.Probe).Select(operation => CreateProbe(operation, timetable))];
    }

    /// <summary>Returns the operations of the cluster probe under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> GetOperations(ProbeConfiguration options) =>
        options.Write == WriteMode.None ? [ProbeOperation.Get] : [ProbeOperation.Put, ProbeOperation.Get];

    public IReadOnlyList<OperationSnapshot> GetSnapshots() =>
        [.. _probes.Select(o => o.State).Where(o => ShouldProbe(o.Operation)).Select(o => o.GetSnapshot())];

    /// <summary>Runs the cluster probe until canceled.</summary>
    public async Task RunAsync(StartBarrier startBarrier, CancellationToken cancellationToken)
    {
        await startBarrier.WaitAsync(cancellationToken);
        var loops = new LoopGroup(_time);
        foreach (var probe in _probes)
        {
            loops.Add(CreateBoundary(ExporterComponent.Probe, "scheduler"), probe.RunAsync);
        }

        _loops = loops;
        await loops.RunAsync(cancellationToken);
    }

    /// <summary>
    /// Runs one probe round. Operations that succeed are repeated, starting with the next endpoint, so that the reported latency excludes
    /// the exporter's startup cost.
    /// </summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        _expiry.Disable();
        await Task.WhenAll(_probes.Select(o => o.ProbeNowAsync(0, cancellationToken)));
        foreach (var probe in _probes.Where(o => o.State.Last is { Succeeded: true }))
        {
            await probe.ProbeNowAsync(1, cancellationToken);
        }
    }

    /// <summary>
    /// Returns the order in which endpoints are tried. The starting endpoint rotates with each tick, and endpoints whose own probe failed
    /// come last. Learners reject linearizable requests, so they are used only if there are no other endpoints.
    /// </summary>
    internal static IEnumerable<T> OrderEndpoints<T>(
        IReadOnlyList<T> endpoints, long tick, Func<T, bool> hasFailed, Func<T, bool> isLearner)
    {
        var rotated = endpoints.Select((_, i) => endpoints[(int)((tick + i) % endpoints.Count)]).ToList();
        var voters = rotated.FindAll(e => !isLearner(e));
        return voters.Count > 0 ? voters.OrderBy(hasFailed) : rotated;
    }

    /// <summary>
    /// Returns how long to wait for an endpoint before also trying the next one. The delay is short enough to try several endpoints within
    /// the timeout, and long enough that a uniformly slow cluster does not receive every request twice.
    /// </summary>
    internal static TimeSpan GetHedgeDelay(TimeSpan timeout) => (timeout / 4).AtLeast(MinHedgeDelay).AtMost(MaxHedgeDelay);

    /// <summary>Returns the most informative failure: an error from etcd, then a timeout, then a connection failure.</summary>
    internal static ProbeResult SelectMostInformativeFailure(IReadOnlyList<ProbeResult> failures) => failures.MinBy(f => f.Failure switch
    {
        _ when f.IsUnsupported => 3,
        FailureReason.Timeout => 1,
        FailureReason.Dns or FailureReason.Connect or FailureReason.Tls or FailureReason.Unavailable => 2,
        _ => 0,
    });

    /// <summary>
    /// Returns, for each endpoint, the reason to skip the put on this tick, or null if there is none. Alarms and the quota apply to the
    /// whole cluster, regardless of which member reports them. Endpoints that belong to another cluster are ignored.
    /// </summary>
    public IEnumerable<SkipReason?> GetWriteSkipReasons(long tick) =>
        _getEndpoints().Select(e => e.Endpoint.Status).Where(s => _cluster.Identity.Matches(s?.ClusterId))
            .Select(s => WriteGuard.GetSkipReason(s, tick));

    /// <summary>
    /// Expects a watch event on every endpoint for an acknowledged cluster put. Events that do not arrive within the timeout fail.
    /// </summary>
    private async Task ExpectWatchEventsAsync(long revision, Instant sentAt, CancellationToken cancellationToken)
    {
        _getEndpoints().ForEach(e => e.Watch?.Expect(revision, sentAt));

        // Round up, because timers truncate to whole milliseconds and would otherwise fire early.
        var remainingMs = Math.Ceiling((sentAt + _cluster.Probe.Timeout - _time.Now()).TotalMilliseconds);
        await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(0, remainingMs)), _time, cancellationToken);
        _getEndpoints().ForEach(e => e.Watch?.Expire(revision));
    }

    private void Publish(ProbeEvent probeEvent)
    {
        _observer(null, probeEvent);
        if (probeEvent is not ProbeEvent.Finished { Result: var result } finished)
        {
            return;
        }

        if (result is { Operation: ProbeOperation.Put, Response: { } response } && _cluster.Probe.Write == WriteMode.Put)
        {
            _loops?.AddOnce(
                _cluster.CreateErrorBoundary(ExporterComponent.Watch, "watch event delivery"),
                token => ExpectWatchEventsAsync(response.Revision, result.SentAt, token));
        }

        if (!finished.HasOutcomeChanged)
        {
            return;
        }

        if (result.Failure is { } reason)
        {
            Log.ProbeFailed(_logger, result.Operation.Label(), _cluster.Name, reason.Label(), result.Detail);
        }
        else
        {
            Log.ProbeRecovered(_logger, result.Operation.Label(), _cluster.Name);
        }
    }

    /// <summary>Returns whether at least one endpoint supports the operation.</summary>
    private bool ShouldProbe(ProbeOperation operation) => _getEndpoints().Count == 0 || GetSupportingEndpoints(operation).Count > 0;

    private List<EndpointProber> GetSupportingEndpoints(ProbeOperation operation) =>
        _getEndpoints().FindAll(e => e.Endpoint.Unsupported.IsSupported(operation));

    private ScheduledProbe CreateProbe(ProbeOperation operation, ProbeTimetable timetable) => new(
        new OperationState(operation, Publish, _expiry, _time, _cluster.Pauses),
        timetable.GetPace(ProbeTimetable.ClusterPosition, operation),
        CreateBoundary(ExporterComponent.Probe, operation.Label()),
        _time,
        _cluster.Pauses)
    {
        Execute = (tick, cancellationToken) => ProbeAsync(operation, tick, cancellationToken),
        ShouldRun = () => ShouldProbe(operation),
        GetSkipReason = tick => operation == ProbeOperation.Put
            ? GetWriteSkipReasons(tick.Number).FirstOrDefault(r => r is not null)
            : null,
    };

    private ErrorBoundary CreateBoundary(ExporterComponent component, string description) =>
        _cluster.CreateErrorBoundary(component, $"cluster probe {description}");

    private async Task<ProbeResult> ProbeAsync(ProbeOperation operation, Tick tick, CancellationToken cancellationToken)
    {
        // The last supporting endpoint may have reported the operation as unsupported since this tick began.
        var endpoints = GetSupportingEndpoints(operation) is { Count: > 0 } supporting ? supporting : _getEndpoints();
        var startedAt = _time.Now();
        using var deadline = new CancellationTokenSource(_cluster.Probe.Timeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var order = OrderEndpoints(endpoints, tick.Number, e => GetLastFailure(e, operation) is not null, e => e.Endpoint.IsLearner)
            .ToList();

        // One fan-out is enough to reach every member, and more would only add load to a slow cluster.
        var fanOutEndpoint = order.FindLast(e => ShouldFanOut(e, operation));
        var call = new HedgedCall<EndpointProber, ProbeResult>(
            (endpoint, token) => endpoint == fanOutEndpoint
                ? SendWithFanOutAsync(operation, endpoint, token)
                : SendAsync(operation, endpoint, useNewConnection: false, token),
            r => r.Succeeded,
            _time);
        try
        {
            if (await call.RunAsync(order, GetHedgeDelay(_cluster.Probe.Timeout), linked.Token) is not ({ } winner, { } success))
            {
                return SelectMostInformativeFailure(call.Failures) with { SentAt = startedAt, Duration = _time.Now() - startedAt };
            }

            return operation == ProbeOperation.Put ? success with { BaselineLatency = winner.BaselineLatency } : success;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ProbeResult.Failed(FailureReason.Timeout, "no endpoint completed the request within the timeout");
        }
    }

    private static FailureReason? GetLastFailure(EndpointProber prober, ProbeOperation operation) =>
        (operation == ProbeOperation.Put ? prober.LastPut : prober.LastGet)?.Failure;

    /// <summary>
    /// Returns whether more requests through the endpoint can reach other members. A gRPC proxy selects a member for each request. A
    /// gateway selects one for each connection, and new connections are worth their handshakes and logins only after a timeout.
    /// </summary>
    private static bool ShouldFanOut(EndpointProber prober, ProbeOperation operation) => prober.Endpoint.Kind switch
    {
        EndpointKind.Proxy => true,
        EndpointKind.Gateway => GetLastFailure(prober, operation) == FailureReason.Timeout,
        _ => false,
    };

    /// <summary>Sends one request through a proxy or gateway, and fans out if it fails or is slow.</summary>
    private async Task<ProbeResult> SendWithFanOutAsync(
        ProbeOperation operation, EndpointProber prober, CancellationToken cancellationToken)
    {
        var call = new HedgedCall<bool, ProbeResult>(
            (isFanOut, token) =>
                isFanOut ? FanOutAsync(operation, prober, token) : SendAsync(operation, prober, useNewConnection: false, token),
            r => r.Succeeded,
            _time);
        return (await call.RunAsync([false, true], GetHedgeDelay(_cluster.Probe.Timeout), cancellationToken))?.Result
            ?? SelectMostInformativeFailure(call.Failures);
    }

    /// <summary>Sends simultaneous requests through a proxy or gateway, and returns the first success.</summary>
    private async Task<ProbeResult> FanOutAsync(ProbeOperation operation, EndpointProber prober, CancellationToken cancellationToken)
    {
        var useNewConnection = prober.Endpoint.Kind == EndpointKind.Gateway;
        var call = new HedgedCall<EndpointProber, ProbeResult>(
            (endpoint, token) => SendAsync(operation, endpoint, useNewConnection, token), r => r.Succeeded, _time);
        return (await call.RunAsync(Enumerable.Repeat(prober, FanOut), hedgeDelay: TimeSpan.Zero, cancellationToken))?.Result
            ?? SelectMostInformativeFailure(call.Failures);
    }

    private async Task<ProbeResult> SendAsync(
        ProbeOperation operation, EndpointProber prober, bool useNewConnection, CancellationToken cancellationToken)
    {
        var label = prober.Endpoint.Address.Label;
        var result = await prober.SendAsync(operation, useNewConnection, client => operation == ProbeOperation.Put
            ? new ClusterIdVerifier(_cluster, _keyProbe, label).PutAsync(client, cancellationToken)
            : _keyProbe.GetLinearizableAsync(client, cancellationToken));
        return result.Succeeded ? result : result with { Detail = $"{label}: {result.Detail}" };
    }

    private static partial class Log
    {
        [LoggerMessage(104, LogLevel.Error, "cluster probe failed")]
        public static partial void ProbeFailed(ILogger logger, string operation, string cluster, string reason, string detail);

        [LoggerMessage(105, LogLevel.Information, "cluster probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string operation, string cluster);
    }
}
