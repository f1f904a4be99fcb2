using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// The cluster probe. It measures the cluster as a client with failover would see it. Each tick starts with a different healthy endpoint
/// and moves on to the next if that endpoint fails or is slow to respond. The probe fails only if no endpoint succeeds within the timeout.
/// </summary>
/// <remarks>
/// The reported latency is that of the successful request. Time spent waiting for other endpoints is reported by their own probes. Requests
/// share each <see cref="EndpointProber"/>'s connection: HTTP/2 keeps the streams independent, and a second connection per endpoint would
/// double the memory that a large fleet needs.
/// </remarks>
internal sealed partial class FailoverProber
{
    /// <summary>The lower bound of the hedge delay. A shorter delay can be a slow disk write rather than a hang.</summary>
    private static readonly TimeSpan ShortestPatience = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan LongestPatience = TimeSpan.FromMilliseconds(500);

    private readonly ILogger _logger;
    private readonly ClusterContext _cluster;
    private readonly ProbeObserver _tell;
    private readonly KeyProbe _key;
    private readonly TimeProvider _time;
    private volatile LoopGroup? _loops; // Null during a one-off check, which does not wait for watch events.
    private readonly Func<List<EndpointProber>> _endpoints;
    private readonly IReadOnlyList<Probe> _operations;

    /// <param name="endpoints">
    /// Returns the current endpoint probers, which provide each endpoint's latest results and its connection.
    /// </param>
    public FailoverProber(ClusterContext cluster, Timetable timetable, ProbeObserver tell, Func<List<EndpointProber>> endpoints)
    {
        (_cluster, _tell, _endpoints, _time) = (cluster, tell, endpoints, cluster.Time);
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _key = new KeyProbe(cluster, cluster.Keys.Cluster);
        _operations = [.. OperationsOf(cluster.Probe).Select(operation => ProbeOf(operation, timetable))];
    }

    /// <summary>Returns the operations of the cluster probe under this configuration.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) =>
        probe.Write == WriteMode.None ? [ProbeOperation.Get] : [ProbeOperation.Put, ProbeOperation.Get];

    public IReadOnlyList<OperationSnapshot> Snapshot() =>
        [.. _operations.Select(o => o.State).Where(o => IsDue(o.Operation)).Select(o => o.Snapshot())];

    /// <summary>Runs the cluster probe until canceled.</summary>
    public async Task RunAsync(StartBarrier start, CancellationToken cancellationToken)
    {
        await start.WaitAsync(cancellationToken);
        var loops = new LoopGroup(_time);
        foreach (var operation in _operations)
        {
            loops.Add(Part(ExporterPart.Probe, "scheduler"), operation.RunAsync);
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
        await Task.WhenAll(_operations.Select(o => o.ProbeNowAsync(0, cancellationToken)));
        foreach (var operation in _operations.Where(o => o.State.Last is { Succeeded: true }))
        {
            await operation.ProbeNowAsync(1, cancellationToken);
        }
    }

    /// <summary>
    /// Returns the order in which endpoints are tried. The starting endpoint rotates with each tick, and endpoints whose own probe failed
    /// come last. Learners reject linearizable requests, so they are used only if there are no other endpoints.
    /// </summary>
    internal static IEnumerable<T> Order<T>(IReadOnlyList<T> endpoints, long slot, Func<T, bool> hasFailed, Func<T, bool> isLearner)
    {
        var turned = endpoints.Select((_, i) => endpoints[(int)((slot + i) % endpoints.Count)]).ToList();
        var voters = turned.FindAll(e => !isLearner(e));
        return voters.Count > 0 ? voters.OrderBy(hasFailed) : turned;
    }

    /// <summary>
    /// Returns how long to wait for an endpoint before also trying the next one. The delay is short enough to try several endpoints within
    /// the timeout, and long enough that a uniformly slow cluster does not receive every request twice.
    /// </summary>
    internal static TimeSpan PatienceOf(TimeSpan timeout) => (timeout / 4).AtLeast(ShortestPatience).AtMost(LongestPatience);

    /// <summary>Returns the most informative failure: an error from etcd, then a timeout, then a connection failure.</summary>
    internal static ProbeResult MostTelling(IReadOnlyList<ProbeResult> failures) => failures.MinBy(f => f.Failure switch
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
    public IEnumerable<SkipReason?> WriteRefusals(long slot) =>
        _endpoints().Select(e => e.Status).Where(s => _cluster.Identity.Means(s?.ClusterId)).Select(s => WriteGuard.Refusal(s, slot));

    /// <summary>
    /// Expects a watch event on every endpoint for an acknowledged cluster put. Events that do not arrive within the timeout fail.
    /// </summary>
    private async Task AwaitEventsAsync(long revision, TimeSpan sent, CancellationToken cancellationToken)
    {
        _endpoints().ForEach(e => e.ExpectEvent(revision, sent));

        // Round up, because timers truncate to whole milliseconds and would otherwise fire early.
        var left = Math.Ceiling((sent + _cluster.Probe.Timeout - _time.Now()).TotalMilliseconds);
        await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(0, left)), _time, cancellationToken);
        _endpoints().ForEach(e => e.ExpireEvent(revision));
    }

    private void Tell(ProbeEvent happened)
    {
        _tell(null, happened);
        if (happened is not ProbeEvent.Finished { Result: var result } finished)
        {
            return;
        }

        if (result is { Operation: ProbeOperation.Put, Answer: { } answer } && _cluster.Probe.Write == WriteMode.Put)
        {
            _loops?.AddOnce(
                _cluster.Part(ExporterPart.Watch, "watch event delivery"), token => AwaitEventsAsync(answer.Revision, result.Sent, token));
        }

        if (!finished.IsNews)
        {
            return;
        }

        if (result.Failure is { } reason)
        {
            Log.Failing(_logger, result.Operation.Label(), _cluster.Name, reason.Label(), result.Detail);
        }
        else
        {
            Log.Succeeding(_logger, result.Operation.Label(), _cluster.Name);
        }
    }

    /// <summary>Returns whether at least one endpoint supports the operation.</summary>
    private bool IsDue(ProbeOperation operation) => _endpoints().Count == 0 || WhoHave(operation).Count > 0;

    private List<EndpointProber> WhoHave(ProbeOperation operation) => _endpoints().FindAll(e => e.Unsupported.Has(operation));

    private Probe ProbeOf(ProbeOperation operation, Timetable timetable) => new(
        new OperationState(operation, Tell, _time),
        timetable.Of(Timetable.ClusterPlace, operation),
        Part(ExporterPart.Probe, operation.Label()),
        _time)
    {
        IsDue = () => IsDue(operation),
        Refusal = slot => operation == ProbeOperation.Put ? WriteRefusals(slot.Number).FirstOrDefault(r => r is not null) : null,
        Call = (slot, cancellationToken) => CallAsync(operation, slot, cancellationToken),
    };

    private SupervisedPart Part(ExporterPart where, string what) => _cluster.Part(where, $"cluster probe {what}");

    private async Task<ProbeResult> CallAsync(ProbeOperation operation, Slot slot, CancellationToken cancellationToken)
    {
        // The last supporting endpoint may have reported the operation as unsupported since this tick began.
        var endpoints = WhoHave(operation) is { Count: > 0 } some ? some : _endpoints();
        var began = _time.Now();
        using var deadline = new CancellationTokenSource(_cluster.Probe.Timeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var call = new HedgedCall<EndpointProber, ProbeResult>(
            (endpoint, token) => AskAsync(operation, endpoint, token), r => r.Succeeded, _time);
        try
        {
            var order = Order(endpoints, slot.Number, e => HasFailed(e, operation), e => e.IsLearner);
            if (await call.RunAsync(order, PatienceOf(_cluster.Probe.Timeout), linked.Token) is not ({ } server, { } served))
            {
                return MostTelling(call.Failures) with { Sent = began, Duration = _time.Now() - began };
            }

            return operation == ProbeOperation.Put ? served with { Way = server.FastestGet } : served;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ProbeResult.Failed(FailureReason.Timeout, "no endpoint completed the request within the timeout");
        }
    }

    private static bool HasFailed(EndpointProber endpoint, ProbeOperation operation) =>
        (operation == ProbeOperation.Put ? endpoint.LastPut : endpoint.LastGet) is { Succeeded: false };

    private async Task<ProbeResult> AskAsync(ProbeOperation operation, EndpointProber endpoint, CancellationToken cancellationToken)
    {
        var result = await endpoint.AskAsync(operation, client => operation == ProbeOperation.Put
            ? new GuardedPut(_cluster, _key, endpoint.Address.Label).PutAsync(client, cancellationToken)
            : _key.GetLinearizableAsync(client, cancellationToken));
        return result.Succeeded ? result : result with { Detail = $"{endpoint.Address.Label}: {result.Detail}" };
    }

    private static partial class Log
    {
        [LoggerMessage(104, LogLevel.Error, "cluster probe failed")]
        public static partial void Failing(ILogger logger, string operation, string cluster, string reason, string detail);

        [LoggerMessage(105, LogLevel.Information, "cluster probe recovered")]
        public static partial void Succeeding(ILogger logger, string operation, string cluster);
    }
}
