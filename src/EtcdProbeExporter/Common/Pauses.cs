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
    private TimeSpan _total;
    private TimeSpan? _lastBeat;

    /// <summary>The pauses by this clock: all of a process share those by the system's.</summary>
    public static Pauses Of(TimeProvider time) => All.GetValue(time, static t => new Pauses(t));

    /// <summary>How many tasks wait for a thread of the process; 0 by a clock that is not the system's.</summary>
    public Func<long> WaitingTasks { get; set; } = static () => 0;

    /// <summary>The pauses that its own CPU limit makes, which are too short for a beat to be late.</summary>
    public CpuThrottling Throttling { get; } = new(time);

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
                _past.Add((gap, now), Kept);
                _total += now - gap;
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
            paused += (ended.AtMost(to) - began.AtLeast(from)).AtLeast(TimeSpan.Zero);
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
