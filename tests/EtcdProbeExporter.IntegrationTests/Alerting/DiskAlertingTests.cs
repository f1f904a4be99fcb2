using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>The disk scenarios of <see cref="AlertingTests"/>, in a separate class so that the two run in parallel.</summary>
public sealed class DiskAlertingTests(ITestOutputHelper output)
{
    private async Task<AlertingStack> StartAsync(string timeout = "3s") =>
        await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, new AlertingOptions { ProbeTimeout = timeout });

    [AlertingFact("strace")]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Slow_disk_pages_for_slow_fsyncs_and_commits()
    {
        // Fsyncs queue up, and the accelerated rules turn one minute into three seconds. A long timeout keeps the slow disk from being
        // classified as stalled.
        await using var stack = await StartAsync(timeout: "9s");
        var slow = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        var delay = await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(600));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdWalFsyncSlow", "EtcdBackendCommitSlow");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdProbeSlowWrites");

        await Condition.EventuallyAsync(
            GetDiskPagesAsync, pages => pages.Count == 2, Condition.Deadline, "both pages name the slow member");
        await delay.DisposeAsync();
        await Condition.EventuallyAsync(GetDiskPagesAsync, pages => pages.Count == 0, Condition.Deadline * 2, "both pages are resolved");

        // A busy machine can keep other alerts firing.
        Task<HashSet<string>> GetDiskPagesAsync() => Task.FromResult(stack.Receiver.GetFiring("pager")
            .Where(d => d.Name is "EtcdWalFsyncSlow" or "EtcdBackendCommitSlow")
            .Where(d => d.Labels.GetValueOrDefault("etcd_member") == slow.Name)
            .Select(d => d.Name).ToHashSet());
    }

    /// <summary>All cluster-level signals are healthy, but writes through one endpoint fail.</summary>
    [AlertingFact("strace")]
    public async Task Follower_with_stalled_WAL_pages_with_its_member_labels()
    {
        await using var stack = await StartAsync();
        var hung = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        var hang = await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdFaultToleranceExhausted");

        stack.Receiver.GetFiring("pager").Where(d => d.Name is "EtcdEndpointWriteStalled" or "EtcdDiskStalled")
            .Select(d => (d.Labels["etcd_endpoint"], d.Labels["etcd_member"], d.Labels["node"])).Distinct().Should()
            .Equal((hung.Endpoint, hung.Name, "127.0.0.1"));
        await hang.DisposeAsync();
        await stack.WaitForResolutionAsync(Stopwatch.GetTimestamp());
    }

    [AlertingFact("strace")]
    public async Task Leader_with_stalled_WAL_fires_stall_and_stale_leader_alerts_but_not_split_brain()
    {
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(testsElections: true), output.WriteLine);
        var hung = await stack.Etcd.WaitForLeaderAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        var hang = await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdStaleLeader", "EtcdFaultToleranceExhausted");

        stack.Receiver.All.Should().NotContain(d => d.Name == "EtcdSplitBrain" && d.Receiver == "pager");
        stack.Receiver.GetFiring("tickets").First(d => d.Name == "EtcdStaleLeader").Annotations["description"].Should()
            .Contain($"{hung.Name} still claims to be the leader");
        stack.Receiver.GetFiring("tickets").First(d => d.Name == "EtcdStaleLeader").Labels["etcd_member"].Should().Be(hung.Name);
        await hang.DisposeAsync();
        await stack.WaitForResolutionAsync(Stopwatch.GetTimestamp());
    }
}
