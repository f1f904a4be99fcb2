using System.Buffers.Text;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common;

/// <summary>
/// When the kernel kept this process from running because its CPU limit was used up: between which looks at the counter it rose. What a
/// probe took then is our latency and not etcd's. Such a pause is shorter than a period of the limit, 100 ms as a rule, and threads on
/// other processors may still run. Any thread.
/// </summary>
internal sealed class CpuThrottling(TimeProvider time)
{
    private const int Kept = 64;

    /// <summary>The share is that of so much time; of less than a fifth of it nothing is said.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly Queue<(TimeSpan From, TimeSpan To)> _past = new();
    private readonly Queue<(TimeSpan At, TimeSpan Total)> _marks = new();
    private (TimeSpan At, TimeSpan Total)? _last;
    private TimeSpan _marked;

    /// <summary>The counter; null: nothing is limited, or the system does not say.</summary>
    public Func<TimeSpan?> Read { private get; set; } = static () => null;

    /// <summary>Looks at the counter, and returns it. To know of a span of time, look at its beginning.</summary>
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

    /// <summary>Whether it was throttled at some time of a call that has just ended.</summary>
    public bool Touched(TimeSpan sent, TimeSpan ended)
    {
        lock (_lock)
        {
            return Look() > TimeSpan.Zero && _past.Any(pause => pause.From < ended && pause.To > sent);
        }
    }

    /// <summary>For how much of the last minutes, 0 to 1.</summary>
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
/// The counter of this process, in the file <c>cpu.stat</c> of its control group (Linux Documentation/admin-guide/cgroup-v2.rst and
/// scheduler/sched-bwc.rst). One thread at a time.
/// </summary>
internal sealed class CpuStat(TimeProvider time)
{
    private const string Root = "/sys/fs/cgroup";

    /// <summary>Where nothing was ever limited the file is left alone for so long: reading it costs the kernel more than us.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    private readonly SafeFileHandle? _file = Files(RegularFile.TextOrNull("/proc/self/cgroup") ?? "")
        .Where(path => Parse(Encoding.ASCII.GetBytes(RegularFile.TextOrNull(path) ?? "")) is not null)
        .Select(path => File.OpenHandle(path)).FirstOrDefault();

    private TimeSpan? _throttled;
    private TimeSpan _next;

    /// <summary>Where the file of this process may be, by what <c>/proc/self/cgroup</c> says; the likeliest first.</summary>
    /// <param name="groups">
    /// <c>0::/path</c> in version 2, <c>4:cpu,cpuacct:/path</c> in version 1. Where a container sees only its own group, that is the root
    /// of what is mounted there, whatever the path says.
    /// </param>
    public static IEnumerable<string> Files(string groups) =>
        from line in groups.Split('\n', StringSplitOptions.TrimEntries)
        let fields = line.Split(':', 3)
        where fields.Length == 3 && (fields[1].Length == 0 || fields[1].Split(',').Contains("cpu"))
        let mounted = fields[1].Length == 0 ? Root : $"{Root}/{fields[1]}"
        from folder in new[] { mounted + fields[2].TrimEnd('/'), mounted }.Distinct()
        select folder + "/cpu.stat";

    /// <summary>The sum over all processors; null where nothing can be limited, or the text is not such a file's.</summary>
    public static TimeSpan? Parse(ReadOnlySpan<byte> stat) =>
        Number(stat, "throttled_usec "u8) is { } microseconds ? TimeSpan.FromMicroseconds(microseconds)
        : Number(stat, "throttled_time "u8) is { } nanoseconds ? TimeSpan.FromMicroseconds(nanoseconds / 1000)
        : null;

    /// <summary>Null: nothing can be limited here, or the system does not say so.</summary>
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
            _throttled = null; // the process was moved, and its old group is gone
        }

        _next = _throttled > TimeSpan.Zero ? TimeSpan.Zero : time.Now() + Rest;
        return _throttled;
    }

    private static long? Number(ReadOnlySpan<byte> stat, ReadOnlySpan<byte> name) =>
        stat.IndexOf(name) is >= 0 and var at && Utf8Parser.TryParse(stat[(at + name.Length)..], out long number, out _) && number >= 0
            ? number
            : null;
}
