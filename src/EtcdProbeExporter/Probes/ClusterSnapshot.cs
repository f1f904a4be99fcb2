using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probes;

/// <summary>One configured cluster at one moment.</summary>
internal sealed record ClusterSnapshot
{
    public required string Name { get; init; }

    public required DateTimeOffset TakenAt { get; init; }

    /// <summary>The same moment on the monotonic clock; zero where it was not noted.</summary>
    public TimeSpan Taken { get; init; }

    public required IReadOnlyList<EndpointSnapshot> Endpoints { get; init; }

    /// <summary>The probes over all endpoints with failover.</summary>
    public required IReadOnlyList<OperationSnapshot> Operations { get; init; }

    /// <summary>See <see cref="ClusterIdentity"/>; null while no endpoint has shown an id.</summary>
    public ulong? ClusterId { get; init; }

    /// <summary>
    /// Whether some endpoint, or the cluster probe, acknowledged a write in the last interval and timeout, pauses of our own not counted.
    /// Null when nothing is written, when there was no time to answer yet, while writes are held back, and where all that is known is that
    /// we are refused.
    /// </summary>
    public required bool? Writable { get; init; }

    /// <summary>False when every endpoint is known to be a server that speaks for no member: then there is no cluster to judge.</summary>
    public bool HasMembers => Endpoints.Count == 0 || Endpoints.Any(e => e.Kind.SpeaksForAMember());

    /// <summary>How the newest probe over all endpoints ended; null: none has.</summary>
    public ProbeResult? Last(ProbeOperation operation) => Operations.FirstOrDefault(o => o.Operation == operation)?.Last;

    /// <summary>When a probe ended, by the wall clock of this snapshot: it may have been set since.</summary>
    public DateTimeOffset EndOf(ProbeResult result) => Taken > TimeSpan.Zero ? TakenAt - (Taken - result.Ended) : result.EndedAt;

    public bool RoundDone => Endpoints.All(e => e.RoundDone) && Operations.All(o => o.SlotDone);
}

/// <summary>
/// A member's hash over its data up to some revision. Comparable only between equal compact revisions: compaction changes it.
/// </summary>
internal sealed record MemberHash(string Endpoint, ulong MemberId, uint Hash, long CompactRevision);
