using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>An alert's text depends on that alert alone, and must stay true and harmless when it is read late.</summary>
public sealed class AlertTextTests
{
    [Fact]
    public void Only_the_diagnosis_and_the_links_have_a_query_and_each_has_one() => RuleFiles.Alerts.SelectMany(alert => alert.Annotations)
        .Should().NotBeEmpty().And.AllSatisfy(annotation => Regex.Count(annotation.Value, @"\bquery\b").Should()
            .Be(annotation.Key is "diagnosis" or "runbook_url" or "dashboard_url" ? 1 : 0, annotation.Value));

    [Fact]
    public void Description_ends_with_a_fixed_step_that_names_a_section() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
        alert.Step.Should().MatchRegex(@"""[^""]+"" in the (runbook \w+|alert's runbook)", alert.Alert).And.NotContain("{{"));

    [Fact]
    public void Step_for_an_outage_ends_with_the_page_about_data() => RuleFiles.Alerts
        .Where(alert => alert.Labels.GetValueOrDefault("etcd_problem") == "outage" && alert.Alert != "EtcdClusterNotMonitored")
        .Should().HaveCount(5).And.AllSatisfy(alert => alert.Step.Should().EndWith("If a page about data is open, follow it first."));

    [Fact]
    public void Step_for_a_slow_disk_begins_with_check_and_warns_against_moving_anything_during_a_split_brain() => RuleFiles.Alerts
        .Where(alert => alert.Alert is "EtcdWalFsyncSlow" or "EtcdBackendCommitSlow").Select(alert => alert.Step).Distinct()
        .Should().ContainSingle().Which.Should().Match("Run etcd-probe-exporter check*Do not move *split brain or inconsistent data.");

    /// <summary>A single check has not seen the gateway work, so it would otherwise report only a notice and exit with 0.</summary>
    [Fact]
    public void Step_for_the_JSON_gateway_makes_check_expect_it() => RuleFiles.Alerts.Where(alert => alert.Alert == "EtcdJsonGatewayFailing")
        .Should().HaveCount(2).And.AllSatisfy(alert => alert.Step.Should().Contain("check --probe.json-gateway=true"));

    /// <summary>On OpenShift, the etcd operator undoes or races with these changes, and only the runbooks say what to do instead.</summary>
    [Fact]
    public void Step_that_changes_what_an_operator_owns_refers_to_a_runbook_that_covers_OpenShift()
    {
        const string OwnedByOperator = @"(?i)(?<!not |never )\b(replace member|promote|member add|newly added|remove it|force-new-cluster"
            + @"|initial-cluster|manifest|raise the|enable auto-compaction|configure a|renew the (?!exporter)|snapshot (save|restore)"
            + @"|take a (manual )?backup|restore the cluster|upgrade (etcd|to|one)|lower the interface MTU)";

        ClientAdviceTests.Steps.Where(step => Regex.IsMatch(step.Text, OwnedByOperator)).Should().NotBeEmpty().And.AllSatisfy(step =>
        {
            var reference = Regex.Match(step.Text, @"[Tt]he runbook(?: (?<name>[A-Z]\w+))?");
            reference.Success.Should().BeTrue("\"{0}\" must refer to a runbook", step.Text);

            // A runbook may leave the procedure to a shared page.
            var page = reference.Groups["name"].Success ? reference.Groups["name"].Value : step.Alert;
            ShippedFiles.FindRunbook(page).Should().ContainAny("(OpenShift.md", "(DatabaseSpace.md#raise-the-quota)");
        });
    }

    /// <summary>Prometheus does not update the annotations during keep_firing_for (rules/alerting.go).</summary>
    [Fact]
    public void Alerts_that_keep_firing_speak_in_the_past_tense() => RuleFiles.Alerts.Concat(RuleFiles.MinimalAlerts)
        .Where(alert => alert.KeepFiringFor is "30m" or "1h")
        .SelectMany(alert => new[] { alert.Annotations["summary"], alert.Annotations["description"].Split(" Do now: ")[0] })
        .Should().NotBeEmpty().And.AllSatisfy(text => text.Should().NotMatchRegex(@"\b(is|are|has|takes?|keeps|stalls|reports|the last)\b"));
}
