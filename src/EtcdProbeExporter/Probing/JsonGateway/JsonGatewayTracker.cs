using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.JsonGateway;

/// <summary>Keeps the <see cref="JsonGatewayState"/>, also across reloads, adds it to each evaluation and logs its changes.</summary>
internal sealed partial class JsonGatewayTracker : IEvidenceCollector
{
    private readonly ClusterMonitor _monitor;
    private readonly ILogger _logger;
    private readonly Lazy<Instant> _turnAt;
    private volatile JsonGatewayState _gateways = new(IsProbed: false);

    public JsonGatewayTracker(ClusterMonitor monitor)
    {
        _monitor = monitor;
        _logger = monitor.Cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
        _turnAt = new(ReserveTurn);
    }

    public ClusterState Attach(ClusterState state)
    {
        // The endpoints share a turn, or one broken gateway could be the cluster's only result for long enough to page.
        foreach (var probe in _monitor.Prober.Endpoints.SelectMany(prober => prober.OptionalProbes).OfType<JsonGatewayProbe>())
        {
            probe.TurnAt = _turnAt;
        }

        var previous = _gateways;
        _gateways = previous.Update(state, _monitor.Cluster.Probe.JsonGateway);
        LogChanges(previous, state);
        return state.With(_gateways);
    }

    /// <summary>A probe sees only its own endpoint, so it cannot know that the gateway works on another member.</summary>
    public void StartFollowUps(LoopGroup loops, ClusterState state)
    {
        foreach (var gateway in state.OptionalResults.Find<JsonGatewayState>()?.Failing ?? [])
        {
            var prober = _monitor.Prober.Endpoints.FirstOrDefault(prober => prober.Endpoint.Address.Label == gateway.Endpoint.Label);
            prober?.OptionalProbes.OfType<JsonGatewayProbe>().Single().IsExpected = gateway.IsProblem;
        }
    }

    public void ContinueFrom(ClusterMonitor previous) => _gateways = previous.GetCollector<JsonGatewayTracker>()._gateways;

    /// <summary>A problem from before a reload does not wait, because the gap would end its ticket or delay its page.</summary>
    private Instant ReserveTurn()
    {
        var now = _monitor.Cluster.Time.Now();
        var hasProblem = _gateways.LastFailures.Values.Any(gateway => gateway.IsProblem);
        return hasProblem ? now : _monitor.Cluster.Limits.FirstGatewayReads.Reserve(now);
    }

    private void LogChanges(JsonGatewayState previous, ClusterState state)
    {
        foreach (var (label, gateway) in _gateways.LastFailures)
        {
            var last = previous.LastFailures.GetValueOrDefault(label);
            if (gateway.Failure.Kind == last?.Failure.Kind && gateway.IsProblem == last.IsProblem)
            {
                continue;
            }

            var level = gateway.IsProblem ? LogLevel.Warning : LogLevel.Information;
            var reason = gateway.Failure.Kind.Label();
            var detail = gateway.Failure.ToString();
            Log.ProbeFailed(_logger, level, label, state.Name, reason, detail);
        }

        foreach (var label in previous.LastFailures.Keys)
        {
            if (state.FindEndpoint(label) is { } endpoint && JsonGatewayState.FindResult(endpoint) is { Failure: null })
            {
                Log.ProbeRecovered(_logger, label, state.Name);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(EventId = 141, Message = "JSON gateway probe failed")]
        public static partial void ProbeFailed(
            ILogger logger, LogLevel level, string endpoint, string cluster, string reason, string detail);

        [LoggerMessage(142, LogLevel.Information, "JSON gateway probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string endpoint, string cluster);
    }
}
