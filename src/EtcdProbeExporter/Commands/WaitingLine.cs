namespace EtcdProbeExporter.Commands;

/// <summary>Shows a progress line on standard error, but only if that stream is a terminal.</summary>
internal static class WaitingLine
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Shows the line until the task completes or the caller gives up, and then erases it. Returns whether the task completed. The caller
    /// must still await the task to observe its result or exception.
    /// </summary>
    public static async Task<bool> ShowAsync(Task call, Func<string> text, CliEnvironment environment, Func<bool>? isGivenUp = null)
    {
        var isShown = false;
        while (await Task.WhenAny(call, Task.Delay(Tick, environment.Time, CancellationToken.None)) != call && isGivenUp?.Invoke() != true)
        {
            if (environment.ErrorIsTerminal)
            {
                isShown = true;
                await environment.Error.WriteAsync($"\r\e[K{text()}");
            }
        }

        await environment.Error.WriteAsync(isShown ? "\r\e[K" : "");
        return call.IsCompleted;
    }
}
