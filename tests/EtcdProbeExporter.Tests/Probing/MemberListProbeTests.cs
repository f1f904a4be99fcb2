using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class MemberListProbeTests
{
    [Theory]
    [InlineData(0.1, 0.5)]
    [InlineData(1, 5)]
    [InlineData(5, 5)]
    [InlineData(60, 60)]
    public void Poll_interval_is_five_probe_intervals_capped_at_five_seconds(double interval, double expected) =>
        MemberListProbe.GetPollInterval(TimeSpan.FromSeconds(interval)).Should().Be(TimeSpan.FromSeconds(expected));
}
