using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Tests the shipped rules with VictoriaMetrics instead of Prometheus. One etcd release is enough.</summary>
public sealed class VictoriaMetricsTests(ITestOutputHelper output)
{
    /// <summary>Shorter than the five minutes for which a series without a staleness marker stays visible.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);

    /// <summary>The end of the imported samples. The buckets of one scrape must have the same time.</summary>
    private readonly DateTimeOffset _startedAt = DateTimeOffset.UtcNow;

    [ToolTheory("vmalert")]
    [InlineData(AcceleratedRules.FullSet)]
    [InlineData(AcceleratedRules.MinimalSet)]
    public async Task Vmalert_loads_every_rule(string files) => await RunningProcess.RunAsync(
        Tools.GetUnpackedPath("vmalert"), [$"-rule={Repository.Root}/rules/{files}", "-dryRun"]);

    /// <summary>Exercises recording rules, joins and the queries in the annotations.</summary>
    [EtcdFact("victoria-metrics", "prometheus-alertmanager", "strace")]
    public async Task Follower_with_stalled_WAL_pages_with_its_member_labels()
    {
        // VictoriaMetrics shows a new series up to 10s late. The diagnosis passes through two, and the stall through none.
        var options = new AlertingOptions { UseVictoriaMetrics = true, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var hung = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await using var hang = await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdFaultToleranceExhausted");

        var page = stack.Receiver.GetFiring("pager").First(d => d.Name == "EtcdEndpointWriteStalled");
        (page.Labels["etcd_member"], page.Labels["node"]).Should().Be((hung.Name, "127.0.0.1"));
        page.Annotations["description"].Should().Contain("writes through it stall");
        page.Annotations["diagnosis"].Should().StartWith(hung.Name);
    }

    [EtcdFact("victoria-metrics", "prometheus-alertmanager")]
    public async Task Page_has_only_the_newest_diagnosis()
    {
        // A notification is not repeated when only its annotations change, so the page must not precede the diagnosis.
        var options = new AlertingOptions { UseVictoriaMetrics = true, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);

        await stack.Etcd.Members[1].KillAsync();
        await Condition.EventuallyAsync(
            () => stack.Prometheus.QueryLabelValuesAsync("etcd:diagnosis:timestamp", "diagnosis"),
            diagnoses => diagnoses.Contains("m1 is down."),
            WaitTimeout,
            "the first diagnosis is recorded");
        await stack.Etcd.Members[2].KillAsync();

        await Condition.EventuallyAsync(
            () => Task.FromResult(stack.Receiver.GetFiring("pager").FirstOrDefault(alert => alert.Name == "EtcdQuorumLost")),
            alert => alert?.Annotations["diagnosis"] == "m1 is down. m2 has the same problem. The cluster has lost quorum.",
            WaitTimeout,
            "the page for the lost quorum has only the newest diagnosis");
    }

    [ToolTheory("victoria-metrics")]
    [InlineData("etcd-probe.rules.yml")]
    [InlineData(AcceleratedRules.MinimalSet)]
    public async Task Rollback_fires_only_for_a_change_in_the_last_hour(string file)
    {
        var rules = Path.Combine(Repository.Root, "rules", file);
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(AcceleratedRules.CreateAlertmanagerConfig(receiver.Url));
        await using var store = await PrometheusProcess.StartVictoriaMetricsAsync("{}", rules, $"http://127.0.0.1:{alertmanager.Port}");
        await Condition.EventuallyAsync(() => store.QueryAsync("vector(1)"), result => result.Count == 1, WaitTimeout, "the store is up");

        await store.ImportAsync(
        [
            .. CreateSamples("etcd_probe_cluster_rollbacks_total{etcd_cluster='old-rollback-then-gap'}", (150, 120, 1), (10, 0, 1)),
            .. CreateSamples("etcd_probe_cluster_rollbacks_total{etcd_cluster='old-rollback-then-new-label'}", (10, 0, 1)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='rebooted',pod='a'}", (30, 20, 1168), (10, 0, 1170)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='replaced',cluster_id='1'}", (30, 20, 1168)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='replaced',cluster_id='2'}", (10, 0, 134)),
            .. CreateSamples("etcd_probe_cluster_rollbacks_total{etcd_cluster='counted'}", (30, 20, 0), (10, 0, 1)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='sidecar',pod='a'}", (30, 20, 1168), (10, 0, 134)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='daemonset',pod='a'}", (30, 20, 1168)),
            .. CreateSamples("etcd_probe_cluster_revision{etcd_cluster='daemonset',pod='b'}", (10, 0, 134)),
        ]);

        string[] expected = ["counted", "sidecar", "daemonset"];
        var firing = await Condition.EventuallyAsync(
            () => store.QueryLabelValuesAsync("ALERTS{alertname='EtcdDataRolledBack'}", "etcd_cluster"),
            clusters => expected.All(clusters.Contains),
            WaitTimeout,
            "the rollbacks fire");
        firing.Should().BeEquivalentTo(expected);
    }

    /// <summary>The rules start without recorded series, as after an upgrade.</summary>
    [ToolTheory("victoria-metrics")]
    [InlineData("etcd-server.rules.yml")]
    [InlineData(AcceleratedRules.MinimalSet)]
    public async Task Stall_alerts_fire_only_for_recent_stalls(string file)
    {
        var rules = Path.Combine(Repository.Root, "rules", file);
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(AcceleratedRules.CreateAlertmanagerConfig(receiver.Url));
        await using var store = await PrometheusProcess.StartVictoriaMetricsAsync("{}", rules, $"http://127.0.0.1:{alertmanager.Port}");
        await Condition.EventuallyAsync(() => store.QueryAsync("vector(1)"), result => result.Count == 1, WaitTimeout, "the store is up");

        await store.ImportAsync(
        [
            .. CreateStalls("old-stalls", (150, 0, 5)),
            .. CreateStalls("new-target-with-old-stalls", (3, 0, 5)),
            .. CreateStalls("recent-stalls", (150, 2, 5), (2, 0, 8)),
        ]);

        var firing = await Condition.EventuallyAsync(
            () => store.QueryLabelValuesAsync("ALERTS{alertname='EtcdWalFsyncStalled'}", "instance"),
            instances => instances.Count >= 3,
            WaitTimeout,
            "the recent stalls fire the page and both warnings");
        firing.Should().AllBe("recent-stalls");
    }

    /// <param name="periods">The limits of each period, with the member's total of fsyncs that took over 8s.</param>
    private IEnumerable<string> CreateStalls(string instance, params (int From, int To, int Stalls)[] periods)
    {
        const int FastFsyncs = 100_000;
        var bucket = $"etcd_disk_wal_fsync_duration_seconds_bucket{{instance='{instance}',le=";
        var (from, to) = (periods[0].From, periods[^1].To);
        return
        [
            .. CreateSamples(bucket + "'4.096'}", (from, to, FastFsyncs)),
            .. CreateSamples(bucket + "'8.192'}", (from, to, FastFsyncs)),
            .. CreateSamples(bucket + "'+Inf'}", [.. periods.Select(period => (period.From, period.To, FastFsyncs + period.Stalls))]),
        ];
    }

    /// <summary>Returns four samples for each minute of the periods, whose limits are in minutes before now.</summary>
    private IEnumerable<string> CreateSamples(string series, params (int From, int To, int Value)[] periods) =>
        from period in periods
        from scrape in Enumerable.Range(0, 4 * (period.From - period.To))
        let time = _startedAt.AddMinutes(-period.From).AddSeconds(15 * scrape)
        let name = series.Replace('\'', '"')
        select FormattableString.Invariant($"{name} {period.Value} {time.ToUnixTimeMilliseconds()}");
}
