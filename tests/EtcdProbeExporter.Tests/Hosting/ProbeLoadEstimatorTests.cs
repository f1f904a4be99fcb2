using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Hosting;

namespace EtcdProbeExporter.Tests.Hosting;

public sealed class ProbeLoadEstimatorTests
{
    [Theory]
    [InlineData(3, 5, 1, 0.004)]
    [InlineData(300, 1, 2, 1)]
    [InlineData(900, 1, 4, 1.5)]
    [InlineData(1000, 5, 2, 1)]
    [InlineData(3000, 60, 64, 3)]
    [InlineData(100, 0.1, 2, 3.333)]
    public void Load_ratio_is_the_fraction_of_exporter_capacity(int endpoints, double seconds, int cpuCount, double expected)
    {
        var load = CreateLoad(endpoints, TimeSpan.FromSeconds(seconds));

        ProbeLoadEstimator.GetLoadRatio(load, cpuCount).Should().BeApproximately(expected, 0.001);
    }

    [Theory]
    [InlineData(500, 1, false)]
    [InlineData(510, 1, true)]
    [InlineData(1000, 8, false)]
    [InlineData(1001, 8, true)]
    public void Warning_begins_above_the_advised_size(int endpoints, int cpuCount, bool warns) =>
        (ProbeLoadEstimator.GetOverloadWarning(CreateLoad(endpoints, TimeSpan.FromSeconds(5)), cpuCount) is not null).Should().Be(warns);

    [Theory]
    [InlineData(false, 5)]
    [InlineData(true, 15)]
    public void Interval_allows_for_the_members_that_discovery_will_add(bool discover, double expected)
    {
        var cluster = CreateClusters(2, TimeSpan.FromSeconds(5))[0] with { Discover = discover };

        ProbeLoadEstimator.LimitProbeRate(cluster.Probe, [.. Enumerable.Repeat(cluster, 1000)]).Interval.TotalSeconds.Should().Be(expected);
    }

    [Fact]
    public void Overload_warning_states_the_limits_and_the_remedy() =>
        ProbeLoadEstimator.GetOverloadWarning(CreateLoad(3000, TimeSpan.FromSeconds(5)), 2).Should().Be(
        "3000 endpoints require 600 probe rounds per second. One exporter supports up to 1000 endpoints and, with 2 CPUs, "
        + "200 probe rounds per second. Spread the clusters over more shards with --shard and --total-shards, "
        + "or increase --probe.interval. "
        + "Until then, the probe interval is raised to at least 15s");

    [Theory]
    [InlineData(2000, 1, 1)]
    [InlineData(2001, 1, 11)]
    [InlineData(3000, 5, 15)]
    [InlineData(3000, 60, 60)]
    public void Interval_is_raised_above_twice_the_endpoint_limit(int endpoints, double configured, double expected)
    {
        var clusters = CreateClusters(endpoints, TimeSpan.FromSeconds(configured));

        ProbeLoadEstimator.LimitProbeRate(clusters[1].Probe, clusters).Should()
            .Be(clusters[1].Probe with { Interval = TimeSpan.FromSeconds(expected) });
    }

    private static ClusterLoad[] CreateLoad(int endpoints, TimeSpan interval) =>
        [.. CreateClusters(endpoints, interval).Select(cluster => new ClusterLoad(cluster, cluster.Endpoints.Count))];

    /// <summary>Creates two clusters, one of which has a single endpoint.</summary>
    private static ClusterConfiguration[] CreateClusters(int endpoints, TimeSpan interval) =>
        [.. new[] { 1, endpoints - 1 }.Select(count => new ClusterConfiguration
        {
            Name = $"of {count}",
            Endpoints = [.. Enumerable.Range(0, count).Select(i => new EndpointAddress("http", $"m{i}", 2379))],
            Probe = new ProbeConfiguration { Interval = interval },
        })];
}
