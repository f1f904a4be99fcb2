using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Tests.Probes;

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
    public void Each_slot_begins_with_another_endpoint(long slot, string expected) => Order(slot).Should().Be(expected);

    [Fact]
    public void Who_failed_when_it_was_probed_alone_comes_last()
    {
        _failed.Add("m1");

        Order(1).Should().Be("m2 m3 m0 m1");
        Order(0).Should().Be("m0 m2 m3 m1");
    }

    [Fact]
    public void Where_all_failed_each_slot_begins_with_another()
    {
        _failed.UnionWith(_endpoints);

        Order(2).Should().Be("m2 m3 m0 m1");
    }

    [Fact]
    public void A_learner_is_asked_only_where_there_is_nobody_else()
    {
        _learners.UnionWith(["m0", "m2"]);
        _failed.Add("m1");
        Order(0).Should().Be("m3 m1");

        _learners.UnionWith(_endpoints);
        Order(0).Should().Be("m0 m1 m2 m3");
    }

    [Theory]
    [InlineData(60, 500)]
    [InlineData(5, 500)]
    [InlineData(1, 250)]
    [InlineData(0.3, 100)]
    public void A_silent_one_leaves_time_for_others(double timeout, double expected) =>
        FailoverProber.PatienceOf(TimeSpan.FromSeconds(timeout)).Should().Be(TimeSpan.FromMilliseconds(expected));

    private string Order(long slot) => string.Join(' ', FailoverProber.Order(_endpoints, slot, _failed.Contains, _learners.Contains));
}
