using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Baseline;

/// <summary>Measures the minimum cost of the exporter's requests by using a client that discards the responses.</summary>
internal static class BaselineProber
{
    /// <summary>
    /// The key that this baseline and the Go prober watch on every endpoint. It is the Go prober's prefix followed by "cluster".
    /// </summary>
    public const string WatchedKey = "/go/cluster";

    /// <summary>
    /// Warms up, measures, and prints one line of results. The values are the CPU time per endpoint and interval, the memory in MB, the p50
    /// and p99 latency of put and of get, and the p99 scheduler lag. Times are in milliseconds.
    /// </summary>
    /// <param name="endpoints">The endpoints to probe.</param>
    /// <param name="interval">The interval in which each request is sent once.</param>
    /// <param name="duration">The duration of the warm-up and of the measurement.</param>
    /// <param name="createClient">Creates the client for an endpoint.</param>
    /// <param name="keepRunning">After the measurement, requests continue until this task completes.</param>
    public static async Task RunAsync(
        IReadOnlyList<string> endpoints, TimeSpan interval, TimeSpan duration, Func<string, IEndpointCaller> createClient, Task keepRunning)
    {
        using var stop = new CancellationTokenSource();
        var samples = new ConcurrentBag<(int Call, double Lag, double Latency)>();
        var step = interval / IEndpointCaller.CallsPerInterval;
        var clients =
            endpoints.Select((endpoint, i) => ProbeAsync(createClient(endpoint), i, step, i / (double)endpoints.Count, samples, stop.Token))
            .ToList();
        await Task.Delay(duration);
        using var process = Process.GetCurrentProcess();
        var cpu = process.TotalProcessorTime;
        samples.Clear();
        await Task.Delay(duration);
        process.Refresh();
        var measured = samples.ToArray();
        double[] results =
        [
            (process.TotalProcessorTime - cpu).TotalMilliseconds / (measured.Length / (double)IEndpointCaller.CallsPerInterval),
            process.WorkingSet64 / 1e6,
            Quantiles.Compute(measured.Where(m => m.Call == 0).Select(m => m.Latency), 0.5),
            Quantiles.Compute(measured.Where(m => m.Call == 0).Select(m => m.Latency), 0.99),
            Quantiles.Compute(measured.Where(m => m.Call == 1).Select(m => m.Latency), 0.5),
            Quantiles.Compute(measured.Where(m => m.Call == 1).Select(m => m.Latency), 0.99),
            Quantiles.Compute(measured.Select(m => m.Lag), 0.99),
        ];
        Console.WriteLine(string.Join(' ', results.Select(f => f.ToString("0.000", CultureInfo.InvariantCulture))));
        await keepRunning;
        await stop.CancelAsync();
        await Task.WhenAll(clients);
    }

    /// <summary>
    /// Sends each request at its own offset, as the exporter does, because requests that start together delay each other.
    /// </summary>
    private static async Task ProbeAsync(
        IEndpointCaller caller, int endpointIndex, TimeSpan step, double phase,
        ConcurrentBag<(int Call, double Lag, double Latency)> samples,
        CancellationToken cancellationToken)
    {
        using var client = caller;
        var watch = caller.WatchAsync(cancellationToken);
        try
        {
            var time = PreciseTimeProvider.Instance;
            var schedule = TickSchedule.Create(time, step, phase);
            var due = Channel.CreateUnbounded<bool>(new() { AllowSynchronousContinuations = true });
            await using var timer = time.CreateTimer(_ => due.Writer.TryWrite(true), null, schedule.FirstDueAt - time.Now(), step);
            for (var number = 0; await due.Reader.ReadAsync(cancellationToken); number++)
            {
                var call = (endpointIndex + number) % IEndpointCaller.CallsPerInterval;
                var lag = TimeSpan.FromTicks((time.Now() - schedule.FirstDueAt).Ticks % step.Ticks); // Missed ticks do not add to the lag.
                var sentAt = Stopwatch.GetTimestamp();
                await caller.CallAsync(call);
                samples.Add((call, lag.TotalMilliseconds, Stopwatch.GetElapsedTime(sentAt).TotalMilliseconds));
            }
        }
        catch (OperationCanceledException)
        {
            await watch; // The measurement has ended.
        }
    }
}
