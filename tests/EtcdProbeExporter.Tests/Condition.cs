using System.Diagnostics;

namespace EtcdProbeExporter.Tests;

internal static class Condition
{
    /// <summary>Ends a request or a wait that hangs. It measures nothing, so it is long enough for an overloaded machine.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(1);

    /// <summary>Waits for a condition that another thread makes true. Throws if it is still false after a minute.</summary>
    public static async Task EventuallyAsync(Func<bool> predicate, string description)
    {
        var stopwatch = Stopwatch.StartNew();
        while (!predicate())
        {
            if (stopwatch.Elapsed > Deadline)
            {
                throw new TimeoutException($"Condition not met within a minute: {description}");
            }

            await Task.Delay(5);
        }
    }
}
