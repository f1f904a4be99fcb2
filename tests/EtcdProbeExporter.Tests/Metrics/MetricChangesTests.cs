using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class MetricChangesTests
{
    private readonly MetricChanges _changes = new();
    private readonly List<int> _made = [];

    [Fact]
    public async Task Whoever_changes_something_does_not_wait_for_a_reader_and_the_reader_sees_nothing_of_it()
    {
        var (reading, done) = (new TaskCompletionSource(), new TaskCompletionSource());
        var read = _changes.ReadAsync(
            async () =>
            {
                reading.SetResult();
                await done.Task;
                _made.Should().BeEmpty();
            },
            default);
        await reading.Task;

        _changes.Post(() => _made.Add(1)); // If this blocked, the test would hang.
        _changes.Post(() => _made.Add(2));
        done.SetResult();
        await read;

        _made.Should().Equal(1, 2);
    }

    /// <summary>With one CPU, the pool has one thread, so a scrape on that thread would delay every etcd response.</summary>
    [Fact]
    public async Task A_reader_takes_no_thread_from_the_probes()
    {
        bool? isInPool = null;

        await Task.Run(() => _changes.ReadAsync(() => Task.FromResult(isInPool = Thread.CurrentThread.IsThreadPoolThread), default));

        isInPool.Should().BeFalse();
    }

    [Fact]
    public async Task Readers_and_changes_from_many_threads_meet_nobody_half_way()
    {
        var (left, right) = (0, 0);
        var changing = Enumerable.Range(0, 4).Select(_ => Task.Run(() =>
        {
            for (var i = 0; i < 10_000; i++)
            {
                _changes.Post(() =>
                {
                    left++;
                    right++;
                });
            }
        })).ToList();
        while (!changing.TrueForAll(c => c.IsCompleted))
        {
            await _changes.ReadAsync(
                () =>
                {
                    left.Should().Be(right);
                    return Task.CompletedTask;
                },
                default);
        }

        await Task.WhenAll(changing);
        (left, right).Should().Be((40_000, 40_000));
    }

    [Fact]
    public async Task After_a_reader_that_failed_everything_goes_on()
    {
        await _changes.Invoking(c => c.ReadAsync(() => throw new InvalidOperationException(), default)).Should()
            .ThrowAsync<InvalidOperationException>();

        _changes.Post(() => _made.Add(1));

        _made.Should().Equal(1);
    }
}
