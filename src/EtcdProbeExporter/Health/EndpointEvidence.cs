using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// The input to endpoint state classification: the latest result of each operation, plus conclusions drawn from several evaluations. A
/// result is null if the operation is not probed, has not completed yet, or is outdated.
/// </summary>
internal readonly record struct EndpointEvidence
{
    public ProbeResult? Put { get; init; }

    public ProbeResult? Get { get; init; }

    public ProbeResult? GetLocal { get; init; }

    public ProbeResult? Status { get; init; }

    /// <summary>
    /// Whether the member responded to MemberList. etcd serves that call from memory, so it works even when the disk hangs.
    /// </summary>
    public bool HasMemberListResponse { get; init; }

    /// <summary>The latest Status response, or null if the request failed.</summary>
    public MemberStatus? Member { get; init; }

    /// <summary>The stall location, determined over several evaluations, or null if the member is not stalled.</summary>
    public StallLocation? Stall { get; init; }

    /// <summary>Whether the member reports no leader because its WAL is stalled.</summary>
    public bool IsStalledWithoutLeader { get; init; }

    /// <summary>Whether recent linearizable reads all timed out while puts, serializable reads and Status succeeded.</summary>
    public bool AreReadsStalled { get; init; }

    /// <summary>Whether some of the last ten ticks timed out or were skipped while others succeeded.</summary>
    public bool IsSlow { get; init; }

    /// <summary>Whether the watch missed its last two expected events while nothing else was wrong.</summary>
    public bool IsWatchStalled { get; init; }

    /// <summary>Whether some operation has yet to complete its first tick. That operation may be hung.</summary>
    public bool HasPendingFirstProbe { get; init; }

    /// <summary>Whether new connections fail while an established connection still works.</summary>
    public bool RejectsNewConnections { get; init; }

    /// <summary>Whether the member belongs to a different cluster than the other configured endpoints.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Returns whether any of the available results satisfies the predicate.</summary>
    public bool Any(Func<ProbeResult, bool> predicate) => (Put is { } put && predicate(put)) || (Get is { } get && predicate(get))
        || (GetLocal is { } local && predicate(local)) || (Status is { } status && predicate(status));

    public static EndpointEvidence Create(EndpointSnapshot endpoint, ulong? mainClusterId)
    {
        var since = GetUnresponsiveSince(endpoint);
        return new EndpointEvidence
        {
            Put = GetCurrentResult(endpoint, ProbeOperation.Put, since),
            Get = GetCurrentResult(endpoint, ProbeOperation.Get, since),
            GetLocal = GetCurrentResult(endpoint, ProbeOperation.GetLocal, since),
            Status = GetCurrentResult(endpoint, ProbeOperation.Status, since),
            HasPendingFirstProbe = endpoint.Operations.Any(o => !o.IsFirstTickComplete && o.Operation != ProbeOperation.Watch),
            RejectsNewConnections = endpoint.NewConnectionError is not null,
            HasMemberListResponse = since is null && endpoint.Members is not null,
            Member = endpoint.Status,
            IsForeign = endpoint.Metadata?.ClusterId is { } id && mainClusterId is { } expectedId && id != expectedId,
        };
    }

    /// <summary>
    /// Returns when the endpoint stopped responding, or null if no operation timed out or the endpoint has responded since. The period
    /// starts when the earliest timed-out request was sent, or when a later MemberList request that got no response was sent. Earlier
    /// responses do not show that the member is still alive.
    /// </summary>
    private static TimeSpan? GetUnresponsiveSince(EndpointSnapshot endpoint)
    {
        if (!endpoint.Operations.Any(o => o is { Operation: not ProbeOperation.Watch, Last.Failure: FailureReason.Timeout }))
        {
            return null;
        }

        var results = endpoint.Operations.Where(o => o.Operation != ProbeOperation.Watch).Select(o => o.Last).OfType<ProbeResult>()
            .ToList();
        var timeouts = results.FindAll(r => r.Failure == FailureReason.Timeout);
        var since = timeouts.Min(r => r.SentAt);

        // MemberList gets only half of the probe timeout. If a recent response took longer than that, a missing MemberList response proves
        // nothing.
        var memberListTimeout = timeouts.Max(r => r.EndedAt - r.SentAt) / 2;
        var isSlow = results.Exists(r => !r.Failure.IsUnresponsive() && r.EndedAt - r.SentAt > memberListTimeout);
        since = endpoint.MemberListUnresponsiveSince is { } memberListSentAt && memberListSentAt > since && !isSlow
            ? memberListSentAt : since;
        var hasRecentMemberList = endpoint.Members is not null && (endpoint.MemberListReceivedAt is not { } at || at >= since);
        var lastResponseAt = results.Where(r => r.EndedAt >= since && !r.Failure.IsUnresponsive()).Max(r => (TimeSpan?)r.EndedAt);
        var lastDisconnectAt = results.Where(IsConnectionFailure).Max(r => (TimeSpan?)r.EndedAt);
        if (lastResponseAt < lastDisconnectAt && !(endpoint.MemberListReceivedAt > lastDisconnectAt))
        {
            return since; // The hang ended, but the connection then failed and nothing has responded since.
        }

        return hasRecentMemberList || lastResponseAt is not null ? null : since;
    }

    private static ProbeResult? GetCurrentResult(EndpointSnapshot endpoint, ProbeOperation operation, TimeSpan? unresponsiveSince) =>
        endpoint.FindOperation(operation)?.Last is { } last && (unresponsiveSince is null || last.Failure.IsUnresponsive())
            && !IsOutdated(endpoint, last)
            ? last
            : null;

    /// <summary>
    /// Returns whether a newer result contradicts this one. A connection failure and a response cannot both be current, so the older of the
    /// two predates the member going down or coming back. The older operation is treated as not probed until its next tick.
    /// </summary>
    private static bool IsOutdated(EndpointSnapshot endpoint, ProbeResult result)
    {
        var isConnectionFailure = IsConnectionFailure(result);
        if (!isConnectionFailure && result.Failure.IsUnresponsive())
        {
            return false;
        }

        for (var i = 0; i < endpoint.Operations.Count; i++)
        {
            if (endpoint.Operations[i] is { Operation: not ProbeOperation.Watch, Last: { } other } && other.EndedAt > result.EndedAt
                && (isConnectionFailure ? !other.Failure.IsUnresponsive() : IsConnectionFailure(other)))
            {
                return true;
            }
        }

        return false;
    }

    // FailureReason.Unavailable is not enough, because etcd itself also responds with that code.
    private static bool IsConnectionFailure(ProbeResult result) =>
        result.IsConnectionLost || result.Failure is FailureReason.Connect or FailureReason.Dns or FailureReason.Tls;
}
