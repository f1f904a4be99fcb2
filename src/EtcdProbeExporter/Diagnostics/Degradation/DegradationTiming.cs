using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>The periods that the diagnosis of degradation uses. They follow the probe interval, because probes are the samples.</summary>
internal readonly record struct DegradationTiming(TimeSpan Interval)
{
    /// <summary>How long evidence must last to outlive its end, or to replace another cause. It is 15 seconds by default.</summary>
    public TimeSpan Confirmation => (3 * Interval).AtLeast(TimeSpan.FromSeconds(3));

    /// <summary>The time whose probes are evaluated, and the shortest quiet period. It is one minute by default.</summary>
    public TimeSpan Window => 4 * Confirmation;

    /// <summary>How long a degradation is remembered, so that its return is recognized. It is five minutes by default.</summary>
    public TimeSpan Retention => 5 * Window;
}
