using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.Metrics;
using Query = EtcdProbeExporter.TestSupport.Dashboards.Query;

namespace EtcdProbeExporter.IntegrationTests.Grafana;

/// <summary>
/// Replays recorded faults through the dashboards. Each fault lasts from 2m to 3m30s, which is between two points of the longer time
/// ranges. Every check runs with one exporter, and with one exporter for each member.
/// </summary>
public sealed class DashboardReplayTests
{
    private const string DuringFault = "3m20s";
    private const string Put = "Put latency (p99)";
    private const string Wal = "WAL fsync latency (p99)";
    private const string Commit = "Backend commit latency (p99)";
    private const string WalStalls = "WAL fsync stalls (5m)";
    private const int ScrapeSeconds = 15;

    /// <summary>
    /// The steps in seconds for 1 hour, 24 hours and 7 days, in a panel of 400 pixels (Grafana, roundInterval in rangeutil.ts). A wider
    /// panel has shorter steps.
    /// </summary>
    private static readonly int[] Steps = [15, 300, 1800];

    private static readonly Dashboards.Dashboard Cluster = Dashboards.All.Single(dashboard => dashboard.File == "etcd-cluster.json");
    private static readonly Dashboards.Dashboard Overview = Dashboards.All.Single(dashboard => dashboard.File == "etcd-overview.json");
    private static readonly Dashboards.Dashboard Disk = Dashboards.All.Single(dashboard => dashboard.File == "etcd-disk-network.json");

    private static readonly Query[] MemberStates = [Find(Cluster, "Member state"), Find(Overview, "Member state (worst 20)")];
    private static readonly Query[] PutLatencies = [Find(Cluster, Put, "{{display_name}}"), Find(Disk, Put)];
    private static readonly Query[] WalLatencies = [Find(Cluster, Wal, "{{name}}"), Find(Disk, Wal, "{{name}}")];
    private static readonly Query[] CommitLatencies = [Find(Cluster, Commit, "{{name}}"), Find(Disk, Commit)];
    private static readonly Query[] ClusterStalls = [Find(Cluster, WalStalls, "{{name}}")];
    private static readonly Query[] DiskStalls = [Find(Disk, WalStalls), Find(Disk, "Backend commit stalls (5m)")];
    private static readonly Query[] Leaders = [Find(Cluster, "Leaders and terms", "{{leader_name}}")];
    private static readonly Query[] NoLeader = [Find(Cluster, "Leaders and terms", "no leader")];
    private static readonly Query[] Writes = [Find(Cluster, "Cluster state", "writes")];
    private static readonly Query[] SplitBrain = [Find(Cluster, "Cluster state", "split brain")];
    private static readonly Query[] Exporter = [Find(Cluster, "Cluster state", "exporter")];
    private static readonly Query[] IncidentMarks = FindAnnotations("Incidents");
    private static readonly Query[] LeaderChangeMarks = FindAnnotations("Leader changes");

    [ToolFact("promtool")]
    public Task Healthy_cluster_shows_no_fault() => ReplayAsync("healthy", [
        .. Tiles(("Writable", 1), ("Split brain", 0), ("Healthy voters", 3)),
        Status(0),
        Now("Leader", "{{leader_name}}", "leader_name", "m0"),
        .. ExpectDiagnosis("no problem", "No action is needed.*"),
        .. Ever(MemberStates, "display_name", "== 1", "m0", "m1", "m2"),
        .. Never(MemberStates, "> 1"),
        .. Ever(PutLatencies, "display_name", "< 0.5", "m0", "m1", "m2"),
        .. Never(PutLatencies, "> 0.5"),
        .. Never(WalLatencies, "> 0.5"),
        .. Never(CommitLatencies, "> 0.25"),
        .. Ever(ClusterStalls, "name", "== 0", "m0", "m1", "m2"),
        .. Never([.. ClusterStalls, .. DiskStalls], "!= 0"),
        .. Ever(Leaders, "leader_name", "> 1", "m0"),
        .. Never(NoLeader, "== 0"),
        .. Never(Writes, "!= 5"),
        .. Never(SplitBrain, "> 0"),
        .. Ever(Exporter, "== 7"),
        .. Never(Exporter, "!= 7"),
        .. Never(IncidentMarks, "> 0"),
        .. Never(LeaderChangeMarks, "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Hung_follower_is_shown_at_every_range() => ReplayAsync("hung-follower", [
        .. Tiles(("Writable", 1), ("Healthy voters", 2)),
        Status(1),
        .. ExpectDiagnosis("requests fail or are slow", ".*m2.*"),
        Now("Members", "state", "display_name", "m0", "m1", "m2"),
        .. Ever(MemberStates, "display_name", $">= {EndpointMetrics.GetCode(EndpointState.WriteStalled)}", "m2"),
        .. Never(Writes, "!= 5"),
        .. Ever(IncidentMarks, "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Lost_quorum_is_shown_at_every_range() => ReplayAsync("lost-quorum", [
        .. Tiles(("Writable", 0), ("Healthy voters", 0)),
        Status(3),
        Now("Leader", "{{leader_name}}", "leader_name", "none"),
        .. ExpectDiagnosis("requests fail or are slow", ".+"),
        Now("Members", "state", "display_name", "m0", "m1", "m2"),
        Now("Members", "address", "display_name", "m0", "m1", "m2"),
        .. Ever(MemberStates, "display_name", $"== {EndpointMetrics.GetCode(EndpointState.Unreachable)}", "m1", "m2"),
        .. Ever(NoLeader, "== 0"),
        .. Ever(Writes, "== 4"),
        .. Ever(IncidentMarks, "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Timelines_show_a_lost_quorum_within_a_minute() => ReplayAsync("lost-quorum", [
        .. WithinAMinute(MemberStates, "> 1", count: 3),
        .. WithinAMinute(NoLeader, "== 0", count: 1),
        .. WithinAMinute(Writes, "== 4", count: 1),
    ]);

    [ToolFact("promtool")]
    public Task Timelines_show_a_hung_follower_within_a_minute() =>
        ReplayAsync("hung-follower", [.. WithinAMinute(MemberStates, "> 1", count: 1)]);

    [ToolFact("promtool")]
    public Task Slow_disks_are_shown_at_every_range() => ReplayAsync("slow-disks", [
        Status(1),
        Status(0.5) with { Time = "4m30s" }, // The endpoints are healthy again, but the diagnosis remains.
        .. ExpectDiagnosis("requests fail or are slow", ".*(disk|fsync).*"),
        .. Ever(MemberStates, "display_name", "> 1", "m0", "m1", "m2"),
        .. Ever(PutLatencies, "display_name", "> 0.5", "m0", "m1", "m2"),
        .. Ever([Find(Cluster, Wal, "{{name}}")], "name", "> 0.5", "m0", "m1", "m2"),
        .. Ever([Find(Disk, Wal, "{{name}}")], "etcd_member", "> 0.5", "m0", "m1", "m2"),
        .. Ever([Find(Cluster, Commit, "{{name}}")], "name", "> 0.25", "m0", "m1", "m2"),
        .. Ever([Find(Disk, Commit)], "etcd_member", "> 0.25", "m0", "m1", "m2"),
        .. Never([Find(Cluster, Wal, "{{member_name}}")], "> 0"),
        .. Ever(IncidentMarks, "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Stalls_that_the_p99_hides_single_out_the_member_at_every_range() => ReplayAsync(
        "healthy",
        [
            .. Never(WalLatencies, "> 0.025"),
            .. Ever(ClusterStalls, "name", "> 0", "m1"),
            .. Ever(DiskStalls, "etcd_member", "> 0", "m1"),
        ],
        ModelBusyDisksWithStallsOnM1);

    [ToolFact("promtool")]
    public Task Latencies_are_normal_again_soon_after_the_disks_recover() => ReplayAsync(
        "slow-disks",
        [
            .. PutLatencies.Concat(WalLatencies)
                .Select(query => new PromQlCheck(query.Panel, $"count(({Expand(query, 60)}) < 0.5)", "7m1s", ("{}", 3))),
        ]);

    /// <summary>The members' series end during the fault, and both dashboards must then leave the same gap.</summary>
    [ToolFact("promtool")]
    public Task Both_dashboards_show_the_same_disk_latencies() => ReplayAsync(
        "slow-disks",
        [
            .. from pair in new[] { WalLatencies, CommitLatencies }
               let cluster = $"max({Expand(pair[0], 60)})"
               let disk = $"max({Expand(pair[1], 60)})"
               from minute in Enumerable.Range(1, 8)
               select new PromQlCheck(pair[0].Panel, $"({cluster} or {disk}) unless {cluster} == {disk}", $"{minute}m1s"),
        ],
        series => series.IsMember ? series with { Values = [.. series.Values.Take(13), "stale"] } : series);

    [ToolFact("promtool")]
    public Task Disk_panels_name_the_members_if_the_sites_own_job_scrapes_etcd() => ReplayAsync(
        "slow-disks",
        [
            .. Ever([Find(Cluster, Wal, "{{member_name}}")], "member_name", "> 0.5", "m0", "m1", "m2"),
            .. Ever([Find(Cluster, Commit, "{{member_name}}")], "member_name", "> 0.25", "m0", "m1", "m2"),
            .. Ever([Find(Cluster, WalStalls, "{{member_name}}")], "member_name", "> 0", "m0", "m1", "m2"),
            .. Never([Find(Cluster, Wal, "{{name}}")], "> 0"),
        ],
        series => series.IsMember ? series with { Name = Regex.Replace(series.Name, @",etcd_\w+=""[^""]*""", "") } : series);

    [ToolFact("promtool")]
    public Task Short_leader_change_is_shown_at_every_range() => ReplayAsync("leader-change", [
        .. Tiles(("Writable", 1), ("Split brain", 0)),
        Status(0),
        Now("Leader", "{{leader_name}}", "leader_name", "m2"),
        .. Ever(Leaders, "leader_name", "> 1", "m0", "m2"),
        .. Ever(LeaderChangeMarks, "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Split_brain_is_shown_at_every_range() => ReplayAsync(
        "split-brain",
        [
            .. Tiles(("Split brain", 3)),
            Status(4),
            .. ExpectDiagnosis("requests fail or are slow", ".*m2.*"),
            .. Ever(MemberStates, "display_name", "> 4", "m2"),
            .. Ever(SplitBrain, "== 3"),
            .. Ever(IncidentMarks, "> 0"),
        ],
        includesSidecars: false); // An exporter that probes one member has nothing to compare it with.

    /// <summary>The members are scraped through the exporter, so their series end as well.</summary>
    [ToolFact("promtool")]
    public Task No_panel_shows_a_healthy_cluster_while_the_exporter_is_down()
    {
        // The availability describes the observed part of the selected range, not the current state.
        var titles = Cluster.TopLevel.Select(panel => panel.GetProperty("title").GetString()).Except(["Availability"]).ToList();
        var queries = Cluster.Queries.Where(query => titles.Contains(query.Panel) && query.Legend != "exporter").ToList();
        return ReplayAsync(
            "healthy",
            [
                .. queries.Where(query => query.Type is "stat" or "table")
                    .Select(query => new PromQlCheck(query.Panel, Dashboards.Expand(query.Expression), "2m")),
                .. queries.SelectMany(query => Steps.Select(step => new PromQlCheck(query.Panel, Expand(query, step), "1h"))),
                .. Ever(Exporter, "== 6"),
            ],
            series => series with { Values = [.. series.Values.Take((int)(Recording.FaultAt / Recording.ScrapeInterval)), "stale"] });
    }

    private static async Task ReplayAsync(
        string scenario, PromQlCheck[] checks, Func<RecordedSeries, RecordedSeries>? change = null, bool includesSidecars = true)
    {
        var recorded = Recording.Load($"dashboards/{scenario}").Series.Select(change ?? (series => series)).ToList();
        foreach (var exporter in includesSidecars ? ["first", "sidecar"] : new[] { "first" })
        {
            var selected = recorded.Where(series => series.IsMember || series.Target.StartsWith(exporter, StringComparison.Ordinal));
            await PromQlCheck.RunAsync(
                "15s",
                selected.Select(series => (series.Name, Extend(series))),
                checks.Select(check => check with { Panel = $"{check.Panel} ({exporter})" }));
        }
    }

    /// <summary>Gives every disk 100 fast operations per second, and m1's also three of two seconds, 30 seconds apart.</summary>
    private static RecordedSeries ModelBusyDisksWithStallsOnM1(RecordedSeries series)
    {
        var bucket = Regex.Match(series.Name, @"^etcd_disk_.*\ble=""([^""]+)""");
        if (!bucket.Success)
        {
            return series;
        }

        var hasStalls = series.Name.Contains("etcd_member=\"m1\"", StringComparison.Ordinal)
            && bucket.Groups[1].Value is "2.048" or "4.096" or "8.192" or "+Inf";
        var faultScrape = (int)(Recording.FaultAt / Recording.ScrapeInterval);
        var counts =
            from scrape in Enumerable.Range(0, 3 * faultScrape)
            let stalls = hasStalls ? Math.Clamp((scrape - faultScrape) / 2, 0, 3) : 0
            select (100 * ScrapeSeconds * scrape) + stalls;
        return series with { Values = [.. counts.Select(count => count.ToString(CultureInfo.InvariantCulture))] };
    }

    /// <summary>Continues a series for 30 minutes. A gauge keeps its last value, and a counter keeps its last rate.</summary>
    private static string Extend(RecordedSeries series)
    {
        var recorded = string.Join(' ', series.Values);
        if (!double.TryParse(series.Values[^1], CultureInfo.InvariantCulture, out var last))
        {
            return recorded;
        }

        var increase = Regex.IsMatch(series.Metric, "_(total|bucket|count|sum)$")
            && double.TryParse(series.Values[^2], CultureInfo.InvariantCulture, out var previous) ? last - previous : 0;
        return string.Create(CultureInfo.InvariantCulture, $"{recorded} {last + increase}+{increase:0.###}x120");
    }

    private static IEnumerable<PromQlCheck> Tiles(params (string Panel, int Value)[] tiles) => tiles.Select(tile => new PromQlCheck(
        tile.Panel,
        $"sum({Dashboards.Expand(Cluster.Queries.Single(query => query.Panel == tile.Panel).Expression)})",
        DuringFault,
        ("{}", tile.Value)));

    /// <summary>Expects one row, from the query with the given legend, that has a first step and matches the pattern.</summary>
    private static IEnumerable<PromQlCheck> ExpectDiagnosis(string legend, string pattern) =>
        Cluster.Queries.Where(query => query.Panel == "Diagnosis").Select(query => new PromQlCheck(
            query.Panel,
            $"""
            count by (result) (label_replace(
              label_join({Dashboards.Expand(query.Expression)}, "text", ";", "diagnosis", "first_step"),
              "result", "matches", "text", "{pattern};.+"))
            """,
            DuringFault,
            query.Legend == legend ? [("{result=\"matches\"}", 1)] : []));

    /// <summary>Expects the code in the Status column of the overview during the fault.</summary>
    private static PromQlCheck Status(double code) =>
        new("Status", $"sum({Dashboards.Expand(Find(Overview, "Clusters", "status").Expression)})", DuringFault, ("{}", code));

    /// <summary>Expects the label values of a query's series during the fault.</summary>
    private static PromQlCheck Now(string panel, string legend, string label, params string[] values)
    {
        var query = Dashboards.Expand(Find(Cluster, panel, legend).Expression);
        return new(panel, $"count by ({label}) ({query})", DuringFault, ToSamples(label, values));
    }

    /// <summary>Expects the label values of the series that meet the condition at some point of a range query, at each step.</summary>
    private static IEnumerable<PromQlCheck> Ever(Query[] queries, string label, string condition, params string[] values) =>
        from query in queries
        from step in Steps.Select(step => Math.Max(step, GetMinStep(query)))
        let points = $"(({Expand(query, step)}) {condition})[30m:{step}s]"
        select new PromQlCheck(query.Panel, $"group by ({label}) (count_over_time({points}))", "30m1s", ToSamples(label, values));

    private static IEnumerable<PromQlCheck> Ever(Query[] queries, string condition) => Ever(queries, "", condition, "");

    private static IEnumerable<PromQlCheck> Never(Query[] queries, string condition) => Ever(queries, "", condition, []);

    /// <summary>
    /// Expects the number of series that meet the condition a minute after the fault, in the default range of 1 hour. Grafana aligns the
    /// points to the step, so the newest point can be a whole step old.
    /// </summary>
    private static IEnumerable<PromQlCheck> WithinAMinute(Query[] queries, string condition, int count) =>
        from query in queries
        let step = Math.Max(Steps[0], GetMinStep(query))
        let newestPoint = (int)Recording.FaultAt.TotalSeconds + 60 - step
        select new PromQlCheck(query.Panel, $"count(({Expand(query, step)}) {condition})", $"{newestPoint}s", ("{}", count));

    /// <summary>Substitutes the intervals that Grafana derives from a step (calculateRateInterval).</summary>
    private static string Expand(Query query, int step)
    {
        var rateInterval = Math.Max(step + ScrapeSeconds, 4 * ScrapeSeconds);
        return Dashboards.Expand(query.Expression, ("__interval", $"{step}s"), ("__rate_interval", $"{rateInterval}s"), ("__range", "30m"));
    }

    private static int GetMinStep(Query query) => query.MinStep switch
    {
        null => ScrapeSeconds,
        [.. var seconds, 's'] => int.Parse(seconds, CultureInfo.InvariantCulture),
        [.. var minutes, 'm'] => 60 * int.Parse(minutes, CultureInfo.InvariantCulture),
        _ => throw new NotSupportedException($"Unsupported step: {query.MinStep}"),
    };

    private static (string, double)[] ToSamples(string label, string[] values) =>
        [.. values.Select(value => (label.Length == 0 ? "{}" : $"{{{label}=\"{value}\"}}", 1.0))];

    /// <param name="legend">The legend of the query, or null if the panel has only one.</param>
    private static Query Find(Dashboards.Dashboard dashboard, string panel, string? legend = null) =>
        dashboard.Queries.Single(query => query.Panel == panel && (legend is null || query.Legend == legend));

    private static Query[] FindAnnotations(string name) =>
        [.. Dashboards.All.Select(dashboard => dashboard.Annotations.Single(annotation => annotation.Panel == name))];
}
