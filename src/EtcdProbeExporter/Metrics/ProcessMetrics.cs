using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// The process_* metrics that every Prometheus client exposes, and what the garbage collector does to this process: a probe that overlaps a
/// pause measures the pause. The library's own have other names than those that our users were promised.
/// </summary>
internal static class ProcessMetrics
{
    /// <summary>Read at a scrape.</summary>
    public static readonly MetricTable<ProcessState> State = new MetricTable<ProcessState>()
        .Total(
            "process_cpu_seconds_total",
            "Total user and system CPU time spent in seconds.",
            p => p.Stat?.CpuTicks / ProcStat.TicksPerSecond)
        .Gauge(
            "process_resident_memory_bytes",
            "Resident memory size in bytes.",
            p => (double?)p.Stat?.ResidentPages * Environment.SystemPageSize)
        .Gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.", p => p.Stat?.VirtualBytes)
        .Gauge("process_open_fds", "Number of open file descriptors.", p => p.OpenFiles)
        .Gauge("process_max_fds", "Maximum number of open file descriptors.", p => p.MaxFiles)
        .Gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.", p => p.StartTime)
        .Gauge("process_threads", "Number of OS threads in the process.", p => p.Stat?.Threads)
        .Total(
            "dotnet_gc_collections_total",
            "Total number of garbage collections of the generation. A collection also counts for all younger generations.",
            ["generation"],
            // Not made exclusive by subtraction: a collection between two reads would let the difference fall, a false counter reset.
            _ => Enumerable.Range(0, GC.MaxGeneration + 1).Select(age => new Sample(GC.CollectionCount(age), $"{age}")))
        .Total(
            "dotnet_gc_pause_seconds_total",
            "Total time that garbage collection paused all managed threads.",
            _ => GC.GetTotalPauseDuration().TotalSeconds)
        .Gauge(
            "dotnet_gc_heap_size_bytes",
            "Bytes allocated on the managed heap, including garbage that has not been collected yet.",
            _ => GC.GetTotalMemory(forceFullCollection: false))
        .Total(
            "dotnet_gc_allocated_bytes_total",
            "Total bytes allocated on the managed heap since the process started.",
            _ => GC.GetTotalAllocatedBytes(precise: false));
}

/// <summary>
/// What the system says of this process. Read from <c>/proc</c>, never through <c>System.Diagnostics.Process</c>, which opens a file per
/// thread. What cannot be read (another system, a sandbox) is null.
/// </summary>
internal sealed class ProcessState(string procPath = ProcessState.Proc)
{
    private const string Proc = "/proc";

    // Once: btime follows every step of the wall clock, and a start time that moves looks like a restart.
    public double? StartTime { get; } =
        RegularFile.TextOrNull($"{procPath}/self/stat") is { } text && ProcStat.Parse(text) is { } stat
        && RegularFile.TextOrNull($"{procPath}/stat") is { } system && ProcText.ParseBootTime(system) is { } boot
            ? boot + (stat.StartTicks / ProcStat.TicksPerSecond)
            : null;

    public ProcStat? Stat { get; private set; }

    public int? OpenFiles { get; private set; }

    public double? MaxFiles { get; private set; }

    /// <summary>Looks again.</summary>
    public ProcessState Now()
    {
        Stat = RegularFile.TextOrNull($"{procPath}/self/stat") is { } text ? ProcStat.Parse(text) : null;
        OpenFiles = CountOpenFiles();
        MaxFiles = RegularFile.TextOrNull($"{procPath}/self/limits") is { } limits ? ProcText.ParseMaxOpenFiles(limits) : null;
        return this;
    }

    private int? CountOpenFiles()
    {
        // Since Linux 6.2 their number is the size of that folder (Documentation/filesystems/proc.rst); listing it asks for each.
        if (procPath == Proc && FileStatus.Of($"{Proc}/self/fd") is { Size: > 0 and var open })
        {
            return (int)open;
        }

        try
        {
            // One of them is the descriptor by which the directory itself is being read.
            return Directory.EnumerateFileSystemEntries(Path.Combine(procPath, "self/fd")).Count() - 1;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

/// <summary>What we need of <c>/proc/self/stat</c>, see proc_pid_stat(5).</summary>
/// <param name="CpuTicks">User and system time, in clock ticks.</param>
/// <param name="Threads">All threads, those of the runtime included.</param>
/// <param name="StartTicks">Clock ticks from boot to the start of the process.</param>
/// <param name="VirtualBytes">Address space.</param>
/// <param name="ResidentPages">Pages in memory.</param>
internal readonly record struct ProcStat(ulong CpuTicks, long Threads, ulong StartTicks, ulong VirtualBytes, long ResidentPages)
{
    /// <summary>USER_HZ. The kernel converts to it whatever it ticks at itself; it is 100 wherever .NET runs.</summary>
    public const double TicksPerSecond = 100;

    /// <returns>Null when the text is not such a file's.</returns>
    public static ProcStat? Parse(string text)
    {
        // The second field is the file name in parentheses, and that may hold spaces and parentheses itself.
        var afterName = text.LastIndexOf(')');
        if (afterName < 0)
        {
            return null;
        }

        // The manual counts from 1; the first field after the name is number 3.
        var fields = text[(afterName + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        string? Field(int number) => number - 3 < fields.Length ? fields[number - 3] : null;

        return ulong.TryParse(Field(14), CultureInfo.InvariantCulture, out var user)
            && ulong.TryParse(Field(15), CultureInfo.InvariantCulture, out var system)
            && long.TryParse(Field(20), CultureInfo.InvariantCulture, out var threads)
            && ulong.TryParse(Field(22), CultureInfo.InvariantCulture, out var start)
            && ulong.TryParse(Field(23), CultureInfo.InvariantCulture, out var virtualBytes)
            && long.TryParse(Field(24), CultureInfo.InvariantCulture, out var residentPages)
            ? new ProcStat(user + system, threads, start, virtualBytes, residentPages)
            : null;
    }
}

/// <summary>Single values out of the line-based files of <c>/proc</c>; null when the file has no such line.</summary>
internal static class ProcText
{
    /// <summary>The soft limit in <c>/proc/self/limits</c>: the one at which opening a file fails.</summary>
    public static double? ParseMaxOpenFiles(string limits) => FirstNumberAfter("Max open files ", limits);

    /// <summary>The boot time in <c>/proc/stat</c>, in seconds of the Unix epoch.</summary>
    public static double? ParseBootTime(string stat) => FirstNumberAfter("btime ", stat);

    private static double? FirstNumberAfter(string start, string text) =>
        Array.Find(text.Split('\n'), line => line.StartsWith(start, StringComparison.Ordinal))?[start.Length..].Trim().Split(' ')[0] switch
        {
            "unlimited" => double.PositiveInfinity,
            var word => ulong.TryParse(word, NumberStyles.None, null, out var number) ? number : null,
        };
}
