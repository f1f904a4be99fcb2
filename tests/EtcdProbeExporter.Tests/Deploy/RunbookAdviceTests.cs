using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks the runbooks' advice about space and load. Stopping a client is an outage, so that advice needs a condition.</summary>
public sealed class RunbookAdviceTests
{
    private static readonly string[] DataProtectionPages = ["EtcdDataRolledBack", "EtcdSplitBrain", "Restore"];

    [Fact]
    public void Advice_to_stop_a_client_states_its_condition()
    {
        var sentences = Directory.GetFiles(Path.Combine(Repository.Root, "rules/runbooks"), "*.md")
            .Where(file => !DataProtectionPages.Contains(Path.GetFileNameWithoutExtension(file)))
            .SelectMany(File.ReadLines).Where(line => !line.StartsWith('#'))
            .SelectMany(line => line.Split(". "))
            .Where(sentence => Regex.IsMatch(sentence, @"\b[Ss]top (or \S+ )?the (writer|client)"));

        sentences.Should().NotBeEmpty().And.AllSatisfy(sentence =>
            sentence.Should().MatchRegex("filled within hours, or fills again after the repair|only if it can be spared"));
    }

    [Theory]
    [InlineData("EtcdDatabaseFillingUp")]
    [InlineData("EtcdDatabaseQuotaLow")]
    public void Compaction_comes_first_and_a_fast_writer_is_still_named(string page) =>
        Read(page).Split("## Mitigation")[1].Should()
            .MatchRegex("(?s)#compact-and-defragment.*#enable-auto-compaction. unless an API server.*#stop-the-writer");

    /// <summary>Enabling auto-compaction restarts every member, and writes fail until the alarm is disarmed.</summary>
    [Fact]
    public void Alarm_is_disarmed_before_auto_compaction_is_enabled() =>
        Read("EtcdAlarmNoSpace").Split("## Mitigation")[1].Should()
            .MatchRegex("(?s)#compact-and-defragment.*#stop-the-writer.*#disarm-the-alarm.*#enable-auto-compaction. unless an API server");

    [Theory]
    [InlineData("EtcdAlarmNoSpace")]
    [InlineData("EtcdDatabaseFillingUp")]
    [InlineData("EtcdDatabaseQuotaLow")]
    public void Only_unneeded_data_is_deleted(string page) => Read(page).Should().Contain("[delete unneeded data]");

    [Theory]
    [InlineData("EtcdDataRolledBack", "1. Stop etcd's clients.")]
    [InlineData("EtcdSplitBrain", "1. Stop all clients that write.")]
    [InlineData("Restore", "Stop other clients manually.")]
    public void Step_that_protects_data_has_no_condition(string page, string step) => Read(page).Should().Contain(step);

    [Fact]
    public void Quiet_time_of_a_defragmentation_is_left_to_the_manual() =>
        Read("DatabaseSpace").Split("### Alerts during a defragmentation\n")[1].Split('\n')[0].Should()
            .Contain("docs/maintenance.md").And.NotMatchRegex(@"minutes|\d+s");

    private static string Read(string page) => File.ReadAllText(Path.Combine(Repository.Root, "rules/runbooks", page + ".md"));
}
