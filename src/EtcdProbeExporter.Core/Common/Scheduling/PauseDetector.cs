namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Detects when this process was paused, for example by SIGSTOP, CPU throttling, VM migration or garbage collection. As in jHiccup, a
/// sleeping thread sends heartbeats, and a late heartbeat indicates a pause. An overdue heartbeat also counts, so the first thread to wake
/// up after a pause already sees it. This class is thread-safe.
/// </summary>
/// <remarks>
/// Regular heartbeats are needed only while a probe is in flight. Otherwise, the thread sleeps until the next timer is due, and a pause
/// that ends before then has delayed nothing.
/// </remarks>
/// <param name="getPendingWorkItems">Returns the thread pool's queue length. If it is null, no backlog is detected.</param>
/// <param name="getThrottledTime">Returns the total CPU throttling time. If it is null, no throttling is detected.</param>
internal sealed class PauseDetector(TimeProvider time, Func<long>? getPendingWorkItems = null, Func<TimeSpan?>? getThrottledTime = null)
{
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromMilliseconds(25);

    /// <summary>A heartbeat that is later than this indicates a pause. Shorter delays are normal on a busy machine.</summary>
    public static readonly TimeSpan MaxHeartbeatDelay = TimeSpan.FromMilliseconds(100);

    private const int MaxRecordedPauses = 64;
    private const int BacklogThreshold = 300; // 40 endpoints schedule fewer ticks than this.

    private readonly Lock _lock = new();
    private readonly Queue<(Instant From, Instant To)> _pauses = new();
    private TimeSpan _totalPaused;
    private Instant _lastHeartbeatAt;
    private Instant? _heartbeatDueAt; // Null until the first heartbeat.
    private volatile bool _wasBacklogged;
    private int _probesInFlight;

    /// <summary>Tracks pauses caused by the CPU limit, which are too short to be detected by heartbeats.</summary>
    public CpuThrottlingTracker Throttling { get; } = new(time, getThrottledTime ?? (static () => null));

    /// <summary>
    /// Whether the thread pool queue is long enough to delay responses. Heartbeats are ignored meanwhile, so a sustained backlog counts as
    /// a pause.
    /// </summary>
    public bool IsBacklogged => getPendingWorkItems is not null && getPendingWorkItems() > BacklogThreshold;

    /// <summary>Whether a heartbeat must be sent every <see cref="HeartbeatInterval"/>.</summary>
    public bool NeedsHeartbeats => Volatile.Read(ref _probesInFlight) > 0 || _wasBacklogged || IsPaused;

    private bool IsPaused
    {
        get
        {
            lock (_lock)
            {
                return GetCurrentPauseStart(time.Now()) is not null;
            }
        }
    }

    /// <summary>Called when the first probe starts and when the last one ends.</summary>
    public Action? OnHeartbeatDemandChanged { private get; init; }

    /// <summary>Records that a probe is in flight until the matching <see cref="OnProbeEnded"/>.</summary>
    public void OnProbeStarted()
    {
        if (Interlocked.Increment(ref _probesInFlight) == 1)
        {
            OnHeartbeatDemandChanged?.Invoke();
        }
    }

    public void OnProbeEnded()
    {
        if (Interlocked.Decrement(ref _probesInFlight) == 0)
        {
            OnHeartbeatDemandChanged?.Invoke();
        }
    }

    /// <summary>Changes when the next heartbeat is due. The call has no effect during a pause or a backlog.</summary>
    public void ExpectHeartbeatAt(Instant dueAt)
    {
        lock (_lock)
        {
            if (_heartbeatDueAt is not null && !_wasBacklogged && !IsPaused)
            {
                _heartbeatDueAt = Instant.Max(dueAt, _lastHeartbeatAt + HeartbeatInterval);
            }
        }
    }

    /// <summary>Records a heartbeat. The next one is due after <see cref="HeartbeatInterval"/>.</summary>
    public void RecordHeartbeat()
    {
        _wasBacklogged = IsBacklogged;
        if (_wasBacklogged)
        {
            return;
        }

        lock (_lock)
        {
            var now = time.Now();
            if (GetCurrentPauseStart(now) is { } pausedSince)
            {
                _pauses.EnqueueBounded((pausedSince, now), MaxRecordedPauses);
                _totalPaused += now - pausedSince;
            }

            _lastHeartbeatAt = now;
            _heartbeatDueAt = now + HeartbeatInterval;
        }
    }

    /// <summary>Gets how long the process was paused between two monotonic timestamps.</summary>
    public TimeSpan GetPausedDuration(Instant from, Instant to)
    {
        var paused = TimeSpan.Zero;
        lock (_lock)
        {
            foreach (var (startedAt, endedAt) in _pauses)
            {
                AddOverlap(startedAt, endedAt);
            }

            var now = time.Now();
            if (GetCurrentPauseStart(now) is { } pausedSince)
            {
                AddOverlap(pausedSince, now);
            }
        }

        return paused;

        void AddOverlap(Instant startedAt, Instant endedAt)
        {
            paused += (Instant.Min(endedAt, to) - Instant.Max(startedAt, from)).AtLeast(TimeSpan.Zero);
        }
    }

    /// <summary>
    /// Returns whether a pause makes the result of a call unreliable. A timeout remains valid if the pause took less than a tenth of the
    /// call, or less than a third and ended early enough to read a response. Otherwise, a constantly throttled exporter would detect
    /// failures late or never.
    /// </summary>
    public bool InvalidatesCall(Instant startedAt, Instant endedAt, bool timedOut)
    {
        var paused = GetPausedDuration(startedAt, endedAt);
        if (!timedOut || paused == TimeSpan.Zero)
        {
            return paused > TimeSpan.Zero;
        }

        var duration = endedAt - startedAt;
        return paused * 10 >= duration
            && (paused * 3 >= duration || GetPausedDuration(endedAt - MaxHeartbeatDelay, endedAt) > TimeSpan.Zero);
    }

    /// <summary>Gets the current monotonic time, excluding the time that the process has spent paused.</summary>
    public Instant GetUnpausedTime()
    {
        lock (_lock)
        {
            var now = time.Now();
            return now - _totalPaused - (GetCurrentPauseStart(now) is { } pausedSince ? now - pausedSince : TimeSpan.Zero);
        }
    }

    /// <summary>Gets the time at which the heartbeat was due if it is late enough to indicate a pause, or null otherwise.</summary>
    private Instant? GetCurrentPauseStart(Instant now) =>
        _heartbeatDueAt is { } dueAt && now - dueAt > MaxHeartbeatDelay ? dueAt : null;
}
