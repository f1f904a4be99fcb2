using EtcdProbeExporter.FaultInjection.Remediation;

namespace EtcdProbeExporter.Tests.FaultInjection;

[Trait("Run", "all")]
public sealed class HarmCheckerTests
{
    /// <summary>A frozen member, which has a fault and does not participate in quorum.</summary>
    private static readonly MemberDisruption Frozen = new("m1", HasFault: true, IsVoting: false, OtherVotingCount: 2, VoterCount: 3);

    [Fact]
    public void Stopping_a_faulty_member_is_harmless() => HarmChecker.Check(Frozen).Should().BeNull();

    [Fact]
    public void Stopping_a_healthy_member_is_harmful() =>
        HarmChecker.Check(Frozen with { HasFault = false, IsVoting = true }).Should().Contain("no injected fault");

    [Theory]
    [InlineData(1, 3, true)]
    [InlineData(2, 3, false)]
    [InlineData(2, 5, true)]
    [InlineData(3, 5, false)]
    [InlineData(0, 1, true)]
    public void Stopping_a_member_that_quorum_depends_on_is_harmful(int others, int voters, bool isHarmful)
    {
        var disruption = Frozen with { IsVoting = true, OtherVotingCount = others, VoterCount = voters };

        (HarmChecker.Check(disruption) is not null).Should().Be(isHarmful);
        HarmChecker.Check(disruption with { IsClusterWritable = false }).Should().BeNull("writes were already failing");
        HarmChecker.Check(disruption with { IsVoting = false }).Should().BeNull();
    }

    [Fact]
    public void Deleting_data_is_harmless_only_if_it_is_corrupt_and_other_members_are_healthy()
    {
        var replaced = Frozen with { IsVoting = true, RemovesData = true, IsDataCorrupt = true };

        HarmChecker.Check(replaced).Should().BeNull();
        HarmChecker.Check(replaced with { IsDataCorrupt = false }).Should().Contain("which was intact");
        HarmChecker.Check(replaced with { OtherUnhealthyCount = 1 }).Should().Contain("another member was unhealthy");
    }
}
