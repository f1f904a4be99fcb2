namespace EtcdProbeExporter.Common;

/// <summary>Extension methods for <see cref="TimeProvider"/> and <see cref="TimeSpan"/>.</summary>
internal static class TimeExtensions
{
    /// <summary>
    /// Gets the current monotonic time, measured from an arbitrary origin. Use it to order requests and responses, because the wall clock
    /// can move backward.
    /// </summary>
    public static Instant Now(this TimeProvider time) => Instant.Origin + time.GetElapsedTime(0);

    public static TimeSpan AtLeast(this TimeSpan span, TimeSpan min) => span < min ? min : span;

    public static TimeSpan AtMost(this TimeSpan span, TimeSpan max) => span > max ? max : span;
}
