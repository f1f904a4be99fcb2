using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Floor;

/// <summary>What the exporter's calls cost at least, by a client that does nothing with the answers.</summary>
internal static class Rounds
{
    /// <summary>What is watched through every endpoint, here and by the Go prober: its prefix, and "cluster".</summary>
    public const string WatchedKey = "/go/cluster";

    /// <summary>
    /// Prints, after <paramref name="span"/> twice over, the milliseconds of CPU per round, the megabytes in use, and in milliseconds p50
    /// and p99 of put and of get, and how late the latest hundredth of all calls began.
    /// </summary>
    /// <param name="endpoints">Who is asked.</param>
    /// <param name="interval">For one round of all calls.</param>
    /// <param name="span">See above.</param>
    /// <param name="open">Makes the client of one endpoint.</param>
    /// <param name="goesOn">The calls go on until this has ended as well.</param>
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

    /// <summary>Each call has a moment of its own, as in the exporter: those that begin together wait for each other.</summary>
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
                var lag = TimeSpan.FromTicks((time.Now() - slots.First).Ticks % step.Ticks); // what is missed is not made up for
                var sent = Stopwatch.GetTimestamp();
                await caller.CallAsync(call);
                made.Add((call, lag.TotalMilliseconds, Stopwatch.GetElapsedTime(sent).TotalMilliseconds));
            }
        }
        catch (OperationCanceledException)
        {
            await watch; // measured
        }
    }
}
