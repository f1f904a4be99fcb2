using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>The CPU usage, in cores, and the context switches per second of a process.</summary>
internal sealed record ProcessUsage(double Cores, double ContextSwitches)
{
    /// <summary>Measures a process for the given duration. The context switches of a thread that exits meanwhile are not counted.</summary>
    public static async Task<ProcessUsage> MeasureAsync(int processId, TimeSpan duration)
    {
        var (cpuBefore, switchesBefore, startedAt) = (GetCpuTime(processId), ReadContextSwitches(processId), Stopwatch.GetTimestamp());
        await Task.Delay(duration);
        var (cpu, elapsed) = (GetCpuTime(processId) - cpuBefore, Stopwatch.GetElapsedTime(startedAt));
        var switches = ReadContextSwitches(processId).Sum(thread => thread.Value - switchesBefore.GetValueOrDefault(thread.Key));
        return new ProcessUsage(cpu / elapsed, switches / elapsed.TotalSeconds);
    }

    /// <summary>
    /// Reads the CPU clock of a process (clock_getcpuclockid(3)). <see cref="Process.TotalProcessorTime"/> advances in steps of 10 ms,
    /// which is several seconds of an idle prober.
    /// </summary>
    public static TimeSpan GetCpuTime(int processId) =>
        GetCpuClockId(processId, out var clock) == 0 && GetClockTime(clock, out var time) == 0
            ? TimeSpan.FromSeconds(time.Seconds) + TimeSpan.FromMicroseconds(time.Nanoseconds / 1000)
            : throw new InvalidOperationException($"cannot read the CPU clock of process {processId}");

    private static Dictionary<string, long> ReadContextSwitches(int processId)
    {
        var switches = new Dictionary<string, long>();
        foreach (var thread in Directory.GetDirectories(FormattableString.Invariant($"/proc/{processId}/task")))
        {
            try
            {
                switches[thread] = File.ReadLines($"{thread}/status")
                    .Where(line => line.Contains("voluntary_ctxt_switches:", StringComparison.Ordinal))
                    .Sum(line => long.Parse(line.Split(':')[1], CultureInfo.InvariantCulture));
            }
            catch (IOException) when (!Directory.Exists(thread))
            {
                // The thread has exited.
            }
        }

        return switches;
    }

    [DllImport("libc", EntryPoint = "clock_getcpuclockid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetCpuClockId(int processId, out int clock);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetClockTime(int clock, out TimeSpec time);

    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);
}
