using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Converts the server's cancellation of a watch to a failure. etcd reports the cause in a watch response instead of a gRPC status. The
/// response has either an etcd error, which may have a gRPC prefix, or only the compact revision.
/// </summary>
internal static class WatchCancellation
{
    // Go's status.Error has the format "rpc error: code = Unauthenticated desc = etcdserver: …".
    private const string StatusPrefix = "rpc error: code = ";
    private const string DescriptionSeparator = " desc = ";

    public static GrpcFailure ToFailure(WatchResponse canceled) => GrpcFailure.FromStatus(StatusCode.Unknown, Describe(canceled));

    private static string Describe(WatchResponse canceled)
    {
        var reason = RemoveStatusPrefix(canceled.CancelReason);
        if (reason.Length > 0)
        {
            return reason;
        }

        return canceled.CompactRevision > 0
            ? $"{EtcdErrors.Compacted} (compact revision {canceled.CompactRevision})"
            : "the server canceled the watch without a reason";
    }

    private static string RemoveStatusPrefix(string reason)
    {
        if (!reason.StartsWith(StatusPrefix, StringComparison.Ordinal))
        {
            return reason;
        }

        var index = reason.IndexOf(DescriptionSeparator, StringComparison.Ordinal);
        return index > 0 ? reason[(index + DescriptionSeparator.Length)..] : reason;
    }
}
