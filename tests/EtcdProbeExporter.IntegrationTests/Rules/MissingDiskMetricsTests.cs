using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Tests EtcdDiskMetricsMissing in both rule sets. Each letter stands for a member.</summary>
public sealed class MissingDiskMetricsTests
{
    private const int ScrapeCount = 44;

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("prod", "abc", "abc", false)]
    [InlineData("prod", "", "", true)] // There is no job, or all of its scrapes fail.
    [InlineData("prod", "ab", "ab", true)]
    [InlineData("prod", "abc", "", true)] // A keep-list drops one histogram.
    [InlineData("prod", "", "abc", true)]
    [InlineData("staging", "abc", "abc", true)] // Only another probed cluster is scraped.
    [InlineData("", "abc", "abc", false)] // The site's own job has no labels, and drops etcd_server_id.
    [InlineData("", "abc", "", true)]
    [InlineData("main", "abc", "abc", false)] // The site's own job has its own name for the cluster.
    public Task Healthy_cluster_warns_unless_each_member_has_both_histograms(string label, string fsyncs, string commits, bool warns) =>
        AssertAsync(warns,
        [
            .. Probe("a", "a"), .. Probe("b", "b"), .. Probe("c", "c"), .. Scrape(label, fsyncs, commits),
            Constant("etcd_probe_endpoint_configured", "etcd_cluster=\"staging\""),
        ]);

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData("", "abc", false)] // The site's own job has no labels.
    [InlineData("main", "abc", false)]
    [InlineData("", "ab", true)]
    [InlineData("", "xyz", true)] // Only an unrelated etcd is scraped.
    [InlineData("main", "xyz", true)]
    [InlineData("staging", "abc", true)] // Another probed cluster was bootstrapped with the same flags, and so has the same IDs.
    public Task Target_without_the_label_of_a_probed_cluster_counts_only_for_its_own_member(string label, string members, bool warns) =>
        AssertAsync(warns,
        [
            .. Probe("a", "a"), .. Probe("b", "b"), .. Probe("c", "c"), .. Scrape(label, members, members),
            .. members.Select(id => Constant("etcd_server_id", $"etcd_cluster=\"{label}\",instance=\"{id}\",server_id=\"{id}\"")),
            Constant("etcd_probe_endpoint_configured", "etcd_cluster=\"staging\""),
        ]);

    [ToolFact(Tools.NewestPromtool)]
    public Task Missed_scrape_of_another_clusters_exporter_does_not_delay_the_warning()
    {
        var other = Constant("etcd_probe_endpoint_configured", "etcd_cluster=\"staging\"");
        var missedOnce = other with { Values = [.. other.Values.Select((value, i) => i == ScrapeCount / 2 ? "stale" : value)] };
        return AssertAsync(warns: true, [.. Probe("a", "a"), .. Scrape("staging", "xyz", "xyz"), missedOnce]);
    }

    [ToolTheory(Tools.NewestPromtool)]
    [InlineData(null, false)] // A member is down.
    [InlineData("c", false)] // A hung member responds to Status, but not to reads or scrapes.
    [InlineData("a", true)] // A load balancer repeats a member.
    [InlineData(null, true)] // A gRPC proxy and kine have no member ID.
    public Task Endpoint_that_is_not_another_working_member_needs_no_histograms(string? member, bool reads) =>
        AssertAsync(warns: false, [.. Probe("a", "a"), .. Probe("b", "b"), .. Probe("c", member, reads), .. Scrape("prod", "ab", "ab")]);

    private static async Task AssertAsync(bool warns, List<RecordedSeries> series)
    {
        foreach (var rules in (string[])[RuleFiles.MinimalRulesPath, Path.Combine(RuleFiles.RulesDirectory, "etcd-server.rules.yml")])
        {
            var alerts = await RecordingReplay.RunAsync(series, ScrapeCount * Recording.ScrapeInterval, [rules]);

            alerts.Any(alert => alert.Name == "EtcdDiskMetricsMissing").Should().Be(warns, rules);
        }
    }

    private static IEnumerable<RecordedSeries> Probe(string endpoint, string? member, bool reads = true)
    {
        var labels = $"etcd_cluster=\"prod\",etcd_endpoint=\"{endpoint}\"";
        yield return Constant("etcd_probe_endpoint_configured", labels);
        yield return Constant("etcd_probe_success", $"{labels},operation=\"get\"", reads ? "1" : "0");
        if (member is not null)
        {
            yield return Constant("etcd_probe_member_info", $"{labels},member_id=\"{member}\"");
        }
    }

    private static IEnumerable<RecordedSeries> Scrape(string cluster, string fsyncs, string commits)
    {
        return [.. fsyncs.Select(member => Bucket("wal_fsync", member)), .. commits.Select(member => Bucket("backend_commit", member))];

        RecordedSeries Bucket(string name, char member) =>
            Constant($"etcd_disk_{name}_duration_seconds_bucket", $"etcd_cluster=\"{cluster}\",instance=\"{member}\",le=\"+Inf\"");
    }

    private static RecordedSeries Constant(string metric, string labels, string value = "1") =>
        new("exporter", TimeSpan.Zero, $"{metric}{{{labels}}}", [.. Enumerable.Repeat(value, ScrapeCount)]);
}
