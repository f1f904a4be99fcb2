using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Tests the cases of rules/minimal.yml that <see cref="PagingScorecardTests"/> has no recording for.</summary>
public sealed class MinimalRulesReplayTests
{
    private const string Unreachable = """etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="unreachable"}""";

    [ToolFact(Tools.OldestPromtool)]
    public async Task Rule_tests_pass()
    {
        var files = Directory.GetFiles(Path.Combine(Promtool.TestsDirectory, "minimal"), "*.test.yml");

        await Promtool.AssertPassesAsync(Promtool.Oldest, files);
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("1 1 1 1 1 1 1 0", true)] // A member that keeps crashing responds once in two minutes.
    [InlineData("1 1 0 0 0 0 0 0", false)] // A member that restarts is back after 30s.
    public async Task Member_warns_only_if_it_is_down_most_of_the_time(string scrapes, bool warns)
    {
        var values = Enumerable.Repeat(scrapes.Split(' '), 4).SelectMany(cycle => cycle).ToList();
        var series = new RecordedSeries("exporter", TimeSpan.Zero, Unreachable, values);

        var alerts = await RecordingReplay.RunAsync([series], values.Count * Recording.ScrapeInterval, [RuleFiles.MinimalRulesPath]);

        alerts.Any(alert => alert.Name == "EtcdEndpointDown").Should().Be(warns);
    }
}
