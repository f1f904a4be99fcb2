using EtcdProbeExporter.Hosting;

namespace EtcdProbeExporter.Tests.Hosting;

public sealed class FilePollerTests
{
    [Fact]
    public async Task Change_is_applied_only_after_it_is_stable()
    {
        var time = new ManualTimeProvider();
        var contents = new Queue<string?>([null, "half", "whole", "whole", "whole"]);
        var applied = new List<int>();
        using var stop = new CancellationTokenSource();
        var polling = new FilePoller(TimeSpan.FromSeconds(30), time).RunAsync(
            () => Task.FromResult(contents.TryDequeue(out var content) ? content : null),
            () =>
            {
                applied.Add(contents.Count);
                return Task.CompletedTask;
            },
            stop.Token);

        for (var second = 0; second < 100; second++)
        {
            SpinWait.SpinUntil(() => time.PendingTimerCount > 0, Condition.Deadline).Should().BeTrue("the poller is waiting");
            time.Advance(TimeSpan.FromSeconds(1));
        }

        applied.Should().Equal(0);
        await stop.CancelAsync();
        await FluentActions.Awaiting(() => polling).Should().ThrowAsync<OperationCanceledException>();
    }

    [Fact]
    public void Zero_interval_disables_polling() => new FilePoller(TimeSpan.Zero, TimeProvider.System)
        .RunAsync(() => throw new InvalidOperationException(), () => Task.CompletedTask, CancellationToken.None)
        .IsCompletedSuccessfully.Should().BeTrue();
}
