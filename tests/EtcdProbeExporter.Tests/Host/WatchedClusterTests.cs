using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Metrics;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests a monitored cluster whose only endpoint is unreachable.</summary>
public sealed class WatchedClusterTests : IDisposable
{
    private readonly ClosedPort _port = new();
    private readonly ProductMetrics _metrics = new(TimeProvider.System, ("1", "2"), TestParts.Errors());
    private readonly WatchedCluster _cluster;

    public WatchedClusterTests() => _cluster = Watch();

    [Fact]
    public async Task There_is_a_round_from_the_first_moment_and_each_has_its_findings_and_its_incident()
    {
        _cluster.Monitor.Newest.Incident.Should().BeNull("nothing was probed yet");

        var round = await _cluster.Monitor.CheckAsync(_ => { }, default);

        round.Should().BeSameAs(_cluster.Monitor.Newest);
        round.IsHealthy.Should().BeFalse();
        round.Incident!.Sentence.Should().Contain(_port.Address);
    }

    [Fact]
    public async Task A_scrape_shows_the_endpoint_before_the_first_round_and_nothing_when_the_cluster_is_gone()
    {
        var cluster = Watch();
        (await SeriesAsync()).Should()
            .Contain($"etcd_probe_endpoint_configured{{etcd_cluster=c,etcd_endpoint={_port.Address},source=configured}}", 1)
            .And.Contain("etcd_probe_cluster_leader_changes_total{etcd_cluster=c}", 0)
            .And.Contain("etcd_probe_cluster_incident_open{etcd_cluster=c}", 0);

        cluster.Dispose();

        (await SeriesAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task The_cluster_that_replaces_it_keeps_its_series_however_late_it_is_disposed()
    {
        var first = Watch();
        await first.Monitor.CheckAsync(_ => { }, default);
        using var next = Watch();
        var before = await SeriesAsync();

        first.Dispose();

        (await SeriesAsync()).Should().BeEquivalentTo(before).And.NotBeEmpty();
        before[$"etcd_probe_attempts_total{{etcd_cluster=c,etcd_endpoint={_port.Address},operation=put}}"].Should()
            .Be(0, "the counter restarts");
    }

    public void Dispose()
    {
        _cluster.Dispose();
        _port.Dispose();
    }

    private ClusterConfiguration Cluster => new() { Name = "c", Endpoints = [new EndpointAddress("http", "127.0.0.1", _port.Number)] };

    private WatchedCluster Watch() => new(TestParts.Context(Cluster), _metrics, new History(TimeProvider.System, null));

    private async Task<Dictionary<string, double>> SeriesAsync()
    {
        _metrics.Refresh();
        var all = await _metrics.Registry.SeriesAsync();
        return all.Where(s => s.Key.Contains("etcd_cluster=c", StringComparison.Ordinal)).ToDictionary();
    }
}
