using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

public sealed class RoundTimingTests
{
    [Theory]
    [InlineData(0.1, 1, 0.1, 1.1)]
    [InlineData(1, 3, 1, 4)]
    [InlineData(2.5, 3, 1, 5.5)]
    [InlineData(5, 5, 1, 10)]
    [InlineData(60, 5, 1, 65)]
    public void A_cluster_is_judged_with_every_slot_but_once_a_second_at_least_and_claims_count_for_an_interval_and_a_timeout(
        double interval, double timeout, double every, double claims)
    {
        var timing = new RoundTiming(
            new ProbeConfiguration { Interval = TimeSpan.FromSeconds(interval), Timeout = TimeSpan.FromSeconds(timeout) });

        (timing.Every.TotalSeconds, timing.ClaimMemory.TotalSeconds).Should().Be((every, claims));
        timing.Patience.Should().Be(StallPatience.For(TimeSpan.FromSeconds(interval), TimeSpan.FromSeconds(timeout)));
    }

    [Theory]
    [InlineData(0.5, 2, 0.5, 0.5)]
    [InlineData(1, 3, 1, 1)]
    [InlineData(5, 5, 3, 3)]
    [InlineData(60, 5, 3, 3)]
    [InlineData(1, 1, 1.5, 1)] // An index must be unchanged for two seconds to indicate a stall.
    [InlineData(0.5, 0.2, 2.3, 0.5)]
    public void A_hang_goes_unsaid_for_an_interval_at_most_unless_indexes_need_longer(
        double interval, double timeout, double indexes, double silence) =>
        StallPatience.For(TimeSpan.FromSeconds(interval), TimeSpan.FromSeconds(timeout))
            .Should().Be(new StallPatience(TimeSpan.FromSeconds(indexes), TimeSpan.FromSeconds(silence)));

    /// <summary>
    /// Covers the worst case in docs/states.md. The hang begins just after a put, and Status is not refreshed between evaluations.
    /// </summary>
    [Fact]
    public void A_hang_that_nothing_explains_is_said_as_late_at_most_as_the_manual_says()
    {
        var tenths = Enumerable.Range(1, 60).Select(n => TimeSpan.FromMilliseconds(100 * n)).ToList();
        foreach (var (interval, timeout) in tenths.SelectMany(interval => tenths.Select(timeout => (interval, timeout))))
        {
            var timing = new RoundTiming(new ProbeConfiguration { Interval = interval, Timeout = timeout });
            var noticed = interval + timeout;
            var first = noticed + timing.Every;
            var said = first;
            while (!timing.Patience.Ends(inStatus: false, noticed, first, said))
            {
                said += timing.Every;
            }

            var later = TimeSpan.FromSeconds(timeout.TotalSeconds < 1.5 ? 2.5 : 1);
            said.Should().BeLessThanOrEqualTo(timeout + (2 * interval) + TimeSpan.FromSeconds(1) + later, $"at {interval}, {timeout}");
        }
    }

    /// <summary>
    /// The interval and the timeout are one second each. A probe hits the hang after one second and times out after two. Evaluations are
    /// one second apart.
    /// </summary>
    [Theory]
    [InlineData(true, 2, 2.9, 2.9, false)]
    [InlineData(true, 2, 2.9, 3, true)]
    [InlineData(false, 2, 2.9, 4.3, false)]
    [InlineData(false, 2, 2.9, 4.4, true)]
    public void Patience_counts_from_when_silence_was_noticed_and_from_the_first_round_where_indexes_are_told(
        bool inStatus, double noticed, double first, double now, bool ends) =>
        StallPatience.For(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1))
            .Ends(inStatus, TimeSpan.FromSeconds(noticed), TimeSpan.FromSeconds(first), TimeSpan.FromSeconds(now)).Should().Be(ends);
}
