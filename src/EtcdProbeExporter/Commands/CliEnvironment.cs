using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Commands;

/// <summary>What the command line touches of the outside world, so that it runs in-process in tests.</summary>
internal sealed record CliEnvironment(
    TextWriter Output, TextWriter Error, Func<string, string?> Variable, Func<string, string> ReadFile)
{
    // For as long as the process lives.
    private static readonly List<SafeFileHandle> Held = [];

    /// <summary>The one clock of the process; handed to everything that needs the time.</summary>
    public TimeProvider Time { get; init; } = PreciseTimeProvider.Instance;

    /// <summary>How the domain of --discovery-srv is asked for endpoints.</summary>
    public ServiceLookup Services { get; init; } = SrvRecords.LookUpAsync;

    /// <summary>Of all variables that there are.</summary>
    public IReadOnlyList<string> VariableNames { get; init; } = [];

    /// <summary>Of all processes that can be seen, the first one first: in a container the exporter.</summary>
    public Func<IEnumerable<IReadOnlyList<string>>> CommandLines { get; init; } = () => [];

    public bool OutputIsTerminal { get; init; }

    public bool ErrorIsTerminal { get; init; }

    /// <summary>Columns of a line.</summary>
    public int OutputWidth { get; init; } = 80;

    /// <summary>Those that the process may use: a CPU limit of its container counts (.NET rounds it up).</summary>
    public int Processors { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// Whether systemd has opened sockets for this process (sd_listen_fds(3)). Kestrel asks the same, and would serve nowhere without them.
    /// </summary>
    public bool HasSystemdSockets =>
        Variable("LISTEN_PID") == Environment.ProcessId.ToString()
        && int.TryParse(Variable("LISTEN_FDS"), CultureInfo.InvariantCulture, out var sockets) && sockets > 0;

    /// <summary>RLIMIT_NOFILE; null: none, or unknown.</summary>
    public double? OpenFileLimit { get; init; }

    /// <summary>
    /// Colour only where a person looks, and not where they asked for none: https://no-color.org, any value that is not empty.
    /// </summary>
    public bool OutputHasColour =>
        OutputIsTerminal && string.IsNullOrEmpty(Variable("NO_COLOR")) && Variable("TERM") is not (null or "dumb");

    /// <summary>That of this process; to be asked for once, before anything is opened.</summary>
    public static CliEnvironment OfProcess()
    {
        HoldStandardDescriptors();
        var (output, error) = (IsOurs(1), IsOurs(2));
        return new CliEnvironment(
            TextWriter.Synchronized(new StandardWriter(output ? Console.OpenStandardOutput() : null, mustArrive: true)),
            TextWriter.Synchronized(new StandardWriter(error ? Console.OpenStandardError() : null, mustArrive: false)),
            Environment.GetEnvironmentVariable,
            RegularFile.ReadAllText)
        {
            VariableNames = [.. Environment.GetEnvironmentVariables().Keys.Cast<string>()],
            CommandLines = OfAllProcesses,
            OutputIsTerminal = output && !Console.IsOutputRedirected,
            OutputWidth = WidthOf(
                Environment.GetEnvironmentVariable("COLUMNS"), output && !Console.IsOutputRedirected ? WidthOfTerminal() : null),
            ErrorIsTerminal = error && !Console.IsErrorRedirected,
            OpenFileLimit = RegularFile.TextOrNull("/proc/self/limits") is { } limits ? ProcText.ParseMaxOpenFiles(limits) : null,
        };
    }

    /// <summary>
    /// As COLUMNS has it or the terminal, within reason. Without either no line is broken and no table cut in two: what goes to a file or
    /// another program is searched line by line.
    /// </summary>
    public static int WidthOf(string? columns, int? terminal) =>
        (ValueForms.WholeNumber(columns) is > 0 and var asked ? asked : terminal) is { } width ? Math.Clamp(width, 60, 200) : int.MaxValue;

    /// <summary>
    /// Takes descriptors 0 to 2 where they are free, so that no socket of ours ever gets them: the runtime and the C library write to them
    /// on their own. A new descriptor is always the lowest free one (open(2)).
    /// </summary>
    private static void HoldStandardDescriptors()
    {
        try
        {
            while (Held.Count < 3)
            {
                var handle = File.OpenHandle("/dev/null", FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
                if (handle.DangerousGetHandle() > 2)
                {
                    handle.Dispose();
                    return;
                }

                Held.Add(handle);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // no /dev/null here: then there is nothing to be done about it
        }
    }

    private static int WidthOfTerminal()
    {
        try
        {
            return Console.WindowWidth is > 0 and var width ? width : 80; // 0 where it is not set
        }
        catch (IOException)
        {
            return 80;
        }
    }

    private static bool IsOurs(int descriptor) =>
        !Directory.Exists("/proc/self/fdinfo")
        || (RegularFile.TextOrNull($"/proc/self/fdinfo/{descriptor}") is { } info && InheritedDescriptor.IsWritable(info));

    private static IEnumerable<IReadOnlyList<string>> OfAllProcesses() =>
        (Directory.Exists("/proc") ? Directory.EnumerateDirectories("/proc").Select(Path.GetFileName) : [])
            .Select(ValueForms.WholeNumber).Where(id => id > 0).Order()
            .Select(id => RegularFile.TextOrNull($"/proc/{id}/cmdline")).OfType<string>()
            .Select(line => line.TrimEnd('\0').Split('\0'));
}
