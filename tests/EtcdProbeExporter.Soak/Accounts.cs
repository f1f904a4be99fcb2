using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests.Metrics;

namespace EtcdProbeExporter.Soak;

/// <summary>
/// Checks that every probe attempt is counted as a success or a failure. A scrape reads metric families one at a time, so a probe that
/// completes during the scrape can appear in one family but not in another. Each series must therefore balance in at least one of several
/// scrapes. A series with an uncounted attempt never balances.
/// </summary>
internal static class Accounts
{
    private const int Looks = 24;

    /// <summary>Returns the number of series checked, and an error for each series that never balances or has no new attempts.</summary>
    public static async Task<(int Series, IReadOnlyList<string> Wrong)> CheckAsync(ExporterProcess exporter)
    {
        var open = new Dictionary<string, double>();
        var first = new Dictionary<string, double>();
        var moved = new HashSet<string>();
        for (var i = 0; i < Looks; i++)
        {
            foreach (var (series, attempts, difference) in Read((await exporter.ScrapeAsync()).Text))
            {
                open[series] = open.TryGetValue(series, out var least) && Math.Abs(least) <= Math.Abs(difference) ? least : difference;
                first.TryAdd(series, attempts);
                if (attempts > first[series])
                {
                    moved.Add(series);
                }
            }

            await Task.Delay(370); // This delay avoids synchronizing with the 1s probe interval.
        }

        return (open.Count,
        [
            .. open.Where(o => o.Value != 0).Select(o => $"{o.Key}: {o.Value:+0;-0} attempts not counted as success or failure"),
            .. open.Keys.Where(k => !moved.Contains(k) && !(IsDead(k) && k.EndsWith(" watch", StringComparison.Ordinal)))
                .Select(k => $"{k}: no attempt for nine seconds"),
        ]);
    }

    private static IEnumerable<(string Series, double Attempts, double Difference)> Read(ExpositionText scrape)
    {
        var ends = new Dictionary<string, double>();
        void AddEnds(string family, string? operation = null)
        {
            foreach (var sample in scrape.Samples(family))
            {
                var key = Key(sample, operation);
                ends[key] = ends.GetValueOrDefault(key) + sample.Value;
            }
        }

        AddEnds("etcd_probe_failures_total");
        AddEnds("etcd_probe_duration_seconds_count");
        AddEnds("etcd_probe_watch_delivery_seconds_count", "watch");
        AddEnds("etcd_probe_cluster_failures_total");
        AddEnds("etcd_probe_cluster_duration_seconds_count");
        foreach (var attempts in scrape.Samples("etcd_probe_attempts_total").Concat(scrape.Samples("etcd_probe_cluster_attempts_total")))
        {
            var key = Key(attempts, null);
            yield return (key, attempts.Value, attempts.Value - ends.GetValueOrDefault(key)); // An attempt in flight is in neither count.
        }
    }

    private static string Key(ExpositionText.Sample sample, string? operation)
    {
        var endpoint = sample.Labels.GetValueOrDefault("etcd_endpoint", "(cluster)");
        return $"{sample.Labels["etcd_cluster"]} {endpoint} {operation ?? sample.Labels["operation"]}";
    }

    private static bool IsDead(string key) => key.StartsWith("dead ", StringComparison.Ordinal);
}
