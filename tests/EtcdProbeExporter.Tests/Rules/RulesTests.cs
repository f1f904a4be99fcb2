using System.Text.RegularExpressions;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Findings;

namespace EtcdProbeExporter.Tests.Rules;

/// <summary>Tests the invariants of all rules. The promtool tests and fault-injection runs check that the alerts fire correctly.</summary>
public sealed class RulesTests
{
    private static readonly string[] Promised =
    [
        "EtcdClusterWritesFailing", "EtcdClusterReadsFailing", "EtcdQuorumLost", "EtcdFaultToleranceExhausted", "EtcdEndpointWriteStalled",
        "EtcdEndpointDown", "EtcdEndpointReadStalled",
        "EtcdSplitBrain", "EtcdStaleLeader", "EtcdNoLeader", "EtcdFrequentLeaderChanges", "EtcdTermDivergence", "EtcdConsistencyViolation",
        "EtcdAlarmNoSpace", "EtcdAlarmCorrupt", "EtcdMemberListMismatch", "EtcdLearnerLagging", "EtcdCertificateExpiring",
            "EtcdProbeSlowWrites",
        "EtcdWriteErrorBudgetBurn", "EtcdWalFsyncSlow", "EtcdBackendCommitSlow", "EtcdDiskStalled", "EtcdHeartbeatsLate",
            "EtcdPeerNetworkSlow",
        "EtcdDatabaseQuotaLow", "EtcdProbeExporterDown", "EtcdProbeStale", "EtcdWatchStalled", "EtcdProbeInternalError",
            "EtcdProbeBucketsMissing", "EtcdProbeWatchdog",
        "EtcdWriteLatencyBudgetBurn", "EtcdDatabaseFillingUp", "EtcdDatabaseFragmented", "EtcdWatchersSlow", "EtcdSnapshotSendFailing",
            "EtcdVersionsDiffer", "EtcdLeaseFailing", "EtcdLargePacketsLost", "EtcdProbeConfigRefused", "EtcdBackupOld", "EtcdBackupSmall",
            "EtcdDatabaseGrowing", "EtcdWatchStarved", "EtcdProbeDiskSlow",
    ];

    [Fact]
    public void Every_promised_alert_is_there_and_no_other() =>
        RuleFiles.Alerts.Select(a => a.Alert).Distinct().Should().BeEquivalentTo(Promised);

    [Fact]
    public void Every_alert_has_a_runbook_and_every_runbook_an_alert() =>
        Directory.GetFiles(Path.Combine(RuleFiles.Folder, "runbooks"), "*.md").Select(f => Path.GetFileNameWithoutExtension(f))
            .Should().BeEquivalentTo(Promised.Append("README"));

    [Fact]
    public void Every_alert_says_who_is_woken_what_happened_and_where_to_read_on() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
    {
        alert.Labels["severity"].Should().BeOneOf("critical", "warning", "none");
        alert.Annotations["summary"].Should().EndWith(".").And.NotContain("{{", "a summary is the same for all clusters");
        alert.Annotations["description"].Should().NotBeEmpty();
        alert.Annotations["runbook_url"].Should().Contain($"http://{{{{ .Labels.instance }}}}/runbooks/{alert.Alert}").And
            .EndWith($"{{{{ else }}}}etcd-probe-exporter runbook {alert.Alert}{{{{ end }}}}");
        if (alert.File != "etcd-probe-exporter.rules.yml")
        {
            alert.Labels.Keys.Should().Contain(alert.File == "etcd-server.rules.yml" ? ["severity", "node"] : ["severity"]);
        }
        alert.Annotations["dashboard_url"].Should()
            .MatchRegex(@"http://\{\{ \.Labels\.instance }}/\{\{ else }}/d/etcd-probe-(overview|cluster|disk)").And.EndWith("{{ end }}");
    });

    [Fact]
    public void Descriptions_name_the_cluster() =>
        RuleFiles.Alerts.Where(a => a.File != "etcd-probe-exporter.rules.yml" || a.Alert == "EtcdProbeStale")
        .Should().OnlyContain(a => a.Annotations["description"].Contains("$labels.etcd_cluster", StringComparison.Ordinal));

    [Fact]
    public void Every_metric_of_ours_in_an_expression_exists()
    {
        var known = ProductMetrics.Rows
            .SelectMany(f => f.Type == MetricType.Histogram ? new[] { f.Name + "_bucket", f.Name + "_count", f.Name + "_sum" } : [f.Name])
            .ToHashSet();

        var used = RuleFiles.All().SelectMany(r => Regex.Matches(r.Expression, @"(?<![:\w])etcd_probe_\w+").Select(m => m.Value)).Distinct()
            .ToList();

        used.Should().HaveCountGreaterThan(20).And.BeSubsetOf(known);
    }

    /// <summary>The types also enforce this: a finding is created from a cause, and every cause has an alert.</summary>
    [Fact]
    public void A_finding_weighs_as_much_as_its_alert() => CauseTableTests.Rows.Should()
        .AllSatisfy(cause =>
        {
            var finding = Finding.Of(cause, null, "what");

            (finding.Level.ToString(), finding.Runbook).Should().Be((cause.Alert.Severity.ToString(), cause.Alert.Name));
            Finding.Note(cause.Alert, null, "what").Level.Should().Be(Severity.Info);
        });

    [Fact]
    public void No_finding_says_its_own_level()
    {
        var sources = Directory.GetFiles(Path.Combine(Repository.Root, "src/EtcdProbeExporter/Findings"), "*.cs")
            .ToDictionary(f => Path.GetFileName(f)!, File.ReadAllText);

        sources.Where(s => s.Value.Contains("new Finding(", StringComparison.Ordinal)).Should().BeEmpty("the alert determines the level");
        sources.Keys.Should().Contain("EndpointFindings.cs");
    }

    [Fact]
    public void Runbooks_have_all_their_parts()
    {
        foreach (var alert in Promised)
        {
            File.ReadAllText(Path.Combine(RuleFiles.Folder, "runbooks", alert + ".md")).Should()
                .StartWith($"# {alert}\n").And
                    .ContainAll("## What it means", "## How sure it is", "## Impact", "## Diagnosis", "## Remedy", "## Do not",
                        "## Commands, by how")
                .And.ContainAll("systemd", "crictl", "kubectl", "k3s", "RKE2", "talosctl");
        }
    }

    /// <summary>The on-call engineer pastes these commands, so a runbook must set every variable that it uses.</summary>
    [Fact]
    public void Commands_of_runbooks_can_be_pasted()
    {
        foreach (var alert in Promised)
        {
            var page = File.ReadAllText(Path.Combine(RuleFiles.Folder, "runbooks", alert + ".md"));
            var exported = Regex.Matches(page, @"(?<=export (?:[A-Z_]+=\S+ )*)[A-Z_]+(?==)").Select(m => m.Value).ToHashSet();

            Regex.Matches(page, @"\$\{?([A-Z_]+)").Select(m => m.Groups[1].Value).Should().BeSubsetOf(exported, alert);
            if (Regex.IsMatch(page, "^(etcdctl|etcd-probe-exporter check)", RegexOptions.Multiline))
            {
                exported.Should().Contain("ETCDCTL_ENDPOINTS", alert);
            }

            page.Should().NotContain("--endpoints", "etcdctl rejects the flag when ETCDCTL_ENDPOINTS is set");
        }
    }
}
