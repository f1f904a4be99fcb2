using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// One lease, granted once and kept alive through one endpoint, as a client does that holds a lock. That is no entry in the log: the
/// leader notes it in its memory, and a follower asks the leader for it by HTTP, on connections that are not those of raft (etcd
/// server/etcdserver/v3_server.go: LeaseRenew). So it may fail while writes go on. The first lease, and then one an hour, is left alone
/// to see that it ends, and another one is taken. Not to be called for two slots at once.
/// </summary>
/// <param name="writes">A lease is granted only by the cluster that is meant.</param>
internal sealed class LeaseProbe(GuardedPut writes, ProbeConfiguration probe, TimeProvider time)
{
    public static readonly TimeSpan LeftAloneEvery = TimeSpan.FromHours(1);

    /// <summary>
    /// That long after its end no lease is there any more, unless tens of thousands ended before it: etcd takes away a thousand a second
    /// (etcd server/lease/lessor.go: leaseRevokeRate).
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan LongestGoodbye = TimeSpan.FromSeconds(1);

    private HeldLease? _held;
    private HeldLease? _leftAlone;
    private TimeSpan? _lastLeftAloneAt;
    private volatile Irregular _irregular = new(null, null); // replaced as a whole: rounds read it on other threads

    /// <summary>None is held: the next slot asks for one, which is a write.</summary>
    public bool NeedsGrant => _held is null;

    /// <summary>How long ago a lease ended before its time; null: none has.</summary>
    public TimeSpan? SinceEndedEarly => time.Now() - _irregular.EndedEarly;

    /// <summary>For how long one that was left alone should have been gone; null: it is, or may still be there.</summary>
    public TimeSpan? Overdue => time.Now() - _irregular.OverdueSince;

    /// <summary>
    /// For how long a lease is taken: three keep-alives may be lost. Below five minutes etcd writes nothing about a lease into its log
    /// while it is kept (etcd server/lease/lessor.go: defaultLeaseCheckpointInterval).
    /// </summary>
    public static TimeSpan LifeFor(ProbeConfiguration probe) => ((probe.Interval + probe.Timeout) * 3).AtLeast(TimeSpan.FromMinutes(1));

    /// <summary>One keep-alive, after a grant where there is no lease.</summary>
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

    /// <summary>Gives back what there is, if that is quickly done: else it ends by itself.</summary>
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

    /// <summary>Returns why there is still none; null: there is.</summary>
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
    /// Only after a keep-alive that was answered: a follower that cannot reach its leader would ask it again and again, without a pause
    /// (etcd server/etcdserver/v3_server.go: leaseTimeToLive).
    /// </summary>
    private async Task LookAtAsync(HeldLease left, EtcdClient client, CancellationToken cancellationToken)
    {
        var answer = await client.LeaseTimeToLiveAsync(left.Id, probe.Timeout, cancellationToken);
        if (!answer.IsOk || ResponseFacts.From(answer.Message.Header) is not { } facts)
        {
            return; // the next slot asks again
        }

        // What was granted is 0 of a lease that is not there; what is left of its time may be below 0 of one that is.
        if (answer.Message.GrantedTTL == 0 || facts.ClusterId != left.ClusterId)
        {
            (_leftAlone, _irregular) = (null, _irregular with { OverdueSince = null });
        }
        else if (facts.Term > left.Term)
        {
            // A new leader gives every lease its whole time again (etcd server/lease/lessor.go: Promote).
            _leftAlone = left with { Term = facts.Term, Renewed = (time.Now(), time.GetUtcNow()) };
            _irregular = _irregular with { OverdueSince = null };
        }
        else
        {
            _irregular = _irregular with { OverdueSince = _irregular.OverdueSince ?? time.Now() };
        }
    }

    /// <summary>A lease as etcd answered of it when it was last renewed.</summary>
    /// <param name="Renewed">
    /// When that was asked for, so that it was not earlier. By both clocks: on a machine that was suspended the monotonic one stands still.
    /// </param>
    private sealed record HeldLease(long Id, ulong ClusterId, ulong Term, (TimeSpan At, DateTimeOffset Wall) Renewed, TimeSpan Life);

    /// <param name="EndedEarly">When a lease was found gone before its time.</param>
    /// <param name="OverdueSince">Since when one is known to go on after its end.</param>
    private sealed record Irregular(TimeSpan? EndedEarly, TimeSpan? OverdueSince);
}

/// <summary>What is known of leases through one endpoint.</summary>
/// <param name="KeepAlives">Of the lease that is held.</param>
/// <param name="SinceEndedEarly">See <see cref="LeaseProbe.SinceEndedEarly"/>.</param>
/// <param name="Overdue">See <see cref="LeaseProbe.Overdue"/>.</param>
internal sealed record LeaseSnapshot(OperationSnapshot KeepAlives, TimeSpan? SinceEndedEarly, TimeSpan? Overdue);
