using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class WayProbeTests
{
    private readonly ManualTime _time = new();
    private readonly WayProbe _way;

    public WayProbeTests() => _way = new WayProbe(TimeSpan.FromSeconds(5), _time);

    /// <summary>Times are in milliseconds since the MemberList request was sent.</summary>
    [Theory]
    [InlineData(800, 1, false)] // Slow disk.
    [InlineData(800, 300, false)] // Slow disk on a distant member.
    [InlineData(800, null, true)] // High RTT.
    [InlineData(800, 799, true)] // Both requests waited behind a dropped packet.
    [InlineData(50, 1, null)] // The call completed too soon to compare.
    public void The_way_is_slow_where_the_question_does_not_overtake_the_call(int ended, int? answered, bool? isSlow)
    {
        Race(ended, answered);

        _way.IsSlow.Should().Be(isSlow);
    }

    [Fact]
    public void One_call_does_not_overturn_two()
    {
        Race(800, answered: null);
        Race(800, answered: null);
        Race(800, answered: 1);
        _way.IsSlow.Should().BeTrue();

        Race(800, answered: 1);
        _way.IsSlow.Should().BeFalse();
    }

    [Fact]
    public void What_was_long_ago_does_not_count()
    {
        Race(800, answered: null);
        Race(800, answered: null);
        _time.Advance(TimeSpan.FromMinutes(2));
        _way.IsSlow.Should().BeNull();

        Race(800, answered: 1);
        _way.IsSlow.Should().BeFalse();
    }

    [Fact]
    public void A_call_that_breaks_off_shows_nothing()
    {
        Race(800, answered: null, ProbeResult.Failed(FailureReason.Unavailable, "the connection was lost"));

        _way.IsSlow.Should().BeNull();
    }

    private void Race(int ended, int? answered, ProbeResult call = default)
    {
        var asked = _time.Now();
        _time.Advance(TimeSpan.FromMilliseconds(ended));
        _way.Keep(call, asked, asked + (answered * TimeSpan.FromMilliseconds(1)));
    }
}
