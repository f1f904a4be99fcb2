using System.Diagnostics;
using System.Net;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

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
            latest => latest.Count(notification => notification.Text.Contains("- EtcdDataRolledBack (", StringComparison.Ordinal)) == 3,
            TimeSpan.FromSeconds(120),
            "every channel reports the rollback");
        notifications.Should().AllSatisfy(notification => notification.Text.Should().Contain("data volume is mounted"));
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Member_that_returns_empty_is_reported_as_a_rollback_only()
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => s.Attempts(etcd.Members[0], "lease") >= 3, "the probe holds a lease");

        await ClusterRestore.RestartEmptyAsync(etcd);

        await exporter.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") == 1, "the rollback is counted");
        var incident = await IncidentQueries.WaitUntilEndedAsync(exporter, i => i.Sentence.Contains("went back", StringComparison.Ordinal));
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

    [EtcdTheory]
    [InlineData(1)]
    [InlineData(3)]
    [Trait("Run", "each-release")]
    public async Task Cluster_that_returns_empty_with_a_new_ID_is_one_rollback(int members)
    {
        await using var etcd = await StartWithDataAsync(members);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await ClusterRestore.RestartEmptyAsync(etcd, hasNewToken: true);

        await AssertOneRollbackAsync(etcd, exporter);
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

    [EtcdTheory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Exporter_of_one_member_counts_a_rollback_only_if_the_whole_cluster_returns_empty(bool isWholeCluster, int rollbacks)
    {
        await using var etcd = await StartWithDataAsync(members: 3);
        var local = etcd.Members[0];
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", local.Endpoint, "--probe.interval", "1s"]);

        await (isWholeCluster ? ClusterRestore.RestartEmptyAsync(etcd, hasNewToken: true) : ClusterRestore.RestartAloneAsync(etcd, local));

        await exporter.WaitForLogAsync("cluster ID changed");
        var changed = await exporter.EventuallyAsync(
            s => s.ClusterMetric("members", ("role", "voter")) == (isWholeCluster ? 3 : 1) && s.ClusterMetric("rollbacks_total") >= rollbacks,
            "the new member list has been evaluated");
        var later = await exporter.EventuallyAsync(s => s.Attempts(local, "get") >= changed.Attempts(local, "get") + 3, "reads continue");
        later.ClusterMetric("rollbacks_total").Should().Be(rollbacks);
    }

    /// <summary>The other cluster has a lower revision, and looks like one that started empty and was refilled.</summary>
    [EtcdTheory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public async Task Address_that_moves_to_a_filled_cluster_is_a_rollback_only_after_a_failed_probe(bool hasOutage, int rollbacks)
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        await using var other = await EtcdCluster.StartAsync(1);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 100);
        await BulkKeys.PutRepeatedlyAsync(other.Members[0], "key", times: 80);
        await using var address = new TcpRelay(RelayMode.Forward, etcd.Members[0].ClientPort);
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", address.Endpoint, "--probe.interval", "8s"]);

        // The next probe follows two seconds after the status, so the switch interrupts no request.
        var statusCount = CountStatuses(await exporter.ScrapeAsync());
        await exporter.EventuallyAsync(s => CountStatuses(s) > statusCount, "a status probe has just completed");
        if (hasOutage)
        {
            await address.SetModeAsync(RelayMode.Refuse);
            await exporter.EventuallyAsync(s => s.Text.Samples("etcd_probe_failures_total").Any(f => f.Value > 0), "a probe fails");
        }

        address.TargetPort = other.Members[0].ClientPort;
        await address.SetModeAsync(RelayMode.Forward);

        await exporter.WaitForLogAsync("cluster ID changed");
        var moved = await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_member_revision").Any(revision => revision.Value < 100), "the new status is evaluated");
        var later = await exporter.EventuallyAsync(s => CountStatuses(s) > CountStatuses(moved), "another status probe completes");
        later.ClusterMetric("rollbacks_total").Should().Be(rollbacks, exporter.Log);

        static double? CountStatuses(Scrape scrape) => scrape.Text.Value("etcd_probe_duration_seconds_count", ("operation", "status"));
    }

    [EtcdFact]
    public async Task Reload_that_points_the_name_at_a_new_cluster_is_no_rollback()
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        await using var other = await EtcdCluster.StartAsync(1);
        await using var file = new ConfigurationFile(FormatConfiguration(etcd));
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        file.Write(FormatConfiguration(other));
        await exporter.SignalAsync("HUP");

        var id = await EtcdCluster.GetMemberIdAsync(other.Members[0]);
        var reloaded = await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_member_info").Any(info => info.Labels["member_id"] == $"{ulong.Parse(id):x}"),
            "the new cluster is probed");
        reloaded.ClusterMetric("rollbacks_total").Should().Be(0);

        static string FormatConfiguration(EtcdCluster cluster) =>
            $"clusters: [{{endpoints: ['node=http://{cluster.Endpoints}'], probe: {{interval: 1s}}}}]";
    }

    [EtcdFact]
    public async Task Last_restored_member_gets_the_ordinary_step()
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

        await Condition.EventuallyAsync(
            () => exporter.GetPageAsync("/"),
            page => page.Contains("Start a member", StringComparison.Ordinal),
            Condition.Deadline,
            "the step for the last member names the section that starts it");
        etcd.Members[2].Start();
        await exporter.EventuallyAsync(s => s.State(etcd.Members[2]) == "healthy", "the last member is back");
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  rolled_back", "the step addresses the rollback");
        (await exporter.ScrapeAsync()).ClusterMetric("rollbacks_total").Should().Be(1);
    }

    [EtcdTheory("prometheus", "victoria-metrics", "prometheus-alertmanager")]
    [InlineData(false, AcceleratedRules.MinimalSet)]
    [InlineData(true, AcceleratedRules.FullSet)]
    public async Task Cluster_that_returns_empty_together_with_its_exporter_sends_a_page(bool useVictoriaMetrics, string ruleSet)
    {
        var options = new AlertingOptions { UseVictoriaMetrics = useVictoriaMetrics, RuleSet = ruleSet };
        await using var stack = await AlertingStack.StartAsync(await StartWithDataAsync(members: 1), output.WriteLine, options);
        stack.Receiver.GetDeliveredNames("pager").Should().NotContain("EtcdDataRolledBack");

        var faultStartedAt = Stopwatch.GetTimestamp();
        await stack.RestartExporterAsync(whileStopped: () => ClusterRestore.RestartEmptyAsync(stack.Etcd));

        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdDataRolledBack");
    }

    [EtcdTheory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Recent_volume_snapshot_on_every_member_is_one_rollback(int members)
    {
        await using var etcd = await StartWithDataAsync(members);
        await RestartAllAsync(etcd, directory => RunningProcess.RunAsync("cp", ["-a", directory, $"{directory}.old"]));
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 100);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await RestartAllAsync(etcd, directory =>
        {
            Directory.Delete(directory, recursive: true);
            Directory.Move($"{directory}.old", directory);
            return Task.CompletedTask;
        });

        await AssertOneRollbackAsync(etcd, exporter);
    }

    [EtcdFact]
    public async Task First_member_that_starts_empty_and_alone_is_not_joined_by_the_others()
    {
        await using var etcd = await StartWithDataAsync(members: 1);
        var first = etcd.Members[0];
        var second = await etcd.AddVoterAsync(await etcd.CreateNodeAsync());
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{first.Endpoint},{second.Endpoint}", "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await exporter.EventuallyAsync(s => s.ClusterMetric("members_healthy") == 2, "both members are healthy");

        await Task.WhenAll(first.KillAsync(), second.KillAsync());
        Directory.Delete(etcd.GetDataDirectory(first), recursive: true);
        first.Start();

        await AssertOneRollbackAsync(etcd, exporter);
        await Condition.EventuallyAsync(
            () => exporter.GetPageAsync("/"),
            page => page.Contains("Do not delete data or start a member with old data", StringComparison.Ordinal),
            Condition.Deadline,
            "the step keeps the old data");
    }

    private static async Task RestartAllAsync(EtcdCluster etcd, Func<string, Task> changeDataDirectory)
    {
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        await Task.WhenAll(etcd.Members.Select(etcd.GetDataDirectory).Select(changeDataDirectory));
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await etcd.WaitForLeaderAsync();
    }

    private static async Task AssertOneRollbackAsync(EtcdCluster etcd, ExporterProcess exporter)
    {
        var member = etcd.Members[0];
        var counted = await exporter.EventuallyAsync(s => s.ClusterMetric("rollbacks_total") > 0, "the rollback is counted");
        var later = await exporter.EventuallyAsync(s => s.Attempts(member, "get") >= counted.Attempts(member, "get") + 5, "reads continue");

        later.ClusterMetric("rollbacks_total").Should().Be(1);
        later.Violations.Should().Be(0, exporter.Log);
        later.ClusterMetric("split_brain", ("state", "confirmed")).Should().Be(0);
    }

    private static async Task<EtcdCluster> StartWithDataAsync(int members)
    {
        var etcd = await EtcdCluster.StartAsync(members, testsElections: true);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        return etcd;
    }
}
