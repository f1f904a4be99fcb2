using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>Tests the order in which the cluster probe tries endpoints, and its hedge delay.</summary>
public sealed class FailoverOrderTests
{
    private readonly HashSet<string> _failed = [];
    private readonly HashSet<string> _learners = [];
    private readonly IReadOnlyList<string> _endpoints = ["m0", "m1", "m2", "m3"];

    [Theory]
    [InlineData(0, "m0 m1 m2 m3")]
    [InlineData(1, "m1 m2 m3 m0")]
    [InlineData(7, "m3 m0 m1 m2")]
    [InlineData(4_000_000_001, "m1 m2 m3 m0")]
    public void First_endpoint_rotates_with_each_tick(long tick, string expected) => GetOrder(tick).Should().Be(expected);

    [Fact]
    public void Failed_endpoint_is_tried_last()
    {
        _failed.Add("m1");

        GetOrder(1).Should().Be("m2 m3 m0 m1");
        GetOrder(0).Should().Be("m0 m2 m3 m1");
    }

    [Fact]
    public void First_endpoint_still_rotates_when_all_have_failed()
    {
        _failed.UnionWith(_endpoints);

        GetOrder(2).Should().Be("m2 m3 m0 m1");
    }

    [Fact]
    public void Learners_are_tried_only_when_there_are_no_voting_members()
    {
        _learners.UnionWith(["m0", "m2"]);
        _failed.Add("m1");
        GetOrder(0).Should().Be("m3 m1");

        _learners.UnionWith(_endpoints);
        GetOrder(0).Should().Be("m0 m1 m2 m3");
    }

    [Theory]
    [InlineData(60, 500)]
    [InlineData(5, 500)]
    [InlineData(1, 250)]
    [InlineData(0.3, 100)]
    public void Hedge_delay_is_a_quarter_of_the_timeout_within_bounds(double timeout, double expected) =>
        ClusterProbe.GetHedgeDelay(TimeSpan.FromSeconds(timeout)).Should().Be(TimeSpan.FromMilliseconds(expected));

    private string GetOrder(long tick) =>
        string.Join(' ', ClusterProbe.OrderEndpoints(_endpoints, tick, _failed.Contains, _learners.Contains));
}
