using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// What an endpoint is judged by: the newest result of each operation, as far as it still says anything. One that is not probed, has not
/// ended yet or is outdated is null. Pure.
/// </summary>
internal readonly record struct EndpointEvidence
{
    public ProbeResult? Put { get; init; }

    public ProbeResult? Get { get; init; }

    public ProbeResult? GetLocal { get; init; }

    public ProbeResult? Status { get; init; }

    /// <summary>The member list was answered from the member's memory: something of it lives even when its disk does not.</summary>
    public bool MemberListAnswered { get; init; }

    /// <summary>The newest answer to Status, null when it failed.</summary>
    public MemberStatus? Member { get; init; }

    /// <summary>Where it hangs, judged over several rounds; null: it does not.</summary>
    public StallSite? Stall { get; init; }

    /// <summary>That is why it sees no leader.</summary>
    public bool HangsWithoutLeader { get; init; }

    /// <summary>None of the last linearizable reads ended, while puts, local reads and Status did.</summary>
    public bool AreReadsStalled { get; init; }

    /// <summary>Some of its last ten slots ran out of time or were skipped, and others succeeded.</summary>
    public bool IsSlow { get; init; }

    /// <summary>The last two events that were due on its watch did not come, while nothing else was wrong.</summary>
    public bool IsWatchSilent { get; init; }

    /// <summary>Not every operation has ended once: the one that is missing may hang.</summary>
    public bool IsNew { get; init; }

    /// <summary>Connections that are made now fail, while an older one goes on.</summary>
    public bool IsClosedToNewClients { get; init; }

    /// <summary>The member belongs to another cluster than the endpoints it is configured with.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Whether this holds for some operation that has ended.</summary>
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
    /// Since when there is no sign of life, while some call has run out of time; null when there is one. What was answered before the first
    /// of the calls that ran out of time was sent, or before the member list was asked for in vain, was answered before the silence began.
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

        // That question has half of a timeout: a member that took longer for its last answers may still answer this one.
        var patience = timeouts.Max(r => r.Ended - r.Sent) / 2;
        var isSlow = ended.Exists(r => !r.Failure.IsSilence() && r.Ended - r.Sent > patience);
        since = endpoint.MembersSilentSince is { } asked && asked > since && !isSlow ? asked : since;
        var listed = endpoint.Members is not null && (endpoint.MembersAnsweredAt is not { } at || at >= since);
        var answered = ended.Where(r => r.Ended >= since && !r.Failure.IsSilence()).Max(r => (TimeSpan?)r.Ended);
        var gone = ended.Where(IsUnconnected).Max(r => (TimeSpan?)r.Ended);
        if (answered < gone && !(endpoint.MembersAnsweredAt > gone))
        {
            return since; // it had stopped hanging, and there has been no answer since
        }

        return listed || answered is not null ? null : since;
    }

    private static ProbeResult? Newest(EndpointSnapshot endpoint, ProbeOperation operation, TimeSpan? silentSince) =>
        endpoint.Operation(operation)?.Last is { } last && (silentSince is null || last.Failure.IsSilence())
            && !IsOutdated(endpoint, last)
            ? last
            : null;

    /// <summary>
    /// An endpoint that cannot be connected to and one that answers exclude each other: of two results that say so the younger counts, and
    /// the other is from before the member went or came back. Its own slot comes later, and until then it is as if it had not been probed.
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

    // Not all that is unavailable: etcd itself answers so too.
    private static bool IsUnconnected(ProbeResult result) =>
        result.IsConnectionLost || result.Failure is FailureReason.Connect or FailureReason.Dns or FailureReason.Tls;
}
