using System.Diagnostics;

namespace EtcdProbeExporter.Tests;

internal static class Condition
{
    /// <summary>Waits for a condition that another thread makes true. Throws if it is still false after 10 seconds.</summary>
    public static async Task EventuallyAsync(Func<bool> holds, string what)
    {
        var waited = Stopwatch.StartNew();
        while (!holds())
        {
            if (waited.Elapsed > TimeSpan.FromSeconds(10))
            {
                throw new TimeoutException($"Condition not met within 10 s: {what}");
            }

            await Task.Delay(5);
        }
    }
}
