using System.Collections.Concurrent;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Serializes metric updates and scrapes, so that each scrape is a consistent snapshot and probes never wait for a scrape. Updates are
/// queued and then applied by the next thread that acquires the semaphore. This class is thread-safe.
/// </summary>
#pragma warning disable CA1001 // SemaphoreSlim needs no disposal unless its AvailableWaitHandle is used.
internal sealed class MetricUpdateQueue
#pragma warning restore CA1001
{
    private readonly ConcurrentQueue<Action> _pending = new();
    private readonly SemaphoreSlim _semaphore = new(1, 1);

    /// <summary>Applies an update immediately or, if a scrape is running, after that scrape. Updates run in call order.</summary>
    /// <param name="update">The update. It must not throw.</param>
    public void Post(Action update)
    {
        _pending.Enqueue(update);
        DrainIfIdle();
    }

    /// <summary>Reads the metrics on the calling thread while updates are held back.</summary>
    /// <param name="read">The callback that reads the metrics. It must not wait for other threads.</param>
    /// <param name="cancellationToken">Cancels the wait for other readers.</param>
    public async Task ReadAsync(Func<Task> read, CancellationToken cancellationToken)
    {
#pragma warning disable CA1849 // An asynchronous wait would continue on the thread pool.
        _semaphore.Wait(cancellationToken);
#pragma warning restore CA1849
        try
        {
            Drain();
            await read();
        }
        finally
        {
            _semaphore.Release();
            DrainIfIdle();
        }
    }

    private void DrainIfIdle()
    {
        // Check again after each release, because another thread may have queued an update and left while the semaphore was held.
        while (!_pending.IsEmpty && _semaphore.Wait(0))
        {
            try
            {
                Drain();
            }
            finally
            {
                _semaphore.Release();
            }
        }
    }

    private void Drain()
    {
        while (_pending.TryDequeue(out var update))
        {
            update();
        }
    }
}
