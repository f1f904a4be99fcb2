using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests a member whose log output is no longer read. When it next logs a slow read, its linearizable read loop blocks.</summary>
public sealed class BlockedLogOutputTests
{
    [EtcdTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Member_with_blocked_log_output_is_read_stalled(bool isLeader)
    {
        // A leader logs a heartbeat that is two intervals late from its raft loop, which would then block too (etcdserver/raft.go).
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--heartbeat-interval=1000"]);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "200ms", "--probe.timeout", "2s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var member = isLeader ? await etcd.WaitForLeaderAsync() : await etcd.GetFollowerAsync();
        var others = etcd.Members.Where(m => m != member).ToList();

        await member.SetLogReadingAsync(false);
        await EtcdMember.FreezeForAsync(TimeSpan.FromSeconds(0.5), others); // etcd logs a read that takes this long.

        var during = await exporter.EventuallyAsync(
            s => s.State(member) == "read_stalled" && others.All(m => s.State(m) == "healthy"), "only the member is read_stalled");
        during.ClusterMetric("failure_tolerance").Should().Be(1, "the member still participates in quorum");
        var summary =
            $"critical EtcdEndpointReadStalled: {member.Endpoint} ({member.Name}) is not serving linearizable reads (read_stalled)";
        await FirstStepQueries.WaitForFindingsAsync(exporter, f => f.Contains(summary, StringComparison.Ordinal), "a finding says so");

        await member.SetLogReadingAsync(true);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "the member has recovered");
    }
}
