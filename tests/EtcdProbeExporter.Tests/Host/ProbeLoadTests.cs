using EtcdProbeExporter.Host;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Host;

public sealed class ProbeLoadTests
{
    [Theory]
    [InlineData(3, 5, 1, 0.004)]
    [InlineData(300, 1, 2, 1)]
    [InlineData(900, 1, 4, 1.5)]
    [InlineData(1000, 5, 2, 1)]
    [InlineData(3000, 60, 64, 3)]
    [InlineData(100, 0.1, 2, 3.333)]
    public void It_is_the_share_of_what_the_processors_manage(int endpoints, double seconds, int processors, double expected)
    {
        var clusters = Clusters(endpoints, TimeSpan.FromSeconds(seconds));

        ProbeLoad.Of(clusters, processors).Should().BeApproximately(expected, 0.001);
        (ProbeLoad.Objection(clusters, processors) is null).Should().Be(expected <= 1);
    }

    [Fact]
    public void Too_much_is_said_with_what_to_do() => ProbeLoad.Objection(Clusters(3000, TimeSpan.FromSeconds(5)), 2).Should().Be(
        "3000 endpoints require 600 probe rounds per second. One exporter supports up to 1000 endpoints and, with 2 CPUs, "
        + "300 probe rounds per second. Move some clusters to another exporter or increase --probe.interval. "
        + "Until then, the probe interval is raised to at least 15s");

    [Theory]
    [InlineData(2000, 1, 1)]
    [InlineData(2001, 1, 11)]
    [InlineData(3000, 5, 15)]
    [InlineData(3000, 60, 60)]
    public void Far_too_many_endpoints_are_probed_less_often_than_configured(int endpoints, double configured, double attained)
    {
        var clusters = Clusters(endpoints, TimeSpan.FromSeconds(configured));

        ProbeLoad.Attainable(clusters[1].Probe, clusters).Should()
            .Be(clusters[1].Probe with { Interval = TimeSpan.FromSeconds(attained) });
    }

    /// <summary>Creates two clusters, one of which has a single endpoint.</summary>
    private static ClusterConfiguration[] Clusters(int endpoints, TimeSpan interval) =>
        [.. new[] { 1, endpoints - 1 }.Select(count => new ClusterConfiguration
        {
            Name = $"of {count}",
            Endpoints = [.. Enumerable.Range(0, count).Select(i => new EndpointAddress("http", $"m{i}", 2379))],
            Probe = new ProbeConfiguration { Interval = interval },
        })];
}
