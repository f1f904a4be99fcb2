using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests.Common.Scheduling;

public sealed class TimerHeapTests
{
    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 40)]
    [InlineData(3, 500)]
    public void First_timer_is_the_earliest_after_any_sequence_of_changes(int seed, int timerCount)
    {
        var (random, heap, expected) = (new Random(seed), new TimerHeap<FakeTimer>(), new Dictionary<FakeTimer, Instant>());
        var timers = Enumerable.Range(0, timerCount).Select(_ => new FakeTimer()).ToList();
        for (var step = 0; step < 5000; step++)
        {
            var timer = random.Next(4) == 0 && heap.First is { } first ? first.Timer : timers[random.Next(timerCount)];
            if (random.Next(3) == 0)
            {
                heap.Remove(timer);
                expected.Remove(timer);
            }
            else
            {
                heap.Set(timer, expected[timer] = new Instant(random.Next(1000)));
            }

            Instant? earliest = expected.Count == 0 ? null : expected.Values.Min();
            (heap.First?.DueAt).Should().Be(earliest);
            (heap.First is { } next ? expected[next.Timer] : (Instant?)null).Should().Be(earliest);
        }
    }

    private sealed class FakeTimer : TimerHeap<FakeTimer>.Node;
}
