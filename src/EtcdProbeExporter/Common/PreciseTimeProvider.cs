using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Common;

/// <summary>
/// A system time provider with high-resolution periodic timers. The runtime's timer queue uses CLOCK_MONOTONIC_COARSE, which advances every
/// 4 ms on kernels with HZ=250, so its timers fire up to 2 ms early or late. This provider uses one thread that waits until shortly before
/// the next timer is due and then sleeps for exactly the remaining time. The same thread sends the heartbeats for
/// <see cref="Pauses"/>.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The singleton lives as long as the process.")]
internal sealed class PreciseTimeProvider : TimeProvider
{
    public static readonly PreciseTimeProvider Instance = new();

    private static readonly TimeSpan PreciseSleepThreshold = TimeSpan.FromMilliseconds(2);

    private static readonly TimeSpan RescheduleTolerance = TimeSpan.FromMicroseconds(50);

    private readonly Lock _lock = new();
    private readonly PriorityQueue<(PreciseTimer Timer, int Version), long> _queue = new();
    private readonly AutoResetEvent _changed = new(false);
    private bool _isRunning;
    private volatile CgroupCpuStat? _cpuStat; // Null until the thread starts, so that a one-off command does not open cgroup files.

    private PreciseTimeProvider() =>
        Pauses = new PauseDetector(this, static () => ThreadPool.PendingWorkItemCount, () => _cpuStat?.GetThrottledTime());

    /// <summary>The detector that receives this provider's heartbeats. They begin when the first periodic timer is created.</summary>
    public PauseDetector Pauses { get; }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period == Timeout.InfiniteTimeSpan)
        {
            // One-shot timers are timeouts. There are thousands of them and few ever fire, so they use the system timer queue.
            return System.CreateTimer(callback, state, dueTime, period);
        }

        Start();
        var timer = new PreciseTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private void Start()
    {
        lock (_lock)
        {
            if (_isRunning)
            {
                return;
            }

            _isRunning = true;
        }

        _cpuStat = new CgroupCpuStat(this);
        new Thread(Run) { IsBackground = true, Name = "slots" }.Start();
    }

    private void Run()
    {
        while (true)
        {
            Pauses.RecordHeartbeat();
            var remaining = FireDueTimers();
            if (remaining > PreciseSleepThreshold)
            {
                var wait = remaining < PauseDetector.HeartbeatInterval
                    ? remaining - (PreciseSleepThreshold / 2) : PauseDetector.HeartbeatInterval;
                _changed.WaitOne((int)wait.TotalMilliseconds); // Waits whole milliseconds on a CLOCK_MONOTONIC condition variable.
            }
            else if (remaining > TimeSpan.Zero)
            {
                SleepPrecisely(remaining);
            }
        }
    }

    /// <summary>Fires all due timers. Returns the time until the next timer is due, or one second if none is scheduled.</summary>
    private TimeSpan FireDueTimers()
    {
        lock (_lock)
        {
            while (_queue.TryPeek(out var next, out var due))
            {
                var now = GetTimestamp();
                if (next.Timer.Version != next.Version)
                {
                    _queue.Dequeue(); // The timer was changed after this entry was queued.
                }
                else if (due > now)
                {
                    return GetElapsedTime(now, due);
                }
                else
                {
                    next.Timer.DueAt = Math.Max(due + next.Timer.Period, now + 1); // Missed ticks are skipped.
                    _queue.DequeueEnqueue(next, next.Timer.DueAt);
                    ThreadPool.UnsafeQueueUserWorkItem(next.Timer, preferLocal: false);
                }
            }
        }

        return TimeSpan.FromSeconds(1);
    }

    /// <summary>
    /// Sleeps with sub-millisecond resolution, which .NET does not offer. The kernel's high-resolution timers are about 60 µs late
    /// (nanosleep(2), timer slack).
    /// </summary>
    private void SleepPrecisely(TimeSpan remaining)
    {
        if (OperatingSystem.IsLinux() && Environment.Is64BitProcess)
        {
            _ = NanoSleep(new TimeSpec(0, remaining.Ticks * TimeSpan.NanosecondsPerTick), 0);
        }
        else
        {
            _changed.WaitOne(1);
        }
    }

    [DllImport("libc", EntryPoint = "nanosleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int NanoSleep(in TimeSpec request, nint remaining);

    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);

    /// <summary>A timer whose callback runs on the thread pool, so that a slow callback does not delay other timers.</summary>
    private sealed class PreciseTimer(PreciseTimeProvider time, TimerCallback callback, object? state) : ITimer, IThreadPoolWorkItem
    {
        /// <summary>Incremented whenever the timer is changed. Queue entries with an older version are ignored.</summary>
        public int Version { get; private set; }

        /// <summary>The period, in timestamp units.</summary>
        public long Period { get; private set; }

        /// <summary>The timestamp at which the timer fires next, or <see cref="long.MaxValue"/> if it is stopped.</summary>
        public long DueAt { get; set; } = long.MaxValue;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            bool isNext;
            lock (time._lock)
            {
                var due = dueTime == Timeout.InfiniteTimeSpan ? long.MaxValue : time.GetTimestamp() + ToTimestamp(dueTime);
                if (Period == ToTimestamp(period) && Math.Abs(due - DueAt) < ToTimestamp(RescheduleTolerance))
                {
                    return true; // The timer is already scheduled for that time.
                }

                Version++;
                DueAt = due;
                Period = ToTimestamp(period);
                if (due == long.MaxValue)
                {
                    return true;
                }

                time._queue.Enqueue((this, Version), due);
                isNext = time._queue.Peek().Timer == this;
            }

            if (isNext)
            {
                time._changed.Set();
            }

            return true;
        }

        public void Execute() => callback(state);

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, TimeSpan.Zero);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private long ToTimestamp(TimeSpan span) => span == Timeout.InfiniteTimeSpan
            ? long.MaxValue / 2 // More than a century.
            : (long)(span.TotalSeconds * time.TimestampFrequency);
    }
}
