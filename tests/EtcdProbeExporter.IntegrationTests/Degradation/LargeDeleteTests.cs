using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>Tests a single request that takes every member seconds to apply, such as a delete of a million keys.</summary>
[Collection(ExclusiveTests.Name)]
public sealed class LargeDeleteTests
{
    [EtcdFact]
    public async Task Large_delete_is_apply_stalled_on_all_members_without_quorum_or_disk_findings()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: BulkKeys.EtcdArguments);
        await BulkKeys.PutAsync(await etcd.WaitForLeaderAsync(), 1_000_000);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await WaitUntilHealthyAsync(exporter, etcd);
        await using var recorder = ScrapeRecorder.Start(exporter);

        var delete = BulkKeys.DeleteAsync(await etcd.WaitForLeaderAsync());
        var during = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "apply_stalled"), "all members are apply_stalled");
        var findings = await exporter.GetFindingsAsync();

        during.ClusterMetric("failure_tolerance").Should().Be(1);
        during.ClusterMetric("has_leader").Should().Be(1);
        findings.Should().Contain(f => f.StartsWith(
            "critical EtcdEndpointWriteStalled: all 3 members persist committed entries, but none applies them",
            StringComparison.Ordinal));
        findings.Should()
            .NotContain(f => f.Contains("quorum lost", StringComparison.Ordinal) || f.Contains("disk", StringComparison.Ordinal));
        await delete;
        await WaitUntilHealthyAsync(exporter, etcd);

        foreach (var member in etcd.Members)
        {
            recorder.GetStates(member).Should().BeSubsetOf(["healthy", "slow", "apply_stalled"]);
        }
    }

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd) =>
        exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("failure_tolerance") == 1, "the cluster is healthy", 90);
}
