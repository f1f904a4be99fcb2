using System.Globalization;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>Controls one real etcd process and injects faults into it.</summary>
internal sealed class EtcdMember(
    EtcdRelease release, string name, int clientPort, int peerPort, string dataDirectory, IReadOnlyList<string> arguments)
        : IAsyncDisposable
{
    private RunningProcess? _process;

    public string Name => name;

    public int ClientPort => clientPort;

    public int PeerPort => peerPort;

    /// <summary>The host on which the member serves clients.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>The network namespace of the member, or null for the namespace of the test process.</summary>
    public string? Namespace { get; init; }

    /// <summary>The release to use for the next start.</summary>
    public EtcdRelease Release { get; set; } = release;

    /// <summary>Additional arguments for the next start.</summary>
    public IReadOnlyList<string> ExtraArguments { get; set; } = [];

    /// <summary>The open file limit for the next start, or null to inherit it. etcd derives its connection limit at startup.</summary>
    public int? OpenFileLimit { get; set; }

    /// <summary>The disk for the next start, or null to leave fdatasync as fast as the data directory is.</summary>
    public SimulatedDisk? Disk { get; set; }

    /// <summary>The address as host:port, which is also the endpoint label.</summary>
    public string Endpoint => string.Create(CultureInfo.InvariantCulture, $"{Host}:{clientPort}");

    /// <summary>The member ID in hexadecimal, or null unless the member was added to a running cluster.</summary>
    public string? MemberId { get; set; }

    /// <summary>The ID of the running process.</summary>
    public int ProcessId => Process.Id;

    public string DatabaseFile => Path.Combine(dataDirectory, "member/snap/db");

    public string Log => _process?.Errors ?? "";

    public bool IsRunning => _process is { HasExited: false };

    private RunningProcess Process => _process ?? throw new InvalidOperationException($"{name} is not running");

    // etcd 3.4 refuses to start on arm64 unless ETCD_UNSUPPORTED_ARCH is set.
    public void Start(IReadOnlyDictionary<string, string>? environment = null)
    {
        // All wrappers call exec, so the process ID is that of etcd.
        string[] command =
        [
            .. Namespace is null ? (string[])[] : [Tools.Find("ip")!, "netns", "exec", Namespace],
            .. OpenFileLimit is { } limit ? ["prlimit", FormattableString.Invariant($"--nofile={limit}")] : (string[])[],
            .. Disk?.Command ?? [],
            Release.Etcd, .. arguments, .. ExtraArguments,
        ];
        _process = RunningProcess.Start(
            command[0],
            command[1..],
            RuntimeInformation.OSArchitecture == Architecture.Arm64
                ? new Dictionary<string, string>(environment ?? new Dictionary<string, string>()) { ["ETCD_UNSUPPORTED_ARCH"] = "arm64" }
                : environment);
    }

    /// <summary>Limits the member's CPU time until the result is disposed.</summary>
    public Task<IAsyncDisposable> LimitCpuAsync(int millicores) => CpuLimit.StartAsync(Process.Id, millicores);

    /// <summary>
    /// Sends SIGSTOP and waits until every thread has stopped. The kernel still accepts connections, but the member does not respond.
    /// </summary>
    public async Task FreezeAsync()
    {
        await Process.SignalAsync("STOP");
        await Condition.EventuallyAsync(
            () => Task.FromResult(AllThreadsMatch(Process.Id, status => status.Contains("State:\tT (stopped)", StringComparer.Ordinal))),
            Condition.Deadline, "every thread has stopped"); // kill(2) can return before threads on other cores have stopped.
    }

    /// <summary>
    /// Freezes members for the given duration. A single shell sends both signals so that a busy machine adds little to the pause.
    /// </summary>
    public static Task FreezeForAsync(TimeSpan duration, IEnumerable<EtcdMember> members) => RunningProcess.RunAsync(
        "bash", ["-c", "time=$0; kill -STOP $@; sleep $time; kill -CONT $@",
            duration.TotalSeconds.ToString(CultureInfo.InvariantCulture),
            .. members.Select(m => m.ProcessId.ToString(CultureInfo.InvariantCulture))]);

    public Task ThawAsync() => Process.SignalAsync("CONT");

    /// <summary>
    /// Stops or resumes reading the member's stderr. While it is not read, the member blocks when it next writes log output.
    /// </summary>
    public Task SetLogReadingAsync(bool enabled) => Process.SetStderrReadingAsync(enabled);

    /// <summary>Sends SIGKILL and waits for the process to exit.</summary>
    public async Task KillAsync()
    {
        await Process.DisposeAsync();
        _process = null;
    }

    /// <summary>Sends SIGTERM and waits for the process to exit.</summary>
    public async Task StopAsync()
    {
        await Process.SignalAsync("TERM");
        await Process.WaitForExitAsync();
        await KillAsync();
    }

    /// <summary>
    /// Delays every fdatasync, of both the WAL and the backend, until the result is disposed. Returns once every thread is traced.
    /// </summary>
    public Task<IAsyncDisposable> DelayFdatasyncAsync(TimeSpan delay) => DelayFdatasyncAsync(delay, []);

    /// <summary>
    /// Delays only the WAL fdatasync, so that status requests and serializable reads keep working. If the backend is delayed too, either
    /// sync may hang first, and a hung backend commit holds a lock that those requests need.
    /// </summary>
    public Task<IAsyncDisposable> DelayWalFsyncAsync(TimeSpan delay) =>
        DelayFdatasyncAsync(
            delay, Directory.GetFiles(Path.Combine(dataDirectory, "member/wal"), "*.wal").SelectMany(f => new[] { "-P", f }));

    /// <summary>Delays only the backend fdatasync. The commit waits for it while holding the lock that all other operations need.</summary>
    public Task<IAsyncDisposable> DelayBackendFsyncAsync(TimeSpan delay) =>
        DelayFdatasyncAsync(delay, ["-P", DatabaseFile]);

    /// <summary>Delays every rename. Defragmentation ends with a rename and locks the backend until it completes.</summary>
    public Task<IAsyncDisposable> DelayRenamesAsync(TimeSpan delay) =>
        SyscallDelay.StartAsync(Process.Id, "rename,renameat,renameat2", delay);

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await KillAsync();
        }
    }

    private Task<IAsyncDisposable> DelayFdatasyncAsync(TimeSpan delay, IEnumerable<string> filter) =>
        SyscallDelay.StartAsync(Process.Id, "fdatasync", delay, filter);

    private static bool AllThreadsMatch(int processId, Func<IEnumerable<string>, bool> predicate)
    {
        try
        {
            return Directory.GetDirectories($"/proc/{processId}/task").All(task => predicate(File.ReadLines(Path.Combine(task, "status"))));
        }
        catch (IOException)
        {
            return false; // A thread exited after the directory was listed. The caller polls again.
        }
    }
}
