using System.Runtime.CompilerServices;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Detects when this process was paused, for example by SIGSTOP, CPU throttling, VM migration or garbage collection. As in jHiccup, a
/// sleeping thread sends heartbeats, and a late heartbeat indicates a pause. An overdue heartbeat also counts, so the first thread to wake
/// up after a pause already sees it. This class is thread-safe.
/// </summary>
internal sealed class Pauses(TimeProvider time)
{
    public static readonly TimeSpan BeatEvery = TimeSpan.FromMilliseconds(25);

    /// <summary>A heartbeat that is later than this indicates a pause. Shorter delays are normal on a busy machine.</summary>
    public static readonly TimeSpan Tolerated = TimeSpan.FromMilliseconds(100);

    private const int Kept = 64;
    private const int ManyTasks = 300; // 40 endpoints schedule fewer ticks than this.

    private static readonly ConditionalWeakTable<TimeProvider, Pauses> All = [];

    private readonly Lock _lock = new();
    private readonly Queue<(TimeSpan From, TimeSpan To)> _past = new();
    private TimeSpan _total;
    private TimeSpan? _lastBeat;

    /// <summary>Gets the detector for a time provider. All users of the same provider share one detector.</summary>
    public static Pauses Of(TimeProvider time) => All.GetValue(time, static t => new Pauses(t));

    /// <summary>Gets the thread pool's queue length. It returns 0 unless <see cref="PreciseTimeProvider"/> sets it.</summary>
    public Func<long> WaitingTasks { get; set; } = static () => 0;

    /// <summary>Tracks pauses caused by the CPU limit, which are too short to be detected by heartbeats.</summary>
    public CpuThrottling Throttling { get; } = new(time);

    /// <summary>
    /// Whether the thread pool queue is long enough to delay responses. Heartbeats are ignored meanwhile, so a sustained backlog counts as
    /// a pause.
    /// </summary>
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

    /// <summary>Gets how long the process was paused between two monotonic timestamps.</summary>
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
    /// Returns whether a pause makes the result of a call unreliable. A timeout remains valid if the pause took less than a tenth of the
    /// call, or less than a third and ended early enough to read a response. Otherwise, a constantly throttled exporter would detect
    /// failures late or never.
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

    /// <summary>Gets the current monotonic time, excluding the time that the process has spent paused.</summary>
    public TimeSpan AwakeNow()
    {
        lock (_lock)
        {
            var now = time.Now();
            return now - _total - (Gap(now) is { } gap ? now - gap : TimeSpan.Zero);
        }
    }

    /// <summary>Gets the time at which the heartbeat was due if it is late enough to indicate a pause, or null otherwise.</summary>
    private TimeSpan? Gap(TimeSpan now) => now - _lastBeat > BeatEvery + Tolerated ? _lastBeat + BeatEvery : null;
}
