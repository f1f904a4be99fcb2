using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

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
    public bool MemberListAnswered { get; init; }

    /// <summary>The latest Status response, or null if the request failed.</summary>
    public MemberStatus? Member { get; init; }

    /// <summary>The stall location, determined over several evaluations, or null if the member is not stalled.</summary>
    public StallSite? Stall { get; init; }

    /// <summary>Whether the member reports no leader because its WAL is stalled.</summary>
    public bool HangsWithoutLeader { get; init; }

    /// <summary>Whether recent linearizable reads all timed out while puts, serializable reads and Status succeeded.</summary>
    public bool AreReadsStalled { get; init; }

    /// <summary>Whether some of the last ten ticks timed out or were skipped while others succeeded.</summary>
    public bool IsSlow { get; init; }

    /// <summary>Whether the watch missed its last two expected events while nothing else was wrong.</summary>
    public bool IsWatchSilent { get; init; }

    /// <summary>Whether some operation has yet to complete its first tick. That operation may be hung.</summary>
    public bool IsNew { get; init; }

    /// <summary>Whether new connections fail while an established connection still works.</summary>
    public bool IsClosedToNewClients { get; init; }

    /// <summary>Whether the member belongs to a different cluster than the other configured endpoints.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Returns whether any of the available results satisfies the predicate.</summary>
    public bool Any(Func<ProbeResult, bool> holds) => (Put is { } put && holds(put)) || (Get is { } get && holds(get))
        || (GetLocal is { } local && holds(local)) || (Status is { } status && holds(status));

    public static EndpointEvidence Of(EndpointSnapshot endpoint, ulong? mainClusterId)
    {
        var since = SilentSince(endpoint);
        return new EndpointEvidence
        {
            Put = Newest(endpoint, ProbeOperation.Put, since),
            Get = Newest(endpoint, ProbeOperation.Get, since),
            GetLocal = Newest(endpoint, ProbeOperation.GetLocal, since),
            Status = Newest(endpoint, ProbeOperation.Status, since),
            IsNew = endpoint.Operations.Any(o => !o.SlotDone && o.Operation != ProbeOperation.Watch),
            IsClosedToNewClients = endpoint.NewConnectionObjection is not null,
            MemberListAnswered = since is null && endpoint.Members is not null,
            Member = endpoint.Status,
            IsForeign = endpoint.Facts?.ClusterId is { } id && mainClusterId is { } main && id != main,
        };
    }

    /// <summary>
    /// Returns when the endpoint stopped responding, or null if no operation timed out or the endpoint has responded since. The period
    /// starts when the earliest timed-out request was sent, or when a later MemberList request that got no response was sent. Earlier
    /// responses do not show that the member is still alive.
    /// </summary>
    private static TimeSpan? SilentSince(EndpointSnapshot endpoint)
    {
        if (!endpoint.Operations.Any(o => o is { Operation: not ProbeOperation.Watch, Last.Failure: FailureReason.Timeout }))
        {
            return null;
        }

        var ended = endpoint.Operations.Where(o => o.Operation != ProbeOperation.Watch).Select(o => o.Last).OfType<ProbeResult>().ToList();
        var timeouts = ended.FindAll(r => r.Failure == FailureReason.Timeout);
        var since = timeouts.Min(r => r.Sent);

        // MemberList gets only half of the probe timeout. If a recent response took longer than that, a missing MemberList response proves
        // nothing.
        var patience = timeouts.Max(r => r.Ended - r.Sent) / 2;
        var isSlow = ended.Exists(r => !r.Failure.IsSilence() && r.Ended - r.Sent > patience);
        since = endpoint.MembersSilentSince is { } asked && asked > since && !isSlow ? asked : since;
        var listed = endpoint.Members is not null && (endpoint.MembersAnsweredAt is not { } at || at >= since);
        var answered = ended.Where(r => r.Ended >= since && !r.Failure.IsSilence()).Max(r => (TimeSpan?)r.Ended);
        var gone = ended.Where(IsUnconnected).Max(r => (TimeSpan?)r.Ended);
        if (answered < gone && !(endpoint.MembersAnsweredAt > gone))
        {
            return since; // The hang ended, but the connection then failed and nothing has responded since.
        }

        return listed || answered is not null ? null : since;
    }

    private static ProbeResult? Newest(EndpointSnapshot endpoint, ProbeOperation operation, TimeSpan? silentSince) =>
        endpoint.Operation(operation)?.Last is { } last && (silentSince is null || last.Failure.IsSilence())
            && !IsOutdated(endpoint, last)
            ? last
            : null;

    /// <summary>
    /// Returns whether a newer result contradicts this one. A connection failure and a response cannot both be current, so the older of the
    /// two predates the member going down or coming back. The older operation is treated as not probed until its next tick.
    /// </summary>
    private static bool IsOutdated(EndpointSnapshot endpoint, ProbeResult result)
    {
        var isUnconnected = IsUnconnected(result);
        if (!isUnconnected && result.Failure.IsSilence())
        {
            return false;
        }

        for (var i = 0; i < endpoint.Operations.Count; i++)
        {
            if (endpoint.Operations[i] is { Operation: not ProbeOperation.Watch, Last: { } other } && other.Ended > result.Ended
                && (isUnconnected ? !other.Failure.IsSilence() : IsUnconnected(other)))
            {
                return true;
            }
        }

        return false;
    }

    // FailureReason.Unavailable is not enough, because etcd itself also responds with that code.
    private static bool IsUnconnected(ProbeResult result) =>
        result.IsConnectionLost || result.Failure is FailureReason.Connect or FailureReason.Dns or FailureReason.Tls;
}
