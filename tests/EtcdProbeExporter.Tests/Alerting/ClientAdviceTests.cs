using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Tests.Diagnostics;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Stopping a client is an outage for someone. Patroni, for example, stops its PostgreSQL server with it.</summary>
public sealed class ClientAdviceTests
{
    private const string StopsClient = @"(?i)(?<!not |"")\bstop\b[^.]*\b(writer|clients?|them)\b";

    private static readonly string[] AlertsAboutData = ["EtcdSplitBrain", "EtcdDataRolledBack", "EtcdMemberListMismatch"];

    internal static IEnumerable<(string Alert, string Text)> Steps =>
    [
        .. CauseDefinitionTests.Definitions.Select(cause => (cause.Alert.Name, SectionReference.Expand(cause.StepTemplate))),
        .. RuleFiles.Alerts.Concat(RuleFiles.MinimalAlerts).Select(rule => (rule.Alert, rule.Step)),
    ];

    [Fact]
    public void Only_a_step_that_protects_data_stops_the_clients() => Steps
        .Where(step => !AlertsAboutData.Contains(step.Alert)).SelectMany(step => step.Text.Split(". "))
        .Where(sentence => Regex.IsMatch(sentence, StopsClient))
        .Should().BeEmpty();

    [Fact]
    public void Steps_that_protect_data_stop_the_clients_whatever_their_load() => AlertsAboutData.Should().AllSatisfy(alert => Steps
        .Where(step => step.Alert == alert && Regex.IsMatch(step.Text, StopsClient))
        .Should().NotBeEmpty().And.NotContain(step => Regex.IsMatch(step.Text, "spared")));

    [Theory]
    [InlineData("quota_low")]
    [InlineData("filling_up")]
    [InlineData("no_space")]
    public void Default_step_about_space_leads_to_a_writer_that_refills_the_database(string name) =>
        CauseDefinitionTests.Definitions.First(cause => cause.Name == name).StepTemplate.Should().Contain("db-usage");
}
