using System.Collections.Concurrent;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Serializes metric updates and scrapes, so that each scrape is a consistent snapshot and probes never wait for a scrape. Updates are
/// queued and then applied by the next thread that acquires the semaphore. This class is thread-safe.
/// </summary>
#pragma warning disable CA1001 // SemaphoreSlim needs no disposal unless its AvailableWaitHandle is used.
internal sealed class MetricChanges
#pragma warning restore CA1001
{
    private readonly ConcurrentQueue<Action> _waiting = new();
    private readonly SemaphoreSlim _gate = new(1, 1);

    /// <summary>Applies an update immediately or, if a scrape is running, after that scrape. Updates run in call order.</summary>
    /// <param name="change">The update. It must not throw.</param>
    public void Post(Action change)
    {
        _waiting.Enqueue(change);
        TakeIn();
    }

    /// <summary>Reads the metrics while updates are held back.</summary>
    /// <param name="read">The callback that reads the metrics. It must not wait for other threads.</param>
    /// <param name="cancellationToken">Cancels the wait for other readers.</param>
    public async Task ReadAsync(Func<Task> read, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            TakeInAll();

            // The read runs outside the thread pool, which has one thread per CPU. Otherwise, probe responses would queue behind the
            // scrape, and the delay would be measured as etcd latency.
            await BlockingCall.Start(read).Unwrap();
        }
        finally
        {
            _gate.Release();
            TakeIn();
        }
    }

    private void TakeIn()
    {
        // Check again after each release, because another thread may have queued an update and left while the semaphore was held.
        while (!_waiting.IsEmpty && _gate.Wait(0))
        {
            try
            {
                TakeInAll();
            }
            finally
            {
                _gate.Release();
            }
        }
    }

    private void TakeInAll()
    {
        while (_waiting.TryDequeue(out var change))
        {
            change();
        }
    }
}
