using System.Diagnostics;
using System.Net;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests a cluster that returns without some or all of its data.</summary>
public sealed class RollbackTests(ITestOutputHelper output)
{
    [EtcdFact("prometheus", "prometheus-alertmanager")]
    public async Task Cluster_that_returns_empty_sends_a_page()
    {
        await using var inbox = await NotificationInbox.StartAsync();
        var options = new AlertingOptions { Inbox = inbox, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await StartWithDataAsync(members: 1), output.WriteLine, options);

        await ClusterRestore.RestartEmptyAsync(stack.Etcd);

        var notifications = await Condition.EventuallyAsync(
            () => Task.FromResult(inbox.Latest.Values.ToList()),
            latest => latest.Count(notification => notification.Text.Contains("- EtcdDataRolledBack (", StringComparison.Ordinal)) == 3,
            TimeSpan.FromSeconds(120),
            "every channel reports the rollback");
        notifications.Should().AllSatisfy(notification => notification.Text.Should().Contain("data volume is mounted"));
    }

    [EtcdFact]
    public async Task Member_that_returns_empty_is_reported_as_a_rollback_only()
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => s.Attempts(etcd.Members[0], "lease") >= 3, "the probe holds a lease");

        await ClusterRestore.RestartEmptyAsync(etcd);

        await exporter.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") == 1, "the rollback is counted");
        var incident = await IncidentQueries.WaitUntilRecoveredAsync(exporter);
        incident.Sentence.Should().MatchRegex(@"The cluster's revision went back from \d{3} to \d+\.");
        incident.Timeline.Select(entry => entry.Text).Should().ContainMatch("*revision went back*").And.NotContainMatch("*snapshot*");
        (await exporter.GetFindingsAsync()).Should().ContainMatch("critical EtcdDataRolledBack: *").And.NotContainMatch("*EtcdLease*");
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  rolled_back", "the step addresses the rollback");
        (await exporter.ScrapeAsync()).Violations.Should().Be(0);
        await Condition.EventuallyAsync(
            async () =>
            {
                using var health = await exporter.GetAsync("/api/v1/health");
                return health.StatusCode == HttpStatusCode.OK;
            },
            Condition.Deadline,
            "the health check passes");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Cluster_that_returns_empty_with_a_new_ID_is_one_rollback()
    {
        await using var etcd = await StartWithDataAsync(members: 3);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await ClusterRestore.RestartEmptyAsync(etcd, hasNewToken: true);

        var member = etcd.Members[0];
        var counted = await exporter.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") > 0, "the rollback is counted");
        var later = await exporter.EventuallyAsync(s => s.Attempts(member, "get") >= counted.Attempts(member, "get") + 5, "reads continue");

        later.ClusterMetric("rollbacks_total").Should().Be(1);
        later.Violations.Should().Be(0, exporter.Log);
        later.ClusterMetric("split_brain", ("state", "confirmed")).Should().Be(0);
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  rolled_back", "the step addresses the rollback");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Restore_of_a_small_old_snapshot_with_a_new_token_is_no_rollback()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 20);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await ClusterRestore.RestoreDataAsync(etcd, snapshot, _ => 0, token: "another");
        etcd.Members.ToList().ForEach(member => member.Start());

        await exporter.WaitForLogAsync("cluster ID changed");
        var restored = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.Text.Samples("etcd_probe_member_revision").All(r => r.Value < 300),
            "all members report the snapshot's revisions");
        restored.ClusterMetric("rollbacks_total").Should().Be(0);
    }

    [EtcdFact("prometheus", "victoria-metrics", "prometheus-alertmanager")]
    public async Task Cluster_that_returns_empty_together_with_its_exporter_sends_a_page()
    {
        var options = new AlertingOptions { UseVictoriaMetrics = true };
        await using var stack = await AlertingStack.StartAsync(await StartWithDataAsync(members: 1), output.WriteLine, options);
        stack.Receiver.GetDeliveredNames("pager").Should().NotContain("EtcdDataRolledBack");

        var faultStartedAt = Stopwatch.GetTimestamp();
        await stack.RestartExporterAsync(whileStopped: () => ClusterRestore.RestartEmptyAsync(stack.Etcd));

        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdDataRolledBack");
    }

    private static async Task<EtcdCluster> StartWithDataAsync(int members)
    {
        var etcd = await EtcdCluster.StartAsync(members, testsElections: true);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        return etcd;
    }
}
