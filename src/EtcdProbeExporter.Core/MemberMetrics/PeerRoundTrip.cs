using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.MemberMetrics;

/// <summary>The round-trip time from a member to one peer. It has at least one observation.</summary>
/// <remarks>
/// etcd measures it every four seconds, and keeps a moving average with a weight of 1/8 that starts at zero (xiang90/probing status.go).
/// Each of its two probers records that average five seconds after the start, and then every 30 seconds (etcd
/// server/etcdserver/api/rafthttp/probing_status.go). One prober opens a new connection each time, so its observations include DNS, TCP
/// and TLS setup (etcd-io/etcd#17837). A sample has all observations, and a summary excludes that setup.
/// </remarks>
/// <param name="IsSinceStart">Whether the latency covers the life of the process, because the window has no observation.</param>
internal sealed record PeerRoundTrip(ulong PeerId, LatencyHistogram Latency, bool IsSinceStart = false)
{
    /// <summary>The share of the latest measurement in the moving average.</summary>
    public const double AverageWeight = 1.0 / 8;

    /// <summary>The first record is this many times too low.</summary>
    public const double WarmUpFactor = 1 / AverageWeight;

    /// <summary>One for each prober.</summary>
    public const int ObservationsPerRecord = 2;

    /// <summary>A request on a new connection takes one round trip for TCP, up to two for TLS, and one of its own.</summary>
    public const int RoundTripsWithSetup = 4;

    /// <summary>A younger process reports too little.</summary>
    public static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(90);

    private const double SecondsPerMeasurement = 4;
    private const double MeasurementsPerRecord = 30 / SecondsPerMeasurement;

    /// <summary>Allows for DNS and the TLS computations. One retransmission adds more: an eighth of at least 200 ms.</summary>
    private static readonly TimeSpan MaxSetupOverhead = TimeSpan.FromMilliseconds(20);

    /// <summary>The usual round-trip time since the process started. A recent fault barely changes it. It errs on the high side.</summary>
    public TimeSpan Usual { get; init; }

    /// <summary>Creates the round-trip time from all observations since the process started.</summary>
    public static PeerRoundTrip SinceStart(ulong peerId, LatencyHistogram latency)
    {
        // The usual value is the first quartile. In a young process, that is an early record, which is only a part of the real time.
        var recordsBefore = Math.Ceiling(latency.Count / 4.0 / ObservationsPerRecord) - 1;
        var part = 1 - Math.Pow(1 - AverageWeight, 1 + (recordsBefore * MeasurementsPerRecord));
        return new PeerRoundTrip(peerId, latency, IsSinceStart: true) { Usual = latency.Usual!.Value / part };
    }

    /// <summary>
    /// Returns the new observations without those that are slower only because of connection setup. A longer delay remains, because lost
    /// packets often hit only one of the probers.
    /// </summary>
    public static LatencyHistogram ExcludeSetup(LatencyHistogram added)
    {
        var faster = added.GetFasterHalf();
        var longestWithSetup = (RoundTripsWithSetup * faster.Mean) + MaxSetupOverhead;
        return added.LongestAtLeast > longestWithSetup ? added : faster;
    }

    /// <summary>Returns how much of an excess in the moving average remains after the given time.</summary>
    public static TimeSpan Fade(TimeSpan excess, TimeSpan elapsed) =>
        excess * Math.Pow(1 - AverageWeight, elapsed.TotalSeconds / SecondsPerMeasurement);

    /// <summary>Returns the part of the round-trip time that is due to distance, because it has always been there.</summary>
    public TimeSpan GetDistance() => Usual.AtMost(Latency.Mean!.Value);
}
