using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.IntegrationTests.Grafana;

/// <summary>
/// Replays recorded faults through the first screen of the cluster dashboard. Each fault lasts from 2m to 3m30s, which is between two
/// points of the longer time ranges. Every check runs with one exporter, and with one exporter for each member.
/// </summary>
[Trait("Bound", "cpu")]
public sealed class DashboardReplayTests
{
    private const string DuringFault = "3m20s";
    private const string Timeline = "Member state";
    private const string Put = "Put latency (p99)";
    private const string Wal = "WAL fsync latency (p99)";
    private const string Commit = "Backend commit latency (p99)";

    /// <summary>
    /// The steps for 1 hour, 24 hours and 7 days, in a panel of 400 pixels (Grafana, roundInterval in rangeutil.ts). A wider panel has
    /// shorter steps.
    /// </summary>
    private static readonly string[] Steps = ["15s", "5m", "30m"];

    private static readonly Dashboards.Dashboard Dashboard = Dashboards.All.Single(dashboard => dashboard.File == "etcd-cluster.json");

    [ToolFact("promtool")]
    public Task Healthy_cluster_shows_no_fault() => ReplayAsync("healthy", [
        .. Tiles(("Writable", 1), ("Split brain", 0), ("Healthy voters", 3), ("Leader claims", 1)),
        Now("Leader", "{{leader_name}}", "leader_name", "m0"),
        .. ExpectDiagnosis("no problem", "No action is needed.*"),
        .. Ever(Timeline, "{{display_name}}", "display_name", "== 1", "m0", "m1", "m2"),
        .. Ever(Timeline, "{{display_name}}", "display_name", "> 1"),
        .. Ever(Put, "{{display_name}}", "display_name", "< 0.5", "m0", "m1", "m2"),
        .. Ever(Put, "{{display_name}}", "display_name", "> 0.5"),
        .. Ever(Wal, "{{name}}", "name", "> 0.5"),
        .. Ever(Commit, "{{name}}", "name", "> 0.25"),
        .. Ever("Leaders and terms", "{{leader_name}}", "leader_name", "> 1", "m0"),
        .. Never("Leaders and terms", "no leader", "== 0"),
        .. Never("Cluster state", "writes", "!= 5"),
        .. Never("Cluster state", "split brain", "> 0"),
        .. Never("Cluster state", "exporter", "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Hung_follower_is_shown_at_every_range() => ReplayAsync("hung-follower", [
        .. Tiles(("Writable", 1), ("Healthy voters", 2)),
        .. ExpectDiagnosis("requests fail or are slow", ".*m2.*"),
        Now("Members", "state", "display_name", "m0", "m1", "m2"),
        .. Ever(Timeline, "{{display_name}}", "display_name", $">= {EndpointMetrics.GetCode(EndpointState.WriteStalled)}", "m2"),
        .. Never("Cluster state", "writes", "!= 5"),
    ]);

    [ToolFact("promtool")]
    public Task Lost_quorum_is_shown_at_every_range() => ReplayAsync("lost-quorum", [
        .. Tiles(("Writable", 0), ("Healthy voters", 0)),
        Now("Leader", "{{leader_name}}", "leader_name", "none"),
        .. ExpectDiagnosis("requests fail or are slow", ".+"),
        Now("Members", "state", "display_name", "m0", "m1", "m2"),
        Now("Members", "address", "display_name", "m0", "m1", "m2"),
        .. Ever(Timeline, "{{display_name}}", "display_name", $"== {EndpointMetrics.GetCode(EndpointState.Unreachable)}", "m1", "m2"),
        .. Ever("Leaders and terms", "no leader", "", "== 0", ""),
        .. Ever("Cluster state", "writes", "", "== 4", ""),
    ]);

    [ToolFact("promtool")]
    public Task Slow_disks_are_shown_at_every_range() => ReplayAsync("slow-disks", [
        .. ExpectDiagnosis("requests fail or are slow", ".*(disk|fsync).*"),
        .. Ever(Timeline, "{{display_name}}", "display_name", "> 1", "m0", "m1", "m2"),
        .. Ever(Put, "{{display_name}}", "display_name", "> 0.5", "m0", "m1", "m2"),
        .. Ever(Wal, "{{name}}", "name", "> 0.5", "m0", "m1", "m2"),
        .. Ever(Commit, "{{name}}", "name", "> 0.25", "m0", "m1", "m2"),
        .. Never(Wal, "{{member_name}}", "> 0"),
    ]);

    [ToolFact("promtool")]
    public Task Disk_panels_name_the_members_if_the_sites_own_job_scrapes_etcd() => ReplayAsync(
        "slow-disks",
        [
            .. Ever(Wal, "{{member_name}}", "member_name", "> 0.5", "m0", "m1", "m2"),
            .. Ever(Commit, "{{member_name}}", "member_name", "> 0.25", "m0", "m1", "m2"),
            .. Never(Wal, "{{name}}", "> 0"),
        ],
        series => series.IsMember ? series with { Name = Regex.Replace(series.Name, @",etcd_\w+=""[^""]*""", "") } : series);

    [ToolFact("promtool")]
    public Task Short_leader_change_is_shown_at_every_range() => ReplayAsync("leader-change", [
        .. Tiles(("Writable", 1), ("Split brain", 0)),
        Now("Leader", "{{leader_name}}", "leader_name", "m2"),
        .. Ever("Leaders and terms", "{{leader_name}}", "leader_name", "> 1", "m0", "m2"),
    ]);

    [ToolFact("promtool")]
    public Task Split_brain_is_shown_at_every_range() => ReplayAsync(
        "split-brain",
        [
            .. Tiles(("Split brain", 3)),
            .. ExpectDiagnosis("requests fail or are slow", ".*m2.*"),
            .. Ever(Timeline, "{{display_name}}", "display_name", "> 4", "m2"),
            .. Ever("Cluster state", "split brain", "", "== 3", ""),
        ],
        includesSidecars: false); // An exporter that probes one member has nothing to compare it with.

    /// <summary>The members are scraped through the exporter, so their series end as well.</summary>
    [ToolFact("promtool")]
    public Task No_panel_shows_a_healthy_cluster_while_the_exporter_is_down()
    {
        var titles = Dashboard.TopLevel.Select(panel => panel.GetProperty("title").GetString()).ToList();
        var queries = Dashboard.Queries.Where(query => titles.Contains(query.Panel) && query.Legend != "exporter").ToList();
        return ReplayAsync(
            "healthy",
            [
                .. queries.Where(query => query.Type is "stat" or "table")
                    .Select(query => new PromQlCheck(query.Panel, Dashboards.Expand(query.Expression), "2m")),
                .. queries.SelectMany(query => Steps.Select(step =>
                    new PromQlCheck(query.Panel, Dashboards.Expand(query.Expression, ("__interval", step)), "1h"))),
                .. Ever("Cluster state", "exporter", "", "== 6", ""),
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
        $"sum({Dashboards.Expand(Dashboard.Queries.Single(query => query.Panel == tile.Panel).Expression)})",
        DuringFault,
        ("{}", tile.Value)));

    /// <summary>Expects one row, from the query with the given legend, that has a first step and matches the pattern.</summary>
    private static IEnumerable<PromQlCheck> ExpectDiagnosis(string legend, string pattern) =>
        Dashboard.Queries.Where(query => query.Panel == "Diagnosis").Select(query => new PromQlCheck(
            query.Panel,
            $"""
            count by (result) (label_replace(
              label_join({Dashboards.Expand(query.Expression)}, "text", ";", "diagnosis", "first_step"),
              "result", "matches", "text", "{pattern};.+"))
            """,
            DuringFault,
            query.Legend == legend ? [("{result=\"matches\"}", 1)] : []));

    /// <summary>Expects the label values of a query's series during the fault.</summary>
    private static PromQlCheck Now(string panel, string legend, string label, params string[] values) =>
        new(panel, $"count by ({label}) ({Dashboards.Expand(Find(panel, legend))})", DuringFault, ToSamples(label, values));

    /// <summary>Expects the label values of the series that meet the condition at some point of a range query, at each step.</summary>
    private static IEnumerable<PromQlCheck> Ever(string panel, string legend, string label, string condition, params string[] values) =>
        Steps.Select(step =>
        {
            // The latency panels have a minimum step of one minute.
            step = step == "15s" && panel is Put or Wal or Commit ? "1m" : step;
            var query = Dashboards.Expand(Find(panel, legend), ("__interval", step));
            return new PromQlCheck(
                panel, $"group by ({label}) (count_over_time((({query}) {condition})[30m:{step}]))", "30m1s", ToSamples(label, values));
        });

    private static IEnumerable<PromQlCheck> Never(string panel, string legend, string condition) => Ever(panel, legend, "", condition);

    private static (string, double)[] ToSamples(string label, string[] values) =>
        [.. values.Select(value => (label.Length == 0 ? "{}" : $"{{{label}=\"{value}\"}}", 1.0))];

    private static string Find(string panel, string legend) =>
        Dashboard.Queries.Single(query => query.Panel == panel && query.Legend == legend).Expression;
}
