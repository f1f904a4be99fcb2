using System.Diagnostics;

namespace EtcdProbeExporter.Harness;

/// <summary>Polling helpers for tests that run real processes.</summary>
internal static class Condition
{
    // Most polls are scrapes, which cost CPU time in both the exporter and the test.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Polls until <paramref name="predicate"/> is true and returns the matching value. On timeout, the exception includes the last value.
    /// </summary>
    public static async Task<T> EventuallyAsync<T>(Func<Task<T>> poll, Func<T, bool> predicate, TimeSpan timeout, string description)
    {
        var stopwatch = Stopwatch.StartNew();
        while (true)
        {
            var value = await poll();
            if (predicate(value))
            {
                return value;
            }

            if (stopwatch.Elapsed > timeout)
            {
                var last = value is IEnumerable<object> items ? $"[{string.Join(", ", items)}]" : $"{value}";
                throw new TimeoutException($"Condition not met within {timeout.TotalSeconds} s: {description}. Last value: {last}");
            }

            await Task.Delay(PollInterval);
        }
    }

    public static Task EventuallyAsync(Func<Task<bool>> predicate, TimeSpan timeout, string description) =>
        EventuallyAsync(predicate, h => h, timeout, description);

    /// <summary>Runs the assertion repeatedly for the given duration.</summary>
    public static async Task ThroughoutAsync(TimeSpan duration, Func<Task> assert)
    {
        var stopwatch = Stopwatch.StartNew();
        while (stopwatch.Elapsed < duration)
        {
            await assert();
            await Task.Delay(PollInterval);
        }
    }
}
