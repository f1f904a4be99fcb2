using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class TimetableTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly ProbeOperation[] Slotted = [.. Enum.GetValues<ProbeOperation>().Except([ProbeOperation.Watch])];

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(300)]
    [InlineData(999)]
    public void No_two_calls_begin_together_however_many_endpoints_there_are(int endpoints)
    {
        var timetable = new Timetable("prod", endpoints, Interval);
        var places = Enumerable.Range(Timetable.ClusterPlace, endpoints + 1).ToList();
        var share = Interval / (endpoints + 8);

        Gaps(places.SelectMany(place => Slotted.Select(o => timetable.Of(place, o)).Append(timetable.OfMemberList(place))))
            .Min().Should().BeGreaterThan(share / 12);
        Gaps(places.Select(place => timetable.Of(place, ProbeOperation.Put))).Min().Should().BeGreaterThan(share * 0.99);
    }

    [Fact]
    public void Endpoints_that_are_discovered_put_at_moments_of_their_own()
    {
        var timetable = new Timetable("prod", 1, Interval);

        Gaps(Enumerable.Range(0, 40).Select(place => timetable.Of(place, ProbeOperation.Put))).Min().Should().BeGreaterThan(Interval / 100);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(300)]
    public void An_endpoint_is_asked_something_in_every_third_of_the_interval(int endpoints)
    {
        var timetable = new Timetable("prod", endpoints, Interval);

        Gaps(Slotted.Select(operation => timetable.Of(2, operation))).Max().Should().BeLessThan(Interval / 3);
    }

    [Fact]
    public void Of_quick_rounds_each_asks_as_many_endpoints_for_the_member_list()
    {
        var timetable = new Timetable("prod", 300, TimeSpan.FromSeconds(1));

        Enumerable.Range(1, 300).CountBy(place => (int)(timetable.OfMemberList(place).Phase * 5))
            .Select(second => second.Value).Should().Equal(60, 60, 60, 60, 60);
    }

    [Fact]
    public void A_member_list_that_says_whom_to_probe_is_asked_for_with_every_round() =>
        new Timetable("prod", 3, TimeSpan.FromSeconds(1), discovers: true).OfMemberList(1).Interval.Should().Be(TimeSpan.FromSeconds(1));

    [Theory]
    [InlineData(1, 10, 9, 19)]
    [InlineData(2, 10, 10, 20)]
    [InlineData(300, 10, 18, 28)]
    [InlineData(300, 1, 0, 1)]
    [InlineData(1, 0)]
    public void Endpoints_take_turns_with_large_values(int place, int every, params int[] first) =>
        Enumerable.Range(0, 30).Where(slot => Timetable.IsTurnOf(place, new Slot(slot, default), every, spread: 0)).Take(2)
            .Should().Equal(first);

    /// <summary>Each large put opens a connection, and the next one is due a minute later.</summary>
    [Fact]
    public void The_first_large_values_of_many_endpoints_lie_all_over_the_minute() => Enumerable.Range(1, 300)
        .CountBy(place => Enumerable.Range(0, 100).First(slot => Timetable.IsTurnOf(place, new Slot(slot, default), 10, spread: 60)))
        .Should().HaveCount(60).And.OnlyContain(second => second.Value == 5);

    [Fact]
    public void Clusters_of_the_same_size_do_not_begin_together() =>
        Enumerable.Range(0, 100).Select(i => new Timetable($"c{i}", 3, Interval).Of(1, ProbeOperation.Put)).Should().OnlyHaveUniqueItems();

    /// <summary>Returns the gaps between consecutive ticks, wrapping around at the end of the interval.</summary>
    private static IEnumerable<TimeSpan> Gaps(IEnumerable<SlotPace> paces)
    {
        var time = new ManualTime();
        var due = paces.Select(pace => SlotSchedule.Create(time, pace.Interval, pace.Phase).First).Order().ToList();
        return due.Zip([.. due.Skip(1), due[0] + Interval], (one, next) => next - one);
    }
}
