using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests that an exporter that knows only a load balancer tells a split brain from a rollback.</summary>
public sealed class LoadBalancerRollbackTests
{
    private readonly int _port = Ports.Next();

    [EtcdTheory(HaProxy.Tool, "ss")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Removed_first_member_that_starts_empty_is_a_split_brain(bool wasReachedBefore)
    {
        await using var etcd = await GrowClusterAsync();
        var (first, second) = (etcd.Members[0], etcd.Members[1]);
        await using var exporter = await StartExporterAsync(etcd, wasReachedBefore ? first : second);

        await etcd.RemoveFromMemberListAsync(first, through: second);
        await first.KillAsync();
        await ProbeThroughAsync(etcd, exporter, second);
        Directory.Delete(etcd.GetDataDirectory(first), recursive: true);
        first.Start();
        await ProbeThroughAsync(etcd, exporter, first);

        var scrape = await exporter.ScrapeAsync();
        scrape.ClusterMetric("rollbacks_total").Should().Be(0, exporter.Log);
        scrape.ClusterMetric("split_brain", ("state", "confirmed")).Should().Be(1, exporter.Log);
    }

    [EtcdFact(HaProxy.Tool, "ss")]
    public async Task Cluster_that_returns_empty_is_one_rollback()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        await using var exporter = await StartExporterAsync(etcd, etcd.Members[1]);

        await ClusterRestore.RestartEmptyAsync(etcd);
        foreach (var member in etcd.Members)
        {
            await ProbeThroughAsync(etcd, exporter, member);
        }

        await AssertOneRollbackAsync(exporter);
    }

    [EtcdFact(HaProxy.Tool, "ss")]
    public async Task First_member_that_returns_empty_and_alone_is_one_rollback()
    {
        await using var etcd = await GrowClusterAsync();
        var first = etcd.Members[0];
        await using var exporter = await StartExporterAsync(etcd, etcd.Members[1]);

        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        Directory.Delete(etcd.GetDataDirectory(first), recursive: true);
        first.Start();
        await ProbeThroughAsync(etcd, exporter, first);

        await AssertOneRollbackAsync(exporter);
    }

    /// <summary>As with kubeadm, the flags of the first member name only itself.</summary>
    private static async Task<EtcdCluster> GrowClusterAsync()
    {
        var etcd = await EtcdCluster.StartAsync(1);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        await etcd.AddVoterAsync(await etcd.CreateNodeAsync());
        await etcd.AddVoterAsync(await etcd.CreateNodeAsync());
        return etcd;
    }

    private static async Task AssertOneRollbackAsync(ExporterProcess exporter)
    {
        var scrape = await exporter.ScrapeAsync();
        scrape.ClusterMetric("rollbacks_total").Should().Be(1, exporter.Log);
        scrape.Violations.Should().Be(0, exporter.Log);
    }

    private async Task<ExporterProcess> StartExporterAsync(EtcdCluster etcd, EtcdMember member)
    {
        ExporterProcess exporter;
        await using (var balancer = await HaProxy.StartAsync(etcd, [member], _port))
        {
            exporter = await ExporterProcess.StartAsync(
                ["--endpoints", balancer.Endpoint, "--probe.interval", "300ms", "--probe.timeout", "2s"]);
        }

        await ProbeThroughAsync(etcd, exporter, member);
        return exporter;
    }

    /// <summary>Lets the load balancer reach only the member, for long enough that the exporter also gets its member list.</summary>
    private async Task ProbeThroughAsync(EtcdCluster etcd, ExporterProcess exporter, EtcdMember member)
    {
        await etcd.WaitForEtcdctlAsync(["get", "key"], member);
        var before = CountPuts(await exporter.ScrapeAsync());
        await using var balancer = await HaProxy.StartAsync(etcd, [member], _port);
        await exporter.EventuallyAsync(scrape => CountPuts(scrape) >= before + 12, $"puts through {member.Name} succeed");

        static double CountPuts(Scrape scrape) => scrape.ClusterMetric("put_excess_seconds_count") ?? 0;
    }
}
