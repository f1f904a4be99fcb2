using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Tests the alerts about a missing exporter with settings that the shipped rules do not have.</summary>
public sealed class UnmonitoredClusterTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("unmonitored-cluster-");

    /// <summary>Prometheus 2 includes the left edge of a range, which matters only at some evaluation intervals.</summary>
    [ToolTheory(Tools.OldestPromtool, Tools.NewestPromtool)]
    [InlineData("15s")]
    [InlineData("30s")]
    [InlineData("1m")]
    public async Task Rule_tests_pass_on_Prometheus_2_and_3(string evaluationInterval)
    {
        var rules = await GenerateRulesAsync("required_clusters=required, a.b");
        var tests = new FileInfo(rules).Directory!.CreateSubdirectory("tests").FullName;
        foreach (var file in (string[])["unmonitored-cluster.test.yml", "required/required-cluster.test.yml"])
        {
            var text = await File.ReadAllTextAsync(Path.Combine(Promtool.TestsDirectory, file));
            var changed = text.Replace("evaluation_interval: 1m", $"evaluation_interval: {evaluationInterval}", StringComparison.Ordinal);
            await File.WriteAllTextAsync(Path.Combine(tests, Path.GetFileName(file)), changed);
        }

        await Promtool.AssertPassesAsync(Promtool.Oldest, Directory.GetFiles(tests));
        await Promtool.AssertPassesAsync(Promtool.Newest, Directory.GetFiles(tests));
    }

    [ToolFact(Tools.NewestPromtool)]
    public async Task Replacement_that_cannot_start_pages_although_another_site_has_the_same_job()
    {
        var row = ScorecardRow.Get("exporters-cannot-start");
        var failing = Deployment.OneExporter.SelectSeries(row.Load()).WithTeam("a");
        var healthy = Deployment.OneExporter.SelectSeries(Recording.Load("calm")).WithTeam("b").Select(one => one.PrefixInstance("b-"));
        var rules = await GenerateRulesAsync("cluster_labels=etcd_cluster,team");

        var alerts = await RecordingReplay.RunAsync([.. failing, .. healthy], row.Load().Duration, [rules]);

        alerts.Where(alert => alert.Pages).Select(alert => (alert.Name, alert.Team)).Should().Equal(("EtcdClusterNotMonitored", "a"));
    }

    [ToolFact(Tools.NewestPromtool)]
    public async Task Rule_set_without_an_exporter_does_not_adopt_the_ticket_of_another()
    {
        var recording = ScorecardRow.Get("exporters-die").Load();
        string[] rules =
        [
            await GenerateRulesAsync("probe_selector=team=\"a\"", "labels.team=a", "EtcdProbeExporterDown.for=0s"),
            await GenerateRulesAsync("probe_selector=team=\"b\"", "labels.team=b", "EtcdProbeExporterDown.for=0s"),
        ];

        var alerts = await RecordingReplay.RunAsync(Deployment.OneExporter.SelectSeries(recording).WithTeam("a"), recording.Duration, rules);

        alerts.Single(alert => alert is { Name: "EtcdProbeExporterDown", Team: "a" }).Descriptions.Should().ContainMatch("Exporter *");
        alerts.Single(alert => alert is { Name: "EtcdProbeExporterDown", Team: "b" }).Descriptions.Should().NotContainMatch("Exporter *");
    }

    public void Dispose() => _directory.Delete(recursive: true);

    /// <summary>Returns the path of the file with the alerts about the exporter.</summary>
    private async Task<string> GenerateRulesAsync(params string[] settings)
    {
        var directory = Path.Combine(_directory.FullName, $"{_directory.GetDirectories().Length}");
        var (exitCode, _, errors) = await ExporterProcess.RunAsync(
            ["rules", "--output", directory, .. settings.SelectMany(setting => new[] { "--set", setting })]);
        exitCode.Should().Be(0, errors);
        return Path.Combine(directory, "etcd-probe-exporter.rules.yml");
    }
}
