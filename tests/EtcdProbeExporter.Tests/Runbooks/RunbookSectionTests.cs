using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Diagnostics;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests that each step links to the section that does what it says.</summary>
public sealed class RunbookSectionTests
{
    [Fact]
    public void Every_step_links_to_an_existing_section() => CauseDefinitionTests.Definitions.Should()
        .AllSatisfy(cause => FindSection(cause).FindHeading().Should().NotBeNull(cause.Name));

    [Fact]
    public void Every_step_that_starts_a_member_links_to_the_checks() =>
        CauseDefinitionTests.Definitions.Where(cause => cause.Action == RemediationAction.Start).Select(FindSection).Distinct().Should()
            .Equal(new RunbookSection("MemberWillNotStart", "start-a-member"));

    [Theory]
    [InlineData("down_with_full_disk", "MemberWillNotStart#start-a-member")]
    [InlineData("original_cluster", "EtcdSplitBrain#diagnosis")]
    [InlineData("frozen", "Platforms#restart-a-member")]
    [InlineData("disk_hangs", "Platforms#stop-and-start-a-member")]
    [InlineData("data_differ", "MemberWillNotStart#replace-a-member")]
    [InlineData("removed", "MemberWillNotStart#replace-a-member")]
    [InlineData("not_joined", "MemberWillNotStart#find-the-cause")]
    [InlineData("restarting", "MemberWillNotStart#find-the-cause")]
    [InlineData("fragmented", "DatabaseSpace#compact-and-defragment")]
    [InlineData("quota_differs", "DatabaseSpace#raise-the-quota")]
    [InlineData("space_available", "DatabaseSpace#disarm-the-alarm")]
    [InlineData("data_agree", "EtcdAlarmCorrupt#mitigation")]
    public void Step_links_to_its_procedure(string cause, string link) =>
        CauseDefinitionTests.Definitions.Where(definition => definition.Name == cause).Select(FindSection)
            .Select(section => $"{section.Page}#{section.Anchor}").Distinct().Should().Equal(link);

    [Theory]
    [InlineData("hhh hhs hh-")]
    [InlineData("ee?")]
    public void Step_that_keeps_a_member_stopped_links_to_the_checks(string incident) =>
        RunbookSection.ForStep(new DataIncident().Run(incident).FirstStep!).Anchor.Should().Be("start-a-member");

    [Fact]
    public void Step_that_was_held_back_does_not_link_to_the_replacement()
    {
        var cause = CauseDefinitionTests.Definitions.First(definition => definition.Action == RemediationAction.Replace);

        RunbookSection.ForStep(new FirstStep(cause, "") { Action = RemediationAction.Investigate }).Anchor.Should().Be("diagnosis");
    }

    private static RunbookSection FindSection(Cause cause) =>
        RunbookSection.ForStep(new FirstStep(cause, "") { Runbook = cause.StepRunbook });
}
