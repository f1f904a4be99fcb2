using System.Diagnostics;

namespace EtcdProbeExporter.FaultInjection;

/// <summary>Starts trials, as many at a time as the concurrency budget allows, until the time or trial limit is reached.</summary>
internal static class TrialScheduler
{
    /// <summary>The p90 duration of a trial. Only the first trial may start when less than this time remains.</summary>
    private static readonly TimeSpan TypicalTrialDuration = TimeSpan.FromMinutes(1);

    /// <summary>The time between two starts. Clusters and exporters that start together delay each other by seconds.</summary>
    private static readonly TimeSpan StartInterval = TimeSpan.FromSeconds(3);

    /// <summary>Runs trials and waits for all of them to finish.</summary>
    /// <param name="options">The duration of the run and the concurrency budget.</param>
    /// <param name="createTrial">Maps a trial number to the trial's cost and the function that runs it.</param>
    /// <param name="trialDuration">The duration of a trial, or null for <see cref="TypicalTrialDuration"/>.</param>
    public static async Task RunAsync(
        FaultInjectionOptions options, Func<int, (int Cost, Func<Task> RunAsync)> createTrial, TimeSpan? trialDuration = null)
    {
        using var budget = new WeightedSemaphore(options.Units);
        var running = new List<Task>();
        var stopwatch = Stopwatch.StartNew();
        var latestStart = options.Minutes > 0
            ? TimeSpan.FromMinutes(options.Minutes) - (trialDuration ?? TypicalTrialDuration)
            : TimeSpan.MaxValue;
        for (var number = 0; number != options.TrialCount && (number == 0 || stopwatch.Elapsed < latestStart); number++)
        {
            var (cost, runAsync) = createTrial(number);
            cost = Math.Min(cost, options.Units); // A trial that exceeds the budget runs alone.
            await budget.AcquireAsync(cost);
            if (number > 0 && stopwatch.Elapsed >= latestStart)
            {
                budget.Release(cost);
                break;
            }

            running.Add(Task.Run(async () =>
            {
                try
                {
                    await runAsync();
                }
                finally
                {
                    budget.Release(cost);
                }
            }));
            await Task.Delay(StartInterval);
        }

        await Task.WhenAll(running);
    }

    /// <summary>A semaphore from which a single caller acquires several units at a time.</summary>
    private sealed class WeightedSemaphore(int count) : IDisposable
    {
        private readonly SemaphoreSlim _available = new(count);

        public async Task AcquireAsync(int units)
        {
            for (var i = 0; i < units; i++)
            {
                await _available.WaitAsync();
            }
        }

        public void Release(int units) => _available.Release(units);

        public void Dispose() => _available.Dispose();
    }
}
