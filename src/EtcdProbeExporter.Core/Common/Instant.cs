namespace EtcdProbeExporter.Common;

/// <summary>
/// A point in time on the monotonic clock, as returned by <see cref="TimeExtensions.Now"/>. It does not convert to or from
/// <see cref="TimeSpan"/>, so the compiler rejects code that mistakes a point in time for a duration.
/// </summary>
/// <param name="Ticks">The distance from <see cref="Origin"/>, in <see cref="TimeSpan"/> ticks.</param>
internal readonly record struct Instant(long Ticks) : IComparable<Instant>
{
    /// <summary>Gets the arbitrary start of the monotonic clock. It is the default value, and no clock reading is earlier.</summary>
    public static Instant Origin => default;

    public static TimeSpan operator -(Instant left, Instant right) => new(checked(left.Ticks - right.Ticks));

    public static Instant operator +(Instant instant, TimeSpan duration) => new(checked(instant.Ticks + duration.Ticks));

    public static Instant operator -(Instant instant, TimeSpan duration) => new(checked(instant.Ticks - duration.Ticks));

    public static bool operator <(Instant left, Instant right) => left.Ticks < right.Ticks;

    public static bool operator <=(Instant left, Instant right) => left.Ticks <= right.Ticks;

    public static bool operator >(Instant left, Instant right) => left.Ticks > right.Ticks;

    public static bool operator >=(Instant left, Instant right) => left.Ticks >= right.Ticks;

    public static Instant Min(Instant left, Instant right) => left < right ? left : right;

    public static Instant Max(Instant left, Instant right) => left > right ? left : right;

    public int CompareTo(Instant other) => Ticks.CompareTo(other.Ticks);

    public override string ToString() => $"origin + {this - Origin}";
}
