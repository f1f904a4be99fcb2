using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Follows a slow disk to the webhook. The rule tests check when its alerts resolve.</summary>
public sealed class DiskAlertingTests(ITestOutputHelper output)
{
    [AlertingFact("strace")]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Slow_disk_pages_for_slow_fsyncs_and_commits()
    {
        // Fsyncs queue up, and the accelerated rules turn one minute into three seconds. A long timeout keeps the slow disk from being
        // classified as stalled.
        var options = new AlertingOptions { ProbeTimeout = "9s" };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var slow = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await using var delay = await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(600));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdWalFsyncSlow", "EtcdBackendCommitSlow");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdProbeSlowWrites");

        await Condition.EventuallyAsync(
            GetDiskPagesAsync, pages => pages.Count == 2, Condition.Deadline, "both pages name the slow member");

        // A busy machine can keep other alerts firing.
        Task<HashSet<string>> GetDiskPagesAsync() => Task.FromResult(stack.Receiver.GetFiring("pager")
            .Where(d => d.Name is "EtcdWalFsyncSlow" or "EtcdBackendCommitSlow")
            .Where(d => d.Labels.GetValueOrDefault("etcd_member") == slow.Name)
            .Select(d => d.Name).ToHashSet());
    }
}
