using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>Everything known about one endpoint at one moment. What is not known now is null, whatever was known before.</summary>
internal sealed record EndpointSnapshot
{
    public required EndpointAddress Address { get; init; }

    public required EndpointSource Source { get; init; }

    /// <summary>What is behind it; null until anything was answered.</summary>
    public EndpointKind? Kind { get; init; }

    /// <summary>One entry for each operation that is probed here and by which the endpoint is judged.</summary>
    public required IReadOnlyList<OperationSnapshot> Operations { get; init; }

    /// <summary>The lease that is held here; it says nothing of the member's state. Null: there is none.</summary>
    public LeaseSnapshot? Lease { get; init; }

    /// <summary>The lease included.</summary>
    public IEnumerable<OperationSnapshot> AllOperations => Lease is null ? Operations : Operations.Append(Lease.KeepAlives);

    /// <summary>
    /// The newest status and when it was true; null when the newest status probe failed or none has ended, and of a server that does not
    /// speak for a member.
    /// </summary>
    public required MemberSample? Sample { get; init; }

    /// <summary>The member that last answered here, even if it does not answer now; null when none ever did.</summary>
    public required ulong? LastMemberId { get; init; }

    public MemberStatus? Status => Sample?.Status;

    /// <summary>Who answers here, from Status where that is given.</summary>
    public ResponseFacts? Facts => Status is { } s ? new ResponseFacts(s.ClusterId, s.MemberId, s.Revision, s.Term) : Headers;

    /// <summary>
    /// What the newest answer of another operation said of who gave it, where Status is refused to us, as some releases do to all but root
    /// (3.4.42 to 3.4.45, 3.5.28 to 3.5.31, 3.6.0 to 3.6.11); null where it is not, so that the header of an older answer never stands in
    /// for a Status that failed.
    /// </summary>
    public ResponseFacts? Headers =>
        Kind.SpeaksForAMember() && Operation(ProbeOperation.Status)?.Last?.Failure.IsWithheld() == true
        ? Operations.Select(o => o.Last).OfType<ProbeResult>().Where(r => r is { Succeeded: true, Answer: not null })
            .DefaultIfEmpty().MaxBy(r => r.Ended).Answer
        : null;

    /// <summary>The member list as this member has it; null when it did not answer or may not.</summary>
    public required IReadOnlyList<ClusterMember>? Members { get; init; }

    /// <summary>
    /// When the member last answered the question for its list, on the monotonic clock; it does so from its memory, whatever its disk does.
    /// </summary>
    public TimeSpan? MembersAnsweredAt { get; init; }

    /// <summary>When that question was sent, if the newest one was met with silence.</summary>
    public TimeSpan? MembersSilentSince { get; init; }

    /// <summary>What the member's own metrics said of its storage; null unless it hangs.</summary>
    public StorageSight? Storage { get; init; }

    /// <summary>What the peer showed on the newest connection; null on plain text or before the first.</summary>
    public ShownCertificate? PeerCertificate { get; init; }

    /// <summary>What the member shows the other members; null where they speak plain text, or before the first look.</summary>
    public ShownCertificate? PeerPortCertificate { get; init; }

    /// <summary>What is not among the operations because the server does not have it.</summary>
    public IReadOnlyList<UnsupportedOperation> Unsupported { get; init; } = [];

    /// <summary>See <see cref="NewConnections.Objection"/>.</summary>
    public GrpcFailure? NewConnectionObjection { get; init; }

    /// <summary>
    /// While nothing is answered: whether a connection that was tried since was accepted. It is by the kernel of a process that hangs, and
    /// not by a machine that is gone. Null: something is answered, or none was tried.
    /// </summary>
    public bool? AcceptsConnections { get; init; }

    /// <summary>No call ends in time, and its answers still come: later than anybody waits.</summary>
    public bool AnswersLate { get; init; }

    /// <summary>See <see cref="WayProbe.IsSlow"/>.</summary>
    public bool? IsWaySlow { get; init; }

    /// <summary>See <see cref="LargeValues.AreLost"/>.</summary>
    public bool? AreLargeValuesLost { get; init; }

    /// <summary>See <see cref="WatchBesideReads.Delay"/>.</summary>
    public TimeSpan? WatchDelayBesideReads { get; init; }

    /// <summary>Our own, on the connection in use; null when none is used.</summary>
    public ShownCertificate? ClientCertificate { get; init; }

    /// <summary>
    /// Every operation that has slots here has had one at least, used or held back. Watches wait for puts of others, and learners serve
    /// only local reads and Status.
    /// </summary>
    public bool RoundDone => Operations.All(o => o.SlotDone || o.Operation == ProbeOperation.Watch
        || (Status is { IsLearner: true } && o.Operation is ProbeOperation.Put or ProbeOperation.Get));

    public OperationSnapshot? Operation(ProbeOperation operation)
    {
        for (var i = 0; i < Operations.Count; i++) // asked a dozen times a round: nothing is allocated for it
        {
            if (Operations[i].Operation == operation)
            {
                return Operations[i];
            }
        }

        return null;
    }
}

/// <summary>How we know of an endpoint.</summary>
internal enum EndpointSource
{
    Configured,
    Discovered,
}
