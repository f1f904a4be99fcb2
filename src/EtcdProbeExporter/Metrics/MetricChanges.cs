using System.Collections.Concurrent;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Makes all that a scrape shows belong to one moment, without a probe that waits for a scrape: what happens stands in a queue, and the
/// next thread that finds the metrics free takes it in. Safe for use by many threads.
/// </summary>
#pragma warning disable CA1001 // a semaphore holds nothing to dispose of until its wait handle is asked for
internal sealed class MetricChanges
#pragma warning restore CA1001
{
    private readonly ConcurrentQueue<Action> _waiting = new();
    private readonly SemaphoreSlim _gate = new(1, 1);

    /// <summary>Changes metrics, at once or after the scrape that is being written; in the order of the calls.</summary>
    /// <param name="change">Must not throw.</param>
    public void Post(Action change)
    {
        _waiting.Enqueue(change);
        TakeIn();
    }

    /// <summary>Reads metrics: nothing changes meanwhile.</summary>
    /// <param name="read">Must not wait for other threads.</param>
    /// <param name="cancellationToken">Gives up waiting for other readers.</param>
    public async Task ReadAsync(Func<Task> read, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            TakeInAll();

            // Not in the thread pool, which has one thread for each processor: answers would wait there for the scrape, as etcd's latency.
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
        // Looked at once more when the gate is open again: another thread may have found it shut and gone on.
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
