using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests a single request that takes every member seconds to apply, such as a delete of a million keys.</summary>
[Collection(WholeMachine.Name)]
public sealed class LargeDeleteTests
{
    [EtcdFact]
    public async Task Members_that_all_apply_one_large_request_are_no_lost_quorum_and_no_disks()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: BulkKeys.Arguments);
        await BulkKeys.PutAsync(await etcd.LeaderAsync(), 1_000_000);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await HealthyAsync(exporter, etcd);
        await using var witnessed = Witnessed.Start(exporter);
        var term = await etcd.TermAsync();

        var delete = BulkKeys.DeleteAsync(await etcd.LeaderAsync());
        var during = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "apply_stalled"), "all members are apply_stalled", 40);
        var findings = await exporter.FindingsAsync();

        during.Cluster("failure_tolerance").Should().Be(1);
        during.Cluster("has_leader").Should().Be(1);
        findings.Should().Contain(f => f.StartsWith(
            "critical EtcdEndpointWriteStalled: all 3 members persist committed entries, but none applies them",
            StringComparison.Ordinal));
        findings.Should()
            .NotContain(f => f.Contains("quorum lost", StringComparison.Ordinal) || f.Contains("disk", StringComparison.Ordinal));
        await delete;
        await HealthyAsync(exporter, etcd);

        // The load can delay etcd's heartbeats and cause an election. Allow the states of an election only if etcd's term changed.
        string[] election = await etcd.TermAsync() == term ? [] : ["no_leader", "write_stalled"];
        foreach (var member in etcd.Members)
        {
            witnessed.States(member).Should().BeSubsetOf(["healthy", "slow", "apply_stalled", .. election]);
        }
    }

    private static Task<Scrape> HealthyAsync(ExporterProcess exporter, EtcdCluster etcd) =>
        exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.Cluster("failure_tolerance") == 1, "the cluster is healthy", 90);
}
