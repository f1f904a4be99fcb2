using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>What the other members reported. Responses of the member itself are left out.</summary>
internal sealed record ClusterEvidence
{
    public IReadOnlyList<RunningMember> Members { get; init; } = [];

    public IReadOnlyList<LinearizableRead> Reads { get; init; } = [];

    public IReadOnlyList<FailedRequest> Failures { get; init; } = [];

    /// <summary>Whether an endpoint is neither the member's nor a learner's. It is determined only for data without other voters.</summary>
    public bool EndpointsNameOthers { get; init; }

    public bool HasQuorum => Reads.Any(read => read.HasQuorum);

    /// <summary>Whether a member without a client URL in the lists may have served nonetheless.</summary>
    public bool MayLackClientUrls { get; init; }

    /// <summary>
    /// Whether members that share a raft log, as their linearizable reads show, disagree about who has served. etcd 3.6 loads its list from
    /// the database, so it forgets the URLs that 3.5 did not store there (see <see cref="PublishedUrls"/>) until their members restart.
    /// </summary>
    public bool ListsDisagree => Members
        .Where(member => member.HasServed && Reads.Any(read => read.Address == member.Address && read.HasQuorum))
        .SelectMany(member => member.Members)
        .GroupBy(row => row.Id, row => row.ClientUrls.Count > 0)
        .Any(haveUrl => haveUrl.Contains(true) && haveUrl.Contains(false));

    /// <summary>
    /// Whether members run, but the connection settings keep them from responding. A login or a read that timed out shows a lost quorum
    /// instead.
    /// </summary>
    public bool IsRejected => !Members.Any(member => member.IsVerified)
        && Failures.Any(failure => failure.Kind == FailureKind.Rejected)
        && !Failures.Any(failure => failure.Kind == FailureKind.LoginTimedOut)
        && !Reads.Any(read => read.HasTimedOut);

    /// <summary>Whether that member responded here too, on either port.</summary>
    public bool HasResponseFrom(RunningMember other) => Members.Any(member =>
        member.Address == other.Address || (other.MemberId is not null && member.MemberId == other.MemberId));
}

/// <summary>One member's view of its cluster.</summary>
/// <param name="MemberId">Null if the response came from a peer port that is not in the list.</param>
internal sealed record RunningMember(string Address, EtcdId ClusterId, EtcdId? MemberId, IReadOnlyList<ClusterMember> Members)
{
    /// <summary>False if the certificate of the peer port was not trusted. Such a list can object to a start, and proves nothing.</summary>
    public bool IsVerified { get; init; } = true;

    /// <summary>The member's own revision. It is requested only for the summary.</summary>
    public long? Revision { get; init; }

    /// <summary>It is requested only for the summary.</summary>
    public long? ApplicationKeys { get; init; }

    public bool HasServed => FindRow(MemberId) is { ClientUrls.Count: > 0 };

    public ClusterMember? FindRow(EtcdId? id) => Members.FirstOrDefault(member => member.Id == id?.Value);
}

/// <summary>The results of the linearizable reads through one address.</summary>
/// <param name="Revision">The cluster's revision, or null if no read succeeded.</param>
/// <param name="Error">Why a read failed, or null if none did.</param>
internal sealed record LinearizableRead(string Address, long? Revision, PutComparison Put, string? Error)
{
    /// <summary>
    /// Whether a serializable read found another write at the put's revision. That needs no quorum, because a member applies only
    /// committed entries.
    /// </summary>
    public bool HasOtherWrite { get; init; }

    /// <summary>Whether a configured endpoint rejected the read because the login is wrong or missing.</summary>
    public bool IsLoginRejected { get; init; }

    /// <summary>Whether the user may not read. That shows a quorum, but no revision.</summary>
    public bool IsDenied { get; init; }

    public bool HasTimedOut { get; init; }

    /// <summary>The member's commit index after the read. It is requested only for data that has never joined a cluster.</summary>
    public ulong? RaftIndex { get; init; }

    public bool HasQuorum => Revision is not null || Put != PutComparison.NotMade;
}

/// <summary>The result of reading the key of the data's newest put, at that put's revision.</summary>
internal enum PutComparison
{
    NotMade,
    Same,
    Different,
    Compacted,
    FutureRevision,
}

/// <summary>A request for the member list that failed.</summary>
internal sealed record FailedRequest(string Address, FailureKind Kind, string Error);

internal enum FailureKind
{
    NoResponse,

    /// <summary>The TLS handshake or the credentials were rejected on a client port.</summary>
    Rejected,

    LoginTimedOut,
}
