using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class NetworkDelayProbeTests
{
    private readonly ManualTimeProvider _time = new();
    private readonly NetworkDelayProbe _probe;

    public NetworkDelayProbeTests()
    {
        var configuration = ClusterConfiguration.Default with { Probe = new ProbeConfiguration { Timeout = TimeSpan.FromSeconds(5) } };
        _probe = new NetworkDelayProbe(TestDependencies.CreateEndpointContext(TestDependencies.CreateClusterContext(configuration, _time)));
    }

    /// <summary>Times are in milliseconds since the MemberList request was sent.</summary>
    [Theory]
    [InlineData(800, 1, false)] // Slow disk.
    [InlineData(800, 300, false)] // Slow disk on a distant member.
    [InlineData(800, null, true)] // High RTT.
    [InlineData(800, 799, true)] // Both requests waited behind a dropped packet.
    [InlineData(50, 1, null)] // The call completed too soon to compare.
    public void Network_is_slow_when_MemberList_does_not_overtake_the_call(int completedMs, int? respondedMs, bool? isSlow)
    {
        Race(completedMs, respondedMs);

        _probe.IsSlow.Should().Be(isSlow);
    }

    [Fact]
    public void One_race_does_not_outvote_two()
    {
        Race(800, respondedMs: null);
        Race(800, respondedMs: null);
        Race(800, respondedMs: 1);
        _probe.IsSlow.Should().BeTrue();

        Race(800, respondedMs: 1);
        _probe.IsSlow.Should().BeFalse();
    }

    [Fact]
    public void Old_races_are_ignored()
    {
        Race(800, respondedMs: null);
        Race(800, respondedMs: null);
        _time.Advance(TimeSpan.FromMinutes(2));
        _probe.IsSlow.Should().BeNull();

        Race(800, respondedMs: 1);
        _probe.IsSlow.Should().BeFalse();
    }

    [Fact]
    public void Call_that_loses_its_connection_is_inconclusive()
    {
        Race(800, respondedMs: null, ProbeResult.Failed(FailureReason.Unavailable, "the connection was lost"));

        _probe.IsSlow.Should().BeNull();
    }

    private void Race(int completedMs, int? respondedMs, ProbeResult call = default)
    {
        var sentAt = _time.Now();
        _time.Advance(TimeSpan.FromMilliseconds(completedMs));
        _probe.RecordRace(call, sentAt, sentAt + (respondedMs * TimeSpan.FromMilliseconds(1)));
    }
}
