using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>Tests the labels and descriptions of endpoint kinds, and the classification of stall locations.</summary>
public sealed class EndpointKindTests
{
    [Theory]
    [InlineData(EndpointKind.Member, "member", true, "")]
    [InlineData(EndpointKind.Gateway, "gateway", true, "is a TCP gateway or load balancer")]
    [InlineData(EndpointKind.Proxy, "proxy", false, "is a gRPC proxy, not an etcd member")]
    [InlineData(EndpointKind.Compatible, "compatible", false, "is an etcd-compatible server such as kine, not an etcd member")]
    internal void Each_kind_has_a_label_and_an_explanation_and_says_whether_it_speaks_for_a_member(
        EndpointKind kind, string label, bool speaks, string explanation)
    {
        (kind.Label(), ((EndpointKind?)kind).SpeaksForAMember()).Should().Be((label, speaks));
        kind.Explain().Should().StartWith(explanation);
        (kind.Explain().Length == 0).Should().Be(kind == EndpointKind.Member, "only a member needs no explanation");
    }

    [Fact]
    public void What_is_not_recognised_yet_is_taken_for_a_member() => ((EndpointKind?)null).SpeaksForAMember().Should().BeTrue();

    [Fact]
    public void Three_places_where_a_member_hangs_save_the_log() =>
        EnumLabels.All<StallSite>().Where(s => s.SavesLog()).Should().Equal(StallSite.Apply, StallSite.Defragmentation, StallSite.Database);
}
