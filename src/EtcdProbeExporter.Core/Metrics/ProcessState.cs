using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Reads the statistics of this process from <c>/proc</c>. It avoids <c>System.Diagnostics.Process</c>, which opens one file per thread. A
/// value is null if it cannot be read, for example on another operating system or in a sandbox.
/// </summary>
internal sealed class ProcessState(string procPath = ProcessState.DefaultProcPath)
{
    private const string DefaultProcPath = "/proc";

    // This is read only once, because btime changes whenever the wall clock is stepped. A changed start time looks like a restart.
    public double? StartTime { get; } = ReadStartTime(procPath);

    public ProcStat? Stat { get; private set; }

    public int? OpenFiles { get; private set; }

    public double? MaxOpenFiles { get; private set; }

    /// <summary>Rereads the statistics and returns this instance.</summary>
    public ProcessState Refresh()
    {
        Stat = ReadStat(procPath);
        OpenFiles = CountOpenFiles();
        MaxOpenFiles = RegularFile.ReadTextOrNull($"{procPath}/self/limits") is { } limits
            ? ProcFileParser.ParseMaxOpenFiles(limits) : null;
        return this;
    }

    private static ProcStat? ReadStat(string directory) =>
        RegularFile.ReadTextOrNull($"{directory}/self/stat") is { } text ? ProcStat.Parse(text) : null;

    private static double? ReadStartTime(string directory)
    {
        if (ReadStat(directory) is not { } stat || RegularFile.ReadTextOrNull($"{directory}/stat") is not { } systemStat)
        {
            return null;
        }

        return ProcFileParser.ParseBootTime(systemStat) is { } bootTime ? bootTime + (stat.StartTicks / ProcStat.TicksPerSecond) : null;
    }

    private int? CountOpenFiles()
    {
        // Since Linux 6.2, the size of this directory is the number of open descriptors (Documentation/filesystems/proc.rst). That is
        // cheaper than listing every entry.
        if (procPath == DefaultProcPath && FileStatus.FromPath($"{DefaultProcPath}/self/fd") is { Size: > 0 } status)
        {
            return (int)status.Size;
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
