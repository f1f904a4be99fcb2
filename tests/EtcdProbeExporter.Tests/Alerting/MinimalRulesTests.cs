using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>rules/minimal.yml is written by hand, so these tests keep it in step with the generated rules.</summary>
public sealed class MinimalRulesTests
{
    private static readonly List<RuleFiles.Rule> AllRules = [.. RuleFiles.ReadFile(RuleFiles.MinimalRulesPath)];
    private static readonly List<RuleFiles.Rule> Minimal = [.. RuleFiles.MinimalAlerts];

    /// <summary>The minimal EtcdClusterNotMonitored watches a job instead of a cluster, so its condition differs.</summary>
    [Fact]
    public void Every_rule_has_the_name_labels_duration_and_thresholds_of_a_default_rule() =>
        Minimal.Should().NotBeEmpty().And.AllSatisfy(rule => RuleFiles.Alerts.Should().Contain(
            full => full.Alert == rule.Alert
                && full.Labels["severity"] == rule.Labels["severity"]
                && full.Labels["etcd_problem"] == rule.Labels["etcd_problem"]
                && full.For == rule.For
                && full.KeepFiringFor == (rule.KeepFiringFor == "" ? "2m" : rule.KeepFiringFor)
                && (rule.Alert == "EtcdClusterNotMonitored" || GetThresholds(rule).IsSubsetOf(GetThresholdsWithRecordedSeries(full))),
            "{0} must match a default rule",
            rule.Alert));

    [Fact]
    public void Rules_use_only_metrics_that_the_full_set_uses() =>
        AllRules.SelectMany(GetMetrics).Should().NotBeEmpty().And.BeSubsetOf(RuleFiles.ReadAll().SelectMany(GetMetrics));

    /// <summary>The full set also sets the node label, in the first and the last line of an expression.</summary>
    [Fact]
    public void Disk_rules_have_the_expressions_of_the_full_set()
    {
        var full = RuleFiles.ReadAll()
            .Where(rule => rule.Group is "etcd-server" or "etcd-server-scrapes")
            .Where(rule => rule.Alert != "EtcdProbeBucketsMissing");

        AllRules.Where(rule => rule.Group != "etcd-minimal-probes").Select(Describe).Should().NotBeEmpty()
            .And.BeEquivalentTo(full.Select(Describe));

        static string Describe(RuleFiles.Rule rule)
        {
            var lines = rule.Expression.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            var condition = lines[0] == "label_replace(label_join(" ? lines[1..^1] : lines;
            return $"{rule.Record}{rule.Alert} {rule.For}: {string.Join(' ', condition).TrimEnd(',')}";
        }
    }

    [Fact]
    public void Alerts_need_no_joins_for_labels_and_no_queries_in_annotations() => Minimal.Should().AllSatisfy(rule =>
    {
        rule.Expression.Should().NotContainAny("group_left", "group_right", "label_join", "label_replace");
        rule.Annotations.Values.Should().NotContainMatch("*query*");
    });

    /// <summary>The minimal EtcdMemberListMismatch has only one kind, and so a more specific step.</summary>
    [Fact]
    public void Every_alert_has_the_step_of_the_full_set_and_names_its_runbook() => Minimal.Should().AllSatisfy(rule =>
    {
        rule.Annotations["runbook_url"].Should().Be($"etcd-probe-exporter runbook {rule.Alert}");
        if (rule.Alert != "EtcdMemberListMismatch")
        {
            rule.Step.Should().Be(RuleFiles.Alerts.First(full => full.Alert == rule.Alert).Step);
        }
    });

    /// <summary>Returns the numbers that an expression compares with, such as "0.5".</summary>
    private static HashSet<string> GetThresholds(RuleFiles.Rule rule) =>
        [.. Regex.Matches(rule.Expression, @"(?<=\s[<>=]=? )[\d.]+").Select(number => number.Value)];

    private static IEnumerable<string> GetThresholdsWithRecordedSeries(RuleFiles.Rule alert) => RuleFiles.ReadAll()
        .Where(rule => rule.Record is { Length: > 0 } name && alert.Expression.Contains(name, StringComparison.Ordinal))
        .Append(alert).SelectMany(GetThresholds);

    private static IEnumerable<string> GetMetrics(RuleFiles.Rule rule) =>
        Regex.Matches(rule.Expression, @"\betcd_\w+").Select(name => name.Value);
}
