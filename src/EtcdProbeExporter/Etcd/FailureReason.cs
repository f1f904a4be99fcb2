using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The reason why a probe failed. The names are the complete set of values of the <c>reason</c> label, in the documented order.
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

    /// <summary>The probe failed because of a bug in the exporter, so the result says nothing about etcd.</summary>
    Internal,
    Other,
}

/// <summary>Maps gRPC failures to failure reasons.</summary>
internal static class FailureReasons
{
    // See EtcdErrors. Messages are matched by prefix, because etcd releases append details. The first match wins.
    private static readonly (string Text, FailureReason Reason)[] ReasonsByPrefix =
    [
        (EtcdErrors.NoLeader, FailureReason.NoLeader),
        ("etcdserver: leader changed", FailureReason.LeaderChanged),
        ("raft proposal dropped", FailureReason.LeaderChanged), // This raft error is sent as UNKNOWN during a leader transfer.
        ("etcdserver: request timed out", FailureReason.Timeout), // This also matches the "possibly due to" variants.
        ("etcdserver: server stopped", FailureReason.Unavailable),
        ("etcdserver: unhealthy cluster", FailureReason.Unavailable),
        ("etcdserver: not capable", FailureReason.Unavailable),
        ("etcdserver: rpc not supported for learner", FailureReason.Learner),
        ("etcdserver: mvcc: database space exceeded", FailureReason.NoSpace),
        ("etcdserver: too many requests", FailureReason.TooManyRequests), // The code is UNKNOWN, so only the text identifies it.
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
        // HTTP 502, 503 or 504 means that a proxy has no member available. Any other HTTP response means that the server is not etcd.
        GrpcFailureKind.Protocol => failure.Code == StatusCode.Unavailable ? FailureReason.Unavailable : FailureReason.Protocol,
        _ => FromStatus(failure),
    };

    /// <summary>
    /// Returns whether a failed Status call means that the member responded but denied access. NoLeader is included, because Status reports
    /// it only after a denial; see <see cref="EtcdClient.StatusAsync"/>.
    /// </summary>
    public static bool IsStatusDenied(this FailureReason? reason) =>
        reason is FailureReason.PermissionDenied or FailureReason.Unauthenticated or FailureReason.NoLeader;

    /// <summary>Returns whether the failure means that the member did not respond, whatever the cause.</summary>
    public static bool IsUnresponsive(this FailureReason? reason) =>
        reason is FailureReason.Timeout or FailureReason.Connect or FailureReason.Dns or FailureReason.Tls or FailureReason.Unavailable;

    private static FailureReason FromStatus(GrpcFailure failure)
    {
        foreach (var (text, reason) in ReasonsByPrefix)
        {
            if (failure.Detail.StartsWith(text, StringComparison.Ordinal))
            {
                return reason;
            }
        }

        return failure.Code switch
        {
            StatusCode.DeadlineExceeded => FailureReason.Timeout,
            StatusCode.Unavailable or StatusCode.Cancelled => FailureReason.Unavailable,
            StatusCode.Unauthenticated => FailureReason.Unauthenticated,
            StatusCode.PermissionDenied => FailureReason.PermissionDenied,
            StatusCode.DataLoss => FailureReason.Corrupt,
            StatusCode.Unimplemented or StatusCode.Internal => FailureReason.Protocol, // The server uses HTTP/2 but is not etcd.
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
/// The etcd error messages that the exporter recognizes. The messages are stable, whereas the gRPC codes have changed between releases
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

    // These kine errors share neither a status code nor a prefix (k3s-io/kine pkg/server/kv.go and limited.go). The details that follow
    // them repeat the request.
    private static readonly string[] UnsupportedPrefixes =
        ["put is not supported", "unsupported transaction", "etcdserver: unsupported operations in txn request"];

    /// <summary>
    /// Returns the server's message if it does not support the operation, or null for any other failure. Every etcd release supports all
    /// operations that the exporter uses.
    /// </summary>
    public static string? FindUnsupportedMessage(GrpcFailure failure) =>
        failure.Kind != GrpcFailureKind.Status ? null
        : Array.Find(UnsupportedPrefixes, text => failure.Detail.StartsWith(text, StringComparison.Ordinal))
            ?? (failure.Code == StatusCode.Unimplemented ? failure.Detail : null);
}

/// <summary>
/// Converts the server's cancellation of a watch to a failure. etcd reports the cause in a watch response instead of a gRPC status. The
/// response has either an etcd error, which may have a gRPC prefix, or only the compact revision.
/// </summary>
internal static class WatchCancellation
{
    // Go's status.Error has the format "rpc error: code = Unauthenticated desc = etcdserver: …".
    private const string StatusPrefix = "rpc error: code = ";
    private const string DescriptionSeparator = " desc = ";

    public static GrpcFailure ToFailure(WatchResponse canceled)
    {
        var reason = canceled.CancelReason;
        if (reason.StartsWith(StatusPrefix, StringComparison.Ordinal)
            && reason.IndexOf(DescriptionSeparator, StringComparison.Ordinal) is var index and > 0)
        {
            reason = reason[(index + DescriptionSeparator.Length)..];
        }

        var text = reason.Length > 0 ? reason
            : canceled.CompactRevision > 0 ? $"{EtcdErrors.Compacted} (compact revision {canceled.CompactRevision})"
            : "the server canceled the watch without a reason";
        return GrpcFailure.FromStatus(StatusCode.Unknown, text);
    }
}
