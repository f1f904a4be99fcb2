using System.Globalization;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Fires each paging alert that no row of the scorecard requires, under its own name. The cases come from the rule files, so a new paging
/// alert fails here until it has a row or a recording.
/// </summary>
public sealed class PagingAlertTests
{
    private static readonly Dictionary<string, string> Recordings = new()
    {
        ["EtcdAlarmCorrupt"] = "corrupt-alarm",
        ["EtcdBackendCommitSlow"] = "single-member-slow-disk",
        ["EtcdCertificateExpiring"] = "certificates-expiring",
        ["EtcdClusterWritesFailing"] = "two-killed",
        ["EtcdDatabaseFillingUp"] = "database-nearly-full",
        ["EtcdDiskSpaceLow"] = "disk-nearly-full",
        ["EtcdEndpointReadStalled"] = "blocked-log-output",
        ["EtcdNoLeader"] = "two-killed",
        ["EtcdWriteLatencyBudgetBurn"] = "single-member-slow-disk",
    };

    public static TheoryData<string> FullPages { get; } =
        [.. GetPages(RuleFiles.Alerts).Where(name => !ScorecardRow.All.Any(row => row.Page?.Alert == name))];

    public static TheoryData<string> MinimalPages { get; } =
        [.. GetPages(RuleFiles.MinimalAlerts).Where(name => !ScorecardRow.All.Any(row => row.MinimalPage == name))];

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(FullPages))]
    public Task Alert_of_the_full_set_pages_for_its_fault(string name) =>
        AssertPagesAsync(name, RecordingReplay.GetFullRules(RuleFiles.RulesDirectory));

    [ToolTheory(Tools.NewestPromtool)]
    [MemberData(nameof(MinimalPages))]
    public Task Alert_of_the_minimal_set_pages_for_its_fault(string name) => AssertPagesAsync(name, [RuleFiles.MinimalRulesPath]);

    private static IEnumerable<string> GetPages(IEnumerable<RuleFiles.Rule> rules) =>
        rules.Where(rule => rule.Labels["severity"] == "critical").Select(rule => rule.Alert).Distinct();

    private static async Task AssertPagesAsync(string name, IEnumerable<string> ruleFiles)
    {
        var recording = name switch
        {
            "EtcdWatchStalled" => CreateStalledWatch(),
            "EtcdJsonGatewayFailing" => CreateLostJsonGateway(),
            "EtcdCertificateExpiring" => MoveCertificatesToEpoch(Recording.Load(Recordings[name])),
            _ => Recording.Load(Recordings[name]),
        };

        var alerts = await RecordingReplay.RunAsync(Deployment.OneExporter.SelectSeries(recording), recording.Duration, ruleFiles);

        alerts.Should().Contain(alert => alert.Name == name && alert.Pages);
    }

    /// <summary>promtool's clock starts at 0, so the time of the recording is subtracted from the certificates' dates.</summary>
    private static Recording MoveCertificatesToEpoch(Recording recording)
    {
        var lastSuccess = recording.Series.First(one => one.Metric == "etcd_probe_target_success_timestamp_seconds");
        var recordedAt = double.Parse(lastSuccess.Values[0], CultureInfo.InvariantCulture);
        return new([.. recording.Series.Select(one => one.Metric.StartsWith("etcd_probe_tls_", StringComparison.Ordinal)
            ? one with { Values = [.. one.Values.Select(Move)] }
            : one)]);

        string Move(string value) =>
            double.TryParse(value, CultureInfo.InvariantCulture, out var date) ? $"{(long)(date - recordedAt)}" : value;
    }

    /// <summary>A lost gateway changes no other series, so this adds its own to a healthy recording.</summary>
    private static Recording CreateLostJsonGateway()
    {
        const string Metric = "etcd_probe_endpoint_configured{";
        var calm = Recording.Load("calm").Series;
        var endpoints = calm.Where(one => one.Name.StartsWith(Metric, StringComparison.Ordinal)).ToList();
        var failures = endpoints.Select(one => one.Replace(Metric, "etcd_probe_json_gateway_failure_info{expected=\"observed\","));
        var successes = endpoints.Select(one =>
            one.Replace(Metric, "etcd_probe_json_gateway_success{") with { Values = [.. one.Values.Select(_ => "0")] });
        return new([.. calm, .. failures, .. successes]);
    }

    /// <summary>etcd stalls only its watches if it is built with failpoints, so this changes the state in a healthy recording.</summary>
    private static Recording CreateStalledWatch()
    {
        var series = Recording.Load("calm").Series.Where(one => !one.Name.Contains("state=\"watch_stalled\"", StringComparison.Ordinal));
        return new([.. series.Select(one => one.Replace("state=\"healthy\"", "state=\"watch_stalled\""))]);
    }
}
