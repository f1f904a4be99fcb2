using System.Text;

namespace EtcdProbeExporter.Common;

/// <param name="Phase">0 to 1: the part of an interval by which the slots lie behind a multiple of the interval.</param>
internal readonly record struct SlotPace(TimeSpan Interval, double Phase);

/// <summary>
/// Fixed points in time: <c>origin + phase + n * interval</c>, on the monotonic clock. What a slot's probe does, however long it takes,
/// moves no other slot.
/// </summary>
internal readonly record struct SlotSchedule(TimeSpan First, TimeSpan Interval)
{
    /// <param name="time">Its wall clock anchors the slots, so that a restart keeps them; from then on only its monotonic clock
    /// counts.</param>
    /// <param name="phase">See <see cref="SlotPace.Phase"/>.</param>
    public static SlotSchedule Create(TimeProvider time, TimeSpan interval, double phase)
    {
        var now = time.GetUtcNow().Ticks;
        var sinceMultiple = now % interval.Ticks;
        var wait = (long)(interval.Ticks * phase) - sinceMultiple;
        if (wait < 0)
        {
            wait += interval.Ticks;
        }

        return new SlotSchedule(time.Now() + new TimeSpan(wait), interval);
    }

    public TimeSpan At(long slot) => First + new TimeSpan(slot * Interval.Ticks);

    /// <summary>
    /// A phase in [0, 1) that depends on <paramref name="text"/> only (FNV-1a, 32 bit): the same after every restart and in every exporter
    /// of the same version, and spread over the interval for different endpoints.
    /// </summary>
    public static double PhaseOf(string text)
    {
        var hash = 2166136261u;
        foreach (var b in Encoding.UTF8.GetBytes(text))
        {
            hash = (hash ^ b) * 16777619u;
        }

        // The last bytes barely reach FNV's high bits, and endpoints differ in their last bytes: finish with murmur3's mixer.
        hash ^= hash >> 16;
        hash *= 0x85ebca6b;
        hash ^= hash >> 13;
        hash *= 0xc2b2ae35;
        hash ^= hash >> 16;
        return hash / (uint.MaxValue + 1.0);
    }
}

/// <summary>One due point in time, on the monotonic clock. <paramref name="Number"/> counts from 0.</summary>
internal readonly record struct Slot(long Number, TimeSpan Due);
