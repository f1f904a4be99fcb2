using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Tests the first steps that alerts and findings take from first-steps.yml.</summary>
public sealed class RunbookStepsTests
{
    public static TheoryData<string> AlertNames { get; } = [.. AlertCatalog.All.Select(alert => alert.Name).Distinct()];

    [Theory]
    [MemberData(nameof(AlertNames))]
    public void Every_alert_has_one_short_first_step_per_case(string name)
    {
        RunbookSteps.ForAlert(name).Steps.Should().NotBeEmpty().And.AllSatisfy(step =>
        {
            step.Text.Should().MatchRegex("^[A-Z].*[^.]\\.$").And.NotContain("`");
            step.Text.Split(". ").Should().HaveCountLessThan(4, "a first step has at most three sentences");
            step.Text.Length.Should().BeLessThan(200, "a first step must be readable on a phone");
            Regex.Matches(step.Text, @"\{\w*\}").Select(m => m.Value).Should()
                .BeSubsetOf(["{endpoint}", "{member}", "{node}", "{cluster}"]);
        });
        RunbookSteps.ForAlert(name).Steps.SelectMany(step => step.Cases).Should().OnlyHaveUniqueItems();
        RunbookSteps.ForAlert(name).Steps[^1].Cases.Should().Equal("otherwise");
    }

    /// <summary>A step that refers to an endpoint needs labels that only per-endpoint alerts have.</summary>
    [Fact]
    public void Descriptions_end_with_a_first_step_that_uses_only_labels_of_the_alert() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
    {
        var (before, after) = alert.Annotations["description"].Split(" Do now: ") is [var symptom, var firstStep]
            ? (symptom, firstStep) : ("", "");

        after.Should().NotBeEmpty(alert.Alert);
        Regex.Matches(after, @"\$labels\.\w+").Select(m => m.Value).Where(label => !before.Contains(label)).Should().BeEmpty(alert.Alert);
        after.Should().NotMatchRegex(@"\{(endpoint|member|node|cluster)\}");
    });

    [Fact]
    public void The_do_now_placeholder_expands_to_the_default_sentence_of_the_runbook() => AlertCatalog.All.Zip(RuleFiles.Alerts)
        .Where(pair => pair.First.Template.Contains("${do_now}", StringComparison.Ordinal)).Should().NotBeEmpty().And.AllSatisfy(pair =>
            pair.Second.Annotations["description"].Should()
                .Contain("Do now: " + RunbookSteps.ForAlert(pair.First.Name).Steps[^1].Text.Split('{')[0]));

    /// <summary>Only the exporter knows whether the cluster would keep quorum, so only its first step may give this advice.</summary>
    [Fact]
    public void No_description_advises_stopping_or_restarting_a_member() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
        alert.Annotations["description"].Should()
            .NotMatchRegex(@"(?i)(?<!not |never )\b(stop|restart|kill) (the |that |this )?(member|etcd\b(?!-)|\{\{)", alert.Alert));

    [Fact]
    public void Write_stalled_runbook_selects_the_step_for_the_stall_location()
    {
        var steps = RunbookSteps.ForAlert("EtcdEndpointWriteStalled");

        steps.GetText(["disk_hangs"]).Should().StartWith("Stop member");
        steps.GetText(["log"]).Should().StartWith("Cause not determined. Check the disk");
        steps.GetText(["apply"]).Should().StartWith("Cause not determined.").And.Contain("Do not restart");
        steps.GetText(["nothing", "cluster"]).Should().StartWith("Wait, and do not restart any member");
        steps.GetText(["unclear", "write_stalled"]).Should().Be(steps.Steps[^1].Text);
    }

    [Fact]
    public void Unknown_alert_has_no_step() => RunbookSteps.ForAlert("NoSuchAlert").GetText(["x"]).Should().BeEmpty();
}
