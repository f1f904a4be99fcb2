using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Runs every dashboard query against a real Prometheus that has recorded a real fault through two exporters.</summary>
[Trait("Run", "each-release")]
public sealed class DashboardQueryTests
{
    /// <summary>Panels and metrics that may have no data in this test, with the reason.</summary>
    private static readonly Dictionary<string, string> MayBeEmpty = new()
    {
        ["Time until certificate expiry"] = "the members do not use TLS",
        ["Database quota usage"] = "releases before 3.6 do not report their quota",
        ["etcd_network_snapshot_send_failures"] = "the series exists only after a snapshot send has failed",
    };

    [EtcdFact("prometheus")]
    public async Task Every_dashboard_query_returns_data_after_a_fault()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s", "--disk.path", AppContext.BaseDirectory);
        await using var second = await ExporterProcess.StartAsync(etcd, "2s");
        await using var prometheus = await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s }
            scrape_configs:
              - job_name: etcd-probe-exporter
                static_configs: [{ targets: ['127.0.0.1:{{exporter.Port}}', '127.0.0.1:{{second.Port}}'] }]
              - job_name: etcd
                http_sd_configs: [{ url: 'http://127.0.0.1:{{exporter.Port}}/sd/etcd', refresh_interval: 1s }]
            """);
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("count_over_time(etcd_server_has_leader[1m]) > 10"),
            members => members.Count == 3,
            TimeSpan.FromSeconds(60),
            "Prometheus has samples from all members");
        var frozen = await etcd.WaitForLeaderAsync();
        await frozen.FreezeAsync();
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync(
                "increase(etcd_probe_cluster_leader_changes_total[1m]) > 0 "
                + "and on () etcd_probe_endpoint_state{state=\"unresponsive\"} == 1"),
            values => values.Count > 0,
            TimeSpan.FromSeconds(60),
            "Prometheus has recorded the election");

        // A restart makes the exporters reconnect. Without a new connection, the panel on connection setup has no data.
        await frozen.KillAsync();
        frozen.Start();
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("min_over_time(etcd_probe_cluster_members_healthy[5s])"),
            values => values is [3, 3],
            TimeSpan.FromSeconds(60),
            "Prometheus has recorded the recovery");

        var problems = new List<string>();
        foreach (var dashboard in Dashboards.All)
        {
            foreach (var query in dashboard.Queries)
            {
                var (panel, type, _, expression) = query;
                await CheckQueryAsync(
                    $"{dashboard.File} {panel}", panel, expression, type is "stat" or "table", type is "stat", query.IsConditional);
            }

            foreach (var query in dashboard.AnnotationQueries)
            {
                await CheckQueryAsync($"{dashboard.File} annotation", "annotation", query, instant: false);
            }

            foreach (var variable in dashboard.Variables.Where(v => v.GetProperty("type").GetString() == "query"))
            {
                var parts = Regex.Match(variable.GetProperty("definition").GetString()!, @"^label_values\((.+), (\w+)\)$");
                await CheckQueryAsync(
                    $"{dashboard.File} ${variable.GetProperty("name").GetString()}",
                    "variable",
                    $"count by ({parts.Groups[2].Value}) ({parts.Groups[1].Value})",
                    instant: true);
            }
        }

        var etcdMetrics = RuleFiles.ReadAll()
            .SelectMany(r => Regex.Matches(r.Expression, @"(?<!:)\betcd_(?:disk|server|network|mvcc)_\w+").Select(m => m.Value))
            .Distinct().ToList();
        etcdMetrics.Should().HaveCountGreaterThan(6);
        foreach (var metric in etcdMetrics)
        {
            await CheckQueryAsync("rules", metric, metric, instant: true);
        }

        problems.Should().BeEmpty();

        async Task CheckQueryAsync(
            string source, string panel, string expression, bool instant, bool isTile = false, bool isConditional = false)
        {
            var query = Dashboards.Expand(Dashboards.Accelerate(expression), ("__rate_interval", "15s"), ("__interval", "2s"));
            var mayBeEmpty = isConditional || MayBeEmpty.ContainsKey(panel);

            // A scrape that times out marks its series stale, which hides them from instant queries until the next scrape.
            var (error, series) = await Condition.EventuallyAsync(
                () => prometheus.CountSeriesAsync(query, instant),
                result => mayBeEmpty || !instant || result is not (null, 0),
                Condition.Deadline,
                $"{source} has data: {query}");
            if (error is not null)
            {
                problems.Add($"{source}: {error}: {query}");
            }
            else if (series == 0 && !mayBeEmpty)
            {
                problems.Add($"{source}: no data: {query}");
            }
            else if (isTile && series > 1)
            {
                problems.Add($"{source}: {series} tiles: {query}");
            }
        }
    }
}
