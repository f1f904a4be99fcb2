using System.Globalization;

namespace EtcdProbeExporter.Metrics;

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
