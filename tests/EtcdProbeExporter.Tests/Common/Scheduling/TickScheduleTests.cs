using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests.Common.Scheduling;

public sealed class TickScheduleTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    [Theory]
    [InlineData(0.0)]
    [InlineData(0.2)]
    [InlineData(0.999)]
    public void Ticks_are_aligned_to_the_phase_and_start_within_one_interval(double phase)
    {
        var time = new ManualTimeProvider();
        time.Advance(TimeSpan.FromMilliseconds(1234));

        var schedule = TickSchedule.Create(time, Interval, phase);

        var expected = (long)(Interval.Ticks * phase);
        (schedule.GetDueTime(0).Ticks % Interval.Ticks).Should().BeCloseTo(expected, 1);
        (schedule.GetDueTime(7) - schedule.GetDueTime(0)).Should().Be(7 * Interval);
        (schedule.GetDueTime(0) - time.Now()).Should().BeGreaterThanOrEqualTo(TimeSpan.Zero).And.BeLessThanOrEqualTo(Interval);
    }

    /// <summary>The values come from a separate implementation. Never update them: an upgrade would shift every probe.</summary>
    [Theory]
    [InlineData("", 0.6689221884589642)]
    [InlineData("default/10.0.0.7:2379", 0.07526760548353195)]
    [InlineData("zürich/etcd-0.example:2379", 0.6470042383298278)]
    public void Phase_never_changes(string text, double phase) => TickSchedule.ComputePhase(text).Should().Be(phase);

    [Fact]
    public void Phase_is_deterministic_and_spreads_similar_endpoints()
    {
        var phases = Enumerable.Range(0, 100).Select(i => TickSchedule.ComputePhase($"default/10.0.0.{i}:2379")).ToList();

        TickSchedule.ComputePhase("default/10.0.0.7:2379").Should().Be(phases[7]);
        phases.Should().OnlyContain(p => p >= 0 && p < 1);
        phases.GroupBy(p => (int)(p * 10)).Should().HaveCount(10, "100 endpoints cover every tenth of the interval");
    }
}
