using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests.Common.Scheduling;

public sealed class LoopGroupTests : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly InternalErrorReporter _errors = TestDependencies.CreateErrorReporter();
    private readonly ManualTimeProvider _time = new();
    private readonly LoopGroup _group;

    public LoopGroupTests() => _group = new LoopGroup(_time);

    private ErrorBoundary Boundary => TestDependencies.CreateErrorBoundary(_errors);

    [Fact]
    public async Task Loop_that_throws_restarts_after_a_delay_without_affecting_others()
    {
        var ended = new TaskCompletionSource();
        var starts = 0;
        _group.Add(Boundary, token => RunUntilCanceledAsync(ended, token));
        _group.Add(
            Boundary,
            token => ++starts < 3 ? throw new InvalidOperationException("bug") : RunUntilCanceledAsync(new TaskCompletionSource(), token));
        var running = _group.RunAsync(_stop.Token);

        for (var i = 1; i <= 2; i++)
        {
            await Condition.EventuallyAsync(
                () => _errors.GetCount(ExporterComponent.Probe) == i && _time.PendingTimerCount == 1,
                $"exception {i} is reported before the restart");
            starts.Should().Be(i);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        await Condition.EventuallyAsync(() => starts == 3, "the loop restarts");
        ended.Task.IsCompleted.Should().BeFalse();
        await _stop.CancelAsync();
        var act = () => running.WaitAsync(Condition.Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
        _errors.GetCount(ExporterComponent.Probe).Should().Be(2);
    }

    [Fact]
    public async Task Repeated_task_runs_again_after_the_delay_it_returns()
    {
        var done = 0;
        _group.AddRecurring(Boundary, _ => Task.FromResult(TimeSpan.FromSeconds(++done)), initialDelay: TimeSpan.FromSeconds(5));
        _ = _group.RunAsync(_stop.Token);

        foreach (var (wait, expected) in new[] { (5, 1), (1, 2), (2, 3) })
        {
            await Condition.EventuallyAsync(() => _time.PendingTimerCount == 1, "the loop is waiting");
            _time.Advance(TimeSpan.FromSeconds(wait) - TimeSpan.FromMilliseconds(1));
            done.Should().Be(expected - 1);
            _time.Advance(TimeSpan.FromMilliseconds(1));
            await Condition.EventuallyAsync(() => done == expected, "the iteration has run");
        }
    }

    [Fact]
    public async Task One_time_task_is_not_restarted_after_an_exception()
    {
        _ = _group.RunAsync(_stop.Token);
        var starts = 0;

        _group.AddOnce(Boundary, _ => ++starts > 0 ? throw new InvalidOperationException("bug") : Task.CompletedTask);
        await Condition.EventuallyAsync(() => _errors.GetCount(ExporterComponent.Probe) == 1, "the exception is reported");

        _time.PendingTimerCount.Should().Be(0, "no restart is pending");
        starts.Should().Be(1);
    }

    [Fact]
    public async Task Cancellation_waits_for_all_loops()
    {
        var ended = new TaskCompletionSource();
        _group.Add(Boundary, token => RunUntilCanceledAsync(ended, token));
        var running = _group.RunAsync(_stop.Token);

        await _stop.CancelAsync();

        var act = () => running.WaitAsync(Condition.Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
        ended.Task.IsCompleted.Should().BeTrue();
    }

    [Fact]
    public async Task Loops_can_be_added_and_stopped_while_the_group_runs()
    {
        var running = _group.RunAsync(_stop.Token);
        var (started, ended) = (new TaskCompletionSource(), new TaskCompletionSource());
        await _group.Add(Boundary, _ => Task.CompletedTask).StopAsync().WaitAsync(Condition.Deadline);

        var late = _group.Add(Boundary, token =>
        {
            started.SetResult();
            return RunUntilCanceledAsync(ended, token);
        });
        await started.Task.WaitAsync(Condition.Deadline);
        await late.StopAsync().WaitAsync(Condition.Deadline);

        ended.Task.IsCompleted.Should().BeTrue();
        running.IsCompleted.Should().BeFalse("the group keeps running");
        await late.StopAsync().WaitAsync(Condition.Deadline);
    }

    public void Dispose() => _stop.Dispose();

    private static async Task RunUntilCanceledAsync(TaskCompletionSource ended, CancellationToken token)
    {
        try
        {
            await Task.Delay(Timeout.Infinite, token);
        }
        finally
        {
            ended.SetResult();
        }
    }
}
