using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Grpc.Core;

namespace EtcdProbeExporter.Probing.Quota;

/// <summary>
/// Periodically measures whether the old revisions of the probe keys exceed a tenth of the quota, and reports the result to the
/// <see cref="WritePolicy"/>. They accumulate in a cluster that is not compacted, which is etcd's default.
/// </summary>
/// <remarks>
/// The revisions are measured in etcd, so all exporters get the same result, also after a restart. A failed check reports nothing. Checks
/// must not overlap.
/// </remarks>
/// <param name="getEndpoints">Returns the endpoints that are currently probed.</param>
internal sealed partial class RevisionCheck(ClusterContext cluster, WritePolicy writes, Func<IEnumerable<EndpointContext>> getEndpoints)
{
    private const int QuotaDivisor = 10;

    /// <summary>The lowest quota that is considered while the members' metrics are still to be fetched.</summary>
    private const long MinQuota = 1 << 20;

    private const int TicksPerCheck = 10;

    /// <summary>The number of consecutive failed checks that is logged. Fewer are common during an election.</summary>
    private const int FailureThreshold = 3;

    private static readonly TimeSpan MaxCheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StartupCheckInterval = TimeSpan.FromSeconds(1);

    private readonly RevisionMeter _meter = new(cluster.Keys, cluster.Probe.ValueSize);
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
    private bool _hasReported;
    private bool _needsQuota;
    private int _failureCount;

    /// <summary>Whether a check has sent a request. That needs an endpoint that has responded as etcd.</summary>
    public bool HasQueried { get; private set; }

    private TimeSpan CheckInterval => (cluster.Probe.Interval * TicksPerCheck).AtMost(MaxCheckInterval);

    /// <summary>Measures the old revisions and reports them. Returns the delay until the next check.</summary>
    public async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        // Only etcd reports a member ID. kine has no quota to protect.
        var members = getEndpoints().Where(e => e.Member.LastId is not null && cluster.Identity.Matches(e.Status?.ClusterId)).ToList();
        var usable = members.FindAll(e => !e.IsLearner && e.FindOperation(ProbeOperation.Get)?.Last is not { Succeeded: false });

        // The last sample counts however old it is, so that a failed fetch does not change the limit.
        var quota = members.Min(e => DatabaseQuota.Find(e.Status, e.Member.GetMetrics(cluster.MemberMetrics).Summary));
        var isQuotaPending = quota is null && writes.IsInStartupHold && members.Exists(IsAwaitingMetrics);
        if (cluster.Probe.Write != WriteMode.Put || usable.Count == 0 || (isQuotaPending && _needsQuota))
        {
            return _hasReported ? CheckInterval : StartupCheckInterval; // No request was sent, so polling is free.
        }

        var limit = (quota ?? AssumeQuota(members, isQuotaPending)) / QuotaDivisor;
        var endpoint = usable[_failureCount % usable.Count]; // Each failure moves on to the next endpoint.
        if (await MeasureAsync(endpoint, limit, cancellationToken) is { } revisions)
        {
            var isExcessive = revisions.Bytes > limit;
            _needsQuota = isExcessive && isQuotaPending;
            if (!_needsQuota)
            {
                Report(isExcessive ? new ExcessRevisions(revisions, quota) : null);
            }
        }

        return writes.IsInStartupHold ? StartupCheckInterval : CheckInterval;
    }

    // A database is no larger than its quota, so a few revisions are within the limit whatever the metrics will show.
    private static long AssumeQuota(List<EndpointContext> members, bool isQuotaPending) =>
        isQuotaPending ? Math.Max(MinQuota, members.Max(e => e.Status?.DbSize) ?? 0) : DatabaseQuota.Default;

    private bool IsAwaitingMetrics(EndpointContext endpoint) =>
        endpoint.Kind is EndpointKind.Member or null && cluster.MemberMetrics.Get(endpoint.Address.Label).LastRequestedAt is null;

    /// <summary>Returns the old revisions, or null if they could not be measured.</summary>
    private async Task<ProbeRevisions?> MeasureAsync(EndpointContext endpoint, long limit, CancellationToken cancellationToken)
    {
        HasQueried = true;
        var errorBoundary = endpoint.CreateErrorBoundary(ExporterComponent.Probe, "history check");
        var result = await _meter.MeasureAsync(
            async request =>
            {
                // The reads are linearizable, because a gRPC proxy caches the others (etcd server/proxy/grpcproxy/kv.go, Range).
                // Cancellation ends only the wait, because etcd counts a canceled read as failed.
                cancellationToken.ThrowIfCancellationRequested();
                var read = endpoint.Connection.UseAsync(
                    client => client.RangeAsync(request, cluster.Probe.Timeout, CancellationToken.None));
                cluster.UnawaitedCalls.Add(read, errorBoundary);
                var response = await read.WaitAsync(cancellationToken);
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

    private void Report(ExcessRevisions? excess)
    {
        var wasPaused = writes.ExcessRevisions is not null;
        writes.ReportRevisions(excess);
        _hasReported = true;
        if (excess is not null && !wasPaused)
        {
            Log.PutsPaused(_logger, cluster.Name, excess.Revisions.Bytes, excess.Quota ?? DatabaseQuota.Default);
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

/// <summary>Old revisions of the probe keys that exceed their share of the quota.</summary>
/// <param name="Quota">The lowest quota of the members, or null if <see cref="DatabaseQuota.Default"/> was assumed.</param>
internal sealed record ExcessRevisions(ProbeRevisions Revisions, long? Quota);
