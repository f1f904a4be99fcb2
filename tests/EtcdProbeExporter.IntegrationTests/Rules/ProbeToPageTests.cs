using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Replays recorded probe results through today's evaluation, metrics and rules, and compares the alerts with ProbeToPage.md.
/// </summary>
public sealed class ProbeToPageTests
{
    private const string Active = "Active";

    private static readonly string TablePath =
        Path.Combine(Repository.Root, "tests/EtcdProbeExporter.IntegrationTests/Rules/ProbeToPage.md");

    public static TheoryData<string> Scenarios { get; } = QuickRows.Mark(
        InputRecording.Names.Order(StringComparer.Ordinal),
        "leader-disk-hangs", "disk-stalls-every-minute", "two-members-killed", "quota-exceeded", "endpoint-points-to-another-cluster",
        "restored-from-a-snapshot", "rolling-restart");

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(Scenarios))]
    public async Task Recorded_probes_cause_the_listed_alerts(string scenario)
    {
        var recording = await ScrapeReplay.RunAsync(InputRecording.Load(scenario));
        await using var activeAlerts = new ConfigurationFile(FormatActiveAlertsRule(recording.Duration));
        string[] fullRules = [.. RecordingReplay.GetFullRules(RuleFiles.RulesDirectory), activeAlerts.Path];

        var full = await RecordingReplay.RunAsync(recording.Series, recording.Duration, fullRules);
        var minimal = await RecordingReplay.RunAsync(recording.Series, recording.Duration, [RuleFiles.MinimalRulesPath]);

        var active = full.Where(alert => alert.Name == Active).SelectMany(alert => alert.Descriptions).ToList();
        string[] cells =
        [
            scenario,
            $"{(recording.Duration - Recording.FaultAt).TotalSeconds}s",
            FormatPages(full),
            FormatPages(minimal),
            FormatActive(active, "critical"),
            FormatActive(active, "warning"),
        ];
        AssertRow(scenario, $"| {string.Join(" | ", cells)} |");
    }

    /// <summary>If the rules no longer find the exporter's diagnosis, the annotation is empty without an error.</summary>
    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("disk-stalls-every-minute", "EtcdWalFsyncSlow", "*fsync*m0*")]
    [InlineData("leader-disk-hangs", "EtcdDiskStalled", "m0 cannot write its WAL to disk.")]
    [InlineData("two-members-killed", "EtcdQuorumLost", "m0 is down. m2 has the same problem. The cluster has lost quorum.")]
    public async Task Page_has_the_diagnosis_of_the_exporter(string scenario, string alert, string diagnosis)
    {
        var recording = await ScrapeReplay.RunAsync(InputRecording.Load(scenario));
        var rules = RecordingReplay.GetFullRules(RuleFiles.RulesDirectory);

        var alerts = await RecordingReplay.RunAsync(recording.Series, recording.Duration, rules);

        alerts.Single(fired => fired.Pages && fired.Name == alert).FirstDiagnosis.Should().Match(diagnosis);
    }

    [HistoryTheory(Tools.NewestPromtool)]
    [InlineData("disk-stalls-every-minute")]
    [InlineData("two-members-killed")]
    [InlineData("quota-exceeded")]
    public async Task Rules_of_the_previous_release_page_alike_for_the_metrics_of_today(string scenario)
    {
        var recording = await ScrapeReplay.RunAsync(InputRecording.Load(scenario));
        var groups = PreviousRelease.ReadRules().OrderBy(file => file.Name, StringComparer.Ordinal)
            .Select(file => file.Content.Split("\ngroups:")[1]);
        await using var previous = new ConfigurationFile("groups:" + string.Concat(groups));

        var pages = FormatPages(await RecordingReplay.RunAsync(recording.Series, recording.Duration, [previous.Path]));

        pages.Should().NotBeEmpty();
        File.ReadLines(TablePath).Should().ContainMatch($"| {scenario} | *s | {pages} | *");
    }

    /// <summary>promtool lists only firing alerts, and many recordings end while theirs are pending. This rule fires for both.</summary>
    private static string FormatActiveAlertsRule(TimeSpan end) => $$$"""
        groups:
          - name: active
            rules:
              - alert: {{{Active}}}
                expr: |-
                  label_join(group by (alertname, severity, etcd_member) (ALERTS), "alert", " ", "severity", "alertname")
                    and on () vector(time()) == {{{end.TotalSeconds}}}
                labels: { severity: none }
                annotations: { description: '{{ $labels.alert }}{{ with $labels.etcd_member }} {{ . }}{{ end }}' }

        """;

    /// <param name="descriptions">Each has the severity, the name of an alert and its member, if it has one.</param>
    private static string FormatActive(IEnumerable<string> descriptions, string severity) => string.Join(
        ", ",
        from description in descriptions.Order(StringComparer.Ordinal)
        let words = description.Split(' ')
        where words[0] == severity
        group words[2..] by words[1] into alert
        select string.Join(' ', [alert.Key, .. alert.SelectMany(member => member)]));

    private static string FormatPages(IEnumerable<FiredAlert> alerts) => string.Join(
        ", ",
        alerts.Where(alert => alert.Pages).OrderBy(page => page.After).ThenBy(page => page.Name, StringComparer.Ordinal)
            .Select(page => $"{page.Name} {page.After.TotalSeconds}s"));

    private static void AssertRow(string scenario, string row)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") == "1")
        {
            var lines = File.ReadAllLines(TablePath);
            var header = lines.Take(Array.FindIndex(lines, line => line.StartsWith("|-", StringComparison.Ordinal)) + 1).ToList();
            var rows = lines.Skip(header.Count).Where(line => !IsOwnRow(line)).Append(row).Order(StringComparer.Ordinal);
            File.WriteAllLines(TablePath, [.. header, .. rows]);
        }

        row.Should().Be(File.ReadLines(TablePath).SingleOrDefault(IsOwnRow));

        bool IsOwnRow(string line) => line.StartsWith($"| {scenario} |", StringComparison.Ordinal);
    }
}
