using System.Diagnostics.CodeAnalysis;

namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// A system time provider whose timers are precise and wake no thread until they fire. The runtime's timer queue uses
/// CLOCK_MONOTONIC_COARSE, which advances every 4 ms on kernels with HZ=250, so its timers fire up to 2 ms early or late. It also wakes its
/// thread when a timer is set, and again when a canceled timer would have been due (dotnet/runtime, TimerQueue.Portable.cs). This provider
/// has one thread that sleeps until the next timer is due. The same thread sends the heartbeats for <see cref="Pauses"/>.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The singleton lives as long as the process.")]
internal sealed class PreciseTimeProvider : TimeProvider
{
    public static readonly PreciseTimeProvider Instance = new();

    private static readonly TimeSpan MaxSleepDuration = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly TimerHeap<PreciseTimer> _timers = new();
    private volatile MonotonicAlarm? _alarm; // Null until the thread starts.
    private volatile CgroupCpuStat? _cpuStat; // Null until the thread starts, so that a one-off command does not open cgroup files.
    private Instant _alarmAt;
    private Instant _heartbeatAt;

    private PreciseTimeProvider() =>
        Pauses = new PauseDetector(this, static () => ThreadPool.PendingWorkItemCount, () => _cpuStat?.GetThrottledTime())
        {
            OnHeartbeatDemandChanged = ScheduleHeartbeat,
        };

    /// <summary>The detector that receives this provider's heartbeats. They begin when the first periodic timer is created.</summary>
    public PauseDetector Pauses { get; }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (_alarm is null)
        {
            if (period == Timeout.InfiniteTimeSpan)
            {
                return System.CreateTimer(callback, state, dueTime, period); // A one-off command has only timeouts and needs no thread.
            }

            Start();
        }

        var timer = new PreciseTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private void Start()
    {
        lock (_lock)
        {
            if (_alarm is null)
            {
                _cpuStat = new CgroupCpuStat(this);
                _alarm = new MonotonicAlarm(this);
                new Thread(Run) { IsBackground = true, Name = "timers" }.Start();
            }
        }
    }

    private void Run()
    {
        while (true)
        {
            Pauses.RecordHeartbeat();
            lock (_lock)
            {
                FireDueTimers(this.Now());
                _heartbeatAt = this.Now() + PauseDetector.HeartbeatInterval;
                _alarmAt = Instant.Origin; // The alarm has expired.
                UpdateAlarm();
            }

            _alarm!.Wait();
        }
    }

    private void FireDueTimers(Instant now)
    {
        while (_timers.First is { } first && first.DueAt <= now)
        {
            var (timer, dueAt) = first;
            if (timer.Period > TimeSpan.Zero)
            {
                var missedTicks = Math.Floor((now - dueAt) / timer.Period);
                _timers.Set(timer, dueAt + (timer.Period * (missedTicks + 1))); // Skips missed ticks.
            }
            else
            {
                _timers.Remove(timer);
            }

            ThreadPool.UnsafeQueueUserWorkItem(timer, preferLocal: false);
        }
    }

    private void ScheduleHeartbeat()
    {
        lock (_lock)
        {
            _heartbeatAt = this.Now() + PauseDetector.HeartbeatInterval;
            UpdateAlarm();
        }
    }

    /// <summary>Sets the alarm to the next timer or heartbeat. The caller must hold the lock.</summary>
    private void UpdateAlarm()
    {
        var latest = Pauses.NeedsHeartbeats ? _heartbeatAt : _heartbeatAt + MaxSleepDuration;
        var alarmAt = Instant.Min(_timers.First?.DueAt ?? latest, latest);
        if (_alarm is not { } alarm || alarmAt == _alarmAt)
        {
            return;
        }

        // An alarm that has expired is left alone. The thread is about to wake up, and it must be able to tell how late it is.
        if (_alarmAt != Instant.Origin && _alarmAt <= this.Now())
        {
            return;
        }

        _alarmAt = alarmAt;
        Pauses.ExpectHeartbeatAt(alarmAt);
        alarm.Set(alarmAt);
    }

    /// <summary>A timer whose callback runs on the thread pool, so that a slow callback does not delay other timers.</summary>
    private sealed class PreciseTimer(PreciseTimeProvider time, TimerCallback callback, object? state)
        : TimerHeap<PreciseTimer>.Node, ITimer, IThreadPoolWorkItem
    {
        private volatile bool _isDisposed;

        /// <summary>The period. It is zero or negative if the timer fires only once.</summary>
        public TimeSpan Period { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (time._lock)
            {
                Period = period;
                if (_isDisposed || dueTime == Timeout.InfiniteTimeSpan)
                {
                    time._timers.Remove(this);
                }
                else
                {
                    time._timers.Set(this, time.Now() + dueTime);
                }

                time.UpdateAlarm();
                return !_isDisposed;
            }
        }

        public void Execute()
        {
            if (!_isDisposed)
            {
                callback(state);
            }
        }

        public void Dispose()
        {
            _isDisposed = true;
            Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
