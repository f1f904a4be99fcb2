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
        var clusters = CreateClusters(endpoints, TimeSpan.FromSeconds(seconds));

        ProbeLoadEstimator.GetLoadRatio(clusters, cpuCount).Should().BeApproximately(expected, 0.001);
        (ProbeLoadEstimator.GetOverloadWarning(clusters, cpuCount) is null).Should().Be(expected <= 1);
    }

    [Fact]
    public void Overload_warning_states_the_limits_and_the_remedy() =>
        ProbeLoadEstimator.GetOverloadWarning(CreateClusters(3000, TimeSpan.FromSeconds(5)), 2).Should().Be(
        "3000 endpoints require 600 probe rounds per second. One exporter supports up to 1000 endpoints and, with 2 CPUs, "
        + "300 probe rounds per second. Spread the clusters over more shards with --shard and --total-shards, "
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

    /// <summary>Creates two clusters, one of which has a single endpoint.</summary>
    private static ClusterConfiguration[] CreateClusters(int endpoints, TimeSpan interval) =>
        [.. new[] { 1, endpoints - 1 }.Select(count => new ClusterConfiguration
        {
            Name = $"of {count}",
            Endpoints = [.. Enumerable.Range(0, count).Select(i => new EndpointAddress("http", $"m{i}", 2379))],
            Probe = new ProbeConfiguration { Interval = interval },
        })];
}
