namespace EtcdProbeExporter.Commands;

/// <summary>A line on a terminal that says what is waited for; nothing where standard error is no terminal.</summary>
internal static class WaitingLine
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Shows it until the call ends, and takes it away before anything else is printed. False: nobody waits any longer. What the call
    /// throws is for whoever awaits it.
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
