using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.ProbedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Tests how many missed ticks make an endpoint slow, and which ticks count. The first tick began at second 1.</summary>
public sealed class LostSlotsTests
{
    [Theory]
    [InlineData("sst", "sss", 3, true, true, "one timeout is enough")]
    [InlineData("sst", "sss", 3.1, false, false, "the timeout predates the cutoff")]
    [InlineData("sskkk", "sss", 3, true, true, "three skipped ticks are enough")]
    [InlineData("sskkk", "sss", 3.1, false, true, "one skipped tick predates the cutoff")]
    [InlineData("sskk", "skk", 0, false, true, "an election explains two skipped ticks per operation")]
    [InlineData("ssk", "sss", 3, false, true, "one skipped tick keeps a slow endpoint slow")]
    [InlineData("ssk", "sss", 3.1, false, false, "the skipped tick predates the cutoff")]
    [InlineData("ttt", "ttt", 0, false, true, "an endpoint on which nothing succeeds is not slow")]
    [InlineData("ttt", "tts", 0, true, true, "one tick succeeded")]
    [InlineData("sff", "ssf", 0, false, false, "fast failures are not slowness")]
    public void Slots_that_are_lost_while_others_succeed(string put, string get, double since, bool enough, bool any, string because)
    {
        var endpoint = With(Slots(ProbeOperation.Put, put), Slots(ProbeOperation.Get, get), Slots(ProbeOperation.Watch, "ttt"));

        (LostSlots.Enough(endpoint, TimeSpan.FromSeconds(since)), LostSlots.Any(endpoint, TimeSpan.FromSeconds(since))).Should()
            .Be((enough, any), because);
    }

    [Theory]
    [InlineData("stt", 2, true)]
    [InlineData("sff", 2, true)]
    [InlineData("stt", 2.1, false)]
    [InlineData("stt", 3.1, false)]
    [InlineData("tts", 0, false)]
    [InlineData("tst", 0, false)]
    [InlineData("t", 0, false)]
    public void A_watch_is_silent_when_the_last_two_events_did_not_come(string events, double since, bool silent) =>
        LostSlots.InWatch(With(Slots(ProbeOperation.Put, "ttt"), Slots(ProbeOperation.Watch, events)), TimeSpan.FromSeconds(since)).Should()
            .Be(silent);

    // Ticks are ordered by completion, so an event that timed out may have been due before one that failed earlier.
    [Theory]
    [InlineData(2, true)]
    [InlineData(2.1, false)]
    public void Both_must_have_been_due_since(double since, bool silent)
    {
        PastSlot[] slots = [new(SlotEnd.Failed, TimeSpan.FromSeconds(3)), new(SlotEnd.TimedOut, TimeSpan.FromSeconds(2))];

        LostSlots.InWatch(With(Slots(ProbeOperation.Watch, "") with { Slots = slots }), TimeSpan.FromSeconds(since)).Should().Be(silent);
    }

    [Fact]
    public void Without_a_watch_nothing_is_silent() =>
        LostSlots.InWatch(With(Slots(ProbeOperation.Put, "ttt")), TimeSpan.Zero).Should().BeFalse();
}
