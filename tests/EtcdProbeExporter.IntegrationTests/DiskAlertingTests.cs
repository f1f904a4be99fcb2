using System.Diagnostics;
using EtcdProbeExporter.Harness;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>The disk scenarios of <see cref="AlertingTests"/>, in a separate class so that the two run in parallel.</summary>
public sealed class DiskAlertingTests(ITestOutputHelper output)
{
    private Task<AlertingStack> StartAsync(string timeout = "3s") => AlertingStack.StartAsync(output.WriteLine, timeout);

    [AlertingFact]
    public async Task A_slow_disk_pages_for_fdatasync_and_not_for_a_stall()
    {
        // Fsyncs queue up, and the accelerated rules turn one minute into three seconds. A long timeout keeps the slow disk from being
        // classified as stalled.
        await using var stack = await StartAsync(timeout: "9s");
        var slow = await stack.Etcd.FollowerAsync();

        var fault = Stopwatch.GetTimestamp();
        var delay = await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(600));
        await stack.ArriveAsync("pager", fault, "EtcdWalFsyncSlow", "EtcdBackendCommitSlow");
        await stack.ArriveAsync("tickets", fault, "EtcdProbeSlowWrites");

        stack.Receiver.EverAt("pager").Should().Equal("EtcdBackendCommitSlow", "EtcdWalFsyncSlow");
        stack.Receiver.Firing("pager").Should()
            .OnlyContain(d => d.Labels["etcd_endpoint"] == slow.Endpoint && d.Labels["etcd_member"] == slow.Name);
        await delay.DisposeAsync();
        await stack.ResolveAsync(Stopwatch.GetTimestamp());
    }

    /// <summary>All cluster-level signals are healthy, but writes through one endpoint fail.</summary>
    [AlertingFact]
    [Trait("Run", "quick")]
    public async Task A_follower_whose_log_hangs_pages_with_its_name()
    {
        await using var stack = await StartAsync();
        var hung = await stack.Etcd.FollowerAsync();

        var fault = Stopwatch.GetTimestamp();
        var hang = await hung.DelayLogSyncAsync(TimeSpan.FromMinutes(5));
        await stack.ArriveAsync("pager", fault, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.ArriveAsync("tickets", fault, "EtcdFaultToleranceExhausted");

        stack.Receiver.Firing("pager").Should().OnlyContain(d => d.Labels["etcd_endpoint"] == hung.Endpoint
            && d.Labels["etcd_member"] == hung.Name && d.Labels["node"] == "127.0.0.1");
        stack.Receiver.EverAt("pager").Should().Equal("EtcdDiskStalled", "EtcdEndpointWriteStalled");
        await hang.DisposeAsync();
        await stack.ResolveAsync(Stopwatch.GetTimestamp());
    }

    [AlertingFact]
    public async Task A_leader_whose_log_hangs_is_a_stall_and_a_stale_leader_and_no_split_brain()
    {
        await using var stack = await StartAsync();
        var hung = await stack.Etcd.LeaderAsync();

        var fault = Stopwatch.GetTimestamp();
        var hang = await hung.DelayLogSyncAsync(TimeSpan.FromMinutes(5));
        await stack.ArriveAsync("pager", fault, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.ArriveAsync("tickets", fault, "EtcdStaleLeader", "EtcdFaultToleranceExhausted");

        stack.Receiver.EverAt("pager").Should().BeEquivalentTo("EtcdDiskStalled", "EtcdEndpointWriteStalled");
        stack.Receiver.EverAt("tickets").Should()
            .NotContain("EtcdTermDivergence", "EtcdStaleLeader inhibits it").And.NotContain("EtcdSplitBrain");
        stack.Receiver.Firing("tickets").First(d => d.Name == "EtcdStaleLeader").Annotations["description"].Should()
            .StartWith($"Endpoint {hung.Endpoint} (member {hung.Name},").And.Contain("still claims to be the leader");
        stack.Receiver.Firing("tickets").First(d => d.Name == "EtcdStaleLeader").Labels["etcd_member"].Should().Be(hung.Name);
        await hang.DisposeAsync();
        await stack.ResolveAsync(Stopwatch.GetTimestamp());
    }
}
