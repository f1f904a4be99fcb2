using System.Text;

namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>The interval and phase of a tick schedule.</summary>
/// <param name="Phase">The offset of each tick from a multiple of the interval, as a fraction of the interval (0 to 1).</param>
internal readonly record struct TickPace(TimeSpan Interval, double Phase);

/// <summary>
/// A fixed-rate schedule on the monotonic clock: tick n is due at <c>origin + phase + n * interval</c>. A slow probe does not shift later
/// ticks.
/// </summary>
internal readonly record struct TickSchedule(Instant FirstDueAt, TimeSpan Interval)
{
    /// <param name="time">
    /// The time provider. Its wall clock aligns the schedule so that tick times survive a restart. After that, only its monotonic clock is
    /// used.
    /// </param>
    /// <param name="phase">See <see cref="TickPace.Phase"/>.</param>
    public static TickSchedule Create(TimeProvider time, TimeSpan interval, double phase)
    {
        var now = time.GetUtcNow().Ticks;
        var sinceMultiple = now % interval.Ticks;
        var wait = (long)(interval.Ticks * phase) - sinceMultiple;
        if (wait < 0)
        {
            wait += interval.Ticks;
        }

        return new TickSchedule(time.Now() + new TimeSpan(wait), interval);
    }

    public Instant GetDueTime(long tickNumber) => FirstDueAt + new TimeSpan(tickNumber * Interval.Ticks);

    /// <summary>
    /// Computes a phase in [0, 1) from a 32-bit FNV-1a hash of <paramref name="text"/>. The phase is stable across restarts and across
    /// exporters of the same version, and it spreads different endpoints over the interval.
    /// </summary>
    public static double ComputePhase(string text)
    {
        var hash = Fnv1a.Hash32(Encoding.UTF8.GetBytes(text));

        // Endpoints differ in their last bytes, which barely affect FNV's high bits, so apply the MurmurHash3 finalizer.
        hash ^= hash >> 16;
        hash *= 0x85ebca6b;
        hash ^= hash >> 13;
        hash *= 0xc2b2ae35;
        hash ^= hash >> 16;
        return hash / (uint.MaxValue + 1.0);
    }
}

/// <summary>One tick of a schedule. <paramref name="Number"/> starts at 0, and <paramref name="DueAt"/> is a monotonic time.</summary>
internal readonly record struct Tick(long Number, Instant DueAt);
