using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Web;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class HedgedCallTests
{
    private static readonly TimeSpan HedgeDelay = TimeSpan.FromSeconds(1);

    private readonly ManualTimeProvider _time = new();
    private readonly List<int> _attempted = [];
    private readonly RecordingLogger<HedgedCallTests> _log = new();

    [Fact]
    public async Task Only_the_first_candidate_is_tried_when_it_succeeds()
    {
        var results = await RunAsync(3, i => Task.FromResult(i));

        results.Should().Equal(0);
        _attempted.Should().Equal(0);
    }

    [Fact]
    public async Task Failure_starts_the_next_attempt_immediately()
    {
        var results = await RunAsync(3, i => Task.FromResult(i == 2 ? 2 : -1));

        results.Should().Equal(2);
        _attempted.Should().Equal(0, 1, 2);
    }

    [Fact]
    public async Task Result_does_not_wait_for_a_slow_attempt_whose_exception_is_reported_later()
    {
        var slow = new TaskCompletionSource<int>();
        var run = RunAsync(2, i => i == 0 ? slow.Task : Task.FromResult(1));
        await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the hedge delay has started");
        _attempted.Should().Equal(0);

        _time.Advance(HedgeDelay);

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(1);
        slow.SetException(new InvalidOperationException("a bug"));
        await Condition.EventuallyAsync(() => _log.Entries.Count == 1, "the exception is reported");
    }

    [Fact]
    public async Task Slow_attempt_can_still_win_after_being_hedged()
    {
        var slow = new TaskCompletionSource<int>();
        var run = RunAsync(2, i => i == 0 ? slow.Task : Task.FromResult(-1));
        await Condition.EventuallyAsync(() => _time.PendingTimerCount > 0, "the hedge delay has started");
        _time.Advance(HedgeDelay);

        slow.SetResult(7);

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(7);
    }

    [Fact]
    public async Task All_failures_are_returned_when_no_attempt_succeeds()
    {
        var results = await RunAsync(3, i => Task.FromResult(-1 - i));

        results.Should().Equal(-1, -2, -3);
    }

    [Fact]
    public async Task Cancellation_throws_OperationCanceledException()
    {
        using var stop = new CancellationTokenSource();
        var run = RunAsync(2, _ => new TaskCompletionSource<int>().Task, stop.Token);

        await stop.CancelAsync();

        var act = () => run.WaitAsync(Condition.Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
        _attempted.Should().Equal(0);
    }

    [Fact]
    public async Task Hung_attempts_do_not_delay_the_next_one()
    {
        var run = RunAsync(6, i => i == 4 ? Task.FromResult(4) : new TaskCompletionSource<int>().Task);
        for (var attemptCount = 1; attemptCount < 5; attemptCount++)
        {
            await Condition.EventuallyAsync(
                () => _attempted.Count == attemptCount && _time.PendingTimerCount > 0, "the hedge delay has started");
            _time.Advance(HedgeDelay);
        }

        (await run.WaitAsync(Condition.Deadline)).Should().Equal(4);
        _attempted.Should().Equal(0, 1, 2, 3, 4);
    }

    /// <summary>Returns the successful result, or all failures.</summary>
    private async Task<IReadOnlyList<int>> RunAsync(
        int candidates, Func<int, Task<int>> attempt, CancellationToken cancellationToken = default)
    {
        var call = new HedgedCall<int, int>(
            i =>
            {
                _attempted.Add(i);
                return attempt(i);
            },
            result => result >= 0,
            loser => new UnawaitedCalls().Add(loser, TestDependencies.CreateErrorBoundary(new InternalErrorReporter(_time, _log))),
            _time);
        return await call.RunAsync(Enumerable.Range(0, candidates), HedgeDelay, cancellationToken) is var (_, result)
            ? [result]
            : call.Failures;
    }
}
