namespace EtcdProbeExporter.Probing;

/// <summary>
/// Sends a hedged request. Candidates are tried in order, and the next attempt starts when an attempt fails or the hedge delay elapses. The
/// first success wins.
/// </summary>
/// <remarks>
/// The other attempts are never canceled, so each must have its own deadline. etcd counts a canceled put or range as failed in
/// grpc_server_handled_total, which fires the etcd mixin's etcdHighNumberOfFailedGRPCRequests. It still commits the put.
/// </remarks>
/// <param name="onUnawaited">Receives each attempt that outlasts the call.</param>
internal sealed class HedgedCall<TCandidate, TResult>(
    Func<TCandidate, Task<TResult>> attempt, Func<TResult, bool> isSuccess, Action<Task> onUnawaited, TimeProvider time)
{
    private readonly List<Attempt> _running = [];

    /// <summary>The failed results, in order of completion.</summary>
    public List<TResult> Failures { get; } = [];

    /// <param name="cancellationToken">Stops the call from waiting and from starting further attempts.</param>
    /// <returns>The successful candidate and its result, or null if all attempts failed (see <see cref="Failures"/>).</returns>
    public async Task<(TCandidate Candidate, TResult Result)?> RunAsync(
        IEnumerable<TCandidate> candidates, TimeSpan hedgeDelay, CancellationToken cancellationToken)
    {
        var waiting = new Queue<TCandidate>(candidates);
        try
        {
            while (waiting.Count > 0 || _running.Count > 0)
            {
                if (waiting.TryDequeue(out var candidate))
                {
                    _running.Add(new Attempt(candidate, attempt(candidate)));
                }

                var completed = await WaitForAnyAsync(waiting.Count > 0 ? hedgeDelay : Timeout.InfiniteTimeSpan, cancellationToken);
                if (completed is null)
                {
                    continue;
                }

                _running.Remove(completed);
                var result = await completed.Call;
                if (isSuccess(result))
                {
                    return (completed.Candidate, result);
                }

                Failures.Add(result);
            }

            return null;
        }
        finally
        {
            foreach (var running in _running)
            {
                onUnawaited(running.Call);
            }
        }
    }

    private async Task<Attempt?> WaitForAnyAsync(TimeSpan hedgeDelay, CancellationToken cancellationToken)
    {
        using var delayCts = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var delayTask = Task.Delay(hedgeDelay, time, delayCts.Token);
        var completed = await Task.WhenAny([.. _running.Select(r => (Task)r.Call), delayTask]);
        await delayCts.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
        return _running.Find(r => r.Call == completed);
    }

    private sealed record Attempt(TCandidate Candidate, Task<TResult> Call);
}
