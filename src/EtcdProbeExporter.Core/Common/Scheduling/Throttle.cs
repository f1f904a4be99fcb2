namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Limits the rate of work that all clusters share. Up to one second's worth of turns is available at once. Unlike the framework's rate
/// limiters, it needs no timer and uses the caller's clock. This class is thread-safe.
/// </summary>
internal sealed class Throttle(int turnsPerSecond)
{
    private static readonly TimeSpan BurstDuration = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Instant _reservedUntil;

    /// <summary>Reserves the next turn and returns its time, which may be in the past. Turns are granted in order.</summary>
    public Instant Reserve(Instant now)
    {
        lock (_lock)
        {
            _reservedUntil = Instant.Max(_reservedUntil, now) + (TimeSpan.FromSeconds(1) / turnsPerSecond);
            return _reservedUntil - BurstDuration;
        }
    }

    /// <summary>Takes a turn if one is available now.</summary>
    public bool TryTake(Instant now)
    {
        lock (_lock)
        {
            if (_reservedUntil - now >= BurstDuration)
            {
                return false;
            }

            Reserve(now);
            return true;
        }
    }
}
