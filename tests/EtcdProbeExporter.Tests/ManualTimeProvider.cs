namespace EtcdProbeExporter.Tests;

/// <summary>
/// A clock that advances only when a test advances it. Timers fire on the calling thread in order of their due time. The period is ignored,
/// so a timer fires once until it is rescheduled. This lets a test detect when a timer loop has finished an iteration.
/// </summary>
/// <remarks>
/// <see cref="FakeTimeProvider"/> cannot list its timers or fire only one. It also jumps to the new time before it fires them, which the
/// exporter takes for a pause.
/// </remarks>
internal sealed class ManualTimeProvider : TimeProvider
{
    private static readonly DateTimeOffset BootTime = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Lock _lock = new();
    private readonly List<ManualTimer> _timers = [];
    private DateTimeOffset _now = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow()
    {
        lock (_lock)
        {
            return _now;
        }
    }

    /// <summary>
    /// Returns the timestamp of a machine that has been up for about a day. With much larger values,
    /// <see cref="TimeProvider.GetElapsedTime(long)"/> loses precision.
    /// </summary>
    public override long GetTimestamp() => (GetUtcNow() - BootTime).Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new ManualTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>
    /// The number of pending timers. Tests use it to wait until the code under test is idle before they advance the clock.
    /// </summary>
    public int PendingTimerCount
    {
        get
        {
            lock (_lock)
            {
                return _timers.Count;
            }
        }
    }

    /// <summary>Whether a timer other than a delay is pending. That is usually the timeout of a request in flight.</summary>
    public bool HasPendingTimeout => FindTimers(timer => !timer.IsDelay).Count > 0;

    /// <summary>Returns whether a timer that was started with this duration is pending.</summary>
    public bool HasTimer(TimeSpan duration) => FindTimers(timer => timer.Duration == duration).Count > 0;

    /// <summary>
    /// Fires each timer that is started with this duration, until the condition holds. The clock does not advance, so requests with
    /// other timeouts can take any amount of real time.
    /// </summary>
    public Task FireTimersUntilAsync(TimeSpan duration, Func<bool> condition, string description) => Condition.EventuallyAsync(
        () =>
        {
            foreach (var timer in FindTimers(timer => timer.Duration == duration))
            {
                timer.Dispose();
                timer.Fire();
            }

            return condition();
        },
        description);

    /// <summary>
    /// Advances the clock in one step, as a process that gets no CPU time sees it. Timers that became due fire late, at the new time.
    /// </summary>
    public void SimulatePause(TimeSpan duration)
    {
        lock (_lock)
        {
            _now += duration;
        }

        Advance(TimeSpan.Zero);
    }

    public void Advance(TimeSpan duration)
    {
        var target = GetUtcNow() + duration;
        while (true)
        {
            ManualTimer? next;
            lock (_lock)
            {
                next = _timers.Where(t => t.DueAt <= target).MinBy(t => t.DueAt);
                _now = next is null ? target : next.DueAt > _now ? next.DueAt : _now;
                if (next is not null)
                {
                    _timers.Remove(next);
                }
            }

            if (next is null)
            {
                return;
            }

            next.Fire();
        }
    }

    private List<ManualTimer> FindTimers(Predicate<ManualTimer> predicate)
    {
        lock (_lock)
        {
            return _timers.FindAll(predicate);
        }
    }

    private sealed class ManualTimer(ManualTimeProvider time, TimerCallback callback, object? state) : ITimer
    {
        public DateTimeOffset DueAt { get; private set; }

        public TimeSpan Duration { get; private set; }

        // Task.Delay passes a plain task as the state. WaitAsync passes a generic task, and a CancellationTokenSource passes itself.
        public bool IsDelay => state is Task && !state.GetType().IsGenericType;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (time._lock)
            {
                time._timers.Remove(this);
                if (dueTime != Timeout.InfiniteTimeSpan)
                {
                    DueAt = time._now + dueTime;
                    Duration = dueTime;
                    time._timers.Add(this);
                }
            }

            return true;
        }

        public void Fire() => callback(state);

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
