using System.Globalization;

namespace EtcdProbeExporter.Harness.Faults;

/// <summary>Starves a running process of CPU, as a container limit that is far too low does.</summary>
internal static class CpuLimit
{
    private const string CgroupRoot = "/sys/fs/cgroup/cpu";

    /// <summary>The scheduling period, which is also the default of Linux and Kubernetes.</summary>
    private const int PeriodMicroseconds = 100_000;

    /// <summary>Limits the process until the result is disposed. Uses cgroup v1 if it is writable, and a duty cycle otherwise.</summary>
    public static async Task<IAsyncDisposable> StartAsync(int processId, int millicores) =>
        await TryStartCgroupAsync(processId, millicores) ?? StartDutyCycle(processId, millicores);

    /// <summary>Alternates SIGSTOP and SIGCONT until the result is disposed. This needs no privileges.</summary>
    public static IAsyncDisposable StartDutyCycle(int processId, int millicores)
    {
        var period = TimeSpan.FromMicroseconds(PeriodMicroseconds);
        var running = period * millicores / 1000;
        return new DutyCycle(period - running, running, [processId]);
    }

    private static async Task<IAsyncDisposable?> TryStartCgroupAsync(int processId, int millicores)
    {
        // The new cgroup is a child of the current one, so that the limits of the test run still apply.
        var current = File.ReadLines($"/proc/{processId}/cgroup").Select(line => line.Split(':', 3))
            .FirstOrDefault(fields => fields[1].Split(',').Contains("cpu"))?[2];
        var parent = Path.Join(CgroupRoot, current);
        if (current is null || !File.Exists(Path.Combine(parent, "cpu.cfs_quota_us")))
        {
            return null;
        }

        var cgroup = new Cgroup(parent, Path.Combine(parent, $"etcd-probe-test-{Guid.NewGuid():N}"));
        try
        {
            await cgroup.CreateAsync(processId, PeriodMicroseconds / 1000 * millicores);
            return cgroup;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            await cgroup.DisposeAsync();
            return null;
        }
    }

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);

    private sealed class Cgroup(string parent, string directory) : IAsyncDisposable
    {
        private const string ProcessList = "cgroup.procs";

        public async Task CreateAsync(int processId, int quotaMicroseconds)
        {
            Directory.CreateDirectory(directory);
            await File.WriteAllTextAsync(Path.Combine(directory, "cpu.cfs_period_us"), Format(PeriodMicroseconds));
            await File.WriteAllTextAsync(Path.Combine(directory, "cpu.cfs_quota_us"), Format(quotaMicroseconds));
            await File.WriteAllTextAsync(Path.Combine(directory, ProcessList), Format(processId));
        }

        public async ValueTask DisposeAsync() =>
            await Condition.EventuallyAsync(TryRemoveAsync, Condition.Deadline, $"{directory} is removed");

        private async Task<bool> TryRemoveAsync()
        {
            if (!Directory.Exists(directory))
            {
                return true;
            }

            try
            {
                foreach (var processId in await File.ReadAllLinesAsync(Path.Combine(directory, ProcessList)))
                {
                    await File.WriteAllTextAsync(Path.Combine(parent, ProcessList), processId);
                }

                Directory.Delete(directory);
                return true;
            }
            catch (IOException)
            {
                return false; // The process is exiting. It cannot be moved, and keeps the cgroup busy until it is gone.
            }
        }
    }
}
