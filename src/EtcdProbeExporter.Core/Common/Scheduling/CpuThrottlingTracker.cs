namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Tracks when the kernel throttled this process for exceeding its CPU limit, by recording the samples between which the throttling counter
/// increased. Probe latency during those periods reflects the exporter, not etcd. A throttling pause is shorter than one CFS period
/// (usually 100 ms), and threads on other CPUs may keep running. This class is thread-safe.
/// </summary>
/// <param name="readCounter">
/// Reads the total throttled time. It returns null if there is no CPU limit or the counter is unavailable.
/// </param>
internal sealed class CpuThrottlingTracker(TimeProvider time, Func<TimeSpan?> readCounter)
{
    private const int MaxRecordedPeriods = 64;

    /// <summary>The window over which the throttled fraction is computed.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly Queue<(Instant From, Instant To)> _throttledPeriods = new();
    private readonly Queue<(Instant At, TimeSpan Total)> _windowSamples = new();
    private (Instant At, TimeSpan Total)? _latest;
    private Instant _windowSampledAt;

    /// <summary>Samples the counter and returns its latest known value. Call this at the start of any period to be checked.</summary>
    public TimeSpan? Sample()
    {
        lock (_lock)
        {
            if (readCounter() is { } total)
            {
                Record(time.Now(), total);
            }

            return _latest?.Total;
        }
    }

    /// <summary>Returns whether the process was throttled at any time during a call that has just ended.</summary>
    public bool WasThrottledDuring(Instant sentAt, Instant endedAt)
    {
        lock (_lock)
        {
            return Sample() is { Ticks: > 0 } && _throttledPeriods.Any(pause => pause.From < endedAt && pause.To > sentAt);
        }
    }

    /// <summary>
    /// Gets the fraction of the window (0 to 1) spent throttled. Returns 0 until the samples cover a fifth of the window.
    /// </summary>
    public double GetThrottledFraction()
    {
        lock (_lock)
        {
            if (_latest is not { } last || !_windowSamples.TryPeek(out var first))
            {
                return 0;
            }

            var elapsed = last.At - first.At;
            return elapsed >= Window / 5 ? Math.Min(1, (last.Total - first.Total) / elapsed) : 0;
        }
    }

    private void Record(Instant now, TimeSpan total)
    {
        if (_latest is { } last && total > last.Total)
        {
            _throttledPeriods.EnqueueBounded((last.At, now), MaxRecordedPeriods);
        }

        _latest = (now, total);
        if (_windowSamples.Count == 0 || now - _windowSampledAt >= Window / 30)
        {
            _windowSampledAt = now;
            _windowSamples.Enqueue((now, total));
            while (now - _windowSamples.Peek().At > Window)
            {
                _windowSamples.Dequeue();
            }
        }
    }
}
