using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Floor;

/// <summary>Measures the minimum cost of the exporter's requests by using a client that discards the responses.</summary>
internal static class Rounds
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
    /// <param name="span">The duration of the warm-up and of the measurement.</param>
    /// <param name="open">Creates the client for an endpoint.</param>
    /// <param name="goesOn">After the measurement, requests continue until this task completes.</param>
    public static async Task RunAsync(
        IReadOnlyList<string> endpoints, TimeSpan interval, TimeSpan span, Func<string, IEndpointCaller> open, Task goesOn)
    {
        using var ended = new CancellationTokenSource();
        var made = new ConcurrentBag<(int Call, double Lag, double Took)>();
        var step = interval / IEndpointCaller.Calls;
        var clients = endpoints.Select((endpoint, i) => AskAsync(open(endpoint), i, step, i / (double)endpoints.Count, made, ended.Token))
            .ToList();
        await Task.Delay(span);
        using var process = Process.GetCurrentProcess();
        var cpu = process.TotalProcessorTime;
        made.Clear();
        await Task.Delay(span);
        process.Refresh();
        var measured = made.ToArray();
        double[] figures =
        [
            (process.TotalProcessorTime - cpu).TotalMilliseconds / (measured.Length / (double)IEndpointCaller.Calls),
            process.WorkingSet64 / 1e6,
            Quantiles.Of(measured.Where(m => m.Call == 0).Select(m => m.Took), 0.5),
            Quantiles.Of(measured.Where(m => m.Call == 0).Select(m => m.Took), 0.99),
            Quantiles.Of(measured.Where(m => m.Call == 1).Select(m => m.Took), 0.5),
            Quantiles.Of(measured.Where(m => m.Call == 1).Select(m => m.Took), 0.99),
            Quantiles.Of(measured.Select(m => m.Lag), 0.99),
        ];
        Console.WriteLine(string.Join(' ', figures.Select(f => f.ToString("0.000", CultureInfo.InvariantCulture))));
        await goesOn;
        await ended.CancelAsync();
        await Task.WhenAll(clients);
    }

    /// <summary>
    /// Sends each request at its own offset, as the exporter does, because requests that start together delay each other.
    /// </summary>
    private static async Task AskAsync(
        IEndpointCaller caller, int place, TimeSpan step, double phase, ConcurrentBag<(int Call, double Lag, double Took)> made,
        CancellationToken ended)
    {
        using var client = caller;
        var watch = caller.WatchAsync(ended);
        try
        {
            var time = PreciseTimeProvider.Instance;
            var slots = SlotSchedule.Create(time, step, phase);
            var due = Channel.CreateUnbounded<bool>(new() { AllowSynchronousContinuations = true });
            await using var timer = time.CreateTimer(_ => due.Writer.TryWrite(true), null, slots.First - time.Now(), step);
            for (var number = 0; await due.Reader.ReadAsync(ended); number++)
            {
                var call = (place + number) % IEndpointCaller.Calls;
                var lag = TimeSpan.FromTicks((time.Now() - slots.First).Ticks % step.Ticks); // Missed ticks do not add to the lag.
                var sent = Stopwatch.GetTimestamp();
                await caller.CallAsync(call);
                made.Add((call, lag.TotalMilliseconds, Stopwatch.GetElapsedTime(sent).TotalMilliseconds));
            }
        }
        catch (OperationCanceledException)
        {
            await watch; // The measurement has ended.
        }
    }
}
