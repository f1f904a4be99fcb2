using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>
/// Runs the published binary as the image and the manifests do, but without a container engine. The process gets its own read-only root
/// file system, no writable /tmp, no HOME, the image's unprivileged user, no capabilities, and a working directory that it cannot access.
/// The environment and entry point come from the Dockerfile. As in the manifests, files are mounted at /config and /tls. Requires root. If
/// no published binary is specified (see <see cref="ExporterProcess.Command"/>), the build output is used and the .NET runtime is mounted
/// alongside it.
/// </summary>
internal sealed partial class SimulatedContainer : IAsyncDisposable
{
    private const string User = "1654"; // This is APP_UID in the base image.

    // The arguments are the new root, a source and a target for each mount, "--", the user, and the command. The host's system directories
    // stand in for the base image, unless a mount target is inside one.
    private const string Script = """
        set -e
        root=$1; shift
        mount --make-rprivate /
        mount -t tmpfs -o mode=755 tmpfs "$root"
        mkdir -p "$root/proc" "$root/dev" "$root/hidden" "$root/tmp"
        chmod 700 "$root/hidden"
        mount -t proc proc "$root/proc"
        for device in null zero random urandom full; do touch "$root/dev/$device"; mount --bind "/dev/$device" "$root/dev/$device"; done
        targets=
        while [ "$1" != -- ]; do
          if [ -d "$1" ]; then mkdir -p "$root$2"; else mkdir -p "$root${2%/*}"; touch "$root$2"; fi
          mount --bind "$1" "$root$2"; mount -o remount,bind,ro "$root$2"; targets="$targets $2"; shift 2
        done
        shift
        for directory in usr bin sbin lib lib64 etc; do
          [ ! -e "$root/$directory" ] || continue
          if [ -L "/$directory" ]; then cp -P "/$directory" "$root/$directory"; elif [ -d "/$directory" ]; then mkdir -p "$root/$directory"; mount --bind "/$directory" "$root/$directory"; mount -o remount,bind,ro "$root/$directory"; fi
        done
        mount -o remount,ro "$root"
        for place in / /tmp /dev $targets; do if touch "$root$place/.writable" 2>/dev/null; then echo "$place can be written" >&2; exit 99; fi; done
        exec chroot "$root" /bin/sh -c 'user=$1; shift; cd /hidden; exec setpriv --reuid="$user" --regid="$user" --clear-groups --no-new-privs --inh-caps=-all --bounding-set=-all -- "$@"' sh "$@"
        """;

    private static readonly Lazy<Task<string>> InstallDirectory = new(InstallAsync);
    private static int _next;

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("etcd-probe-shipped-");

    private SimulatedContainer(string appDirectory)
    {
        AppDirectory = appDirectory;
        RootDirectory = _directory.CreateSubdirectory("root").FullName;
        ConfigDirectory = _directory.CreateSubdirectory("config").FullName;
        SecretsDirectory = _directory.CreateSubdirectory("tls").FullName;
    }

    /// <summary>
    /// The directory mounted at /config. Like <see cref="SecretsDirectory"/>, which is mounted at /tls, it can be updated while the
    /// exporter runs, as the kubelet does.
    /// </summary>
    public string ConfigDirectory { get; }

    public string SecretsDirectory { get; }

    private string AppDirectory { get; }

    private string RootDirectory { get; }

    public static async Task<SimulatedContainer> CreateAsync()
    {
        var container = new SimulatedContainer(await InstallDirectory.Value);
        // The test's umask may differ from the image's.
        await RunningProcess.RunAsync("chmod", ["-R", "a+rX", container._directory.FullName]);
        return container;
    }

    /// <summary>Starts the exporter. If <paramref name="traceFile"/> is set, strace writes the system calls to that file.</summary>
    public RunningProcess Start(IEnumerable<string> arguments, string? traceFile = null) =>
        Start(arguments, new ContainerOptions { Mounts = [(ConfigDirectory, "/config"), (SecretsDirectory, "/tls")] }, traceFile);

    /// <summary>Starts the exporter with the settings of a pod instead of the default mounts.</summary>
    public RunningProcess Start(IEnumerable<string> arguments, ContainerOptions options, string? traceFile = null)
    {
        var root = Path.Combine(RootDirectory, Interlocked.Increment(ref _next).ToString(CultureInfo.InvariantCulture));
        Directory.CreateDirectory(root);
        // Runtime diagnostics would create files in /tmp.
        string[] runtime = IsPublished ? [] : ["DOTNET_ROOT=/dotnet", "DOTNET_EnableDiagnostics=0"];
        string[] runtimeMount = IsPublished ? [] : [DotNetRoot, "/dotnet"];
        string[] network = options.NetworkNamespace is { } name ? ["ip", "netns", "exec", name] : [];
        string[] command =
        [
            .. network, "unshare", "-m", "sh", "-c", Script, "sh", root,
            AppDirectory, "/app", .. runtimeMount, .. options.Mounts.SelectMany(m => new[] { m.Source, m.Target }), "--",
            options.User ?? User, "env", "-i", "PATH=/usr/bin:/bin", .. runtime, .. ReadImageEnvironment(), .. options.Environment,
            .. ReadEntryPoint(), .. arguments,
        ];
        string[] tracer = traceFile is null
            ? []
            : ["strace", "-f", "-qq", "--seccomp-bpf", "-e", "trace=%file,execve,memfd_create", "-o", traceFile];
        string[] fullCommand = [.. tracer, .. command];
        return RunningProcess.Start(Tools.Find(fullCommand[0])!, fullCommand[1..]);
    }

    public async Task<(int ExitCode, string Output, string Errors)> RunAsync(IEnumerable<string> arguments, string? traceFile = null)
    {
        await using var process = Start(arguments, traceFile);
        await process.WaitForExitAsync();
        return (process.ExitCode, process.Output, process.Errors);
    }

    /// <summary>Sends SIGTERM to the process that strace started and waits for both to exit.</summary>
    public static async Task StopTracedAsync(RunningProcess tracer)
    {
        var id = tracer.Id.ToString(CultureInfo.InvariantCulture);
        var child = (await File.ReadAllTextAsync($"/proc/{id}/task/{id}/children")).Trim();
        await RunningProcess.SignalAsync("TERM", child);
        await tracer.WaitForExitAsync();
    }

    public ValueTask DisposeAsync()
    {
        _directory.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    private static bool IsPublished => ExporterProcess.Command is [_];

    // The runtime directory is shared/Microsoft.NETCore.App/VERSION under the .NET root.
    private static string DotNetRoot => Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());

    private static string Dockerfile => File.ReadAllText(Path.Combine(Repository.Root, "Dockerfile"));

    private static IEnumerable<string> ReadImageEnvironment() => EnvRegex().Matches(Dockerfile).Select(m => m.Groups[1].Value);

    private static IEnumerable<string> ReadEntryPoint() => QuotedStringRegex().Matches(EntryPointRegex().Match(Dockerfile).Groups[1].Value)
        .Select(m => m.Groups[1].Value);

    private static async Task<string> InstallAsync()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-published-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(directory, recursive: true);
        var buildOutput = Directory.GetFiles(AppContext.BaseDirectory)
            .Where(file => !file.EndsWith(".check-disk", StringComparison.Ordinal)); // Another test may be about to delete this file.
        foreach (var file in IsPublished ? ExporterProcess.Command : buildOutput)
        {
            File.Copy(file, Path.Combine(directory, Path.GetFileName(file)));
        }

        await RunningProcess.RunAsync("chmod", ["-R", "a+rX", directory]);
        return directory;
    }

    [GeneratedRegex(@"^ENV (\S+=\S+)$", RegexOptions.Multiline)]
    private static partial Regex EnvRegex();

    [GeneratedRegex(@"^ENTRYPOINT \[(.*)\]$", RegexOptions.Multiline)]
    private static partial Regex EntryPointRegex();

    [GeneratedRegex("\"([^\"]+)\"")]
    private static partial Regex QuotedStringRegex();
}
