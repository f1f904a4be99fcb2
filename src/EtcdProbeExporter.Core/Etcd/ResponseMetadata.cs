using Etcdserverpb;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The header fields that identify the sender of a response. <paramref name="Term"/> is the term of the last entry that the member applied,
/// not the current raft term (etcd server/etcdserver/server.go, setTerm in apply). It is stale on a member that has stopped applying
/// entries.
/// </summary>
internal sealed record ResponseMetadata(ulong ClusterId, ulong MemberId, long Revision, ulong Term)
{
    /// <summary>
    /// The error for a put, transaction, range or status response without a header. etcd always sets the header
    /// (server/etcdserver/api/v3rpc/header.go, fill, and earlier in apply.go), and compatible servers such as kine send an empty one.
    /// </summary>
    public const string MissingHeaderMessage = "the response has no etcd response header; the server may not be etcd";

    /// <summary>The evidence from a put or linearizable read that a member served, or null if the response proves nothing.</summary>
    public KeyEvidence? Evidence { get; init; }

    /// <summary>Whether the response acknowledges a no-op write, which creates no revision and no watch event.</summary>
    public bool IsNoOp { get; init; }

    /// <summary>Converts a header. Returns null if there is none, which is possible for alarm and member list responses.</summary>
    public static ResponseMetadata? From(ResponseHeader? header, KeyEvidence? evidence = null) => header is null
        ? null
        : new ResponseMetadata(header.ClusterId, header.MemberId, header.Revision, header.RaftTerm)
        {
            Evidence = evidence,
            IsNoOp = evidence is { Key: null },
        };

    /// <summary>
    /// Returns the cluster ID reported by the most members. The first ID wins a tie, so that the result does not flap between two.
    /// </summary>
    public static ulong? FindMostCommonClusterId(IEnumerable<ResponseMetadata> responses) => responses
        .GroupBy(f => f.ClusterId)
        .OrderByDescending(g => g.Select(f => f.MemberId).Distinct().Count())
        .FirstOrDefault()?.Key;
}
