using System.Globalization;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Faults;

/// <summary>Uses strace to delay system calls of a running process, which simulates a slow or hung disk.</summary>
internal static class SyscallDelay
{
    /// <summary>Delays the system calls until the result is disposed. Returns once every thread is traced.</summary>
    /// <param name="processId">The ID of the target process.</param>
    /// <param name="syscalls">A comma-separated list of system call names.</param>
    /// <param name="delay">The delay before each call.</param>
    /// <param name="filter">Additional strace arguments that select which calls are delayed.</param>
    public static async Task<IAsyncDisposable> StartAsync(int processId, string syscalls, TimeSpan delay, params IEnumerable<string> filter)
    {
        var microseconds = (long)delay.TotalMicroseconds;
        var strace = RunningProcess.Start("strace",
        [
            "-f", "-qq", "-o", "/dev/null", "-e", "trace=" + syscalls,
            "-e", string.Create(CultureInfo.InvariantCulture, $"inject={syscalls}:delay_enter={microseconds}"),
            "-p", processId.ToString(CultureInfo.InvariantCulture), .. filter,
        ]);
        try
        {
            await Condition.EventuallyAsync(
                () =>
                    Task.FromResult(
                        strace.HasExited ? throw new InvalidOperationException($"strace exited: {strace.Errors}") : IsTraced(processId)),
                Condition.Deadline,
                "strace attached to every thread");
        }
        catch
        {
            await new StraceSession(processId, strace).DisposeAsync(); // Otherwise the delay would remain in effect.
            throw;
        }

        return new StraceSession(processId, strace);
    }

    private static bool IsTraced(int processId)
    {
        try
        {
            return Directory.GetDirectories($"/proc/{processId}/task").All(
                task => !File.ReadLines(Path.Combine(task, "status")).Contains("TracerPid:\t0", StringComparer.Ordinal));
        }
        catch (IOException)
        {
            return false; // A thread exited after the directory was listed. The caller polls again.
        }
    }

    /// <summary>Returns whether the process is gone or is a zombie whose only remaining threads are traced.</summary>
    private static bool HasExited(int processId)
    {
        try
        {
            return File.ReadAllText($"/proc/{processId}/stat").Contains(") Z ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            return true;
        }
    }

    private sealed class StraceSession(int processId, RunningProcess strace) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            try
            {
                if (!strace.HasExited)
                {
                    // SIGINT makes strace detach. SIGKILL would also remove the delay, but it would leave threads stopped.
                    await strace.SignalAsync("INT");
                }
            }
            catch (InvalidOperationException) when (strace.HasExited)
            {
                // strace exited with the traced process just before the signal was sent.
            }

            // If the process exited during a delayed call, strace would wait for the rest of the delay.
            await Condition.EventuallyAsync(
                () => Task.FromResult(strace.HasExited || HasExited(processId)), Condition.Deadline, "strace has detached");
            await strace.DisposeAsync();
        }
    }
}
