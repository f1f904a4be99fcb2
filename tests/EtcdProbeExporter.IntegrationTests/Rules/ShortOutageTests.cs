using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Tests EtcdClusterWritesTimedOut with Prometheus's default evaluation interval, at each position in the minute.</summary>
public sealed class ShortOutageTests
{
    private const string Labels = """job="probe",instance="x:10379",etcd_cluster="prod",operation="put",reason="timeout" """;
    private const int Scrapes = 32;

    private static readonly string[] BothSets =
        [RuleFiles.MinimalRulesPath, Path.Combine(RuleFiles.RulesDirectory, "etcd-probe.rules.yml")];

    /// <summary>The first three arguments are the timeouts in successive scrapes, of the cluster probe and through two endpoints.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("1", "1", "1", true)] // A frozen file system
    [InlineData("1", "0 1", "1", true)] // The same, across two scrapes
    [InlineData("1 1", "1 1", "0", true)] // The same while a member is down
    [InlineData("1", "1", "0", false)] // An election
    public async Task Short_outage_warns_whenever_it_begins(string cluster, string first, string second, bool warns)
    {
        RecordedSeries[] series =
        [
            CreateCounter($"etcd_probe_cluster_failures_total{{{Labels}}}", cluster),
            CreateCounter($"etcd_probe_failures_total{{etcd_endpoint=\"a:2379\",{Labels}}}", first),
            CreateCounter($"etcd_probe_failures_total{{etcd_endpoint=\"b:2379\",{Labels}}}", second),
        ];

        foreach (var rules in BothSets)
        {
            for (var delay = 0; delay < 4; delay++)
            {
                var alerts = await RecordingReplay.RunAsync(
                    series.Postpone(delay), Scrapes * Recording.ScrapeInterval, [rules], evaluationInterval: TimeSpan.FromMinutes(1));

                alerts.Any(alert => alert.Name == ScorecardRow.TimeoutWarning).Should().Be(warns, $"of {rules}, {delay} scrapes later");
            }
        }
    }

    private static RecordedSeries CreateCounter(string name, string timeouts)
    {
        int[] increases = [.. Enumerable.Repeat(0, Scrapes / 2), .. timeouts.Split(' ').Select(int.Parse)];
        var totals = Enumerable.Range(1, Scrapes).Select(count => $"{increases.Take(count).Sum()}");
        return new("exporter", TimeSpan.Zero, name, [.. totals]);
    }
}
