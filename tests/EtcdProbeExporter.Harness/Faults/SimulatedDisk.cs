using System.Diagnostics;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Faults;

/// <summary>Gives the fdatasync calls of a member a latency that can change while the member runs. Requires gcc.</summary>
internal sealed class SimulatedDisk
{
    private static readonly Lazy<Task<string>> Wrapper = new(CompileAsync);

    private readonly string _latencyFile;

    private SimulatedDisk(string wrapper, string latencyFile) => (Command, _latencyFile) = ([wrapper, latencyFile], latencyFile);

    /// <summary>The latency of an ordinary cloud volume, in milliseconds.</summary>
    public static (int Min, int Max) Normal => (3, 8);

    /// <summary>The command that runs etcd on this disk, without etcd's own command line.</summary>
    public IReadOnlyList<string> Command { get; }

    public static async Task<SimulatedDisk> CreateAsync(string latencyFile)
    {
        var disk = new SimulatedDisk(await Wrapper.Value, latencyFile);
        disk.SetLatency(Normal, Normal);
        return disk;
    }

    /// <summary>Blocks every call to the disks until the same moment, as storage that is away for a while does.</summary>
    public static async Task StallAsync(IReadOnlyList<SimulatedDisk> disks, TimeSpan duration)
    {
        var clock = Stopwatch.StartNew();
        while ((int)(duration - clock.Elapsed).TotalMilliseconds is > 0 and var remaining)
        {
            foreach (var disk in disks)
            {
                disk.SetLatency(remaining);
            }

            await Task.Delay(50);
        }

        foreach (var disk in disks)
        {
            disk.SetLatency(Normal, Normal);
        }
    }

    public void SetLatency(int milliseconds) => SetLatency((milliseconds, milliseconds), (milliseconds, milliseconds));

    /// <summary>Sets the range of milliseconds for later calls. A backend commit makes two calls.</summary>
    public void SetLatency((int Min, int Max) wal, (int Min, int Max) backend)
    {
        File.WriteAllText(
            _latencyFile + ".new", string.Join(' ', new[] { wal.Min, wal.Max, backend.Min, backend.Max }.Select(ms => 1000L * ms)));
        File.Move(_latencyFile + ".new", _latencyFile, overwrite: true);
    }

    private static async Task<string> CompileAsync()
    {
        var binary = Path.Combine(AppContext.BaseDirectory, "simulated-disk");
        var source = Path.Combine(Repository.Root, "tests", "EtcdProbeExporter.Harness", "Faults", "simulated-disk.c");
        await RunningProcess.RunAsync("gcc", ["-O2", "-Wall", "-Werror", "-pthread", "-o", binary, source]);
        return binary;
    }
}
