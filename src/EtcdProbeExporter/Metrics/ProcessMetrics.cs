using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Defines the standard process_* metrics and the garbage collector metrics. GC pauses matter because they add to the latency of any probe
/// that overlaps them. The metrics built into prometheus-net are not used, because their names differ from the documented ones.
/// </summary>
internal static class ProcessMetrics
{
    /// <summary>The metrics that are read at scrape time.</summary>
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
        .Gauge("process_max_fds", "Maximum number of open file descriptors.", p => p.MaxOpenFiles)
        .Gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.", p => p.StartTime)
        .Gauge("process_threads", "Number of OS threads in the process.", p => p.Stat?.Threads)
        .Total(
            "dotnet_gc_collections_total",
            "Total number of garbage collections of the generation. A collection also counts for all younger generations.",
            ["generation"],
            // The counts are not made exclusive by subtraction. A collection between two reads could lower the difference, which would look
            // like a counter reset.
            _ =>
                Enumerable.Range(0, GC.MaxGeneration + 1).Select(generation => new Sample(GC.CollectionCount(generation), $"{generation}")))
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
/// Reads the statistics of this process from <c>/proc</c>. It avoids <c>System.Diagnostics.Process</c>, which opens one file per thread. A
/// value is null if it cannot be read, for example on another operating system or in a sandbox.
/// </summary>
internal sealed class ProcessState(string procPath = ProcessState.DefaultProcPath)
{
    private const string DefaultProcPath = "/proc";

    // This is read only once, because btime changes whenever the wall clock is stepped. A changed start time looks like a restart.
    public double? StartTime { get; } =
        RegularFile.ReadTextOrNull($"{procPath}/self/stat") is { } text && ProcStat.Parse(text) is { } stat
        && RegularFile.ReadTextOrNull($"{procPath}/stat") is { } system && ProcFileParser.ParseBootTime(system) is { } boot
            ? boot + (stat.StartTicks / ProcStat.TicksPerSecond)
            : null;

    public ProcStat? Stat { get; private set; }

    public int? OpenFiles { get; private set; }

    public double? MaxOpenFiles { get; private set; }

    /// <summary>Rereads the statistics and returns this instance.</summary>
    public ProcessState Refresh()
    {
        Stat = RegularFile.ReadTextOrNull($"{procPath}/self/stat") is { } text ? ProcStat.Parse(text) : null;
        OpenFiles = CountOpenFiles();
        MaxOpenFiles = RegularFile.ReadTextOrNull($"{procPath}/self/limits") is { } limits
            ? ProcFileParser.ParseMaxOpenFiles(limits) : null;
        return this;
    }

    private int? CountOpenFiles()
    {
        // Since Linux 6.2, the size of this directory is the number of open descriptors (Documentation/filesystems/proc.rst). That is
        // cheaper than listing every entry.
        if (procPath == DefaultProcPath && FileStatus.FromPath($"{DefaultProcPath}/self/fd") is { Size: > 0 and var open })
        {
            return (int)open;
        }

        try
        {
            // Exclude the descriptor that is used to read the directory itself.
            return Directory.EnumerateFileSystemEntries(Path.Combine(procPath, "self/fd")).Count() - 1;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

/// <summary>Holds the fields of <c>/proc/self/stat</c> that the exporter uses. See proc_pid_stat(5).</summary>
/// <param name="CpuTicks">The sum of user and system time, in clock ticks.</param>
/// <param name="Threads">The number of threads, including the runtime's own.</param>
/// <param name="StartTicks">The time from boot to the start of the process, in clock ticks.</param>
/// <param name="VirtualBytes">The size of the virtual address space.</param>
/// <param name="ResidentPages">The resident set size, in pages.</param>
internal readonly record struct ProcStat(ulong CpuTicks, long Threads, ulong StartTicks, ulong VirtualBytes, long ResidentPages)
{
    /// <summary>USER_HZ, which is independent of the kernel's internal tick rate. It is 100 on every platform that .NET supports.</summary>
    public const double TicksPerSecond = 100;

    /// <returns>The parsed fields, or null if the text is malformed.</returns>
    public static ProcStat? Parse(string text)
    {
        // The second field is the executable name in parentheses. The name itself can contain spaces and parentheses.
        var nameEnd = text.LastIndexOf(')');
        if (nameEnd < 0)
        {
            return null;
        }

        // The man page numbers the fields from 1, so the first field after the name is field 3.
        var fields = text[(nameEnd + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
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

/// <summary>Parses single values from line-based <c>/proc</c> files. Each method returns null if the line is missing.</summary>
internal static class ProcFileParser
{
    /// <summary>Returns the soft limit from <c>/proc/self/limits</c>, which is the limit at which opening a file fails.</summary>
    public static double? ParseMaxOpenFiles(string limits) => ParseLineValue("Max open files ", limits);

    /// <summary>Returns the boot time from <c>/proc/stat</c>, in seconds since the Unix epoch.</summary>
    public static double? ParseBootTime(string stat) => ParseLineValue("btime ", stat);

    private static double? ParseLineValue(string prefix, string text) =>
        Array.Find(text.Split('\n'), line => line.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..].Trim()
            .Split(' ')[0] switch
        {
            "unlimited" => double.PositiveInfinity,
            var token => ulong.TryParse(token, NumberStyles.None, null, out var number) ? number : null,
        };
}
