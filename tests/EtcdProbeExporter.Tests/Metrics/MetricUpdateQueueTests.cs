using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class MetricUpdateQueueTests
{
    private readonly MetricUpdateQueue _queue = new();
    private readonly List<int> _applied = [];

    [Fact]
    public async Task Updates_during_a_read_do_not_block_and_are_applied_afterward()
    {
        var (reading, done) = (new TaskCompletionSource(), new TaskCompletionSource());
        var read = _queue.ReadAsync(
            async () =>
            {
                reading.SetResult();
                await done.Task;
                _applied.Should().BeEmpty();
            },
            default);
        await reading.Task;

        _queue.Post(() => _applied.Add(1)); // If this blocked, the test would hang.
        _queue.Post(() => _applied.Add(2));
        done.SetResult();
        await read;

        _applied.Should().Equal(1, 2);
    }

    [Fact]
    public async Task Concurrent_reader_never_sees_a_partial_update()
    {
        var (left, right) = (0, 0);
        var writers = Enumerable.Range(0, 4).Select(_ => Task.Run(() =>
        {
            for (var i = 0; i < 10_000; i++)
            {
                _queue.Post(() =>
                {
                    left++;
                    right++;
                });
            }
        })).ToList();
        while (!writers.TrueForAll(c => c.IsCompleted))
        {
            await _queue.ReadAsync(
                () =>
                {
                    left.Should().Be(right);
                    return Task.CompletedTask;
                },
                default);
        }

        await Task.WhenAll(writers);
        (left, right).Should().Be((40_000, 40_000));
    }

    [Fact]
    public async Task Updates_are_applied_after_a_reader_throws()
    {
        await _queue.Invoking(c => c.ReadAsync(() => throw new InvalidOperationException(), default)).Should()
            .ThrowAsync<InvalidOperationException>();

        _queue.Post(() => _applied.Add(1));

        _applied.Should().Equal(1);
    }
}
