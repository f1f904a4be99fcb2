using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Monitoring;

public sealed class PeerTrafficSamplerTests
{
    private const int Seconds = 20;

    [Fact]
    public void Few_affected_clusters_are_sampled_every_two_seconds() => CountFetches(clusters: 20).Should().AllBeEquivalentTo(Seconds / 2);

    [Fact]
    public void Hundreds_of_affected_clusters_take_turns()
    {
        var fetches = CountFetches(clusters: 333);

        fetches.Sum().Should().BeLessThanOrEqualTo(FleetLimits.PeerTrafficFetchesPerSecond * Seconds);
        fetches.Min().Should().BeGreaterThanOrEqualTo(2, "every cluster needs two samples for a diagnosis");
    }

    /// <summary>Evaluates clusters with one unresponsive member once per second, and returns the number of fetches for each.</summary>
    private static int[] CountFetches(int clusters)
    {
        var time = new ManualTimeProvider();
        var context = TestDependencies.CreateClusterContext(ClusterConfiguration.Default, time);
        var healthy = TestClusters.Healthy();
        var members = healthy.Endpoints.Select(e => e.Probes with { Kind = EndpointKind.Member }).ToList();
        var state = healthy with { Endpoints = [new(members[0], EndpointState.Healthy), new(members[1], EndpointState.Unresponsive)] };
        var samplers = Enumerable.Range(0, clusters).Select(_ => new PeerTrafficSampler(context)).ToList();
        var fetches = new int[clusters];
        for (var second = 0; second < Seconds; second++)
        {
            foreach (var (i, sampler) in samplers.Index())
            {
                fetches[i] += sampler.GetDueMember(state) is null ? 0 : 1;
            }

            time.Advance(TimeSpan.FromSeconds(1));
        }

        return fetches;
    }
}
