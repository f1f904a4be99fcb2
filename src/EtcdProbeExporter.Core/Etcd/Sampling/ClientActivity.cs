using System.Collections.Immutable;

namespace EtcdProbeExporter.Etcd.Sampling;

/// <summary>The work that a member does for its clients: totals in a sample, and rates per second in a summary.</summary>
/// <param name="Requests">The gRPC calls started, in the order of <see cref="Methods"/>.</param>
internal sealed record ClientActivity(double CpuSeconds, double SentBytes, double ReceivedBytes, ImmutableArray<double> Requests)
{
    /// <summary>The position of <c>Range</c> in <see cref="Methods"/>.</summary>
    public const int RangeIndex = 0;

    /// <summary>The gRPC methods with which clients can overload a member (etcd api/etcdserverpb/rpc.proto).</summary>
    public static readonly ImmutableArray<string> Methods =
    [
        "Range", "Put", "DeleteRange", "Txn", "Compact", "Watch", "LeaseGrant", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive",
        "LeaseLeases", "Authenticate", "Snapshot", "Hash", "HashKV", "Status", "MemberList", "Lock", "Campaign",
    ];

    /// <summary>The position of <c>Snapshot</c> in <see cref="Methods"/>.</summary>
    public static readonly int SnapshotIndex = Methods.IndexOf("Snapshot");

    /// <summary>The totals of a process that has just started.</summary>
    public static readonly ClientActivity Zero = new(0, 0, 0, [.. new double[Methods.Length]]);

    /// <summary>Returns the rates between earlier totals and these.</summary>
    public ClientActivity GetRatesSince(ClientActivity earlier, TimeSpan elapsed)
    {
        return new(
            GetRate(CpuSeconds, earlier.CpuSeconds),
            GetRate(SentBytes, earlier.SentBytes),
            GetRate(ReceivedBytes, earlier.ReceivedBytes),
            [.. Requests.Zip(earlier.Requests, GetRate)]);

        double GetRate(double current, double previous) => Math.Max(0, current - previous) / elapsed.TotalSeconds;
    }
}
