using System.Globalization;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration.Srv;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// Abstracts the process environment (standard streams, variables, files and clock), so that tests can run the CLI in-process.
/// </summary>
internal sealed record CliEnvironment(TextWriter Output, TextWriter Error, Func<string, string?> GetVariable, FileReader ReadFile)
{
    /// <summary>The clock that is shared by every component in the process.</summary>
    public TimeProvider Time { get; init; } = PreciseTimeProvider.Instance;

    /// <summary>Detects pauses of this process. It must use the same clock as <see cref="Time"/>.</summary>
    public PauseDetector Pauses { get; init; } = PreciseTimeProvider.Instance.Pauses;

    /// <summary>Resolves the SRV records for --discovery-srv.</summary>
    public SrvLookup ResolveSrv { get; init; } = SrvResolver.ResolveAsync;

    /// <summary>The names of all environment variables.</summary>
    public IReadOnlyList<string> VariableNames { get; init; } = [];

    /// <summary>Lists the command lines of all visible processes in PID order. In a container, the first one is the exporter.</summary>
    public Func<IEnumerable<IReadOnlyList<string>>> GetCommandLines { get; init; } = () => [];

    /// <summary>Called once when the exporter has started.</summary>
    public Action OnStarted { get; init; } = () => { };

    public bool OutputIsTerminal { get; init; }

    public bool ErrorIsTerminal { get; init; }

    /// <summary>The line width of standard output, in columns.</summary>
    public int OutputWidth { get; init; } = 80;

    /// <summary>The number of CPUs available to the process. .NET takes a container's CPU limit into account and rounds it up.</summary>
    public int ProcessorCount { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// Whether systemd passed sockets to this process (sd_listen_fds(3)). Kestrel makes the same check, and would not listen anywhere if
    /// there are none.
    /// </summary>
    public bool HasSystemdSockets =>
        GetVariable("LISTEN_PID") == Environment.ProcessId.ToString()
        && int.TryParse(GetVariable("LISTEN_FDS"), CultureInfo.InvariantCulture, out var sockets) && sockets > 0;

    /// <summary>The socket on which systemd expects keep-alive messages from this process, or null if it expects none.</summary>
    public string? SystemdWatchdogSocket
    {
        get
        {
            if (GetVariable("WATCHDOG_USEC") is null || (GetVariable("WATCHDOG_PID") is { } pid && pid != Environment.ProcessId.ToString()))
            {
                return null;
            }

            return GetVariable("NOTIFY_SOCKET") switch
            {
                ['@', .. var name] => $"\0{name}", // The abstract namespace.
                ['/', ..] path => path,
                _ => null,
            };
        }
    }

    /// <summary>The value of RLIMIT_NOFILE, or null if it is unknown.</summary>
    public double? OpenFileLimit { get; init; }

    /// <summary>
    /// Whether to use color. Color requires a capable terminal, and any non-empty NO_COLOR disables it (https://no-color.org).
    /// </summary>
    public bool OutputSupportsColor =>
        OutputIsTerminal && string.IsNullOrEmpty(GetVariable("NO_COLOR")) && GetVariable("TERM") is not (null or "dumb");

    /// <summary>Creates the environment of the current process.</summary>
    public static CliEnvironment FromCurrentProcess()
    {
        var hasOutput = IsInherited(descriptor: 1);
        var hasError = IsInherited(descriptor: 2);
        var output = hasOutput ? Console.OpenStandardOutput() : null;
        var error = hasError ? Console.OpenStandardError() : null;
        var outputIsTerminal = hasOutput && !Console.IsOutputRedirected;
        int? terminalWidth = outputIsTerminal ? GetTerminalWidth() : null;
        return new CliEnvironment(
            TextWriter.Synchronized(new StandardStreamWriter(output, throwOnFailure: true)),
            TextWriter.Synchronized(new StandardStreamWriter(error, throwOnFailure: false)),
            Environment.GetEnvironmentVariable,
            RegularFile.ReadAllText)
        {
            OnStarted = ProcessSetup.ReleaseStartupMemory,
            VariableNames = [.. Environment.GetEnvironmentVariables().Keys.Cast<string>()],
            GetCommandLines = ReadCommandLines,
            OutputIsTerminal = outputIsTerminal,
            OutputWidth = GetOutputWidth(Environment.GetEnvironmentVariable("COLUMNS"), terminalWidth),
            ErrorIsTerminal = hasError && !Console.IsErrorRedirected,
            OpenFileLimit = RegularFile.ReadTextOrNull("/proc/self/limits") is { } limits ? ProcFileParser.ParseMaxOpenFiles(limits) : null,
        };
    }

    /// <summary>
    /// Returns the output width from COLUMNS or the terminal, clamped to a usable range. If neither is available, the width is unlimited.
    /// Redirected output is usually searched line by line, so it must not be wrapped or split.
    /// </summary>
    public static int GetOutputWidth(string? columns, int? terminal)
    {
        var requested = ValueParsers.ParseWholeNumber(columns);
        var width = requested is > 0 ? requested : terminal;
        return width is null ? int.MaxValue : Math.Clamp(width.Value, 60, 200);
    }

    private static int GetTerminalWidth()
    {
        try
        {
            var width = Console.WindowWidth;
            return width > 0 ? width : 80; // The width is 0 if the terminal size is not set.
        }
        catch (IOException)
        {
            return 80;
        }
    }

    /// <summary>
    /// If the parent closed a standard stream (<c>2>&amp;-</c>), the runtime reuses its number for a file or socket, which must not receive
    /// the output. The runtime always sets FD_CLOEXEC, the only descriptor flag, and an inherited descriptor never has it (fcntl(2)).
    /// </summary>
    private static bool IsInherited(int descriptor)
    {
        const int GetFlagsCommand = 1;
        return !OperatingSystem.IsLinux() || Fcntl(descriptor, GetFlagsCommand) == 0;
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fcntl(int descriptor, int command);

    private static IEnumerable<IReadOnlyList<string>> ReadCommandLines() =>
        (Directory.Exists("/proc") ? Directory.EnumerateDirectories("/proc").Select(Path.GetFileName) : [])
            .Select(ValueParsers.ParseWholeNumber).Where(id => id > 0).Order()
            .Select(id => RegularFile.ReadTextOrNull($"/proc/{id}/cmdline")).OfType<string>()
            .Select(line => line.TrimEnd('\0').Split('\0'));
}
