using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Follows a real fault to the webhook, and checks that its alerts reach their receivers and resolve. The paging scorecard checks which
/// alerts must not fire.
/// </summary>
public sealed class AlertingTests(ITestOutputHelper output)
{
    [AlertingFact(Requirements.Root, "ip", "nft")]
    public async Task Follower_that_is_cut_from_its_peers_pages_until_it_is_removed()
    {
        var etcd = await EtcdCluster.StartAsync(usesNamespaces: true, testsElections: true);
        await using var stack = await AlertingStack.StartAsync(etcd, output.WriteLine);
        var follower = await etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await NamespaceNetwork.PartitionAsync(follower.Namespace!);
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointNoLeader");
        stack.Receiver.GetFiring("pager").Should()
            .Contain(page => page.Name == "EtcdEndpointNoLeader" && page.Labels["etcd_member"] == follower.Name);

        await etcd.RemoveFromMemberListAsync(follower, through: etcd.Members.First(member => member != follower));
        await Condition.EventuallyAsync(
            () => stack.Prometheus.QueryAsync(
                "etcd_probe_endpoint_state{state='no_leader'} == 1 unless on () ALERTS{alertname='EtcdEndpointNoLeader'}"),
            leaderless => leaderless.Count == 1,
            Condition.Deadline,
            "the page ends although the removed member still has no leader");
    }

    [AlertingFact]
    public async Task Full_database_pages_for_the_NOSPACE_alarm_and_failing_writes()
    {
        var etcd = await EtcdCluster.StartAsync(arguments: ["--quota-backend-bytes", "20971520"]);
        await using var stack = await AlertingStack.StartAsync(etcd, output.WriteLine);
        var faultStartedAt = Stopwatch.GetTimestamp();
        await BulkKeys.FillQuotaAsync(stack.Etcd.Members[0]);
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdAlarmNoSpace", "EtcdClusterWritesFailing", "EtcdDatabaseFillingUp");

        var revision = await stack.Etcd.GetRevisionAsync();
        await stack.Etcd.EtcdctlAsync(["compact", revision.ToString(System.Globalization.CultureInfo.InvariantCulture)]);
        foreach (var member in stack.Etcd.Members)
        {
            await stack.Etcd.EtcdctlAsync(["defrag"], member.Endpoint);
        }

        await stack.Etcd.EtcdctlAsync(["alarm", "disarm"]);
        await stack.WaitForResolutionAsync(Stopwatch.GetTimestamp());
    }
}
