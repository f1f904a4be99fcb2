using System.Diagnostics;

namespace EtcdProbeExporter.Harness;

/// <summary>Polling helpers for tests that run real processes.</summary>
internal static class Condition
{
    /// <summary>Ends a request or a wait that hangs. It measures nothing, so it is long enough for an overloaded machine.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(1);

    // Most polls are scrapes, which cost CPU time in both the exporter and the test.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Polls until <paramref name="predicate"/> is true and returns the matching value. On timeout, the exception includes the last value.
    /// A poll whose request times out means that the condition does not hold yet.
    /// </summary>
    public static async Task<T> EventuallyAsync<T>(Func<Task<T>> poll, Func<T, bool> predicate, TimeSpan timeout, string description)
    {
        var stopwatch = Stopwatch.StartNew();
        object? lastValue = null;
        while (true)
        {
            Exception? requestTimeout = null;
            try
            {
                var value = await poll();
                if (predicate(value))
                {
                    return value;
                }

                lastValue = value;
            }
            catch (OperationCanceledException e)
            {
                requestTimeout = e; // HttpClient and RunningProcess both report a timeout with this exception.
            }

            if (stopwatch.Elapsed > timeout)
            {
                var last = lastValue is IEnumerable<object> items ? $"[{string.Join(", ", items)}]" : $"{lastValue}";
                var message = $"Condition not met within {timeout.TotalSeconds} s: {description}. Last value: {last}";
                throw new TimeoutException(message, requestTimeout);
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
