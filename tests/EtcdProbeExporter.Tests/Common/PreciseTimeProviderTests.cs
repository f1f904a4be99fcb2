using EtcdProbeExporter.Common;
using Xunit.Abstractions;

namespace EtcdProbeExporter.Tests.Common;

/// <summary>Tests periodic timers. Lateness is printed but not asserted, because a busy machine can delay a timer arbitrarily.</summary>
public sealed class PreciseTimeProviderTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(11.5);
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task No_tick_comes_before_its_time()
    {
        var lags = await LagsAsync(PreciseTimeProvider.Instance);
        Print("precise", lags);
        Print("system", await LagsAsync(TimeProvider.System));

        lags.Should().OnlyContain(lag => lag >= 0);
    }

    [Fact]
    public async Task Timers_ring_in_the_order_of_their_times_and_not_of_their_making()
    {
        using var late = new PeriodicTimer(TimeSpan.FromMinutes(1), PreciseTimeProvider.Instance);
        using var soon = new PeriodicTimer(TimeSpan.FromMilliseconds(20), PreciseTimeProvider.Instance);
        var waiting = late.WaitForNextTickAsync().AsTask();

        (await soon.WaitForNextTickAsync().AsTask().WaitAsync(Long)).Should().BeTrue();
        waiting.IsCompleted.Should().BeFalse();
    }

    [Fact]
    public async Task A_timer_that_is_set_anew_forgets_what_it_was_set_to()
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMinutes(1), PreciseTimeProvider.Instance);
        var waiting = timer.WaitForNextTickAsync().AsTask();
        timer.Period = TimeSpan.FromMilliseconds(5);

        (await waiting.WaitAsync(Long)).Should().BeTrue();
        (await timer.WaitForNextTickAsync().AsTask().WaitAsync(Long)).Should().BeTrue("the timer keeps firing");
        timer.Period = TimeSpan.FromMinutes(1);
        timer.Dispose();
        (await timer.WaitForNextTickAsync().AsTask().WaitAsync(Long)).Should().BeFalse("the timer was disposed");
    }

    [Fact]
    public async Task A_deadline_is_a_timer_of_the_system()
    {
        await using var deadline = PreciseTimeProvider.Instance.CreateTimer(_ => { }, null, Long, Timeout.InfiniteTimeSpan);
        await using var ofSystem = TimeProvider.System.CreateTimer(_ => { }, null, Long, Timeout.InfiniteTimeSpan);

        deadline.Should().BeOfType(ofSystem.GetType());
    }

    private static async Task<List<double>> LagsAsync(TimeProvider time)
    {
        var lags = new List<double>();
        var began = time.GetTimestamp();
        using var timer = new PeriodicTimer(Period, time);
        for (var i = 1; i <= 100; i++)
        {
            await timer.WaitForNextTickAsync();
            lags.Add((time.GetElapsedTime(began) - (i * Period)).TotalMilliseconds);
        }

        return lags;
    }

    private void Print(string what, List<double> lags)
    {
        var sorted = lags.Order().ToList();
        var (p10, p50, p90) = (sorted[10], sorted[50], sorted[90]);
        output.WriteLine(FormattableString.Invariant(
            $"{what}: min {sorted[0]:0.000}, p10 {p10:0.000}, p50 {p50:0.000}, p90 {p90:0.000}, max {sorted[^1]:0.000} ms"));
    }
}
