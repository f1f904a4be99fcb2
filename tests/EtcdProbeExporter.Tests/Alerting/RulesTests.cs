using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Tests.Diagnostics;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Tests the invariants of all rules. The promtool tests and fault-injection runs check that the alerts fire correctly.</summary>
public sealed class RulesTests
{
    /// <summary>Users' routes and silences refer to these names. A new alert does not need an entry.</summary>
    private static readonly string[] ReleasedAlerts =
    [
        "EtcdAlarmCorrupt", "EtcdAlarmNoSpace", "EtcdBackendCommitSlow", "EtcdBackupOld", "EtcdBackupSmall", "EtcdCertificateExpiring",
        "EtcdClusterReadsFailing", "EtcdClusterWritesFailing", "EtcdConsistencyViolation", "EtcdDatabaseFillingUp",
        "EtcdDatabaseFragmented", "EtcdDatabaseGrowing", "EtcdDatabaseQuotaLow", "EtcdDiskSpaceLow", "EtcdDiskStalled", "EtcdEndpointDown",
        "EtcdEndpointReadStalled", "EtcdEndpointWriteStalled", "EtcdFaultToleranceExhausted", "EtcdFrequentLeaderChanges",
        "EtcdHeartbeatsLate", "EtcdLargePacketsLost", "EtcdLearnerLagging", "EtcdLeaseFailing", "EtcdMemberListMismatch", "EtcdNoLeader",
        "EtcdOpenFilesHigh", "EtcdPeerNetworkSlow", "EtcdProbeBucketsMissing", "EtcdProbeConfigRefused", "EtcdProbeDiskSlow",
        "EtcdProbeExporterDown", "EtcdProbeExporterIsolated", "EtcdProbeInternalError", "EtcdProbeShardMissing", "EtcdProbeShardsDisagree",
        "EtcdProbeSlowWrites", "EtcdProbeStale", "EtcdProbeWatchdog", "EtcdQuorumLost", "EtcdSnapshotSendFailing", "EtcdSplitBrain",
        "EtcdStaleLeader", "EtcdTermDivergence", "EtcdVersionsDiffer", "EtcdWalFsyncSlow", "EtcdWatchStalled", "EtcdWatchStarved",
        "EtcdWatchersSlow", "EtcdWriteErrorBudgetBurn", "EtcdWriteLatencyBudgetBurn",
    ];

    private static IEnumerable<string> AlertNames => AlertCatalog.All.Select(alert => alert.Name).Distinct();

    [Fact]
    public void Released_alerts_keep_their_names() => RuleFiles.Alerts.Select(a => a.Alert).Should().Contain(ReleasedAlerts);

    [Fact]
    public void Alerts_and_runbooks_match_one_to_one() =>
        Directory.GetFiles(Path.Combine(RuleFiles.RulesDirectory, "runbooks"), "*.md").Select(f => Path.GetFileNameWithoutExtension(f))
            .Should().BeEquivalentTo(AlertNames.Concat(
                ["README", "DatabaseSpace", "MemberWillNotStart", "OpenShift", "Platforms", "Restore", "ShellFunctions", "StatefulSet"]));

    [Fact]
    public void Output_directory_gets_the_shell_functions() => ShippedFiles.Generate(RuleValues.Default).Should()
        .Contain(("etcd-functions.sh", File.ReadAllText(Path.Combine(RuleFiles.RulesDirectory, "etcd-functions.sh"))));

    [Fact]
    public void Every_alert_has_a_severity_a_summary_a_description_and_links() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
    {
        alert.Labels["severity"].Should().BeOneOf("critical", "warning", "none");
        alert.Annotations["summary"].Should().NotBeEmpty().And.NotContain("{{", "a summary is the same for all clusters");
        alert.Annotations["description"].Should().NotBeEmpty();
        alert.Annotations["runbook_url"].Should().Contain($"http://{{{{ .Labels.instance }}}}/runbooks/{alert.Alert}").And
            .EndWith($"{{{{ else }}}}etcd-probe-exporter runbook {alert.Alert}{{{{ end }}}}");
        alert.Annotations["dashboard_url"].Should().EndWith("http://{{ .Labels.instance }}/{{ end }}");
    });

    /// <summary>Prometheus cannot restore such an alert after a restart (QueryForStateSeries in its rules/alerting.go).</summary>
    [Fact]
    public void No_label_is_a_template() =>
        RuleFiles.Alerts.SelectMany(alert => alert.Labels.Values).Should().NotBeEmpty().And.NotContainMatch("*{{*");

    /// <summary>Recorded series take no selector, so an alert that reads only those would fire in every rule set of a Prometheus.</summary>
    [Fact]
    public void Every_alert_except_the_watchdog_reads_a_series_through_a_selector() => AlertCatalog.All
        .Where(alert => !alert.Expression.Parts.Any(part => part.Kind is RuleTextPartKind.Selector or RuleTextPartKind.LeadingMatchers))
        .Select(alert => alert.Name).Should().Equal("EtcdProbeWatchdog");

    [Fact]
    public void Alerts_about_a_cluster_name_it_and_have_its_diagnosis() =>
        RuleFiles.Alerts.Where(a => a.File != "etcd-probe-exporter.rules.yml" || a.Alert == "EtcdProbeStale")
        .Should().OnlyContain(a => a.Annotations["description"].Contains("$labels.etcd_cluster") && a.Annotations.ContainsKey("diagnosis"));

    [Fact]
    public void Every_cause_that_an_expression_matches_exists() => RuleFiles.ReadAll()
        .SelectMany(rule => Regex.Matches(rule.Expression, "(?<=cause=~?\")[^\"]+")).SelectMany(causes => causes.Value.Split('|'))
        .Should().NotBeEmpty().And.BeSubsetOf(CauseDefinitionTests.Definitions.Where(cause => cause.IsMatchedByRules).Select(c => c.Name));

    [Fact]
    public void Every_exporter_metric_used_in_an_expression_exists()
    {
        var known = MetricsCollector.GetDefinitions(FeatureMetrics.Definitions)
            .SelectMany(f => f.Type == MetricType.Histogram ? new[] { f.Name + "_bucket", f.Name + "_count", f.Name + "_sum" } : [f.Name])
            .ToHashSet();

        var used = RuleFiles.ReadAll().SelectMany(r => Regex.Matches(r.Expression, @"(?<![:\w])etcd_probe_\w+").Select(m => m.Value))
            .Distinct()
            .ToList();

        used.Should().HaveCountGreaterThan(20).And.BeSubsetOf(known);
    }

    [Fact]
    public void Manual_lists_the_etcd_series_that_the_rules_need()
    {
        const string EtcdSeries = @"\b(etcd_(disk|network|server|mvcc|debugging)|process|grpc_server)_\w+";
        var manual = File.ReadAllText(Path.Combine(Repository.Root, "docs", "prometheus.md"));
        var section = manual.Split("### Series that the rules need")[1].Split("\n## ")[0];

        var needed = RuleFiles.ReadAll().SelectMany(rule => Regex.Matches(rule.Expression, EtcdSeries)).Select(name => name.Value)
            .Where(name => !Regex.IsMatch(name, "_(sum|count)$")).Distinct();

        Regex.Matches(section, EtcdSeries).Select(name => name.Value).Should().NotBeEmpty().And.BeEquivalentTo(needed);
    }

    /// <summary>The types also enforce this: a finding is created from a cause, and every cause has an alert.</summary>
    [Fact]
    public void Finding_has_the_severity_and_runbook_of_its_alert() => CauseDefinitionTests.Definitions.Should()
        .AllSatisfy(cause =>
        {
            var finding = Finding.Create(cause, null, "what");

            (finding.Level.ToString(), finding.Runbook).Should().Be((cause.Alert.Severity.ToString(), cause.Alert.Name));
            Finding.CreateNote(cause.Alert, null, "what").Level.Should().Be(Severity.Info);
        });

    [Fact]
    public void Runbooks_contain_all_required_sections()
    {
        foreach (var alert in AlertNames)
        {
            File.ReadLines(Path.Combine(RuleFiles.RulesDirectory, "runbooks", alert + ".md"))
                .Where(line => line.StartsWith("## ", StringComparison.Ordinal) || line == $"# {alert}").Should()
                .Equal($"# {alert}", "## Meaning", "## Impact", "## Diagnosis", "## Mitigation");
        }
    }

    /// <summary>The on-call engineer pastes these commands, so a variable must be set on the page or be guarded.</summary>
    [Fact]
    public void Runbooks_export_every_variable_that_their_commands_use()
    {
        // The shell functions in etcd-functions.sh set the first three. NODE is guarded when the page is rendered.
        string[] shared = ["UNIT", "MANIFEST", "PARKED", "NODE"];
        foreach (var alert in AlertNames)
        {
            var page = File.ReadAllText(Path.Combine(RuleFiles.RulesDirectory, "runbooks", alert + ".md"));
            var exported = Regex.Matches(page, @"(?<=export (?:[A-Z_]+=\S+ )*)[A-Z_]+(?==)").Select(m => m.Value).ToHashSet();

            Regex.Matches(page, @"\$\{?(?>([A-Z_]+))(?!:\?)").Select(m => m.Groups[1].Value).Except(shared).Should()
                .BeSubsetOf(exported, alert);
            if (Regex.IsMatch(page, "^(etcdctl|etcd-probe-exporter check)", RegexOptions.Multiline))
            {
                exported.Should().Contain("ETCDCTL_ENDPOINTS", alert);
            }

            page.Should().NotContain("--endpoints", "etcdctl rejects the flag when ETCDCTL_ENDPOINTS is set");
        }
    }
}
