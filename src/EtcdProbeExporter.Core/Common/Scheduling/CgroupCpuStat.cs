using System.Buffers.Text;
using System.Text;
using EtcdProbeExporter.Common.Files;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Reads the throttled time of this process from the <c>cpu.stat</c> file of its cgroup (Linux Documentation/admin-guide/cgroup-v2.rst and
/// scheduler/sched-bwc.rst). This class is not thread-safe.
/// </summary>
internal sealed class CgroupCpuStat(TimeProvider time)
{
    private const string CgroupRoot = "/sys/fs/cgroup";

    /// <summary>The minimum time between reads while the process has never been throttled. Reads are costly for the kernel.</summary>
    private static readonly TimeSpan IdleReadInterval = TimeSpan.FromSeconds(1);

    private readonly SafeFileHandle? _file = GetCandidatePaths(RegularFile.ReadTextOrNull("/proc/self/cgroup") ?? "")
        .Where(path => Parse(Encoding.ASCII.GetBytes(RegularFile.ReadTextOrNull(path) ?? "")) is not null)
        .Select(path => File.OpenHandle(path)).FirstOrDefault();

    private TimeSpan? _throttled;
    private Instant _nextReadAt;

    /// <summary>Gets the possible locations of <c>cpu.stat</c> for this process, most likely first.</summary>
    /// <param name="cgroups">
    /// The content of <c>/proc/self/cgroup</c>: <c>0::/path</c> in cgroup v2, or <c>4:cpu,cpuacct:/path</c> in v1. If a container sees only
    /// its own cgroup, that cgroup is the root of the mount, regardless of the path.
    /// </param>
    public static IEnumerable<string> GetCandidatePaths(string cgroups) =>
        from line in cgroups.Split('\n', StringSplitOptions.TrimEntries)
        let fields = line.Split(':', 3)
        where fields.Length == 3 && (fields[1].Length == 0 || fields[1].Split(',').Contains("cpu"))
        let mountPoint = fields[1].Length == 0 ? CgroupRoot : $"{CgroupRoot}/{fields[1]}"
        from directory in new[] { mountPoint + fields[2].TrimEnd('/'), mountPoint }.Distinct()
        select directory + "/cpu.stat";

    /// <summary>Parses the throttled time, summed over all CPUs. Returns null if the text has no valid throttling counter.</summary>
    public static TimeSpan? Parse(ReadOnlySpan<byte> stat)
    {
        if (ParseField(stat, "throttled_usec "u8) is { } microseconds)
        {
            return TimeSpan.FromMicroseconds(microseconds);
        }

        return ParseField(stat, "throttled_time "u8) is { } nanoseconds ? TimeSpan.FromMicroseconds(nanoseconds / 1000) : null;
    }

    /// <summary>Gets the total throttled time, or null if the cgroup has no CPU controller or the counter is unavailable.</summary>
    public TimeSpan? GetThrottledTime()
    {
        if (_file is null || time.Now() < _nextReadAt)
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

        _nextReadAt = _throttled is { Ticks: > 0 } ? Instant.Origin : time.Now() + IdleReadInterval;
        return _throttled;
    }

    private static long? ParseField(ReadOnlySpan<byte> stat, ReadOnlySpan<byte> name)
    {
        var index = stat.IndexOf(name);
        if (index < 0 || !Utf8Parser.TryParse(stat[(index + name.Length)..], out long number, out _))
        {
            return null;
        }

        return number >= 0 ? number : null;
    }
}
