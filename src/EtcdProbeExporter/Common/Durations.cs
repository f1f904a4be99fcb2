namespace EtcdProbeExporter.Common;

/// <summary>What the framework lacks for spans of time.</summary>
internal static class Durations
{
    /// <summary>
    /// A moment on the monotonic clock, as time since an arbitrary start: for comparing what was sent and received before what. A wall
    /// clock may be set back in between.
    /// </summary>
    public static TimeSpan Now(this TimeProvider time) => time.GetElapsedTime(0);

    public static TimeSpan AtLeast(this TimeSpan span, TimeSpan least) => span < least ? least : span;

    public static TimeSpan AtMost(this TimeSpan span, TimeSpan most) => span > most ? most : span;
}
