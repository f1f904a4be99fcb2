using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// The tests of the rules with inputs as they are at sites that differ a little from the one that each test describes. What must fire then
/// follows from the test itself, so a new rule is held to all of this by its own tests.
/// </summary>
internal static partial class ChangedRuleTests
{
    private const string Copy = "prometheus_replica";

    /// <summary>These are made for something that is missing.</summary>
    private static readonly HashSet<string> AboutAbsence = ["EtcdProbeExporterDown", "EtcdProbeStale", "EtcdProbeBucketsMissing"];

    /// <summary>What fires all the same, or sooner, where a metric is not there.</summary>
    private static readonly HashSet<(string Alert, string Metric)> BecauseUnknown =
    [
        // Where the probes do not know the quota, etcd says it itself.
        ("EtcdDatabaseFillingUp", "etcd_probe_member_db_quota_bytes"),
        ("EtcdDatabaseGrowing", "etcd_probe_member_db_quota_bytes"),

        // A member that hangs does not say whether it has a leader: its log alone tells then.
        ("EtcdDiskStalled", "etcd_probe_member_has_leader"),

        // Without the number of voters nobody can say that all of them hang: each is told by itself.
        ("EtcdEndpointWriteStalled", "etcd_probe_cluster_members"),

        // Only a stall that is known to be in the backend is given the time of a defragmentation.
        ("EtcdEndpointWriteStalled", "etcd_probe_endpoint_stall_info"),
    ];

    /// <summary>Tests with more metrics show one cluster to every alert; the alerts' own tests have each metric.</summary>
    private const int MostMetrics = 9;

    /// <summary>These speak of one exporter, which the next one is not.</summary>
    private static readonly HashSet<string> AboutOneExporter = [.. AboutAbsence, "EtcdProbeInternalError"];

    /// <param name="tests">A file for <c>promtool test rules</c>.</param>
    /// <param name="all">All changes, which take minutes; else each series twice, which takes as long as the tests themselves.</param>
    public static string Of(string tests, bool all) => RuleTest.Write(
        tests, RuleTest.Read(tests).SelectMany(test => all ? Changed(test) : [Doubled(test)]).Where(test => test.Queries.Count > 0));

    private static IEnumerable<RuleTest> Changed(RuleTest test) =>
        [Doubled(test), Replaced(test), Interrupted(test), .. WithoutEachMetric(test), .. WithoutValues(test)];

    /// <summary>
    /// As where two Prometheus servers are read as one, or a target is found through two Services. Prometheus fails a rule that cannot
    /// match such series, and says so in its own log only. The same alerts fire at the same times; whether one of them fires once for each
    /// copy does not matter.
    /// </summary>
    private static RuleTest Doubled(RuleTest test) => test with
    {
        Name = $"{test.Name}, with every series duplicated",
        Series = [.. test.Series.SelectMany(s => new[] { s.With(Copy, "a"), s.With(Copy, "b") })],
        Queries = [.. test.Alerts.Select(a => Same(a, Copy)), .. test.Queries],
    };

    /// <summary>
    /// The pod of the exporter is replaced shortly before the last moment at which something fires, or halfway where nothing does: its
    /// series end, and go on with another instance and pod. What fired goes on, and nothing else begins.
    /// </summary>
    private static RuleTest Replaced(RuleTest test)
    {
        var fires = test.Alerts.Where(a => a.Firing.Count > 0).Select(a => test.Moment(a.At)).DefaultIfEmpty(-1).Max();
        var at = fires > 1 ? fires - 1 : test.Alerts.Select(a => test.Moment(a.At)).DefaultIfEmpty(0).Max() / 2;
        var exporters = test.Series.Where(s => s.Metric.StartsWith("etcd_probe_", StringComparison.Ordinal))
            .Select(s => (s.Label("job"), s.Label("instance"))).ToHashSet();
        return test with
        {
            Name = $"{test.Name}, with the exporter replaced at step {at}",
            Series = [.. test.Series
                .SelectMany(s => exporters.Contains((s.Label("job"), s.Label("instance"))) ? Successors(s, at) : [s])],
            Queries = [.. test.Alerts.Where(a => !AboutOneExporter.Contains(a.Alert)).Select(a => Same(a, "pod", "instance"))],
        };
    }

    /// <summary>
    /// After an alert has fired, the cause is gone for one moment, with all that tells of it: the operator must not be told that it is
    /// over.
    /// </summary>
    private static RuleTest Interrupted(RuleTest test)
    {
        var at = test.Alerts.Where(a => a.Firing.Count > 0).Select(a => test.Moment(a.At)).DefaultIfEmpty(-1).Max();
        return test with
        {
            Name = $"{test.Name}, with a gap after step {at}",
            Series = [.. test.Series.Select(s => s with { Values = SampleValues.Without(s.Values, at + 1) })],
            Queries = [.. test.Alerts.Where(a => a.Firing.Count > 0 && test.Moment(a.At) == at && !AboutAbsence.Contains(a.Alert))
                .Select(a => Same(a with { At = test.Time(at + 1) }, "pod"))],
        };
    }

    private static IEnumerable<InputSeries> Successors(InputSeries series, int at)
    {
        var (before, after) = SampleValues.Split(series.Values, at);
        if (before is not null)
        {
            yield return series.With("pod", "first") with { Values = $"{before} stale" };
        }

        if (after is not null)
        {
            // Another port: by the host, alerts name the node.
            var instance = Port().Replace(series.Label("instance") ?? "", "") + ":2";
            yield return series.With("pod", "second").With("instance", instance) with { Values = $"_x{at} {after}" };
        }
    }

    /// <summary>Releases of etcd and of the exporter differ in their metrics: what is not known is no reason to fire.</summary>
    private static IEnumerable<RuleTest> WithoutEachMetric(RuleTest test) =>
        from metric in test.Series.Select(s => s.Metric).Distinct()
        where test.Series.Select(s => s.Metric).Distinct().Count() is > 1 and <= MostMetrics
        select test with
        {
            Name = $"{test.Name}, without {metric}",
            Series = [.. test.Series.Where(s => s.Metric != metric)],
            Queries = [.. test.Alerts.Where(a => !AboutAbsence.Contains(a.Alert) && !BecauseUnknown.Contains((a.Alert, metric)))
                .Select(NothingElse)],
        };

    /// <summary>No quota, no size and no date are written as 0 or -1.</summary>
    private static IEnumerable<RuleTest> WithoutValues(RuleTest test) =>
        from metric in test.Series.Select(s => s.Metric).Distinct().Where(m => CanBeNone().IsMatch(m))
        from none in new[] { 0, -1 }
        select test with
        {
            Name = $"{test.Name}, with {metric} set to {none}",
            Series = [.. test.Series.Select(s => s.Metric == metric ? s with { Values = SampleValues.Constant(s.Values, none) } : s)],
            Queries = [.. test.Alerts.Select(NothingElse)],
        };

    private static QueryCheck Same(ExpectedAlerts expected, params string[] ignored) => new(
        expected.At,
        $"group without ({string.Join(", ", ignored)}) ({Firing(expected.Alert)})",
        [.. expected.Firing.Select(labels => Firing(expected.Alert, labels.Where(l => !ignored.Contains(l.Key)))).Distinct()
            .Select(labels => (labels.Replace("ALERTS", "", StringComparison.Ordinal), "1"))]);

    /// <summary>
    /// Of the alert, only what the test expects of the same cluster or instance, if that. Whom it names may come from the metric that is
    /// missing.
    /// </summary>
    private static QueryCheck NothingElse(ExpectedAlerts expected) => new(
        expected.At,
        string.Join(" unless ", expected.Firing.Select(labels => labels.Where(l => l.Key is "severity" or "etcd_cluster" or "instance"))
            .Select(labels => Firing(expected.Alert, labels)).Prepend(Firing(expected.Alert)).Distinct()),
        []);

    private static string Firing(string alert, IEnumerable<KeyValuePair<string, string>>? labels = null) =>
        $"ALERTS{{alertname=\"{alert}\",alertstate=\"firing\""
            + string.Concat((labels ?? []).Select(label => $",{label.Key}={RuleTest.Quoted(label.Value)}")) + "}";

    [GeneratedRegex(":[0-9]+$")]
    private static partial Regex Port();

    [GeneratedRegex("quota|size_in|size_bytes|timestamp_seconds")]
    private static partial Regex CanBeNone();
}
