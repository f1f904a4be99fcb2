using System.Collections.Concurrent;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The requests whose results are no longer needed. Each runs until its deadline, because etcd can count a canceled one as failed.
/// </summary>
internal sealed class UnawaitedCalls
{
    private readonly ConcurrentDictionary<Task, bool> _running = new();

    /// <param name="errorBoundary">Receives the call's unexpected exception, which would otherwise go unobserved.</param>
    public void Add(Task call, ErrorBoundary errorBoundary) => _ = TrackAsync(call, errorBoundary);

    /// <summary>Waits until no call is running, or until the token is canceled. A process that exits sooner cancels the calls.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        // A call that ends can leave further ones behind, as the fan-out through a proxy does.
        while (!cancellationToken.IsCancellationRequested && _running.Keys.FirstOrDefault(call => !call.IsCompleted) is { } running)
        {
            await running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task TrackAsync(Task call, ErrorBoundary errorBoundary)
    {
        _running.TryAdd(call, true);
        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.TryRemove(call, out _);
        if (call.Exception?.InnerException is { } exception)
        {
            errorBoundary.Report(exception);
        }
    }
}
