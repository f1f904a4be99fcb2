using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Follows slow disks to the notifications of the example configuration. The load of other tests can delay a member's metrics response,
/// which keeps that member out of the diagnosis, and Alertmanager does not send a changed diagnosis again.
/// </summary>
[Collection(ExclusiveTests.Name)]
public sealed class SlowDiskNotificationTests(ITestOutputHelper output)
{
    [AlertingFact("strace")]
    public async Task Slow_disks_send_one_diagnosis_that_names_the_slowest()
    {
        await using var inbox = await NotificationInbox.StartAsync();

        // As with the real rules, the alerts fire only after the exporter has measured all disks. A later step is not sent again.
        var options = new AlertingOptions { Inbox = inbox, ProbeTimeout = "9s", MinForDuration = TimeSpan.FromSeconds(20) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var leader = await stack.Etcd.WaitForLeaderAsync();
        var slowest = await stack.Etcd.GetFollowerAsync();

        await using var first = await slowest.DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2));
        await using var second = await leader.DelayFdatasyncAsync(TimeSpan.FromSeconds(0.2));
        await using var third = await stack.Etcd.Members.Except([leader, slowest]).Single().DelayFdatasyncAsync(TimeSpan.FromSeconds(0.2));

        await NotificationAssertions.AssertNotifiedAsync(
            output,
            stack,
            inbox,
            $"WAL fsync is slow on all members, and slowest on {slowest.Name}.",
            $"Move clients that are pinned to member {slowest.Name} ",
            "EtcdWalFsyncSlow",
            "EtcdBackendCommitSlow");
    }
}
