using System.Globalization;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Creates the scrapes of one of etcd's latency histograms, for a member that does one operation at a time.</summary>
internal static class ModeledHistogram
{
    public const string Fsyncs = "etcd_disk_wal_fsync_duration_seconds";
    public const string Commits = "etcd_disk_backend_commit_duration_seconds";
    public const string RoundTrips = "etcd_network_peer_round_trip_time_seconds";
    public const double FastSeconds = 0.003;

    /// <param name="getSeconds">Returns the latency of the operation that begins at a given second. It is called in order.</param>
    public static List<RecordedSeries> Create(string metric, double perSecond, TimeSpan duration, Func<double, double> getSeconds)
    {
        var operations = new List<(double EndedAt, double Seconds)>();
        for (var now = 0.0; now < duration.TotalSeconds; now += Math.Max(operations[^1].Seconds, 1 / perSecond))
        {
            var seconds = getSeconds(now);
            operations.Add((now + seconds, seconds));
        }

        var byScrape = operations.ToLookup(one => Math.Ceiling(one.EndedAt / Recording.ScrapeInterval.TotalSeconds), one => one.Seconds);
        var bounds = metric == RoundTrips
            ? Enumerable.Range(0, 16).Select(i => (1 << i) / 10000.0)
            : Enumerable.Range(0, 14).Select(i => (1 << i) / 1000.0);
        return
        [
            CreateSeries("_sum", "", seconds => seconds),
            CreateSeries("_count", "", _ => 1),
            CreateSeries("_bucket", ",le=\"+Inf\"", _ => 1),
            .. bounds.Select(bound =>
                CreateSeries("_bucket", FormattableString.Invariant($",le=\"{bound}\""), seconds => seconds <= bound ? 1 : 0)),
        ];

        RecordedSeries CreateSeries(string suffix, string labels, Func<double, double> getValue)
        {
            var values = new List<string>();
            var total = 0.0;
            for (var scrape = 0; scrape <= duration / Recording.ScrapeInterval; scrape++)
            {
                total += byScrape[scrape].Sum(getValue);
                values.Add(total.ToString("0.###", CultureInfo.InvariantCulture));
            }

            return new(RecordedSeries.MemberTarget, TimeSpan.Zero, $"{metric}{suffix}{{instance=\"m0\"{labels}}}", values);
        }
    }
}
