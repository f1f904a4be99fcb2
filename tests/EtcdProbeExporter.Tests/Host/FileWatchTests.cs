using EtcdProbeExporter.Host;

namespace EtcdProbeExporter.Tests.Host;

public sealed class FileWatchTests
{
    [Fact]
    public async Task What_changed_is_taken_once_it_stays_the_same()
    {
        var time = new ManualTime();
        var seen = new Queue<string?>([null, "half", "whole", "whole", "whole"]);
        var taken = new List<int>();
        using var stop = new CancellationTokenSource();
        var watching = new FileWatch(TimeSpan.FromSeconds(30), time).RunAsync(
            () => Task.FromResult(seen.TryDequeue(out var now) ? now : null),
            () =>
            {
                taken.Add(seen.Count);
                return Task.CompletedTask;
            },
            stop.Token);

        for (var second = 0; second < 100; second++)
        {
            SpinWait.SpinUntil(() => time.Waiting > 0, TimeSpan.FromSeconds(10)).Should().BeTrue("the poller is waiting");
            time.Advance(TimeSpan.FromSeconds(1));
        }

        taken.Should().Equal(0);
        await stop.CancelAsync();
        await FluentActions.Awaiting(() => watching).Should().ThrowAsync<OperationCanceledException>();
    }

    [Fact]
    public void Switched_off_it_ends_at_once() => new FileWatch(TimeSpan.Zero, TimeProvider.System)
        .RunAsync(() => throw new InvalidOperationException(), () => Task.CompletedTask, CancellationToken.None)
        .IsCompletedSuccessfully.Should().BeTrue();
}
