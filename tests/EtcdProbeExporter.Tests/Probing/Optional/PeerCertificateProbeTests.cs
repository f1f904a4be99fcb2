using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class PeerCertificateProbeTests
{
    [Theory]
    [InlineData("365.00:00:00", "01:00:00")]
    [InlineData("10:00:00", "01:00:00")]
    [InlineData("01:00:00", "00:06:00")]
    [InlineData("00:05:00", "00:01:00")]
    [InlineData("00:00:20", "00:00:20")]
    [InlineData("-10.00:00:00", "00:00:05")]
    public void Certificate_is_checked_more_often_near_expiry(string timeToExpiry, string expectedDelay) =>
        PeerCertificateProbe.GetNextCheckDelay(TimeSpan.Parse(timeToExpiry, null), TimeSpan.FromSeconds(5))
            .Should().Be(TimeSpan.Parse(expectedDelay, null));
}
