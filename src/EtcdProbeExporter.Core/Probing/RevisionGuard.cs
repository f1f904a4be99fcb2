using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Grpc.Core;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Keeps the probes from filling the database of a cluster that is not compacted, which is etcd's default. The guard closes the cluster's
/// <see cref="PutGate"/> while the history of the probe keys exceeds a tenth of the quota.
/// </summary>
/// <remarks>
/// The history is measured in etcd, so all exporters reach the same decision, also after a restart. A failed check changes nothing. Checks
/// must not overlap.
/// </remarks>
/// <param name="getEndpoints">Returns the endpoints that are currently probed.</param>
internal sealed partial class RevisionGuard(ClusterContext cluster, Func<IEnumerable<EndpointContext>> getEndpoints)
{
    /// <summary>etcd's default quota (server/storage/quota.go, DefaultQuotaBytes). It is assumed if no member reports its own.</summary>
    public const long DefaultQuota = 2L << 30;

    private const int QuotaDivisor = 10;

    /// <summary>The lowest quota that is considered while the members' metrics are still to be fetched.</summary>
    private const long MinQuota = 1 << 20;

    private const int TicksPerCheck = 10;

    /// <summary>The number of consecutive failed checks that is logged. Fewer are common during an election.</summary>
    private const int FailureThreshold = 3;

    private static readonly TimeSpan MaxCheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StartupCheckInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long puts are held back for the first decision. Otherwise, a crash loop or a periodic <c>check</c> would add revisions forever.
    /// </summary>
    private static readonly TimeSpan MaxStartupHold = TimeSpan.FromSeconds(30);

    private readonly RevisionMeter _meter = new(cluster.Keys, cluster.Probe.ValueSize);
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
    private volatile ExcessRevisions? _excess;
    private Instant _heldUntil;
    private bool _isDecided;
    private bool _needsQuota;
    private int _failureCount;

    /// <summary>Whether a check has sent a request. That needs an endpoint that has responded as etcd.</summary>
    public bool HasQueried { get; private set; }

    /// <summary>The history because of which puts are paused, or null if they are not.</summary>
    public ExcessRevisions? Excess => _excess;

    private TimeSpan CheckInterval => (cluster.Probe.Interval * TicksPerCheck).AtMost(MaxCheckInterval);

    private bool IsHolding => !_isDecided && cluster.Time.Now() < _heldUntil;

    /// <summary>Holds back puts until the first decision. Call this before the first probe.</summary>
    public void Start()
    {
        _heldUntil = cluster.Time.Now() + MaxStartupHold;
        cluster.Puts.CloseUntil(_heldUntil);
    }

    /// <summary>Measures the history, and opens or closes the gate. Returns the delay until the next check.</summary>
    public async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        // Only etcd reports a member ID. kine compacts on its own, and has no quota.
        var members = getEndpoints().Where(e => e.Member.LastId is not null && cluster.Identity.Matches(e.Status?.ClusterId)).ToList();
        var usable = members.FindAll(e => !e.IsLearner && e.FindOperation(ProbeOperation.Get)?.Last is not { Succeeded: false });

        // The last sample counts however old it is, so that a failed fetch does not change the limit.
        var quota = members.Min(e => DatabaseQuota.Find(e.Status, e.Member.GetMetrics(cluster.MemberMetrics).Summary));
        var isQuotaPending = quota is null && IsHolding && members.Exists(IsAwaitingMetrics);
        if (cluster.Probe.Write != WriteMode.Put || usable.Count == 0 || (isQuotaPending && _needsQuota))
        {
            return _isDecided ? CheckInterval : StartupCheckInterval; // No request was sent, so polling is free.
        }

        // A database is no larger than its quota, so a small history is within the limit whatever the metrics will show.
        var assumed = quota ?? (isQuotaPending ? Math.Max(MinQuota, members.Max(e => e.Status?.DbSize) ?? 0) : DefaultQuota);
        if (await MeasureAsync(usable[_failureCount % usable.Count], assumed / QuotaDivisor, cancellationToken) is { } history)
        {
            var isExcessive = history.Bytes > assumed / QuotaDivisor;
            _needsQuota = isExcessive && isQuotaPending;
            if (!_needsQuota)
            {
                Decide(isExcessive ? new ExcessRevisions(history, quota) : null);
            }
        }

        return IsHolding ? StartupCheckInterval : CheckInterval;
    }

    private bool IsAwaitingMetrics(EndpointContext endpoint) =>
        endpoint.Kind is EndpointKind.Member or null && cluster.MemberMetrics.Get(endpoint.Address.Label).LastRequestedAt is null;

    /// <summary>Returns the history, or null if it could not be measured.</summary>
    private async Task<ProbeRevisions?> MeasureAsync(EndpointContext endpoint, long limit, CancellationToken cancellationToken)
    {
        HasQueried = true;
        using var connection = endpoint.Connection.Acquire();
        var result = await _meter.MeasureAsync(
            async request =>
            {
                // The reads are linearizable, because a gRPC proxy caches the others (etcd server/proxy/grpcproxy/kv.go, Range).
                var response = await connection.Client.RangeAsync(request, cluster.Probe.Timeout, cancellationToken);
                return !response.IsOk || cluster.Identity.Matches(response.Message.Header?.ClusterId)
                    ? response
                    : GrpcFailure.FromStatus(StatusCode.FailedPrecondition, "the endpoint belongs to another cluster");
            },
            limit);
        if (result.IsOk)
        {
            _failureCount = 0;
            return result.Message;
        }

        if (++_failureCount == FailureThreshold)
        {
            Log.CheckFailed(_logger, endpoint.Address.Label, cluster.Name, result.Failure.Detail);
        }

        return null;
    }

    private void Decide(ExcessRevisions? excess)
    {
        var wasPaused = _excess is not null;
        (_excess, _isDecided) = (excess, true);
        if (excess is null)
        {
            cluster.Puts.Open();
        }
        else
        {
            cluster.Puts.Close();
        }

        if (excess is not null && !wasPaused)
        {
            Log.PutsPaused(_logger, cluster.Name, excess.History.Bytes, excess.Quota ?? DefaultQuota);
        }
        else if (excess is null && wasPaused)
        {
            Log.PutsResumed(_logger, cluster.Name);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(122, LogLevel.Warning, "uncompacted probe history exceeds a tenth of the quota; using no-op writes")]
        public static partial void PutsPaused(ILogger logger, string cluster, long historyBytes, long quotaBytes);

        [LoggerMessage(123, LogLevel.Information, "probe history is within its limit; using puts again")]
        public static partial void PutsResumed(ILogger logger, string cluster);

        [LoggerMessage(124, LogLevel.Warning, "probe history check failed; keeping the current write mode")]
        public static partial void CheckFailed(ILogger logger, string endpoint, string cluster, string error);
    }
}

/// <summary>A probe history that exceeds its share of the quota.</summary>
/// <param name="Quota">The lowest quota of the members, or null if <see cref="RevisionGuard.DefaultQuota"/> was assumed.</param>
internal sealed record ExcessRevisions(ProbeRevisions History, long? Quota);
