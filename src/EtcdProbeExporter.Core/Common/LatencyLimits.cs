namespace EtcdProbeExporter.Common;

/// <summary>
/// The fixed latencies from which something counts as slow, each named for the decision that it makes. A threshold that an alert has is a
/// rule setting instead.
/// </summary>
internal static class LatencyLimits
{
    /// <summary>The p99 of WAL fsyncs that etcd recommends staying below (etcd FAQ, "failed to send out heartbeat on time").</summary>
    public static readonly TimeSpan RecommendedFsync = TimeSpan.FromMilliseconds(10);

    /// <summary>An fsync above etcd's highest bucket bound can outlast a client's lease, and fires EtcdWalFsyncStalled.</summary>
    public static readonly TimeSpan LeaseEndingFsync = TimeSpan.FromMilliseconds(8192);

    /// <summary>Puts that keep taking this long make the endpoint's state <c>slow</c>.</summary>
    public static readonly TimeSpan SlowStatePut = TimeSpan.FromSeconds(1);

    /// <summary>The put latency from which the members' metrics are sampled often. This is the default of the alert.</summary>
    public static readonly TimeSpan FrequentSamplingPut = TimeSpan.FromMilliseconds(100);

    /// <summary>The same for the p99 of fsyncs and commits.</summary>
    public static readonly TimeSpan FrequentSamplingDisk = TimeSpan.FromMilliseconds(25);

    /// <summary>The same for a single fsync or commit. This is the default of the paging alert for fsyncs.</summary>
    public static readonly TimeSpan FrequentSamplingStall = TimeSpan.FromMilliseconds(500);

    /// <summary>The same for the peer round-trip time.</summary>
    public static readonly TimeSpan FrequentSamplingPeer = TimeSpan.FromMilliseconds(150);

    /// <summary>The mean GC pause of a member that waits for CPU. A pause normally takes about a millisecond.</summary>
    public static readonly TimeSpan StarvedGcPause = TimeSpan.FromMilliseconds(20);

    /// <summary>The time in which such a member serves its metrics, if the others are much faster. It is normally about 10 ms.</summary>
    public static readonly TimeSpan StarvedResponse = TimeSpan.FromMilliseconds(75);

    /// <summary>A member that takes this long to serve its metrics also delays reads, which then do not show its distance.</summary>
    public static readonly TimeSpan ReadDelayingResponse = TimeSpan.FromMilliseconds(200);

    /// <summary>The lowest peer round-trip time that can show a degraded link. etcd smooths the delays that lost packets cause.</summary>
    public static readonly TimeSpan DegradedPeerLink = TimeSpan.FromMilliseconds(20);
}
