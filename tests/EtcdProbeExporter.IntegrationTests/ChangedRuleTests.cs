using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Derives variants of the promtool rule tests that simulate slightly different deployments. The expected alerts follow from the original
/// test, so the tests of a new rule get these variants automatically.
/// </summary>
internal static partial class ChangedRuleTests
{
    private const string Copy = "prometheus_replica";

    /// <summary>Alerts that fire because a series is missing.</summary>
    private static readonly HashSet<string> AboutAbsence = ["EtcdProbeExporterDown", "EtcdProbeStale", "EtcdProbeBucketsMissing"];

    /// <summary>Alerts that still fire, or fire sooner, when the given metric is missing.</summary>
    private static readonly HashSet<(string Alert, string Metric)> BecauseUnknown =
    [
        // If the exporter does not report the quota, the rules use etcd's own metric.
        ("EtcdDatabaseFillingUp", "etcd_probe_member_db_quota_bytes"),
        ("EtcdDatabaseGrowing", "etcd_probe_member_db_quota_bytes"),

        // A hung member does not report whether it has a leader, so the rule then relies on the WAL alone.
        ("EtcdDiskStalled", "etcd_probe_member_has_leader"),

        // Without the number of voting members, the rule cannot detect that all are stalled, so it fires for each.
        ("EtcdEndpointWriteStalled", "etcd_probe_cluster_members"),

        // Only a stall that is known to be in the backend gets the grace period for a defragmentation.
        ("EtcdEndpointWriteStalled", "etcd_probe_endpoint_stall_info"),
    ];

    /// <summary>
    /// Tests with more metrics than this run one cluster against every alert. They are skipped because the test of each alert already
    /// covers its metrics.
    /// </summary>
    private const int MostMetrics = 9;

    /// <summary>Alerts about one exporter instance, which do not carry over to its replacement.</summary>
    private static readonly HashSet<string> AboutOneExporter = [.. AboutAbsence, "EtcdProbeInternalError"];

    /// <param name="tests">The contents of a file for <c>promtool test rules</c>.</param>
    /// <param name="all">Whether to generate all variants, which take minutes to run. Otherwise only the variant with duplicated series is
    /// generated, which takes as long as the original tests.</param>
    public static string Of(string tests, bool all) => RuleTest.Write(
        tests, RuleTest.Read(tests).SelectMany(test => all ? Changed(test) : [Doubled(test)]).Where(test => test.Queries.Count > 0));

    private static IEnumerable<RuleTest> Changed(RuleTest test) =>
        [Doubled(test), Replaced(test), Interrupted(test), .. WithoutEachMetric(test), .. WithoutValues(test)];

    /// <summary>
    /// Duplicates every series, as happens when two Prometheus servers are queried together or a target is discovered through two Services.
    /// Prometheus fails a rule that cannot match such series and reports that only in its own log. The same alerts must fire at the same
    /// times. An alert may fire once per copy.
    /// </summary>
    private static RuleTest Doubled(RuleTest test) => test with
    {
        Name = $"{test.Name}, with every series duplicated",
        Series = [.. test.Series.SelectMany(s => new[] { s.With(Copy, "a"), s.With(Copy, "b") })],
        Queries = [.. test.Alerts.Select(a => Same(a, Copy)), .. test.Queries],
    };

    /// <summary>
    /// Replaces the exporter's pod just before the last step at which an alert fires, or halfway through if none does. Its series end and
    /// continue with different instance and pod labels. Firing alerts must keep firing, and no others may start.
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

    /// <summary>Removes every series for one step after an alert has fired. The alert must not resolve.</summary>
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
            // Change only the port, because alerts derive the node from the host.
            var instance = Port().Replace(series.Label("instance") ?? "", "") + ":2";
            yield return series.With("pod", "second").With("instance", instance) with { Values = $"_x{at} {after}" };
        }
    }

    /// <summary>
    /// Removes each metric in turn, because metrics differ between releases of etcd and of the exporter. A missing metric must not fire an
    /// alert.
    /// </summary>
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

    /// <summary>Sets quotas, sizes and timestamps to 0 and -1, which stand for "not set".</summary>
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
    /// Checks that the alert fires at most for the clusters and instances that the test expects. Other labels are ignored because they may
    /// come from the missing metric.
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
