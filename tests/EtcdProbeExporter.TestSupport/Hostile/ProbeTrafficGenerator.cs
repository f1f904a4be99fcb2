using System.Collections.Concurrent;
using System.Diagnostics;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.TestSupport.Hostile;

/// <summary>Runs calls and a watch on one connection, like the probes of one endpoint but at a shorter interval.</summary>
internal sealed class ProbeTrafficGenerator(Uri address, TlsCredentials? tls, TimeSpan interval, TimeSpan timeout) : IDisposable
{
    private const int Operations = 3;

    private readonly GrpcConnection _connection = new(address, tls, timeout * 0.8, _ => { }, TimeProvider.System);

    public ConcurrentQueue<(GrpcFailure? Failure, TimeSpan Duration)> Results { get; } = [];

    /// <summary>Runs until stopped and propagates any exception from a call.</summary>
    public Task RunAsync(CancellationToken stop) =>
        Task.WhenAll([RunWatchesAsync(stop), .. Enumerable.Range(0, Operations).Select(_ => RunCallsAsync(stop))]);

    public void Dispose() => _connection.Dispose();

    private async Task RunCallsAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(interval);
        do
        {
            var startedAt = Stopwatch.GetTimestamp();
            var result = await _connection.StatusAsync(timeout, cancellationToken: CancellationToken.None);
            Results.Enqueue((result.Failure, Stopwatch.GetElapsedTime(startedAt)));
            await timer.WaitForNextTickAsync(CancellationToken.None);
        }
        while (!stop.IsCancellationRequested); // On a busy machine, a short run can be stopped before its first call.
    }

    private async Task RunWatchesAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(interval);
        while (!stop.IsCancellationRequested)
        {
            var startedAt = Stopwatch.GetTimestamp();
            var opened = await _connection.WatchAsync(timeout);
            if (opened.IsOk)
            {
                using var stream = opened.Message;
                try
                {
                    while ((await stream.ReadAsync(stop)).IsOk)
                    {
                    }
                }
                catch (OperationCanceledException)
                {
                    return;
                }
            }
            else
            {
                Results.Enqueue((opened.Failure, Stopwatch.GetElapsedTime(startedAt)));
            }

            await timer.WaitForNextTickAsync(CancellationToken.None);
        }
    }
}
