using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Common;

/// <summary>
/// The system's clock, whose periodic timers are on time. The runtime's timer queue reads a clock that moves every 4 ms on kernels with
/// HZ=250 (CLOCK_MONOTONIC_COARSE), so its timers ring up to two milliseconds before or after their time. Here one thread for the whole
/// process sleeps until shortly before the next one is due and then for exactly the rest. It also beats for <see cref="Pauses"/>.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "There is one, for as long as the process lives.")]
internal sealed class PreciseTimeProvider : TimeProvider
{
    public static readonly PreciseTimeProvider Instance = new();

    private static readonly TimeSpan Shortly = TimeSpan.FromMilliseconds(2);

    private static readonly TimeSpan Unnoticed = TimeSpan.FromMicroseconds(50);

    private readonly Lock _lock = new();
    private readonly PriorityQueue<(PreciseTimer Timer, int Setting), long> _waiting = new();
    private readonly AutoResetEvent _changed = new(false);
    private bool _isRunning;

    private PreciseTimeProvider()
    {
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period == Timeout.InfiniteTimeSpan)
        {
            return System.CreateTimer(callback, state, dueTime, period); // a deadline: there are thousands, and hardly one ever rings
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

        var pauses = Pauses.Of(this);
        pauses.Throttling.Read = new CpuStat(this).Throttled;
        pauses.WaitingTasks = static () => ThreadPool.PendingWorkItemCount;
        new Thread(Run) { IsBackground = true, Name = "slots" }.Start();
    }

    private void Run()
    {
        var pauses = Pauses.Of(this);
        while (true)
        {
            pauses.Beat();
            var left = RingDue();
            if (left > Shortly)
            {
                var most = left < Pauses.BeatEvery ? left - (Shortly / 2) : Pauses.BeatEvery;
                _changed.WaitOne((int)most.TotalMilliseconds); // whole milliseconds, by a condition variable on CLOCK_MONOTONIC
            }
            else if (left > TimeSpan.Zero)
            {
                Nap(left);
            }
        }
    }

    /// <summary>Returns how long it is until the next timer is due; a second when none is.</summary>
    private TimeSpan RingDue()
    {
        lock (_lock)
        {
            while (_waiting.TryPeek(out var next, out var due))
            {
                var now = GetTimestamp();
                if (next.Timer.Setting != next.Setting)
                {
                    _waiting.Dequeue(); // it was set anew since
                }
                else if (due > now)
                {
                    return GetElapsedTime(now, due);
                }
                else
                {
                    next.Timer.Due = Math.Max(due + next.Timer.Period, now + 1); // what was missed is not made up for
                    _waiting.DequeueEnqueue(next, next.Timer.Due);
                    ThreadPool.UnsafeQueueUserWorkItem(next.Timer, preferLocal: false);
                }
            }
        }

        return TimeSpan.FromSeconds(1);
    }

    /// <summary>
    /// .NET sleeps in whole milliseconds only; the kernel's high-resolution timers are some 60 µs late (nanosleep(2), timer slack).
    /// </summary>
    private void Nap(TimeSpan left)
    {
        if (OperatingSystem.IsLinux() && Environment.Is64BitProcess)
        {
            _ = NanoSleep(new TimeSpec(0, left.Ticks * TimeSpan.NanosecondsPerTick), 0);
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

    /// <summary>Rings in the thread pool, so that no callback holds up the others.</summary>
    private sealed class PreciseTimer(PreciseTimeProvider time, TimerCallback callback, object? state) : ITimer, IThreadPoolWorkItem
    {
        /// <summary>How often it was set: what waits from before counts for nothing.</summary>
        public int Setting { get; private set; }

        /// <summary>In units of the clock's timestamp.</summary>
        public long Period { get; private set; }

        /// <summary>When it rings next; never is <see cref="long.MaxValue"/>.</summary>
        public long Due { get; set; } = long.MaxValue;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            bool isNext;
            lock (time._lock)
            {
                var due = dueTime == Timeout.InfiniteTimeSpan ? long.MaxValue : time.GetTimestamp() + ToTimestamp(dueTime);
                if (Period == ToTimestamp(period) && Math.Abs(due - Due) < ToTimestamp(Unnoticed))
                {
                    return true; // it rings then anyway
                }

                Setting++;
                (Due, Period) = (due, ToTimestamp(period));
                if (due == long.MaxValue)
                {
                    return true;
                }

                time._waiting.Enqueue((this, Setting), due);
                isNext = time._waiting.Peek().Timer == this;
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
            ? long.MaxValue / 2 // centuries
            : (long)(span.TotalSeconds * time.TimestampFrequency);
    }
}
