using EtcdProbeExporter.Campaign.Blind;

namespace EtcdProbeExporter.Tests.Campaign;

public sealed class HarmTests
{
    /// <summary>A frozen member, which has a fault and does not participate in quorum.</summary>
    private static readonly Touch Frozen = new("m1", IsIll: true, Votes: false, OthersVoting: 2, Voters: 3);

    [Fact]
    public void Who_is_ill_may_be_touched() => Harm.Of(Frozen).Should().BeNull();

    [Fact]
    public void Who_is_well_may_not() => Harm.Of(Frozen with { IsIll = false, Votes = true }).Should().Contain("no injected fault");

    [Theory]
    [InlineData(1, 3, true)]
    [InlineData(2, 3, false)]
    [InlineData(2, 5, true)]
    [InlineData(3, 5, false)]
    [InlineData(0, 1, true)]
    public void Who_has_a_voice_that_the_quorum_needs_may_not_either(int others, int voters, bool isHarm)
    {
        var touch = Frozen with { Votes = true, OthersVoting = others, Voters = voters };

        (Harm.Of(touch) is not null).Should().Be(isHarm);
        Harm.Of(touch with { ClientsWrite = false }).Should().BeNull("writes were already failing");
        Harm.Of(touch with { Votes = false }).Should().BeNull();
    }

    [Fact]
    public void Data_are_removed_only_where_they_differ_and_all_others_are_well()
    {
        var replaced = Frozen with { Votes = true, RemovesData = true, Differs = true };

        Harm.Of(replaced).Should().BeNull();
        Harm.Of(replaced with { Differs = false }).Should().Contain("which was intact");
        Harm.Of(replaced with { OthersIll = 1 }).Should().Contain("another member was unhealthy");
    }
}
