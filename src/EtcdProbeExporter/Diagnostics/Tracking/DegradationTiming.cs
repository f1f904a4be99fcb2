using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>The periods that the diagnosis of degradation uses. They follow the probe interval, because probes are the samples.</summary>
internal readonly record struct DegradationTiming(TimeSpan Interval)
{
    /// <summary>
    /// How long evidence must be found for a condition to have lasted. The members' figures trail an event by up to 20 seconds, so this
    /// does not depend on the interval.
    /// </summary>
    public static readonly TimeSpan Lasting = TimeSpan.FromSeconds(45);

    /// <summary>
    /// The quiet period of a single short event. It is 10 seconds by default, so that the event is over within 30 seconds of its end.
    /// </summary>
    public TimeSpan ShortQuietPeriod => Confirmation * 2 / 3;

    /// <summary>How long a symptom can precede the evidence. etcd records the peer round-trip time only every 30 seconds.</summary>
    public TimeSpan EvidenceDelay => (2 * Confirmation).AtLeast(TimeSpan.FromSeconds(30));

    /// <summary>How long evidence must last to outlive its end, or to replace another cause. It is 15 seconds by default.</summary>
    public TimeSpan Confirmation => (3 * Interval).AtLeast(TimeSpan.FromSeconds(3));

    /// <summary>The time whose probes are evaluated, and the usual quiet period. It is one minute by default.</summary>
    public TimeSpan Window => 4 * Confirmation;

    /// <summary>How long a degradation is remembered, so that its return is recognized. It is five minutes by default.</summary>
    public TimeSpan Retention => 5 * Window;
}
