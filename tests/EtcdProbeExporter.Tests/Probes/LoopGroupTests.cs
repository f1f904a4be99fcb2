using EtcdProbeExporter.Common;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class LoopGroupTests : IDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _stop = new();
    private readonly InternalErrors _errors = TestParts.Errors();
    private readonly ManualTime _time = new();
    private readonly LoopGroup _group;

    public LoopGroupTests() => _group = new LoopGroup(_time);

    private SupervisedPart Part => TestParts.Part(_errors);

    [Fact]
    public async Task A_loop_that_ends_by_a_defect_starts_again_after_a_pause_and_the_others_do_not_notice()
    {
        var ended = new TaskCompletionSource();
        var starts = 0;
        _group.Add(Part, token => UntilCancelled(ended, token));
        _group.Add(
            Part,
            token => ++starts < 3 ? throw new InvalidOperationException("bug") : UntilCancelled(new TaskCompletionSource(), token));
        var running = _group.RunAsync(_stop.Token);

        for (var i = 1; i <= 2; i++)
        {
            await Condition.EventuallyAsync(
                () => _errors.Count(ExporterPart.Probe) == i && _time.Waiting == 1, $"exception {i} is reported before the restart");
            starts.Should().Be(i);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        await Condition.EventuallyAsync(() => starts == 3, "the loop restarts");
        ended.Task.IsCompleted.Should().BeFalse();
        await _stop.CancelAsync();
        var act = () => running.WaitAsync(Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
        _errors.Count(ExporterPart.Probe).Should().Be(2);
    }

    [Fact]
    public async Task What_is_repeated_says_itself_when_it_is_due_again()
    {
        var done = 0;
        _group.Repeat(Part, _ => Task.FromResult(TimeSpan.FromSeconds(++done)), after: TimeSpan.FromSeconds(5));
        _ = _group.RunAsync(_stop.Token);

        foreach (var (wait, expected) in new[] { (5, 1), (1, 2), (2, 3) })
        {
            await Condition.EventuallyAsync(() => _time.Waiting == 1, "the loop is waiting");
            _time.Advance(TimeSpan.FromSeconds(wait) - TimeSpan.FromMilliseconds(1));
            done.Should().Be(expected - 1);
            _time.Advance(TimeSpan.FromMilliseconds(1));
            await Condition.EventuallyAsync(() => done == expected, "the iteration has run");
        }
    }

    [Fact]
    public async Task What_is_done_once_is_not_done_again_after_a_defect()
    {
        _ = _group.RunAsync(_stop.Token);
        var starts = 0;

        _group.AddOnce(Part, _ => ++starts > 0 ? throw new InvalidOperationException("bug") : Task.CompletedTask);
        await Condition.EventuallyAsync(() => _errors.Count(ExporterPart.Probe) == 1, "the exception is reported");

        _time.Waiting.Should().Be(0, "no restart is pending");
        starts.Should().Be(1);
    }

    [Fact]
    public async Task Cancelling_waits_for_every_loop()
    {
        var ended = new TaskCompletionSource();
        _group.Add(Part, token => UntilCancelled(ended, token));
        var running = _group.RunAsync(_stop.Token);

        await _stop.CancelAsync();

        var act = () => running.WaitAsync(Deadline);
        await act.Should().ThrowAsync<OperationCanceledException>();
        ended.Task.IsCompleted.Should().BeTrue();
    }

    [Fact]
    public async Task A_loop_may_join_and_leave_while_the_group_runs_and_may_end_by_itself()
    {
        var running = _group.RunAsync(_stop.Token);
        var (started, ended) = (new TaskCompletionSource(), new TaskCompletionSource());
        await _group.Add(Part, _ => Task.CompletedTask).StopAsync().WaitAsync(Deadline);

        var late = _group.Add(Part, token =>
        {
            started.SetResult();
            return UntilCancelled(ended, token);
        });
        await started.Task.WaitAsync(Deadline);
        await late.StopAsync().WaitAsync(Deadline);

        ended.Task.IsCompleted.Should().BeTrue();
        running.IsCompleted.Should().BeFalse("the group keeps running");
        await late.StopAsync().WaitAsync(Deadline);
    }

    public void Dispose() => _stop.Dispose();

    private static async Task UntilCancelled(TaskCompletionSource ended, CancellationToken token)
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
