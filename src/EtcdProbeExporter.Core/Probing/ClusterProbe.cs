using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// One operation of the cluster probe, which measures the cluster as a client with failover would see it. Each tick starts with a different
/// healthy endpoint and moves on to the next if that endpoint fails or is slow to respond. The probe fails only if no endpoint succeeds
/// within the timeout.
/// </summary>
/// <remarks>
/// The reported latency is that of the successful request. Time spent waiting for other endpoints is reported by their own probes. Requests
/// share each <see cref="EndpointProber"/>'s connection: HTTP/2 keeps the streams independent, and a second connection per endpoint would
/// double the memory that a large fleet needs. An endpoint that fronts several members is tried twice, so that the probe also fails over
/// between those members.
/// </remarks>
/// <param name="prober">Provides the current endpoints, with their latest results and their connections.</param>
internal sealed class ClusterProbe(OperationState state, TickPace pace, ClusterProber prober, ClusterContext cluster)
    : ScheduledProbe(state, pace, cluster.CreateErrorBoundary(ExporterComponent.Probe, $"cluster probe {state.Operation.Label()}"), cluster)
{
    /// <summary>The lower bound of the hedge delay. A shorter delay can be a slow disk write rather than a hang.</summary>
    private static readonly TimeSpan MinHedgeDelay = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan MaxHedgeDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// The number of simultaneous requests in the second attempt through a proxy or gateway. Both assign members in rotation, so three
    /// requests reach a working member even if two of five are unresponsive. Spaced requests could all reach the same member.
    /// </summary>
    private const int FanOut = 3;

    private readonly ProbeKeyClient _key = new(cluster, prober.Writes, cluster.Keys.Cluster);
    private readonly ErrorBoundary _hedgeBoundary = cluster.CreateErrorBoundary(ExporterComponent.Probe, "hedged request");
    private volatile LoopGroup? _loops; // Null during a one-off check, which does not wait for watch events.

    /// <summary>Whether at least one endpoint supports the operation.</summary>
    public bool IsSupported => prober.Endpoints.Count == 0 || GetSupportingEndpoints().Count > 0;

    protected override bool IsApplicable => IsSupported;

    /// <summary>Returns the operations of the cluster probe under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> GetOperations(ProbeConfiguration options) =>
        options.Write == WriteMode.None ? [ProbeOperation.Get] : [ProbeOperation.Put, ProbeOperation.Get];

    public void AddLoops(LoopGroup loops)
    {
        _loops = loops;
        loops.Add(Cluster.CreateErrorBoundary(ExporterComponent.Probe, "cluster probe scheduler"), RunAsync);
    }

    /// <summary>Runs the tick that follows <see cref="ScheduledProbe.ProbeNowAsync"/>, which starts with the next endpoint.</summary>
    public Task ProbeSecondTickNowAsync(CancellationToken cancellationToken) =>
        ProbeAsync(new Tick(Number: 1, Cluster.Time.Now()), cancellationToken);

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

    protected override SkipReason? GetSkipReason(Tick tick) =>
        Operation == ProbeOperation.Put ? prober.Writes.DecideForCluster(tick).SkipReason : null;

    protected override async Task<ProbeResult> AttemptAsync(Tick tick, TimeSpan timeout, CancellationToken cancellationToken)
    {
        // The last supporting endpoint may have reported the operation as unsupported since this tick began.
        var endpoints = GetSupportingEndpoints() is { Count: > 0 } supporting ? supporting : [.. prober.Endpoints.Select(e => e.Endpoint)];
        var startedAt = Cluster.Time.Now();
        using var deadline = new CancellationTokenSource(timeout, Cluster.Time);
        using var hedging = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var order = OrderEndpoints(endpoints, tick.Number, e => GetLastFailure(e) is not null, e => e.IsLearner).ToList();

        // One fan-out is enough to reach every member, and more would only add load to a slow cluster.
        var fanOutEndpoint = order.FindLast(ShouldFanOut);
        var call = CreateCall<EndpointContext>(endpoint => endpoint == fanOutEndpoint
            ? SendWithFanOutAsync(endpoint, timeout, hedging.Token, cancellationToken)
            : SendAsync(endpoint, timeout, cancellationToken));
        try
        {
            var outcome = await call.RunAsync(order, GetHedgeDelay(timeout), hedging.Token);
            if (outcome is not var (winner, success))
            {
                return SelectMostInformativeFailure(call.Failures) with { SentAt = startedAt, Duration = Cluster.Time.Now() - startedAt };
            }

            return Operation == ProbeOperation.Put ? success with { BaselineLatency = winner.BaselineLatency } : success;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ProbeResult.Failed(FailureReason.Timeout, "no endpoint completed the request within the timeout");
        }
        finally
        {
            await hedging.CancelAsync(); // A fan-out that has not started is no longer needed. Requests in flight continue.
        }
    }

    protected override void OnRecorded(ProbeResult result)
    {
        if (result is not { Operation: ProbeOperation.Put, Response: { } response })
        {
            return;
        }

        if (response.IsNoOp)
        {
            foreach (var probe in prober.Endpoints.SelectMany(endpoint => endpoint.OptionalProbes))
            {
                probe.OnClusterNoOp();
            }
        }
        else
        {
            _loops?.AddOnce(
                Cluster.CreateErrorBoundary(ExporterComponent.Watch, "watch event delivery"),
                token => AnnouncePutAsync(response.Revision, result.SentAt, token));
        }
    }

    /// <summary>Reports an acknowledged put to the optional probes of every endpoint, and later the end of its timeout.</summary>
    private async Task AnnouncePutAsync(long revision, Instant sentAt, CancellationToken cancellationToken)
    {
        foreach (var endpoint in prober.Endpoints)
        {
            foreach (var probe in endpoint.OptionalProbes)
            {
                probe.OnClusterPut(revision, sentAt);
            }
        }

        // Round up, because timers truncate to whole milliseconds and would otherwise fire early.
        var remainingMs = Math.Ceiling((sentAt + Cluster.Probe.Timeout - Cluster.Time.Now()).TotalMilliseconds);
        await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(0, remainingMs)), Cluster.Time, cancellationToken);
        foreach (var endpoint in prober.Endpoints)
        {
            foreach (var probe in endpoint.OptionalProbes)
            {
                probe.OnClusterPutDeadline(revision);
            }
        }
    }

    private List<EndpointContext> GetSupportingEndpoints() =>
        [.. prober.Endpoints.Select(e => e.Endpoint).Where(e => e.Unsupported.IsSupported(Operation))];

    private FailureReason? GetLastFailure(EndpointContext endpoint) => endpoint.FindOperation(Operation)?.Last?.Failure;

    /// <summary>
    /// Returns whether more requests through the endpoint can reach other members. A gRPC proxy selects a member for each request. A
    /// gateway selects one for each connection, and new connections are worth their handshakes and logins only after a timeout.
    /// </summary>
    private bool ShouldFanOut(EndpointContext endpoint) => endpoint.Kind switch
    {
        EndpointKind.Proxy => true,
        EndpointKind.Gateway => GetLastFailure(endpoint) == FailureReason.Timeout,
        _ => false,
    };

    private HedgedCall<T, ProbeResult> CreateCall<T>(Func<T, Task<ProbeResult>> attempt) =>
        new(attempt, result => result.Succeeded, call => Cluster.UnawaitedCalls.Add(call, _hedgeBoundary), Cluster.Time);

    /// <summary>Sends one request through a proxy or gateway, and fans out if it fails or is slow.</summary>
    /// <param name="hedging">Canceled once the probe has its result. Unlike the other token, it cancels no request.</param>
    private async Task<ProbeResult> SendWithFanOutAsync(
        EndpointContext endpoint, TimeSpan timeout, CancellationToken hedging, CancellationToken cancellationToken)
    {
        var call = CreateCall<bool>(isFanOut =>
            isFanOut ? FanOutAsync(endpoint, timeout, cancellationToken) : SendAsync(endpoint, timeout, cancellationToken));
        return (await call.RunAsync([false, true], GetHedgeDelay(timeout), hedging))?.Result ?? SelectMostInformativeFailure(call.Failures);
    }

    /// <summary>Sends simultaneous requests through a proxy or gateway, and returns the first success.</summary>
    private async Task<ProbeResult> FanOutAsync(EndpointContext endpoint, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var useNewConnection = endpoint.Kind == EndpointKind.Gateway;
        var call = CreateCall<EndpointContext>(target =>
            useNewConnection
                ? SendOnNewConnectionAsync(target, timeout, cancellationToken)
                : SendAsync(target, timeout, cancellationToken));
        return (await call.RunAsync(Enumerable.Repeat(endpoint, FanOut), hedgeDelay: TimeSpan.Zero, cancellationToken))?.Result
            ?? SelectMostInformativeFailure(call.Failures);
    }

    private async Task<ProbeResult> SendAsync(EndpointContext endpoint, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var connection = endpoint.Connection.Acquire();
        var connectionsBefore = connection.Client.ConnectionCount;
        var result = await CallAsync(endpoint, connection.Client, timeout, cancellationToken);
        return AddEndpointToFailure(endpoint, endpoint.Requests.RecordResult(Operation, connection.Client, connectionsBefore, result));
    }

    /// <summary>
    /// Sends the request on a connection that is closed afterward. The response does not count toward the endpoint's kind: connections to
    /// unresponsive members never complete, so a gateway could appear to reach a single member.
    /// </summary>
    private async Task<ProbeResult> SendOnNewConnectionAsync(
        EndpointContext endpoint, TimeSpan timeout, CancellationToken cancellationToken) => AddEndpointToFailure(
            endpoint,
            await endpoint.Connection.UseSeparateConnectionAsync(client => CallAsync(endpoint, client, timeout, cancellationToken)));

    private Task<ProbeResult> CallAsync(
        EndpointContext endpoint, EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken) =>
        Operation == ProbeOperation.Put
            ? _key.PutAsync(client, endpoint.Member.Authority, timeout, cancellationToken)
            : _key.GetLinearizableAsync(client, timeout, cancellationToken);

    private static ProbeResult AddEndpointToFailure(EndpointContext endpoint, ProbeResult result) =>
        result.Succeeded ? result : result with { Detail = $"{endpoint.Address.Label}: {result.Detail}" };
}
