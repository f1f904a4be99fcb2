namespace EtcdProbeExporter.Probes;

/// <summary>
/// Sends a hedged request. Candidates are tried in order, and the next attempt starts when an attempt fails or the hedge delay elapses. The
/// first success wins. At most <see cref="AtOnce"/> attempts run concurrently, and the oldest is canceled to make room, so that a uniformly
/// slow cluster does not have a request outstanding on every endpoint.
/// </summary>
internal sealed class HedgedCall<TCandidate, TResult>(
    Func<TCandidate, CancellationToken, Task<TResult>> attempt, Func<TResult, bool> succeeded, TimeProvider time)
{
    /// <summary>The maximum number of concurrent attempts: the first candidate and two hedges.</summary>
    public const int AtOnce = 3;

    private readonly List<Attempt> _running = [];

    /// <summary>The failed results, in order of completion.</summary>
    public List<TResult> Failures { get; } = [];

    /// <returns>The successful candidate and its result, or null if all attempts failed (see <see cref="Failures"/>).</returns>
    public async Task<(TCandidate Candidate, TResult Result)?> RunAsync(
        IEnumerable<TCandidate> candidates, TimeSpan patience, CancellationToken cancellationToken)
    {
        using var losers = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var next = candidates.GetEnumerator();
        var hasNext = next.MoveNext();
        while (hasNext || _running.Count > 0)
        {
            if (hasNext)
            {
                await MakeRoomAsync();
                _running.Add(Ask(next.Current, losers.Token));
                hasNext = next.MoveNext();
            }

            var ended = await FirstEndedAsync(hasNext ? patience : Timeout.InfiniteTimeSpan, cancellationToken);
            if (ended is null)
            {
                continue;
            }

            _running.Remove(ended);
            var result = await ended.Call;
            if (succeeded(result))
            {
                await losers.CancelAsync(); // This cancels only the requests. Their connections stay open.
                return (ended.Candidate, result);
            }

            Failures.Add(result);
        }

        return null;
    }

    private Attempt Ask(TCandidate candidate, CancellationToken cancellationToken)
    {
        // This source is not disposed because a canceled attempt may still use its token. It is collected together with the source that it
        // is linked to.
        var giveUp = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        return new Attempt(candidate, attempt(candidate, giveUp.Token), giveUp);
    }

    private async Task MakeRoomAsync()
    {
        if (_running.Count == AtOnce)
        {
            var oldest = _running[0];
            _running.RemoveAt(0);
            await oldest.GiveUp.CancelAsync();
        }
    }

    private async Task<Attempt?> FirstEndedAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        using var delay = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var wait = Task.Delay(patience, time, delay.Token);
        var ended = await Task.WhenAny([.. _running.Select(r => (Task)r.Call), wait]);
        await delay.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
        return _running.Find(r => r.Call == ended);
    }

    private sealed record Attempt(TCandidate Candidate, Task<TResult> Call, CancellationTokenSource GiveUp);
}
