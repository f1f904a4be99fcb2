using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Probing;

/// <summary>The probe results of one configured cluster at one point in time. This is the input to an evaluation.</summary>
internal sealed record ClusterSnapshot
{
    public required string Name { get; init; }

    public required DateTimeOffset TakenAtUtc { get; init; }

    /// <summary><see cref="TakenAtUtc"/> on the monotonic clock, or zero if it was not recorded.</summary>
    public Instant TakenAt { get; init; }

    public required IReadOnlyList<EndpointSnapshot> Endpoints { get; init; }

    /// <summary>The operations of the cluster probe, which fails over between endpoints.</summary>
    public required IReadOnlyList<OperationSnapshot> Operations { get; init; }

    /// <summary>The expected cluster ID (see <see cref="ClusterIdentity"/>), or null if no endpoint has reported one.</summary>
    public ulong? ClusterId { get; init; }

    /// <summary>
    /// Whether any endpoint probe or the cluster probe had a write acknowledged within the last interval plus timeout, excluding exporter
    /// pauses. Null if writes are disabled or skipped, if no put has completed yet, or if the only failures are specific to the exporter,
    /// such as rejected credentials.
    /// </summary>
    public required bool? IsWritable { get; init; }

    /// <summary>The configured write mode, which stays the same while puts are paused.</summary>
    public WriteMode WriteMode { get; init; } = WriteMode.Put;

    /// <inheritdoc cref="WritePolicy.ExcessRevisions"/>
    public ExcessRevisions? ExcessRevisions { get; init; }

    /// <summary>Whether there is a cluster to evaluate. False if every endpoint is known not to represent an etcd member.</summary>
    public bool HasMembers => Endpoints.Count == 0 || Endpoints.Any(e => e.Kind.RepresentsMember());

    /// <summary>Returns the latest result of the cluster probe for an operation, or null if there is no current result.</summary>
    public ProbeResult? GetLastResult(ProbeOperation operation) => Operations.FirstOrDefault(o => o.Operation == operation)?.Last;

    /// <summary>Returns the latest result of the cluster probe for an operation if it is a failure, or null otherwise.</summary>
    public ProbeResult? GetClusterFailure(ProbeOperation operation) =>
        GetLastResult(operation) is { Succeeded: false } failure ? failure : null;

    /// <summary>
    /// Returns whether the latest put of any probe has succeeded, and was sent after the given time and after the cluster probe's put last
    /// failed.
    /// </summary>
    public bool HasWrittenSince(Instant since)
    {
        var sentAfter = GetClusterFailure(ProbeOperation.Put) is { } failure ? Instant.Max(since, failure.EndedAt) : since;
        return Endpoints.SelectMany(endpoint => endpoint.Operations).Concat(Operations)
            .Any(o => o is { Operation: ProbeOperation.Put, Last: { Succeeded: true } put } && put.SentAt > sentAfter);
    }

    /// <summary>
    /// Returns when a probe ended, relative to this snapshot's wall clock. The system time may have changed since the probe.
    /// </summary>
    public DateTimeOffset GetEndTimeUtc(ProbeResult result) =>
        TakenAt > Instant.Origin ? TakenAtUtc - (TakenAt - result.EndedAt) : result.EndedAtUtc;

    public bool IsFirstRoundComplete => Endpoints.All(e => e.IsFirstRoundComplete) && Operations.All(o => o.IsFirstTickComplete);
}

/// <summary>
/// A member's hash of its data up to a revision. Compaction changes the hash, so hashes are comparable only if their compact revisions are
/// equal.
/// </summary>
internal sealed record MemberHash(string Endpoint, ulong MemberId, uint Hash, long CompactRevision);
