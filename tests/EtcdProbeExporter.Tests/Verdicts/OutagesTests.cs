using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Tests flap detection with one state per second.</summary>
public sealed class OutagesTests
{
    [Theory]
    [InlineData("a crash loop", 30, 12, 90, true)]
    [InlineData("a virtual machine starved of CPU", 40, 15, 115, true)]
    [InlineData("a rolling restart of one member", 20, 600, 600, false)]
    [InlineData("an occasional election", 3, 60, 400, false)]
    [InlineData("one continuous outage", 1000, 0, 400, false)]
    public void What_is_away_again_and_again_for_a_good_part_of_the_time_is_told(string what, int away, int well, int until, bool told) =>
        After(away, well, until).ComeAndGo.Should().Be(told, what);

    [Fact]
    public void It_is_told_until_it_has_been_well_for_a_while()
    {
        var outages = After(30, 12, 290);
        for (var second = 291; second <= 1000; second++)
        {
            outages = outages.After(EndpointState.Healthy, TimeSpan.FromSeconds(second));
            if (!outages.ComeAndGo)
            {
                second.Should().BeInRange(350, 600);
                return;
            }
        }

        Assert.Fail("The endpoint never stopped being reported as flapping.");
    }

    [Fact]
    public void It_says_how_often_and_how_much()
    {
        var outages = After(30, 12, 290);

        (outages.ToString(), outages.LastState).Should()
            .Be(("7 outages in the last 5 minutes (72% of the time)", EndpointState.Unreachable));
    }

    private static Outages After(int away, int well, int until)
    {
        var outages = Outages.None;
        for (var second = 0; second <= until; second++)
        {
            outages = outages.After(
                second % (away + well) < away ? EndpointState.Unreachable : EndpointState.Healthy, TimeSpan.FromSeconds(second));
        }

        return outages;
    }
}
