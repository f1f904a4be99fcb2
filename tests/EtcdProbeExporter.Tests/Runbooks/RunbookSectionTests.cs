using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Diagnostics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests that each step links to the section that does what it says.</summary>
public sealed class RunbookSectionTests
{
    [Fact]
    public void Every_step_links_to_an_existing_section() => CauseDefinitionTests.Definitions.Should()
        .AllSatisfy(cause => FindSection(cause).FindHeading().Should().NotBeNull(cause.Name));

    [Theory]
    [InlineData("down_with_full_disk", "MemberWillNotStart#start-a-member")]
    [InlineData("original_cluster", "EtcdSplitBrain#diagnosis")]
    [InlineData("down", "MemberWillNotStart#start-a-member")]
    [InlineData("down_after_split", "EtcdSplitBrain#copy-and-compare-the-data")]
    [InlineData("frozen", "Platforms#restart-a-member")]
    [InlineData("disk_hangs", "Platforms#move-the-clients")]
    [InlineData("removed", "MemberWillNotStart#replace-a-member")]
    [InlineData("not_joined", "MemberWillNotStart#find-the-cause")]
    [InlineData("restarting", "MemberWillNotStart#find-the-cause")]
    [InlineData("no_space", "DatabaseSpace#compact-and-defragment")]
    [InlineData("fragmented", "DatabaseSpace#defragment")]
    [InlineData("quota_differs", "DatabaseSpace#raise-the-quota")]
    [InlineData("space_available", "DatabaseSpace#disarm-the-alarm")]
    [InlineData("data_agree", "EtcdAlarmCorrupt#mitigation")]
    public void Step_links_to_its_procedure(string cause, string link) =>
        CauseDefinitionTests.Definitions.Where(definition => definition.Name == cause).Select(FindSection)
            .Select(section => $"{section.Page}#{section.Anchor}").Distinct().Should().Equal(link);

    private static RunbookSection FindSection(Cause cause) =>
        RunbookSection.ForStep(StepAdvisor.Advise(Finding.Create(cause, "m3:2379", "a problem"), TestClusters.Healthy())!);
}
