using System.Globalization;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Alerting;
using Google.Protobuf;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class WatchStarvationProbeTests
{
    [Theory]
    [InlineData("/registry/pods/", "/registry/pods0")]
    [InlineData("a", "b")]
    public void Prefix_range_end_increments_the_last_byte(string prefix, string end) =>
        WatchStarvationProbe.GetPrefixRangeEnd(ByteString.CopyFromUtf8(prefix)).ToStringUtf8().Should().Be(end);

    [Fact]
    public void Starvation_threshold_matches_the_alert_rule() =>
        RuleFiles.Alerts.Single(a => a.Alert == "EtcdWatchStarved").Expression.Should()
            .Contain(string.Create(CultureInfo.InvariantCulture, $"_seconds >= {WatchStarvationProbe.StarvationThreshold.TotalSeconds})"));

    [Fact]
    public void Prefix_range_end_drops_trailing_0xFF_bytes()
    {
        WatchStarvationProbe.GetPrefixRangeEnd(ByteString.CopyFrom(1, 255, 255)).ToByteArray().Should().Equal(2);
        WatchStarvationProbe.GetPrefixRangeEnd(ByteString.CopyFrom(255)).ToByteArray().Should().Equal(0);
    }
}
