using System.Diagnostics;

namespace EtcdProbeExporter.Harness;

/// <summary>Polling helpers for tests that run real processes.</summary>
internal static class Condition
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Polls until <paramref name="holds"/> is true and returns the matching value. On timeout, the exception includes the last value.
    /// </summary>
    public static async Task<T> EventuallyAsync<T>(Func<Task<T>> look, Func<T, bool> holds, TimeSpan deadline, string what)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            var seen = await look();
            if (holds(seen))
            {
                return seen;
            }

            if (waited.Elapsed > deadline)
            {
                throw new TimeoutException($"Condition not met within {deadline.TotalSeconds} s: {what}. Last value: {seen}");
            }

            await Task.Delay(Pause);
        }
    }

    public static Task EventuallyAsync(Func<Task<bool>> holds, TimeSpan deadline, string what) =>
        EventuallyAsync(holds, h => h, deadline, what);

    /// <summary>Runs the assertion repeatedly for the given duration.</summary>
    public static async Task ThroughoutAsync(TimeSpan duration, Func<Task> assert)
    {
        var waited = Stopwatch.StartNew();
        while (waited.Elapsed < duration)
        {
            await assert();
            await Task.Delay(Pause);
        }
    }
}
