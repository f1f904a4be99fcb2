using System.Runtime.CompilerServices;

namespace EtcdProbeExporter.Common;

/// <summary>
/// When this process itself stood still: stopped, throttled, migrated, collecting. A thread that does nothing but sleep says how late it
/// woke, as jHiccup does. A pause that has just ended and was not noticed yet counts already: the first thread that wakes must know. Any
/// thread.
/// </summary>
internal sealed class Pauses(TimeProvider time)
{
    /// <summary>How often the thread beats.</summary>
    public static readonly TimeSpan BeatEvery = TimeSpan.FromMilliseconds(25);

    /// <summary>A beat that is later than this was held up by a pause; less is what a busy machine does.</summary>
    public static readonly TimeSpan Tolerated = TimeSpan.FromMilliseconds(100);

    private const int Kept = 64;
    private const int ManyTasks = 300; // forty endpoints have fewer slots than that

    private static readonly ConditionalWeakTable<TimeProvider, Pauses> All = [];

    private readonly Lock _lock = new();
    private readonly Queue<(TimeSpan From, TimeSpan To)> _past = new();
    private readonly ThrottledTimes _throttled = new(time);
    private TimeSpan _total;
    private TimeSpan? _lastBeat;

    /// <summary>The pauses by this clock: all of a process share those by the system's.</summary>
    public static Pauses Of(TimeProvider time) => All.GetValue(time, static t => new Pauses(t));

    /// <summary>How many tasks wait for a thread of the process; 0 by a clock that is not the system's.</summary>
    public Func<long> WaitingTasks { get; set; } = static () => 0;

    /// <summary>See <see cref="ThrottledTimes.Read"/>.</summary>
    public Func<TimeSpan?> ThrottledSoFar
    {
        get => _throttled.Read;
        set => _throttled.Read = value;
    }

    /// <summary>For how long its own CPU limit has kept the exporter from running; null where the system does not say.</summary>
    public TimeSpan? Throttled
    {
        get
        {
            lock (_lock)
            {
                _throttled.Look();
                return _throttled.Total;
            }
        }
    }

    /// <summary>For how much of the last minutes the exporter was kept from running by its own CPU limit, 0 to 1.</summary>
    public double ThrottledShare
    {
        get
        {
            lock (_lock)
            {
                return _throttled.Share();
            }
        }
    }

    /// <summary>Something begins of which <see cref="WasThrottled"/> will be asked.</summary>
    public void Begin()
    {
        lock (_lock)
        {
            _throttled.Look();
        }
    }

    /// <summary>
    /// Whether the process had used up its CPU limit at some time of a call that has just ended. Such a pause is shorter than a period of
    /// the limit, 100 ms as a rule, and no beat need be late for it: threads on other processors may still run.
    /// </summary>
    public bool WasThrottled(TimeSpan sent, TimeSpan ended)
    {
        lock (_lock)
        {
            _throttled.Look();
            return _throttled.Touch(sent, ended);
        }
    }

    /// <summary>So many tasks wait for a thread that answers wait here. If that lasts it is a pause: no beat counts meanwhile.</summary>
    public bool IsBacklogged => WaitingTasks() > ManyTasks;

    public void Beat()
    {
        if (IsBacklogged)
        {
            return;
        }

        lock (_lock)
        {
            var now = time.Now();
            if (Gap(now) is { } gap)
            {
                _past.Enqueue((gap, now));
                _total += now - gap;
                if (_past.Count > Kept)
                {
                    _past.Dequeue();
                }
            }

            _lastBeat = now;
        }
    }

    /// <summary>For how much of the time between two moments of the monotonic clock the process stood still.</summary>
    public TimeSpan During(TimeSpan from, TimeSpan to)
    {
        var paused = TimeSpan.Zero;
        lock (_lock)
        {
            foreach (var (began, ended) in _past)
            {
                Overlap(began, ended);
            }

            var now = time.Now();
            if (Gap(now) is { } gap)
            {
                Overlap(gap, now);
            }
        }

        return paused;

        void Overlap(TimeSpan began, TimeSpan ended)
        {
            var (first, last) = (began > from ? began : from, ended < to ? ended : to);
            if (last > first)
            {
                paused += last - first;
            }
        }
    }

    /// <summary>
    /// Whether a pause makes it impossible to say how a call went. One that ran out of time was silent all the same when the pause was less
    /// than a tenth, or less than a third and over in time to read an answer: else an exporter that is throttled without end would be late
    /// to see a failure, or never see one.
    /// </summary>
    public bool Spoils(TimeSpan began, TimeSpan ended, bool timedOut)
    {
        var paused = During(began, ended);
        if (!timedOut || paused == TimeSpan.Zero)
        {
            return paused > TimeSpan.Zero;
        }

        var lasted = ended - began;
        return paused * 10 >= lasted && (paused * 3 >= lasted || During(ended - Tolerated, ended) > TimeSpan.Zero);
    }

    /// <summary>The moment that is now on a clock that stands still whenever the process does.</summary>
    public TimeSpan AwakeNow()
    {
        lock (_lock)
        {
            var now = time.Now();
            return now - _total - (Gap(now) is { } gap ? now - gap : TimeSpan.Zero);
        }
    }

    /// <summary>Since when the beat is overdue, if it is so late that the process must have stood still.</summary>
    private TimeSpan? Gap(TimeSpan now) => now - _lastBeat > BeatEvery + Tolerated ? _lastBeat + BeatEvery : null;
}
