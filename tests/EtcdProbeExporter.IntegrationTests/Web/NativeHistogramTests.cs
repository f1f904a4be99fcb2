using System.Globalization;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests that Prometheus ingests the native histograms and that their quantiles agree with the classic buckets.</summary>
public sealed class NativeHistogramTests(SharedCluster shared) : IClassFixture<SharedCluster>
{
    [EtcdTheory("prometheus", Tools.NewerPrometheus)]
    [InlineData("prometheus", false)]
    [InlineData("prometheus", true)]
    [InlineData(Tools.NewerPrometheus, false)]
    [InlineData(Tools.NewerPrometheus, true)]
    public async Task Native_histogram_median_matches_the_classic_buckets(string binary, bool nativeOnly)
    {
        var etcd = await shared.GetAsync();
        var flagValue = nativeOnly.ToString().ToLowerInvariant();
        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", etcd.Endpoints, "--probe.interval", "100ms", "--probe.timeout", "1s",
                $"--metrics.native-histograms-only={flagValue}",
            ]);
        await using var prometheus = await PrometheusProcess.StartAsync(exporter, binary, ["--enable-feature=native-histograms"]);

        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("histogram_count(etcd_probe_duration_seconds{operation=\"put\"}) > 50"),
            values => values.Count == 1,
            TimeSpan.FromSeconds(60),
            "fifty puts in a native histogram");
        var median = (await prometheus.QueryAsync("histogram_quantile(0.5, etcd_probe_duration_seconds{operation=\"put\"})")).Single();

        // Compare with the classic buckets. This scrape may include a few more puts, so the median may be off by one bucket.
        var buckets = (await exporter.ScrapeAsync()).Text.Samples("etcd_probe_duration_seconds_bucket")
            .Where(s => s.Has(("operation", "put")) && s.Labels["le"] != "+Inf")
            .Select(s => (Bound: double.Parse(s.Labels["le"], CultureInfo.InvariantCulture), Count: s.Value)).ToList();
        var medianIndex = buckets.FindIndex(b => b.Count >= buckets[^1].Count / 2);
        median.Should()
            .BeInRange(medianIndex < 2 ? 0 : buckets[medianIndex - 2].Bound, buckets[Math.Min(medianIndex + 1, buckets.Count - 1)].Bound);
        (await prometheus.QueryAsync("etcd_probe_duration_seconds_bucket")).Should()
            .BeEmpty("by default, Prometheus drops the classic buckets of a native histogram");
    }
}
