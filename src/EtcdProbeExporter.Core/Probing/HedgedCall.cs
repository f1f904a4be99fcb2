namespace EtcdProbeExporter.Probing;

/// <summary>
/// Sends a hedged request. Candidates are tried in order, and the next attempt starts when an attempt fails or the hedge delay elapses. The
/// first success wins. At most <see cref="MaxConcurrentAttempts"/> attempts run concurrently, and the oldest is canceled to make room, so
/// that a uniformly slow cluster does not have a request outstanding on every endpoint.
/// </summary>
internal sealed class HedgedCall<TCandidate, TResult>(
    Func<TCandidate, CancellationToken, Task<TResult>> attempt, Func<TResult, bool> isSuccess, TimeProvider time)
{
    /// <summary>The maximum number of concurrent attempts: the first candidate and two hedges.</summary>
    public const int MaxConcurrentAttempts = 3;

    private readonly List<Attempt> _running = [];

    /// <summary>The failed results, in order of completion.</summary>
    public List<TResult> Failures { get; } = [];

    /// <returns>The successful candidate and its result, or null if all attempts failed (see <see cref="Failures"/>).</returns>
    public async Task<(TCandidate Candidate, TResult Result)?> RunAsync(
        IEnumerable<TCandidate> candidates, TimeSpan hedgeDelay, CancellationToken cancellationToken)
    {
        using var attemptsCts = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var enumerator = candidates.GetEnumerator();
        var hasNext = enumerator.MoveNext();
        while (hasNext || _running.Count > 0)
        {
            if (hasNext)
            {
                await CancelOldestIfFullAsync();
                _running.Add(StartAttempt(enumerator.Current, attemptsCts.Token));
                hasNext = enumerator.MoveNext();
            }

            var completed = await WaitForAnyAsync(hasNext ? hedgeDelay : Timeout.InfiniteTimeSpan, cancellationToken);
            if (completed is null)
            {
                continue;
            }

            _running.Remove(completed);
            var result = await completed.Call;
            if (isSuccess(result))
            {
                await attemptsCts.CancelAsync(); // This cancels only the requests. Their connections stay open.
                return (completed.Candidate, result);
            }

            Failures.Add(result);
        }

        return null;
    }

    private Attempt StartAttempt(TCandidate candidate, CancellationToken cancellationToken)
    {
        // This source is not disposed because a canceled attempt may still use its token. It is collected together with the source that it
        // is linked to.
        var cts = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        return new Attempt(candidate, attempt(candidate, cts.Token), cts);
    }

    private async Task CancelOldestIfFullAsync()
    {
        if (_running.Count == MaxConcurrentAttempts)
        {
            var oldest = _running[0];
            _running.RemoveAt(0);
            await oldest.Cancellation.CancelAsync();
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

    private sealed record Attempt(TCandidate Candidate, Task<TResult> Call, CancellationTokenSource Cancellation);
}
