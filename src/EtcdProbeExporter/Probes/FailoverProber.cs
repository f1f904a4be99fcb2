using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Probes the cluster as a well-built client would see it: over all endpoints, starting with another one each time among those that serve,
/// and moving on when that one fails or stays silent. It fails only when no endpoint serves in time. The latency is that of the call
/// that was served: how long another one stayed silent before is reported by that endpoint's own probes. Calls share the connection of
/// these probes: HTTP/2 keeps them apart, and a second connection to each endpoint would be half of what a large fleet costs.
/// </summary>
internal sealed partial class FailoverProber
{
    /// <summary>Shorter than that is a long disk write, and not a hang.</summary>
    private static readonly TimeSpan ShortestPatience = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan LongestPatience = TimeSpan.FromMilliseconds(500);

    private readonly ILogger _logger;
    private readonly ClusterContext _cluster;
    private readonly ProbeObserver _tell;
    private readonly KeyProbe _key;
    private readonly TimeProvider _time;
    private volatile LoopGroup? _loops; // null: a single round is made, and nobody waits for events
    private readonly Func<List<EndpointProber>> _endpoints;
    private readonly IReadOnlyList<Probe> _operations;

    /// <param name="endpoints">The probes of each endpoint alone, as of now: they show whether it serves, and may be asked.</param>
    public FailoverProber(ClusterContext cluster, Timetable timetable, ProbeObserver tell, Func<List<EndpointProber>> endpoints)
    {
        (_cluster, _tell, _endpoints, _time) = (cluster, tell, endpoints, cluster.Time);
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _key = new KeyProbe(cluster, cluster.Keys.Cluster);
        _operations = [.. OperationsOf(cluster.Probe).Select(operation => ProbeOf(operation, timetable))];
    }

    /// <summary>What is probed of a cluster that is configured so.</summary>
    public static IReadOnlyList<ProbeOperation> OperationsOf(ProbeConfiguration probe) =>
        probe.Write == WriteMode.None ? [ProbeOperation.Get] : [ProbeOperation.Put, ProbeOperation.Get];

    public IReadOnlyList<OperationSnapshot> Snapshot() =>
        [.. _operations.Select(o => o.State).Where(o => IsDue(o.Operation)).Select(o => o.Snapshot())];

    /// <summary>Runs until cancelled.</summary>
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
    /// A single round; what succeeds is done once more, through another endpoint first, for a latency without our own start-up in it.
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
    /// In which order endpoints are asked: beginning with another one each time, and those last that failed when they were probed alone.
    /// Learners refuse linearizable calls and are asked only where there are no others.
    /// </summary>
    internal static IEnumerable<T> Order<T>(IReadOnlyList<T> endpoints, long slot, Func<T, bool> hasFailed, Func<T, bool> isLearner)
    {
        var turned = endpoints.Select((_, i) => endpoints[(int)((slot + i) % endpoints.Count)]).ToList();
        var voters = turned.FindAll(e => !isLearner(e));
        return voters.Count > 0 ? voters.OrderBy(hasFailed) : turned;
    }

    /// <summary>
    /// How long a silent endpoint is waited for before another is asked as well: several can be asked in time, and a cluster that is slow
    /// as a whole is not asked twice for everything.
    /// </summary>
    internal static TimeSpan PatienceOf(TimeSpan timeout) => (timeout / 4).AtLeast(ShortestPatience).AtMost(LongestPatience);

    /// <summary>The failure that says most: one that etcd itself gave, before silence, before not getting there at all.</summary>
    internal static ProbeResult MostTelling(IReadOnlyList<ProbeResult> failures) => failures.MinBy(f => f.Failure switch
    {
        _ when f.IsUnsupported => 3,
        FailureReason.Timeout => 1,
        FailureReason.Dns or FailureReason.Connect or FailureReason.Tls or FailureReason.Unavailable => 2,
        _ => 0,
    });

    /// <summary>
    /// By endpoint: why the put slot of this number must not be used; null: it may. Alarms and the quota are the cluster's, whichever
    /// member reports them; those of another cluster are not ours.
    /// </summary>
    public IEnumerable<SkipReason?> WriteRefusals(long slot) =>
        _endpoints().Select(e => e.Status).Where(s => _cluster.Identity.Means(s?.ClusterId)).Select(s => WriteGuard.Refusal(s, slot));

    /// <summary>
    /// An acknowledged cluster put makes one event due on every endpoint. What is not there when the time is over has failed.
    /// </summary>
    private async Task AwaitEventsAsync(long revision, TimeSpan sent, CancellationToken cancellationToken)
    {
        _endpoints().ForEach(e => e.ExpectEvent(revision, sent));
        var left = Math.Ceiling((sent + _cluster.Probe.Timeout - _time.Now()).TotalMilliseconds); // timers take whole ones, and are early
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

    /// <summary>Some endpoint has it.</summary>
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
        var endpoints = WhoHave(operation) is { Count: > 0 } some ? some : _endpoints(); // the last one may have lost it a moment ago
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
