using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Every second sample of etcd's round-trip time includes the setup of a connection (etcd-io/etcd#17837).</summary>
public sealed class PeerRoundTripRuleTests
{
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(70, 70, 3.3, false)] // TLS
    [InlineData(1, 1, 2000, false)] // A slow DNS server
    [InlineData(200, 200, 3.3, true)]
    [InlineData(200, 200, 1, true)]
    [InlineData(80, 900, 2, true)] // A saturated link
    public async Task Link_warns_only_if_it_is_slow_without_connection_setup(int minMs, int maxMs, double setupFactor, bool warns)
    {
        var duration = TimeSpan.FromMinutes(15);
        var random = new Random(1);
        var samples = 0;
        var series = ModeledHistogram.Create(ModeledHistogram.RoundTrips, perSecond: 2 / 30.0, duration, _ =>
        {
            var roundTrip = random.Next(minMs, maxMs) / 1000.0;
            return samples++ % 2 == 0 ? roundTrip : roundTrip * setupFactor;
        });

        var alerts = await RecordingReplay.RunAsync(series, duration, [Path.Combine(RuleFiles.RulesDirectory, "etcd-server.rules.yml")]);

        alerts.Select(alert => alert.Name).Should().Equal(warns ? ["EtcdPeerNetworkSlow"] : []);
    }
}
