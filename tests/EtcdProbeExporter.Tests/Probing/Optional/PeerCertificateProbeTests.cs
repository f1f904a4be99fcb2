using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class PeerCertificateProbeTests
{
    private const string Year = "365.00:00:00";
    private const string Day = "1.00:00:00";

    [Theory]
    [InlineData(Year, "300.00:00:00", "01:00:00")]
    [InlineData(Year, "2.00:00:00", "01:00:00")]
    [InlineData(Year, "1.00:10:00", "00:10:00")]
    [InlineData(Year, "20:00:00", "00:01:00")]
    [InlineData(Year, "00:00:20", "00:00:20")]
    [InlineData(Year, "-10.00:00:00", "00:00:05")]
    [InlineData(Day, "20:00:00", "01:00:00")]
    [InlineData(Day, "02:00:00", "00:01:00")]
    [InlineData("01:00:00", "01:00:00", "00:06:00")]
    public void Certificate_is_checked_every_minute_only_while_it_can_page(string lifetime, string timeToExpiry, string expectedDelay) =>
        GetDelay(Parse(lifetime), Parse(timeToExpiry)).Should().Be(Parse(expectedDelay));

    [Fact]
    public void Short_lived_certificate_is_checked_every_minute_while_its_CA_can_page() =>
        GetDelay(Parse(Day), Parse("23:00:00"), timeToCaExpiry: Parse("20:00:00")).Should().Be(TimeSpan.FromMinutes(1));

    [Fact]
    public void Check_follows_a_raised_threshold()
    {
        var rules = new RulesConfiguration { CertificatePage = new(TimeSpan.FromDays(7), LifetimeShare: 0.1) };

        GetDelay(Parse(Year), TimeSpan.FromDays(5), rules: rules).Should().Be(TimeSpan.FromMinutes(1));
    }

    [Fact]
    public void Default_threshold_is_that_of_the_rules()
    {
        var threshold = CertificatePageThreshold.Default;

        threshold.Remaining.TotalSeconds.Should().Be(RuleValues.DefaultThresholds["EtcdCertificateExpiring.page"]);
        threshold.LifetimeShare.Should().Be(RuleValues.DefaultThresholds["EtcdCertificateExpiring.page_share"]);
    }

    private static TimeSpan Parse(string duration) => TimeSpan.Parse(duration, null);

    private static TimeSpan GetDelay(
        TimeSpan lifetime, TimeSpan timeToExpiry, TimeSpan? timeToCaExpiry = null, RulesConfiguration? rules = null)
    {
        var time = new FakeTimeProvider(DateTimeOffset.UnixEpoch.AddYears(50));
        var now = time.GetUtcNow();
        var certificate = new CertificateValidity(now + timeToExpiry - lifetime, now + timeToExpiry, now + (timeToCaExpiry ?? timeToExpiry));
        var configuration = ClusterConfiguration.Default with { Rules = rules ?? new RulesConfiguration() };
        return PeerCertificateProbe.GetNextCheckDelay(certificate, TestDependencies.CreateClusterContext(configuration, time));
    }
}
