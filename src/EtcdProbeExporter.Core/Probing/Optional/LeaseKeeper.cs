using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Servers;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Grants a lease and keeps it alive through one endpoint, as a client that holds a lock does. Keep-alives bypass raft: the leader records
/// them in memory, and a follower forwards them to the leader over separate HTTP connections (etcd server/etcdserver/v3_server.go:
/// LeaseRenew). They can therefore fail while writes succeed.
/// </summary>
/// <remarks>
/// The first lease, and then one lease per hour, is abandoned and replaced to verify that it expires. Calls must not overlap.
/// </remarks>
/// <param name="verifier">Ensures that a lease is granted only by the expected cluster.</param>
/// <param name="endpoint">The authority of the endpoint.</param>
internal sealed class LeaseKeeper(ClusterIdVerifier verifier, string endpoint, ProbeConfiguration options, TimeProvider time)
{
    public static readonly TimeSpan ExpiryCheckInterval = TimeSpan.FromHours(1);

    private static readonly TimeSpan MaxRevokeTimeout = TimeSpan.FromSeconds(1);

    private HeldLease? _held;
    private HeldLease? _abandoned;
    private Instant? _lastAbandonedAt;

    // The value is immutable, because evaluations read it on other threads.
    private volatile LeaseAnomalies _anomalies = new(ExpiredEarlyAt: null, OverdueSince: null);

    /// <summary>Whether no lease is held. The next tick then requests a grant, which is a write.</summary>
    public bool NeedsGrant => _held is null;

    /// <summary>The time since a lease was found to have expired early, or null if none has.</summary>
    public TimeSpan? TimeSinceEarlyExpiry => time.Now() - _anomalies.ExpiredEarlyAt;

    /// <summary>How long the abandoned lease has been known to be overdue, or null if it is gone or not yet due to expire.</summary>
    public TimeSpan? OverdueDuration => time.Now() - _anomalies.OverdueSince;

    /// <summary>When the abandoned lease was last seen to be overdue. It is checked only after successful keep-alives.</summary>
    public Instant OverdueConfirmedAt => _anomalies.OverdueConfirmedAt;

    /// <summary>
    /// Returns the TTL to request, which is long enough for three keep-alive attempts. With a TTL below five minutes, etcd writes no lease
    /// checkpoints to the WAL (etcd server/lease/lessor.go: defaultLeaseCheckpointInterval).
    /// </summary>
    public static TimeSpan GetTtl(ProbeConfiguration options) =>
        ((options.Interval + options.Timeout) * 3).AtLeast(TimeSpan.FromMinutes(1));

    /// <summary>
    /// Sends one keep-alive, first requesting a lease if none is held. The keep-alive is a single call instead of a long-lived stream,
    /// which takes one packet instead of three.
    /// </summary>
    public async Task<ProbeResult> KeepAliveAsync(EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var isExpiryCheckDue = _lastAbandonedAt is not { } lastAbandonedAt || time.Now() - lastAbandonedAt >= ExpiryCheckInterval;
        if (_held is not null && _abandoned is null && isExpiryCheckDue)
        {
            _abandoned = _held;
            _held = null;
            _lastAbandonedAt = time.Now();
        }

        var result = await RenewAsync(client, timeout, cancellationToken);
        if (result.Succeeded && _abandoned is { } abandoned
            && time.Now() >= abandoned.RenewedAt.Monotonic + abandoned.Ttl + LeaseProbe.ExpiryGracePeriod)
        {
            await CheckExpiryAsync(abandoned, client, timeout, cancellationToken);
        }

        return result;
    }

    /// <summary>Revokes the probe's leases with a short timeout. A lease that is not revoked expires on its own.</summary>
    public Task RevokeAsync(EtcdClient client)
    {
        var leases = new[] { _held, _abandoned }.OfType<HeldLease>().ToList();
        _held = null;
        _abandoned = null;
        var timeout = options.Timeout.AtMost(MaxRevokeTimeout);
        return Task.WhenAll(leases.Select(l => client.RevokeLeaseAsync(l.Id, timeout, CancellationToken.None)));
    }

    private async Task<ProbeResult> RenewAsync(EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        for (var isSecondAttempt = false; ; isSecondAttempt = true)
        {
            if (_held is null && await GrantAsync(client, timeout, cancellationToken) is { } failure)
            {
                return failure;
            }

            var held = _held!;
            var sentAt = (time.Now(), time.GetUtcNow());
            var response = await client.KeepLeaseAliveAsync(held.Id, timeout, cancellationToken);
            var result = ProbeResult.From(response, r => r.Header);
            if (!response.IsOk || result.Response is not { } metadata)
            {
                return result;
            }

            if (response.Message.TTL > 0)
            {
                _held = held with { Header = metadata, RenewedAt = sentAt, Ttl = TimeSpan.FromSeconds(response.Message.TTL) };
                return result;
            }

            _held = null;
            var now = time.Now();
            var isWithinTtl = now - held.RenewedAt.Monotonic < held.Ttl && time.GetUtcNow() - held.RenewedAt.Utc < held.Ttl;
            if (isWithinTtl && IsSameHistory(held.Header, metadata))
            {
                _anomalies = _anomalies with { ExpiredEarlyAt = now };
                return result with
                {
                    Failure = FailureReason.Other,
                    Detail =
                        $"the lease was not found {(now - held.RenewedAt.Monotonic).TotalSeconds:0}s after it was renewed with a TTL of {held.Ttl.TotalSeconds:0}s",
                };
            }

            if (isSecondAttempt)
            {
                return result with { Failure = FailureReason.Other, Detail = "the lease was not found right after it was granted" };
            }
        }
    }

    /// <summary>Requests a lease. Returns the failure, or null if the lease was granted.</summary>
    private async Task<ProbeResult?> GrantAsync(EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (failure, connection, _) = await verifier.VerifyAsync(client, endpoint, timeout, cancellationToken);
        if (failure is not null)
        {
            return failure;
        }

        var sentAt = (time.Now(), time.GetUtcNow());
        var response = await client.GrantLeaseAsync(GetTtl(options), connection, timeout, cancellationToken);
        var result = ProbeResult.From(response, r => r.Header);
        if (!response.IsOk || result.Response is not { } metadata)
        {
            return result;
        }

        _held = new HeldLease(response.Message.ID, metadata, sentAt, TimeSpan.FromSeconds(response.Message.TTL));
        return null;
    }

    /// <summary>
    /// Checks whether the abandoned lease has expired. Call this only after a successful keep-alive, because a follower that cannot reach
    /// its leader retries the request in a tight loop (etcd server/etcdserver/v3_server.go: leaseTimeToLive).
    /// </summary>
    private async Task CheckExpiryAsync(HeldLease abandoned, EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var response = await client.LeaseTimeToLiveAsync(abandoned.Id, timeout, cancellationToken);
        if (!response.IsOk || ResponseMetadata.From(response.Message.Header) is not { } metadata)
        {
            return; // The next tick retries.
        }

        // GrantedTTL is 0 if the lease does not exist. TTL cannot be used for this, because it can be negative for a lease that exists.
        if (response.Message.GrantedTTL == 0 || !IsSameHistory(abandoned.Header, metadata))
        {
            _abandoned = null;
            _anomalies = _anomalies with { OverdueSince = null };
        }
        else if (metadata.Term > abandoned.Header.Term)
        {
            // A new leader resets every lease to its full TTL (etcd server/lease/lessor.go: Promote).
            _abandoned = abandoned with { Header = metadata, RenewedAt = (time.Now(), time.GetUtcNow()) };
            _anomalies = _anomalies with { OverdueSince = null };
        }
        else
        {
            _anomalies = _anomalies with { OverdueSince = _anomalies.OverdueSince ?? time.Now(), OverdueConfirmedAt = time.Now() };
        }
    }

    /// <summary>A cluster that was replaced or rolled back lost its leases with the rest of its data, which is not an expiry.</summary>
    private static bool IsSameHistory(ResponseMetadata earlier, ResponseMetadata current) =>
        current.ClusterId == earlier.ClusterId && current.Term >= earlier.Term && current.Revision >= earlier.Revision;

    /// <summary>A lease as of its latest renewal.</summary>
    /// <param name="RenewedAt">
    /// When the renewal request was sent, which is a lower bound for when etcd renewed the lease. Both clocks are recorded because the
    /// monotonic clock stops while the host is suspended.
    /// </param>
    private sealed record HeldLease(long Id, ResponseMetadata Header, (Instant Monotonic, DateTimeOffset Utc) RenewedAt, TimeSpan Ttl);

    /// <param name="ExpiredEarlyAt">When a lease was found to be gone before its TTL had elapsed.</param>
    /// <param name="OverdueSince">When the abandoned lease was first found to be overdue.</param>
    private sealed record LeaseAnomalies(Instant? ExpiredEarlyAt, Instant? OverdueSince, Instant OverdueConfirmedAt = default);
}
