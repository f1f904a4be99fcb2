using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Grants a lease and keeps it alive through one endpoint, as a client that holds a lock does. Keep-alives bypass raft: the leader records
/// them in memory, and a follower forwards them to the leader over separate HTTP connections (etcd server/etcdserver/v3_server.go:
/// LeaseRenew). They can therefore fail while writes succeed.
/// </summary>
/// <remarks>
/// The first lease, and then one lease per hour, is abandoned and replaced to verify that it expires. Calls must not overlap.
/// </remarks>
/// <param name="writes">Ensures that a lease is granted only by the expected cluster.</param>
internal sealed class LeaseProbe(GuardedPut writes, ProbeConfiguration probe, TimeProvider time)
{
    public static readonly TimeSpan LeftAloneEvery = TimeSpan.FromHours(1);

    /// <summary>
    /// How long after its expiry a lease must be gone. etcd revokes 1,000 leases per second (etcd server/lease/lessor.go: leaseRevokeRate),
    /// so this is exceeded only if tens of thousands of other leases expired first.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan LongestGoodbye = TimeSpan.FromSeconds(1);

    private HeldLease? _held;
    private HeldLease? _leftAlone;
    private TimeSpan? _lastLeftAloneAt;
    private volatile Irregular _irregular = new(null, null); // Immutable, because evaluations read it on other threads.

    /// <summary>Whether no lease is held. The next tick then requests a grant, which is a write.</summary>
    public bool NeedsGrant => _held is null;

    /// <summary>The time since a lease was found to have expired early, or null if none has.</summary>
    public TimeSpan? SinceEndedEarly => time.Now() - _irregular.EndedEarly;

    /// <summary>How long the abandoned lease has been known to be overdue, or null if it is gone or not yet due to expire.</summary>
    public TimeSpan? Overdue => time.Now() - _irregular.OverdueSince;

    /// <summary>
    /// Returns the TTL to request, which is long enough for three keep-alive attempts. With a TTL below five minutes, etcd writes no lease
    /// checkpoints to the WAL (etcd server/lease/lessor.go: defaultLeaseCheckpointInterval).
    /// </summary>
    public static TimeSpan LifeFor(ProbeConfiguration probe) => ((probe.Interval + probe.Timeout) * 3).AtLeast(TimeSpan.FromMinutes(1));

    /// <summary>
    /// Sends one keep-alive, first requesting a lease if none is held. The keep-alive is a single call instead of a long-lived stream,
    /// which takes one packet instead of three.
    /// </summary>
    public async Task<ProbeResult> KeepAliveAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        if (_held is { } old && _leftAlone is null && !(time.Now() - _lastLeftAloneAt < LeftAloneEvery))
        {
            (_held, _leftAlone, _lastLeftAloneAt) = (null, old, time.Now());
        }

        var result = await RenewAsync(client, cancellationToken);
        if (result.Succeeded && _leftAlone is { } left && time.Now() >= left.Renewed.At + left.Life + Grace)
        {
            await LookAtAsync(left, client, cancellationToken);
        }

        return result;
    }

    /// <summary>Revokes the probe's leases with a short timeout. A lease that is not revoked expires on its own.</summary>
    public Task RevokeAsync(EtcdClient client)
    {
        var leases = new[] { _held, _leftAlone }.OfType<HeldLease>().ToList();
        (_held, _leftAlone) = (null, null);
        var patience = probe.Timeout.AtMost(LongestGoodbye);
        return Task.WhenAll(leases.Select(l => client.RevokeLeaseAsync(l.Id, patience, default)));
    }

    private async Task<ProbeResult> RenewAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        for (var isSecond = false; ; isSecond = true)
        {
            if (_held is null && await GrantAsync(client, cancellationToken) is { } refusal)
            {
                return refusal;
            }

            var held = _held!;
            var asked = (time.Now(), time.GetUtcNow());
            var answer = await client.KeepLeaseAliveAsync(held.Id, probe.Timeout, cancellationToken);
            var result = ProbeResult.From(answer, r => r.Header);
            if (!answer.IsOk || result.Answer is not { } facts)
            {
                return result;
            }

            if (answer.Message.TTL > 0)
            {
                _held = held with { Term = facts.Term, Renewed = asked, Life = TimeSpan.FromSeconds(answer.Message.TTL) };
                return result;
            }

            _held = null;
            var now = time.Now();
            if (facts.ClusterId == held.ClusterId && now - held.Renewed.At < held.Life && time.GetUtcNow() - held.Renewed.Wall < held.Life)
            {
                _irregular = _irregular with { EndedEarly = now };
                return result with
                {
                    Failure = FailureReason.Other,
                    Detail = $"the lease was not found {(now - held.Renewed.At).TotalSeconds:0}s after it was renewed with a TTL of "
                        + $"{held.Life.TotalSeconds:0}s",
                };
            }

            if (isSecond)
            {
                return result with { Failure = FailureReason.Other, Detail = "the lease was not found right after it was granted" };
            }
        }
    }

    /// <summary>Requests a lease. Returns the failure, or null if the lease was granted.</summary>
    private async Task<ProbeResult?> GrantAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var (refusal, connection, _) = await writes.FindAsync(client, cancellationToken);
        if (refusal is not null)
        {
            return refusal;
        }

        var asked = (time.Now(), time.GetUtcNow());
        var answer = await client.GrantLeaseAsync(LifeFor(probe), connection, probe.Timeout, cancellationToken);
        var result = ProbeResult.From(answer, r => r.Header);
        if (!answer.IsOk || result.Answer is not { } facts)
        {
            return result;
        }

        _held = new HeldLease(answer.Message.ID, facts.ClusterId, facts.Term, asked, TimeSpan.FromSeconds(answer.Message.TTL));
        return null;
    }

    /// <summary>
    /// Checks whether the abandoned lease has expired. Call this only after a successful keep-alive, because a follower that cannot reach
    /// its leader retries the request in a tight loop (etcd server/etcdserver/v3_server.go: leaseTimeToLive).
    /// </summary>
    private async Task LookAtAsync(HeldLease left, EtcdClient client, CancellationToken cancellationToken)
    {
        var answer = await client.LeaseTimeToLiveAsync(left.Id, probe.Timeout, cancellationToken);
        if (!answer.IsOk || ResponseFacts.From(answer.Message.Header) is not { } facts)
        {
            return; // The next tick retries.
        }

        // GrantedTTL is 0 if the lease does not exist. TTL cannot be used for this, because it can be negative for a lease that exists.
        if (answer.Message.GrantedTTL == 0 || facts.ClusterId != left.ClusterId)
        {
            (_leftAlone, _irregular) = (null, _irregular with { OverdueSince = null });
        }
        else if (facts.Term > left.Term)
        {
            // A new leader resets every lease to its full TTL (etcd server/lease/lessor.go: Promote).
            _leftAlone = left with { Term = facts.Term, Renewed = (time.Now(), time.GetUtcNow()) };
            _irregular = _irregular with { OverdueSince = null };
        }
        else
        {
            _irregular = _irregular with { OverdueSince = _irregular.OverdueSince ?? time.Now() };
        }
    }

    /// <summary>A lease as of its latest renewal.</summary>
    /// <param name="Renewed">
    /// When the renewal request was sent, which is a lower bound for when etcd renewed the lease. Both clocks are recorded because the
    /// monotonic clock stops while the host is suspended.
    /// </param>
    private sealed record HeldLease(long Id, ulong ClusterId, ulong Term, (TimeSpan At, DateTimeOffset Wall) Renewed, TimeSpan Life);

    /// <param name="EndedEarly">When a lease was found to be gone before its TTL had elapsed.</param>
    /// <param name="OverdueSince">When the abandoned lease was first found to be overdue.</param>
    private sealed record Irregular(TimeSpan? EndedEarly, TimeSpan? OverdueSince);
}

/// <summary>The state of one endpoint's lease probe.</summary>
/// <param name="KeepAlives">The keep-alive results for the held lease.</param>
/// <param name="SinceEndedEarly">See <see cref="LeaseProbe.SinceEndedEarly"/>.</param>
/// <param name="Overdue">See <see cref="LeaseProbe.Overdue"/>.</param>
internal sealed record LeaseSnapshot(OperationSnapshot KeepAlives, TimeSpan? SinceEndedEarly, TimeSpan? Overdue);
