using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Why a probe failed: the closed set of the label <c>reason</c>. Order is that of the label values in the documentation.
/// </summary>
internal enum FailureReason : byte
{
    Timeout,
    Dns,
    Connect,
    Tls,
    Unauthenticated,
    PermissionDenied,
    NoLeader,
    LeaderChanged,
    NoSpace,
    Corrupt,
    Learner,
    TooManyRequests,
    Unavailable,
    ClusterMismatch,
    Protocol,

    /// <summary>A defect of this program: the probe failed, nothing is known of etcd.</summary>
    Internal,
    Other,
}

/// <summary>gRPC failure to reason, as a pure table, and the label value of each reason.</summary>
internal static class FailureReasons
{
    // See EtcdErrors. Matched by the start of the text, because releases append details. First match wins.
    private static readonly (string Text, FailureReason Reason)[] Texts =
    [
        (EtcdErrors.NoLeader, FailureReason.NoLeader),
        ("etcdserver: leader changed", FailureReason.LeaderChanged),
        ("raft proposal dropped", FailureReason.LeaderChanged), // raft's own text, sent as UNKNOWN during a leader transfer
        ("etcdserver: request timed out", FailureReason.Timeout), // also the start of its "possibly due to" variants
        ("etcdserver: server stopped", FailureReason.Unavailable),
        ("etcdserver: unhealthy cluster", FailureReason.Unavailable),
        ("etcdserver: not capable", FailureReason.Unavailable),
        ("etcdserver: rpc not supported for learner", FailureReason.Learner),
        ("etcdserver: mvcc: database space exceeded", FailureReason.NoSpace),
        ("etcdserver: too many requests", FailureReason.TooManyRequests), // UNKNOWN on the wire: only the text says so
        ("etcdserver: corrupt cluster", FailureReason.Corrupt),
        (EtcdErrors.PermissionDenied, FailureReason.PermissionDenied),
        (EtcdErrors.AuthFailed, FailureReason.Unauthenticated),
        (EtcdErrors.UserEmpty, FailureReason.Unauthenticated),
        ("etcdserver: user name not found", FailureReason.Unauthenticated),
        (EtcdErrors.InvalidAuthToken, FailureReason.Unauthenticated),
        (EtcdErrors.AuthOldRevision, FailureReason.Unauthenticated),
        (EtcdErrors.AuthNotEnabled, FailureReason.Unauthenticated),
        ("etcdserver: cluster ID mismatch", FailureReason.ClusterMismatch),
    ];

    public static FailureReason Classify(GrpcFailure failure) => failure.Kind switch
    {
        GrpcFailureKind.Deadline => FailureReason.Timeout,
        GrpcFailureKind.Dns => FailureReason.Dns,
        GrpcFailureKind.Connect => FailureReason.Connect,
        GrpcFailureKind.Tls => FailureReason.Tls,
        GrpcFailureKind.ConnectionLost => FailureReason.Unavailable,
        GrpcFailureKind.Reset => FromReset(failure.Code),
        // A proxy's 502, 503 or 504 says that no member was there; any other HTTP answer says that this is not etcd.
        GrpcFailureKind.Protocol => failure.Code == StatusCode.Unavailable ? FailureReason.Unavailable : FailureReason.Protocol,
        _ => FromAnswer(failure),
    };

    /// <summary>
    /// Of Status: the member answers, and does not show us its status. That it sees no leader is what it says even then, see
    /// <see cref="EtcdClient.StatusAsync"/>.
    /// </summary>
    public static bool IsWithheld(this FailureReason? reason) =>
        reason is FailureReason.PermissionDenied or FailureReason.Unauthenticated or FailureReason.NoLeader;

    /// <summary>It shows no life: there was no answer, for whatever reason.</summary>
    public static bool IsSilence(this FailureReason? reason) =>
        reason is FailureReason.Timeout or FailureReason.Connect or FailureReason.Dns or FailureReason.Tls or FailureReason.Unavailable;

    private static FailureReason FromAnswer(GrpcFailure answer)
    {
        foreach (var (text, reason) in Texts)
        {
            if (answer.Detail.StartsWith(text, StringComparison.Ordinal))
            {
                return reason;
            }
        }

        return answer.Code switch
        {
            StatusCode.DeadlineExceeded => FailureReason.Timeout,
            StatusCode.Unavailable or StatusCode.Cancelled => FailureReason.Unavailable,
            StatusCode.Unauthenticated => FailureReason.Unauthenticated,
            StatusCode.PermissionDenied => FailureReason.PermissionDenied,
            StatusCode.DataLoss => FailureReason.Corrupt,
            StatusCode.Unimplemented or StatusCode.Internal => FailureReason.Protocol, // an HTTP/2 server that is not etcd
            _ => FailureReason.Other,
        };
    }

    private static FailureReason FromReset(StatusCode code) => code switch
    {
        StatusCode.Unavailable or StatusCode.Cancelled => FailureReason.Unavailable,
        StatusCode.ResourceExhausted => FailureReason.TooManyRequests,
        _ => FailureReason.Protocol,
    };
}

/// <summary>
/// Error texts of etcd that are matched. The text is the stable key, the gRPC code moved between releases
/// (etcd-io/etcd api/v3rpc/rpctypes/error.go, 3.4 to 3.6).
/// </summary>
internal static class EtcdErrors
{
    public const string NoLeader = "etcdserver: no leader";
    public const string PermissionDenied = "etcdserver: permission denied";
    public const string AuthFailed = "etcdserver: authentication failed, invalid user ID or password";
    public const string UserEmpty = "etcdserver: user name is empty";
    public const string InvalidAuthToken = "etcdserver: invalid auth token";
    public const string AuthOldRevision = "etcdserver: revision of auth store is old";
    public const string AuthNotEnabled = "etcdserver: authentication is not enabled";
    public const string Compacted = "etcdserver: mvcc: required revision has been compacted";

    // kine's, which has neither a code nor a prefix in common (k3s-io/kine pkg/server/kv.go and limited.go); the details behind them
    // repeat the request
    private static readonly string[] Unsupported =
        ["put is not supported", "unsupported transaction", "etcdserver: unsupported operations in txn request"];

    /// <summary>
    /// In which words the server says that it does not have what was called; null: it says something else. No release of etcd says so of
    /// anything that is called here.
    /// </summary>
    public static string? UnsupportedBy(GrpcFailure failure) =>
        failure.Kind != GrpcFailureKind.Status ? null
        : Array.Find(Unsupported, text => failure.Detail.StartsWith(text, StringComparison.Ordinal))
            ?? (failure.Code == StatusCode.Unimplemented ? failure.Detail : null);
}

/// <summary>
/// Why the server has ended a watch. It says so in a message, not in a status: an error of etcd's with gRPC's words before it, or nothing
/// but the revision where its history begins.
/// </summary>
internal static class WatchEnd
{
    // Go's status.Error: "rpc error: code = Unauthenticated desc = etcdserver: …"
    private const string Start = "rpc error: code = ";
    private const string BeforeText = " desc = ";

    public static GrpcFailure Why(WatchResponse canceled)
    {
        var said = canceled.CancelReason;
        if (said.StartsWith(Start, StringComparison.Ordinal) && said.IndexOf(BeforeText, StringComparison.Ordinal) is var at and > 0)
        {
            said = said[(at + BeforeText.Length)..];
        }

        var text = said.Length > 0 ? said
            : canceled.CompactRevision > 0 ? $"{EtcdErrors.Compacted} (compact revision {canceled.CompactRevision})"
            : "the server canceled the watch without a reason";
        return GrpcFailure.Answered(StatusCode.Unknown, text);
    }
}
