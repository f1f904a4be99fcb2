using System.Diagnostics;

namespace EtcdProbeExporter.Campaign;

/// <summary>Starts trials, as many at a time as the concurrency budget allows, until the requested time has elapsed.</summary>
internal static class Schedule
{
    /// <summary>The p90 duration of a trial. Only the first trial may start when less than this time remains.</summary>
    private static readonly TimeSpan EpisodeTakes = TimeSpan.FromMinutes(1);

    /// <summary>Runs trials and waits for all of them to finish.</summary>
    /// <param name="options">The duration of the run and the concurrency budget.</param>
    /// <param name="episode">Maps a trial number to the trial's cost and the function that runs it.</param>
    public static async Task RunAsync(CampaignOptions options, Func<int, (int Cost, Func<Task> RunAsync)> episode)
    {
        using var units = new Units(options.Units);
        var running = new List<Task>();
        var lasted = Stopwatch.StartNew();
        var lastBegins = TimeSpan.FromMinutes(options.Minutes) - EpisodeTakes;
        for (var number = 0; number == 0 || lasted.Elapsed < lastBegins; number++)
        {
            var (cost, runAsync) = episode(number);
            await units.TakeAsync(cost);
            if (number > 0 && lasted.Elapsed >= lastBegins)
            {
                units.Give(cost);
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
                    units.Give(cost);
                }
            }));
        }

        await Task.WhenAll(running);
    }

    /// <summary>A semaphore from which a single caller acquires several units at a time.</summary>
    private sealed class Units(int count) : IDisposable
    {
        private readonly SemaphoreSlim _free = new(count);

        public async Task TakeAsync(int units)
        {
            for (var i = 0; i < units; i++)
            {
                await _free.WaitAsync();
            }
        }

        public void Give(int units) => _free.Release(units);

        public void Dispose() => _free.Dispose();
    }
}
