using System.Text.RegularExpressions;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Grafana;

/// <summary>Evaluates the dashboard queries with promtool, for different numbers and placements of exporters.</summary>
public sealed class DashboardDeploymentTests
{
    private const string Job = "exporters";
    private const string ReferenceJob = "reference";

    private static readonly SimulatedExporter Healthy = new("a:10379");
    private static readonly SimulatedExporter CutOff = new("z:10379") { States = ["unreachable", "unreachable", "unreachable"] };

    /// <summary>An exporter on a node that is partitioned from the other nodes.</summary>
    private static readonly SimulatedExporter Partitioned = new("z:10379") { States = ["unresponsive", "unresponsive", "no_leader"] };

    /// <summary>The panels that describe the exporters or their own probes, and therefore show each exporter separately.</summary>
    private static readonly string[] PerExporterPanels =
    [
        "In-flight put age", "Probe failures by reason", "Skipped probes", "Scheduler lag (p99)", "Memory usage", "CPU usage",
        "WAL fsync latency (p99)",
    ];

    private static readonly List<Dashboards.Query> Queries =
    [
        .. Dashboards.All.SelectMany(dashboard => dashboard.Queries)
            .Where(query => Regex.IsMatch(query.Expression, @"\b(etcd_probe_|process_(?!(open|max)_fds))"))
            .Where(query => !Regex.IsMatch(query.Expression, @"\betcd_(disk|network)_")),
    ];

    private static readonly List<string> Annotations = [.. Dashboards.All.SelectMany(dashboard => dashboard.AnnotationQueries)];

    private static readonly Dictionary<string, SimulatedExporter> Clusters = new()
    {
        ["healthy"] = Healthy,
        ["member down"] = Healthy with { States = ["healthy", "healthy", "unreachable"] },
        ["member frozen"] = Healthy with { States = ["healthy", "healthy", "unresponsive"] },
        ["member stalled"] = Healthy with { States = ["healthy", "healthy", "write_stalled"] },
        ["slow disk"] = Healthy with { HasSlowDisk = true },
        ["quorum lost"] = Healthy with { States = ["no_leader", "unreachable", "unreachable"] },
        ["split brain and alarm"] = Healthy with { SplitBrain = "confirmed", HasAlarm = true },
    };

    public static TheoryData<string> ClusterNames { get; } = [.. Clusters.Keys];

    [ToolTheory("promtool")]
    [MemberData(nameof(ClusterNames))]
    public async Task Additional_exporters_do_not_change_any_panel_even_if_one_is_cut_off(string cluster)
    {
        var first = Clusters[cluster];
        var (second, third) = (first with { Instance = "b:10379" }, first with { Instance = "c:10379" });

        await AssertSameAsSingleExporterAsync(first, second);
        await AssertSameAsSingleExporterAsync(first, second, third);
        await AssertSameAsSingleExporterAsync(first, CutOff);
        await AssertSameAsSingleExporterAsync(first, second, CutOff with { States = ["unresponsive", "unresponsive", "unresponsive"] });
    }

    [ToolFact("promtool")]
    public Task Exporter_that_reaches_only_one_member_does_not_change_any_panel() =>
        AssertSameAsSingleExporterAsync(Healthy, Partitioned);

    [ToolFact("promtool")]
    public Task No_panel_has_data_without_an_exporter() => RunAsync(
        [("process_resident_memory_bytes{job=\"exporters\",instance=\"other:9100\"}", "1+0x10")],
        Queries.Where(query => query.Legend != "exporter").Select(query => Expect(query.Panel, Expand(query.Expression), null)));

    [ToolFact("promtool")]
    public Task Every_panel_has_data_for_a_healthy_cluster() => RunAsync(
        [Healthy],
        [
            .. Queries.Where(query => !query.IsConditional)
                .Select(query => Expect(query.Panel, $"absent({Expand(query.Expression)})", null)),
            .. Values(("Unwritable clusters", 0), ("Conflicting leaders", 0), ("Unhealthy endpoints", 0), ("Writable", 1)),
            .. Values(("Split brain", 0), ("Failure tolerance", 1), ("Healthy voters", 3), ("Active alarms", 0)),
            .. Values(("Time without a leader", 0), ("Probe failures by reason", 0), ("Paused puts", 0)),
            Count("Leader", 1, ("leader_name", "m0")),
        ]);

    [ToolFact("promtool")]
    public Task Rollback_that_only_Prometheus_has_seen_needs_attention()
    {
        var alert = $$"""ALERTS{alertname="EtcdDataRolledBack",alertstate="firing",etcd_cluster="{{Healthy.Cluster}}"}""";
        var rows = Queries.Where(query => query.Panel == "Diagnosis")
            .Select(query => Expect(query.Legend, $"count({Expand(query.Expression)})", query.Legend == "rollback alert" ? 1 : null));
        return RunAsync([.. Healthy.GetSeries(Job), (alert, "1+0x10")], [.. rows, Status(0.5)]);
    }

    [ToolFact("promtool")]
    public Task Panels_report_a_lost_quorum() => RunAsync(
        [Clusters["quorum lost"], CutOff],
        [
            .. Values(("Unwritable clusters", 1), ("Unhealthy endpoints", 3), ("Writable", 0), ("Lowest failure tolerance", -1)),
            .. Values(("Healthy voters", 0), ("Time without a leader", 1), ("Cluster put error ratio (worst 10)", 1)),
            Count("Leader", 1, ("leader_name", "none")),
        ]);

    [ToolFact("promtool")]
    public Task Evidence_of_a_split_brain_from_one_exporter_is_shown() => RunAsync(
        [Healthy, Clusters["split brain and alarm"] with { Instance = "b:10379" }],
        Values(("Conflicting leaders", 1), ("Split brain", 3), ("Active alarms", 1)));

    [ToolFact("promtool")]
    public Task Leader_in_the_highest_term_is_shown_if_exporters_disagree() => RunAsync(
        [Healthy, new("b:10379") { Leader = 1, Term = 6 }],
        [Count("Leader", 1), Count("Leader", 1, ("leader_name", "m1"))]);

    [ToolFact("promtool")]
    public Task Panels_that_need_a_responding_member_have_no_data_if_none_responds() => RunAsync(
        [CutOff],
        [
            .. Values(("Unwritable clusters", 1), ("Unhealthy endpoints", 3), ("Writable", 0), ("Failure tolerance", -2)),
            .. Values(("Conflicting leaders", null), ("Split brain", null), ("Leader", null)),
            .. Values(("Active alarms", null), ("Time without a leader", null), ("Consistency violations", null)),
            .. Values(("Member list mismatches", null), ("Leader changes per hour (worst 10)", null), ("Leader and term changes", null)),
        ]);

    [ToolTheory("promtool")]
    [InlineData("127.0.0.1:2379")]
    [InlineData("localhost:2379")]
    [InlineData("[::1]:2379")]
    public Task Sidecars_with_the_same_local_address_are_shown_as_separate_endpoints(string endpoint) => RunAsync(
        Sidecars(endpoint, "healthy"),
        [
            .. Values(("Unhealthy endpoints", 0), ("Healthy voters", 3), ("Failure tolerance", null)),
            .. Values(("Leader and cluster ID agreement", 1)),
            Status(0),
            .. Queries.Where(query => query.Legend != "status" && Regex.IsMatch(query.Expression, @"by \([^)]*display_name"))
                .Select(query => Expect(query.Panel, $"count(group by (display_name) ({Expand(query.Expression)}))", 3)),
            Count("Member state", 1, ("display_name", "m2")),
        ]);

    [ToolTheory("promtool")]
    [InlineData("unreachable")]
    [InlineData("no_leader")]
    public Task Failed_member_of_one_sidecar_is_shown_and_the_cluster_stays_writable(string state) => RunAsync(
        Sidecars("127.0.0.1:2379", state),
        [
            .. Values(("Unhealthy endpoints", 1), ("Healthy voters", 2), ("Writable", 1), ("Unwritable clusters", 0)),
            Count("Leader", 1, ("leader_name", "m0")),
            .. Values(("Time without a leader", 0), ("Cluster put error ratio (worst 10)", 0)),
            Status(1),
            .. Annotations.Where(query => query.Contains("incident", StringComparison.Ordinal))
                .Select(query => Expect("Incidents", $"count({Expand(query)})", 1)),
        ]);

    [ToolFact("promtool")]
    public Task Exporters_on_one_host_share_their_local_endpoints() => RunAsync(
        [Sidecars("127.0.0.1:2379", "unreachable")[2], Sidecars("127.0.0.1:2379", "unreachable")[2] with { Instance = "node2:10380" }],
        [.. Values(("Unhealthy endpoints", 1)), Count("Member state", 1)]);

    [ToolFact("promtool")]
    public Task Sidecars_that_do_not_know_the_member_names_are_shown_separately() => RunAsync(
        [.. Sidecars("127.0.0.1:2379", "unreachable").Select(sidecar => sidecar with { KnowsNames = false })],
        [
            Count("Members", 3),
            Count("Members", 1, ("display_name", "127.0.0.1:2379 on node2")),
            Count("Member state (worst 20)", 3),
            Count("Put latency (p99)", 3),
        ]);

    [ToolFact("promtool")]
    public Task Exporter_that_has_never_reached_the_cluster_adds_no_members() => RunAsync(
        [Healthy, CutOff with { KnowsNames = false }],
        [.. Values(("Members", 3), ("Member state", 3), ("Member state (worst 20)", 3)), Status(0)]);

    [ToolFact("promtool")]
    public Task Member_that_is_down_together_with_its_sidecar_keeps_its_row() => RunAsync(
        Sidecars("127.0.0.1:2379", "healthy").SelectMany(sidecar => sidecar.GetSeries(Job)
            .Select(input => sidecar.States[2] is null ? input : (input.Series, "1 1 stale"))),
        [Count("Members", 3), Status(1)]);

    [ToolFact("promtool")]
    public Task Failed_voter_of_a_sidecar_is_not_made_up_for_by_a_learner() => RunAsync(
        Sidecars("127.0.0.1:2379", "unreachable").SelectMany(sidecar => sidecar.GetSeries(Job))
            .Append(StateCode("node3:10379", "m3", "2x10")),
        [Status(1)]);

    /// <summary>A load balancer is named after the member that it reaches, until it has reached a second one.</summary>
    [ToolFact("promtool")]
    public Task Former_names_of_an_endpoint_break_no_query_and_are_not_missing_members() => RunAsync(
        [
            .. (Healthy with { LocalEndpoint = "127.0.0.1:2379", States = ["healthy", null, null] }).GetSeries(Job)
                .Where(input => !input.Series.Contains("state_code", StringComparison.Ordinal)),
            StateCode(Healthy.Instance, "m0", "1x7 stale"),
            StateCode(Healthy.Instance, "m1", "_x8 1 1 stale"),
            StateCode(Healthy.Instance, "127.0.0.1:2379", "_x10 1"),
        ],
        [
            Status(0),
            Count("Members", 1),
            .. Queries.Where(query => query.Type == "state-timeline" && query.Panel.StartsWith("Member", StringComparison.Ordinal))
                .Select(query => Expect(query.Panel, $"max({Expand(query.Expression.Replace("$__interval", "5m"))})", 1)),
        ]);

    [ToolFact("promtool")]
    public Task Slow_disk_needs_attention_even_if_another_exporter_is_cut_off() => RunAsync([Clusters["slow disk"], CutOff], [Status(0.5)]);

    [ToolFact("promtool")]
    public Task Slow_disk_needs_attention_if_only_one_exporter_reports_the_member_as_slow() => RunAsync(
        [Clusters["slow disk"], new("b:10379") { States = ["healthy", "healthy", "slow"] }],
        [Status(0.5)]);

    [ToolFact("promtool")]
    public Task Puts_that_one_exporter_has_paused_are_shown() => RunAsync(
        [Healthy, new("b:10379") { ArePutsPaused = true }],
        Values(("Paused puts", 1)));

    [ToolFact("promtool")]
    public Task Apply_backlog_of_under_a_minute_is_shown() => RunAsync(
        [Healthy],
        [Expect("Backlog", $"max({Expand(Queries.Single(query => query.Legend == "{{display_name}} backlog").Expression)})", 2)]);

    [ToolFact("promtool")]
    public Task Latency_is_shown_for_an_exporter_that_two_Prometheus_replicas_scrape() => RunAsync(
        from replica in Enumerable.Range(0, 2)
        from input in Healthy.GetSeries(Job)
        select (input.Series.Replace("{", $"{{replica=\"{replica}\",", StringComparison.Ordinal), input.Values),
        [Count("Put latency (p99)", 3)]);

    [ToolFact("promtool")]
    public Task Latency_is_shown_with_a_scrape_interval_of_two_minutes() =>
        PromQlCheck.RunAsync("2m", Healthy.GetSeries(Job), [Count("Put latency (p99)", 3) with { Time = "11m30s" }]);

    [ToolFact("promtool")]
    public Task Leader_changes_are_marked_with_a_scrape_interval_of_two_minutes() => PromQlCheck.RunAsync(
        "2m",
        Healthy.GetSeries(Job),
        Annotations.Where(query => query.Contains("leader_changes", StringComparison.Ordinal))
            .Select(query => Expect("Leader changes", $"count({Expand(query)})", 1) with { Time = "11m30s" }));

    /// <summary>Grafana's rate interval is four times the data source's scrape interval. The points fall between the scrapes.</summary>
    [ToolFact("promtool")]
    public Task Member_timelines_have_no_gaps_if_the_data_source_has_the_scrape_interval_of_two_minutes() => PromQlCheck.RunAsync(
        "2m",
        Healthy.GetSeries(Job),
        from timeline in Queries
        where timeline.Panel.StartsWith("Member state", StringComparison.Ordinal)
        let query = Dashboards.Expand(timeline.Expression, ("__interval", timeline.MinStep ?? "2m"), ("__rate_interval", "8m"))
        from second in Enumerable.Range(0, 8).Select(point => 601 + (15 * point))
        select Expect(timeline.Panel, $"count({query})", 3) with { Time = $"{second}s" });

    [ToolFact("promtool")]
    public Task Leader_with_the_default_name_is_shown_by_its_endpoint() => RunAsync(
        Healthy.GetSeries(Job).Select(input => (input.Series.Replace("name=\"m0\"", "name=\"default\""), input.Values)),
        [Count("Leader", 1, ("leader_name", "m0:2379")), Count("Leaders and terms", 1, ("leader_name", "m0:2379"))]);

    [ToolFact("promtool")]
    public Task Overview_of_300_clusters_ranks_the_unhealthy_ones_first_and_limits_its_graphs()
    {
        var fleet = Enumerable.Range(0, 297).Select(number => Healthy with { Cluster = $"c{number}" })
            .Append(Clusters["member down"] with { Cluster = "member" })
            .Append(Clusters["quorum lost"] with { Cluster = "quorum" })
            .Append(Clusters["split brain and alarm"] with { Cluster = "split" });
        var overview = Dashboards.All.Single(dashboard => dashboard.File == "etcd-overview.json").Queries.ToList();
        var status = Expand(overview.Single(query => query.Legend == "status").Expression);
        var timeline = Expand(overview.Single(query => query.Type == "state-timeline").Expression);

        // Only the series that the overview reads are loaded, to keep the test quick.
        var metrics = overview.SelectMany(query => Regex.Matches(query.Expression, @"etcd_probe_\w+").Select(m => m.Value)).ToHashSet();
        return RunAsync(
            fleet.SelectMany(exporter => exporter.GetSeries(Job)).Where(input => metrics.Contains(input.Series.Split('{')[0])),
            [
                // promtool allows a query only 10,000 samples, and the status reads one for each member and minute.
                Expect("Status", $"count({status})", 300) with { Time = "3m" },
                new("Status", $"({status}) > 0", "3m", WithCluster("member", 1), WithCluster("quorum", 3), WithCluster("split", 4)),
                new("Timeline", $"count by (etcd_cluster) (({timeline}) > 1)", "10m", WithCluster("member", 1), WithCluster("quorum", 3)),
                .. overview.Where(query => query.Type is "timeseries" or "state-timeline")
                    .Select(query => Expect(query.Panel, $"count({Expand(query.Expression)}) > 20", null)),
            ]);

        static (string, double) WithCluster(string name, double value) => ($"{{etcd_cluster=\"{name}\"}}", value);
    }

    private static SimulatedExporter[] Sidecars(string endpoint, string lastState) =>
    [
        new("node0:10379") { LocalEndpoint = endpoint, States = ["healthy", null, null] },
        new("node1:10379") { LocalEndpoint = endpoint, States = [null, "healthy", null] },
        new("node2:10379") { LocalEndpoint = endpoint, States = [null, null, lastState] },
    ];

    private static (string Series, string Values) StateCode(string instance, string name, string values) => (
        $$"""etcd_probe_endpoint_state_code{job="{{Job}}",instance="{{instance}}",etcd_cluster="prod","""
            + $$"""etcd_endpoint="127.0.0.1:2379",display_name="{{name}}"}""",
        values);

    /// <summary>Compares every query with its result for the first exporter alone, which is scraped under a second job name.</summary>
    private static Task AssertSameAsSingleExporterAsync(params SimulatedExporter[] exporters)
    {
        // Some annotation queries have no job filter, so they get one here.
        var annotations = Annotations.Select(query => new Dashboards.Query(
            "annotation",
            "",
            "",
            Dashboards.UseRegexMatchers(query).Replace("{etcd_cluster", "{job=~\"$job\",etcd_cluster", StringComparison.Ordinal)));
        return RunAsync(
            exporters.SelectMany(exporter => exporter.GetSeries(Job)).Concat(exporters[0].GetSeries(ReferenceJob)),
            Queries.Concat(annotations).Select(query =>
            {
                // The comparison removes NaN, which Grafana shows as missing data.
                var expected = Expand($"(({query.Expression}) > -Inf)", ReferenceJob);
                var actual = Expand($"(({query.Expression}) > -Inf)");
                if (PerExporterPanels.Contains(query.Panel))
                {
                    actual = $"({actual} and on (instance) process_cpu_seconds_total{{job=\"{ReferenceJob}\"}})";
                }

                return Expect(query.Panel, $"({actual} or {expected}) unless abs({actual} - {expected}) < 1e-9", null);
            }));
    }

    /// <summary>Expects the first query of each panel to add up to the given value. Null stands for no data.</summary>
    private static IEnumerable<PromQlCheck> Values(params (string Panel, int? Value)[] panels) =>
        panels.Select(panel => Expect(panel.Panel, $"round(sum({GetFirstQuery(panel.Panel)}), 0.125)", panel.Value));

    /// <summary>Expects the number of series of a panel, optionally only of those with one label value.</summary>
    private static PromQlCheck Count(string panel, int count, (string Name, string Value)? label = null)
    {
        var filter = label is var (name, value) ? $" and on ({name}) label_replace(vector(1), '{name}', '{value}', '', '')" : "";
        return Expect(panel, $"count(({GetFirstQuery(panel)}){filter})", count);
    }

    /// <summary>Expects the code in the Status column of the overview.</summary>
    private static PromQlCheck Status(double code) =>
        Expect("Status", $"sum({Expand(Queries.Single(query => query.Legend == "status").Expression)})", code);

    private static string GetFirstQuery(string panel) => Expand(Queries.First(query => query.Panel == panel).Expression);

    private static string Expand(string query, string job = Job) => Dashboards.Expand(query, ("job", job));

    private static PromQlCheck Expect(string panel, string expression, double? value) =>
        new(panel, expression, "10m", value is null ? [] : [("{}", value.Value)]);

    private static Task RunAsync(SimulatedExporter[] exporters, IEnumerable<PromQlCheck> checks) =>
        RunAsync(exporters.SelectMany(exporter => exporter.GetSeries(Job)), checks);

    private static Task RunAsync(IEnumerable<(string Series, string Values)> series, IEnumerable<PromQlCheck> checks) =>
        PromQlCheck.RunAsync("1m", series, checks);
}
