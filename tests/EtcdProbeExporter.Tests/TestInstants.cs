using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests;

internal static class TestInstants
{
    /// <summary>Returns the instant that is the given number of seconds after the origin of the monotonic clock.</summary>
    public static Instant At(double seconds) => Instant.Origin + TimeSpan.FromSeconds(seconds);

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    public static double ToSeconds(Instant instant) => (instant - Instant.Origin).TotalSeconds;
}
