namespace EtcdProbeExporter.Cli;

/// <summary>Shows a progress line on standard error, but only if that stream is a terminal.</summary>
internal static class ProgressIndicator
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Shows the line until the task completes or the caller gives up, and then erases it. Returns whether the task completed. The caller
    /// must still await the task to observe its result or exception.
    /// </summary>
    public static async Task<bool> ShowAsync(
        Task task, Func<string> getText, CliEnvironment environment, Func<bool>? shouldStopWaiting = null)
    {
        var isVisible = false;
        while (await Task.WhenAny(task, Task.Delay(RefreshInterval, environment.Time, CancellationToken.None)) != task
            && shouldStopWaiting?.Invoke() != true)
        {
            if (environment.ErrorIsTerminal)
            {
                isVisible = true;
                await environment.Error.WriteAsync($"\r\e[K{getText()}");
            }
        }

        await environment.Error.WriteAsync(isVisible ? "\r\e[K" : "");
        return task.IsCompleted;
    }
}
