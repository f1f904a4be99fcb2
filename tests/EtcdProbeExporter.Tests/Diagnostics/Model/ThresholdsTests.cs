using System.Text;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Journal;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Diagnostics.Model;

/// <summary>Tests that the diagnosis and its views follow the rule settings.</summary>
public sealed class ThresholdsTests
{
    [Theory]
    [InlineData("EtcdWalFsyncSlow.ticket", "25ms", 0.04, 0.05, "Warning")]
    [InlineData("EtcdWalFsyncSlow.ticket", "100ms", 0.04, 0.05, null)]
    [InlineData("EtcdWalFsyncSlow.ticket", "100ms", 0.2, 0.05, "Warning")]
    [InlineData("election_timeout", "1s", 0.6, 0.7, "Critical")]
    [InlineData("election_timeout", "5s", 0.6, 0.7, "Critical")]
    [InlineData("election_timeout", "5s", 0.2, 0.3, "Warning")]
    [InlineData("EtcdWalFsyncSlow.page", "2s500ms", 0.6, 0.7, "Warning")]
    [InlineData("EtcdProbeSlowWrites.slow", "250ms", 0.001, 0.2, null)]
    [InlineData("EtcdProbeSlowWrites.slow", "250ms", 0.001, 0.3, "Warning")]
    [InlineData("EtcdProbeSlowWrites.slow", "50ms", 0.001, 0.07, "Warning")]
    public void Level_of_a_slow_member_follows_the_settings(string key, string value, double fsync, double put, string? level)
    {
        var diagnosis = CreateCluster(key, value).Run(90, Healthy, new(put) { Metrics = SimulatedCluster.WithFsyncs(fsync) }, Healthy)[^1];

        (diagnosis.MostUrgent?.Level.ToString(), diagnosis.IsAllClear).Should().Be((level, level is null));
    }

    [Fact]
    public void Journal_keeps_the_thresholds_that_were_in_effect()
    {
        var cluster = CreateCluster("EtcdWalFsyncSlow.page", "2s500ms");
        cluster.Run(30, Healthy, new(0.7) { Metrics = SimulatedCluster.WithFsyncs(0.6) }, Healthy);
        var line = new JournalLine { At = cluster.Incident!.Began, Incident = cluster.Incident };

        var stored = JournalLine.Parse(Encoding.UTF8.GetString(line.ToBytes()))!.Incident!;

        stored.Thresholds.Should().Contain("EtcdWalFsyncSlow.page", 2.5);
    }

    private static SimulatedCluster CreateCluster(string key, string value) =>
        new() { Thresholds = new Thresholds(new RuleValues(new Dictionary<string, string> { [key] = value }).GetChangedThresholds()) };
}
