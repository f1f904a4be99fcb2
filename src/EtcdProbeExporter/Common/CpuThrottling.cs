using System.Buffers.Text;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Tracks when the kernel throttled this process for exceeding its CPU limit, by recording the samples between which the throttling counter
/// increased. Probe latency during those periods reflects the exporter, not etcd. A throttling pause is shorter than one CFS period
/// (usually 100 ms), and threads on other CPUs may keep running. This class is thread-safe.
/// </summary>
internal sealed class CpuThrottling(TimeProvider time)
{
    private const int Kept = 64;

    /// <summary>The window over which the throttled fraction is computed.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly Queue<(TimeSpan From, TimeSpan To)> _past = new();
    private readonly Queue<(TimeSpan At, TimeSpan Total)> _marks = new();
    private (TimeSpan At, TimeSpan Total)? _last;
    private TimeSpan _marked;

    /// <summary>Reads the total throttled time. The function returns null if there is no CPU limit or the counter is unavailable.</summary>
    public Func<TimeSpan?> Read { private get; set; } = static () => null;

    /// <summary>Samples the counter and returns its latest known value. Call this at the start of any period to be checked.</summary>
    public TimeSpan? Look()
    {
        lock (_lock)
        {
            if (Read() is { } total)
            {
                Note(time.Now(), total);
            }

            return _last?.Total;
        }
    }

    /// <summary>Returns whether the process was throttled at any time during a call that has just ended.</summary>
    public bool Touched(TimeSpan sent, TimeSpan ended)
    {
        lock (_lock)
        {
            return Look() > TimeSpan.Zero && _past.Any(pause => pause.From < ended && pause.To > sent);
        }
    }

    /// <summary>
    /// Gets the fraction of the window (0 to 1) spent throttled. Returns 0 until the samples cover a fifth of the window.
    /// </summary>
    public double Share()
    {
        lock (_lock)
        {
            return _last is { } last && _marks.TryPeek(out var first) && last.At - first.At is var passed && passed >= Window / 5
                ? Math.Min(1, (last.Total - first.Total) / passed)
                : 0;
        }
    }

    private void Note(TimeSpan now, TimeSpan total)
    {
        if (_last is { } last && total > last.Total)
        {
            _past.Add((last.At, now), Kept);
        }

        _last = (now, total);
        if (_marks.Count == 0 || now - _marked >= Window / 30)
        {
            _marked = now;
            _marks.Enqueue((now, total));
            while (now - _marks.Peek().At > Window)
            {
                _marks.Dequeue();
            }
        }
    }
}

/// <summary>
/// Reads the throttled time of this process from the <c>cpu.stat</c> file of its cgroup (Linux Documentation/admin-guide/cgroup-v2.rst and
/// scheduler/sched-bwc.rst). This class is not thread-safe.
/// </summary>
internal sealed class CpuStat(TimeProvider time)
{
    private const string Root = "/sys/fs/cgroup";

    /// <summary>The minimum time between reads while the process has never been throttled. Reads are costly for the kernel.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    private readonly SafeFileHandle? _file = Files(RegularFile.TextOrNull("/proc/self/cgroup") ?? "")
        .Where(path => Parse(Encoding.ASCII.GetBytes(RegularFile.TextOrNull(path) ?? "")) is not null)
        .Select(path => File.OpenHandle(path)).FirstOrDefault();

    private TimeSpan? _throttled;
    private TimeSpan _next;

    /// <summary>Gets the possible locations of <c>cpu.stat</c> for this process, most likely first.</summary>
    /// <param name="groups">
    /// The content of <c>/proc/self/cgroup</c>: <c>0::/path</c> in cgroup v2, or <c>4:cpu,cpuacct:/path</c> in v1. If a container sees only
    /// its own cgroup, that cgroup is the root of the mount, regardless of the path.
    /// </param>
    public static IEnumerable<string> Files(string groups) =>
        from line in groups.Split('\n', StringSplitOptions.TrimEntries)
        let fields = line.Split(':', 3)
        where fields.Length == 3 && (fields[1].Length == 0 || fields[1].Split(',').Contains("cpu"))
        let mounted = fields[1].Length == 0 ? Root : $"{Root}/{fields[1]}"
        from folder in new[] { mounted + fields[2].TrimEnd('/'), mounted }.Distinct()
        select folder + "/cpu.stat";

    /// <summary>Parses the throttled time, summed over all CPUs. Returns null if the text has no valid throttling counter.</summary>
    public static TimeSpan? Parse(ReadOnlySpan<byte> stat) =>
        Number(stat, "throttled_usec "u8) is { } microseconds ? TimeSpan.FromMicroseconds(microseconds)
        : Number(stat, "throttled_time "u8) is { } nanoseconds ? TimeSpan.FromMicroseconds(nanoseconds / 1000)
        : null;

    /// <summary>Gets the total throttled time, or null if the cgroup has no CPU controller or the counter is unavailable.</summary>
    public TimeSpan? Throttled()
    {
        if (_file is null || time.Now() < _next)
        {
            return _throttled;
        }

        try
        {
            Span<byte> text = stackalloc byte[1024];
            _throttled = Parse(text[..RandomAccess.Read(_file, text, 0)]);
        }
        catch (IOException)
        {
            _throttled = null; // The process was moved to another cgroup, and the old one was removed.
        }

        _next = _throttled > TimeSpan.Zero ? TimeSpan.Zero : time.Now() + Rest;
        return _throttled;
    }

    private static long? Number(ReadOnlySpan<byte> stat, ReadOnlySpan<byte> name) =>
        stat.IndexOf(name) is >= 0 and var at && Utf8Parser.TryParse(stat[(at + name.Length)..], out long number, out _) && number >= 0
            ? number
            : null;
}
