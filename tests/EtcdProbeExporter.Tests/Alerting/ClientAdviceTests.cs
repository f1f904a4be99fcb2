using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Stopping a client is an outage for someone. Patroni, for example, stops its PostgreSQL server with it.</summary>
public sealed class ClientAdviceTests
{
    private const string StopsClient = @"(?i)(?<!not )\bstop\b[^.]*\b(writer|clients?|them)\b";
    private const string Condition = "^If the database filled within hours, or fills again after the repair, |only if it can be spared";

    private static readonly string[] AlertsAboutData = ["EtcdSplitBrain", "EtcdDataRolledBack", "EtcdMemberListMismatch"];

    private static IEnumerable<(string Alert, string Text)> Steps =>
    [
        .. AlertCatalog.FirstSteps.SelectMany(alert => alert.Value.Steps.Select(step => (alert.Key, step.Text))),
        .. RuleFiles.Alerts.Concat(RuleFiles.MinimalAlerts)
            .Select(rule => (rule.Alert, rule.Annotations["description"].Split(" Do now: ")[^1])),
    ];

    [Fact]
    public void Step_that_stops_a_client_states_its_condition_unless_it_protects_data() => Steps
        .Where(step => !AlertsAboutData.Contains(step.Alert)).SelectMany(step => step.Text.Split(". "))
        .Where(sentence => Regex.IsMatch(sentence, StopsClient))
        .Should().NotBeEmpty().And.AllSatisfy(sentence => sentence.Should().MatchRegex(Condition));

    [Fact]
    public void Steps_that_protect_data_stop_the_clients_whatever_their_load() => AlertsAboutData.Should().AllSatisfy(alert => Steps
        .Where(step => step.Alert == alert && Regex.IsMatch(step.Text, StopsClient))
        .Should().NotBeEmpty().And.NotContain(step => Regex.IsMatch(step.Text, "within hours|spared")));

    [Theory]
    [InlineData("EtcdDatabaseQuotaLow", "not_compacted")]
    [InlineData("EtcdDatabaseFillingUp", "not_compacted")]
    public void Cluster_that_is_not_compacted_is_first_told_to_compact(string alert, string cause) =>
        RunbookSteps.ForAlert(alert).GetText([cause]).Should()
            .StartWith("Free database space: compact the history. ")
            .And.MatchRegex(@"While all members are \w+, enable auto-compaction in periodic mode unless an API server compacts");

    /// <summary>A compaction does not shrink the file, so the file's size would always be a reason to delete data.</summary>
    [Fact]
    public void Data_is_deleted_only_if_a_compaction_leaves_the_size_in_use_near_the_quota() =>
        RunbookSteps.ForAlert("EtcdAlarmNoSpace").GetText(["no_space"]).Should()
            .StartWith("Free database space: compact the history. ")
            .And.Contain("If the size in use stays near the quota, delete data")
            .And.EndWith("auto-compaction.");

    [Theory]
    [InlineData("EtcdDatabaseQuotaLow")]
    [InlineData("EtcdDatabaseFillingUp")]
    [InlineData("EtcdAlarmNoSpace")]
    public void Default_step_about_space_leads_to_a_writer_that_refills_the_database(string alert) =>
        RunbookSteps.ForAlert(alert).GetText([]).Should().ContainAll("db-usage", "slow or stop the writer");
}
