using System.Net;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>Tests a cluster that returns without some or all of its data.</summary>
public sealed class RollbackTests(ITestOutputHelper output)
{
    [EtcdTheory("prometheus", "prometheus-alertmanager")]
    [InlineData(1, AcceleratedRules.MinimalSet)]
    [InlineData(3, AcceleratedRules.FullSet)]
    public async Task Cluster_that_returns_empty_sends_a_page(int members, string ruleSet)
    {
        await using var inbox = await NotificationInbox.StartAsync();
        var options = new AlertingOptions { Inbox = inbox, RuleSet = ruleSet, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await StartWithDataAsync(members), output.WriteLine, options);

        await ClusterRestore.RestartEmptyAsync(stack.Etcd);

        var notifications = await Condition.EventuallyAsync(
            () => Task.FromResult(inbox.Latest.Values.ToList()),
            latest => latest.Count(notification => notification.Text.Contains("- EtcdDataRolledBack: ", StringComparison.Ordinal)) == 3,
            TimeSpan.FromSeconds(120),
            "every channel reports the rollback");
        notifications.Should().AllSatisfy(notification => notification.Text.Should().Contain("data volume is mounted"));
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("EachRelease", "yes")]
    public async Task Member_that_returns_empty_is_reported_as_a_rollback_only()
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => s.Attempts(etcd.Members[0], "lease") >= 3, "the probe holds a lease");

        await ClusterRestore.RestartEmptyAsync(etcd);

        await exporter.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") == 1, "the rollback is counted");
        var incident = await IncidentQueries.WaitUntilEndedAsync(exporter, i => i.Sentence.Contains("lost data", StringComparison.Ordinal));
        incident.Sentence.Should().MatchRegex(@"^The cluster lost data: its revision went back from \d{3} to \d+\.");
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
    public async Task Rollback_does_not_hold_back_the_start_of_the_last_restored_member()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await ClusterRestore.RestoreDataAsync(etcd, snapshot);
        etcd.Members[0].Start();
        etcd.Members[1].Start();

        await exporter.EventuallyAsync(
            s => s.ClusterMetric("rollbacks_total") == 1 && etcd.Members.Take(2).All(m => s.State(m) == "healthy"),
            "the rollback is counted, and two members are healthy");

        // A restored member has no name until it starts.
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "start  down", "the step starts the last member");
        (await exporter.GetPageAsync("/")).Should().MatchRegex(@"went back from \d+ to \d+\. m2 is down").And.Contain("only if it was restored");
        etcd.Members[2].Start();
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  rolled_back", "the step addresses the rollback");
        (await exporter.ScrapeAsync()).ClusterMetric("rollbacks_total").Should().Be(1);
    }

    private static async Task<EtcdCluster> StartWithDataAsync(int members)
    {
        var etcd = await EtcdCluster.StartAsync(members, testsElections: true);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        return etcd;
    }
}
