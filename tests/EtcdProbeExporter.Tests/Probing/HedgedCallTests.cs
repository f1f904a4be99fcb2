using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class HedgedCallTests
{
    private static readonly TimeSpan HedgeDelay = TimeSpan.FromSeconds(1);

    private readonly ManualTimeProvider _time = new();
    private readonly List<int> _attempted = [];

    [Fact]
    public async Task Only_the_first_candidate_is_tried_when_it_succeeds()
    {
        var results = await RunAsync(3, (i, _) => Task.FromResult(i));

        results.Should().Equal(0);
        _attempted.Should().Equal(0);
    }

    [Fact]
    public async Task Failure_starts_the_next_attempt_immediately()
    {
        var results = await RunAsync(3, (i, _) => Task.FromResult(i == 2 ? 2 : -1));

        results.Should().Equal(2);
        _attempted.Should().Equal(0, 1, 2);
    }

    [Fact]
    public async Task Slow_attempt_is_hedged_and_canceled_when_another_succeeds()
    {
        var firstCanceled = new TaskCompletionSource();
        var run = RunAsync(2, async (i, token) =>
        {
            if (i == 1)
            {
                return 1;
            }

            token.Register(firstCanceled.SetResult);
            await Task.Delay(Timeout.Infinite, token);
            return -1;
        });
        await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the hedge delay has started");
        _attempted.Should().Equal(0);

        _time.Advance(HedgeDelay);

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(1);
        _attempted.Should().Equal(0, 1);
        await firstCanceled.Task.WaitAsync(Condition.Deadline);
    }

    [Fact]
    public async Task Slow_attempt_can_still_win_after_being_hedged()
    {
        var slow = new TaskCompletionSource<int>();
        var run = RunAsync(2, (i, _) => i == 0 ? slow.Task : Task.FromResult(-1));
        await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the hedge delay has started");
        _time.Advance(HedgeDelay);

        slow.SetResult(7);

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(7);
    }

    [Fact]
    public async Task All_failures_are_returned_when_no_attempt_succeeds()
    {
        var results = await RunAsync(3, (i, _) => Task.FromResult(-1 - i));

        results.Should().Equal(-1, -2, -3);
    }

    [Fact]
    public async Task Cancellation_throws_OperationCanceledException()
    {
        using var stop = new CancellationTokenSource();
        var run = RunAsync(1, async (_, token) =>
        {
            await Task.Delay(Timeout.Infinite, token);
            return 0;
        }, stop.Token);

        await stop.CancelAsync();

        var act = () => run.WaitAsync(Condition.Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
    }

    [Fact]
    public async Task Oldest_attempt_is_canceled_when_three_are_in_flight()
    {
        var canceled = new List<int>();
        var run = RunAsync(6, async (i, token) =>
        {
            if (i == 4)
            {
                return 4;
            }

            token.Register(() => canceled.Add(i));
            await Task.Delay(Timeout.Infinite, token);
            return -1;
        });
        for (var attemptCount = 1; attemptCount < 5; attemptCount++)
        {
            await Condition.EventuallyAsync(
                () => _attempted.Count == attemptCount && _time.PendingTimerCount > 0, "the hedge delay has started");
            canceled.Should().HaveCount(Math.Max(0, attemptCount - 3));
            _time.Advance(HedgeDelay);
        }

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(4);
        canceled.Should().StartWith([0, 1]).And.HaveCount(4);
    }

    /// <summary>Returns the successful result, or all failures.</summary>
    private async Task<IReadOnlyList<int>> RunAsync(
        int candidates, Func<int, CancellationToken, Task<int>> attempt, CancellationToken cancellationToken = default)
    {
        var call = new HedgedCall<int, int>((i, token) =>
            {
                _attempted.Add(i);
                return attempt(i, token);
            },
            result => result >= 0,
            _time);
        return await call.RunAsync(Enumerable.Range(0, candidates), HedgeDelay, cancellationToken) is var (_, result)
            ? [result]
            : call.Failures;
    }
}
