using System.Threading.RateLimiting;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Allows one metrics fetch per member at a time, so that many concurrent scrapers cannot overload a slow member. A few requests are
/// queued, and the rest are rejected. This class is thread-safe.
/// </summary>
/// <remarks>
/// <see cref="PartitionedRateLimiter"/> is not used because its timer wakes the process every 100 ms, even without requests
/// (dotnet/runtime, DefaultPartitionedRateLimiter.cs).
/// </remarks>
internal sealed class MemberFetchLimiter
{
    /// <summary>
    /// The queue limit per member. It allows for two Prometheus servers and two users. More is likely a mistake or abuse.
    /// </summary>
    public const int MaxQueuedRequests = 4;

    private static readonly ConcurrencyLimiterOptions Options = new()
    {
        PermitLimit = 1,
        QueueLimit = MaxQueuedRequests,
        QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
    };

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Cluster, string Endpoint), ConcurrencyLimiter> _limiters = [];

    public ValueTask<RateLimitLease> AcquireAsync(string cluster, string endpoint, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (!_limiters.TryGetValue((cluster, endpoint), out var limiter))
            {
                RemoveIdleLimiters();
                limiter = new ConcurrencyLimiter(Options);
                _limiters[(cluster, endpoint)] = limiter;
            }

            return limiter.AcquireAsync(cancellationToken: cancellationToken);
        }
    }

    private void RemoveIdleLimiters()
    {
        foreach (var (member, limiter) in _limiters.Where(entry => entry.Value.IdleDuration is not null).ToList())
        {
            _limiters.Remove(member);
            limiter.Dispose();
        }
    }
}
