using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Tests.Metrics;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>
/// Whether anything was lost: every slot that was due was used or skipped, and every attempt of every series came to an end that was
/// counted. Families of one scrape are read one after another, so a probe that ends meanwhile is in one and not in the other: over several
/// scrapes each series must come out even at least once.
/// </summary>
internal static class Accounts
{
    private const int Looks = 12;

    /// <summary>A probe that runs, the slot before the first scrape and the one after the last: none of them is lost.</summary>
    private const double Tolerated = 3;

    /// <summary>What has one slot per interval. A watch has events, and Status is asked in between where that would help.</summary>
    private static readonly string[] Slotted = ["put", "get", "get_local"];

    /// <summary>What never came out even, and slots that nothing is known of.</summary>
    /// <param name="exporter">It must be running.</param>
    /// <param name="clock">Of the episode.</param>
    /// <param name="interval">Of the slots.</param>
    /// <param name="paused">How long the machine stood still.</param>
    public static async Task<IReadOnlyList<string>> CheckAsync(
        WatchedExporter exporter, EpisodeClock clock, TimeSpan interval, TimeSpan paused)
    {
        var open = new Dictionary<string, double>();
        IReadOnlyList<string> lost = [];
        for (var i = 0; i < Looks && (i == 0 || open.Values.Any(o => o != 0)); i++)
        {
            var now = clock.Now;
            var scrape = await exporter.AskAsync("/metrics");
            lost = exporter.First is { } first ? LostSlots(first.Text, scrape, now - first.At, interval, paused) : [];
            foreach (var (series, difference) in Differences(scrape))
            {
                open[series] = open.TryGetValue(series, out var least) && Math.Abs(least) <= Math.Abs(difference) ? least : difference;
            }

            await Task.Delay(230); // not in step with the slots
        }

        return
        [
            .. lost,
            .. open.Where(o => o.Value != 0).Select(o =>
                FormattableString.Invariant($"{o.Key}: {o.Value:+0;-0} attempts not counted as success or failure")),
        ];
    }

    /// <summary>Attempts without an end, per series; below zero: ends without an attempt. Pure.</summary>
    public static IEnumerable<(string Series, double Difference)> Differences(string text)
    {
        var scrape = ExpositionText.Parse(text);
        var ends = new Dictionary<string, double>();
        foreach (var (family, operation) in new (string, string?)[]
        {
            ("etcd_probe_failures_total", null), ("etcd_probe_duration_seconds_count", null), (
                "etcd_probe_watch_delivery_seconds_count", "watch"),
            ("etcd_probe_cluster_failures_total", null), ("etcd_probe_cluster_duration_seconds_count", null),
        })
        {
            foreach (var sample in scrape.Samples(family))
            {
                ends[Key(sample, operation)] = ends.GetValueOrDefault(Key(sample, operation)) + sample.Value;
            }
        }

        // An attempt is counted when it ends: what is under way is in neither sum.
        foreach (var attempts in scrape.Samples("etcd_probe_attempts_total").Concat(scrape.Samples("etcd_probe_cluster_attempts_total")))
        {
            var key = Key(attempts, null);
            yield return (key, attempts.Value - ends.GetValueOrDefault(key));
        }
    }

    /// <summary>
    /// Series of which more or fewer slots were used or skipped between two scrapes of one process than the clock says. Pure.
    /// </summary>
    /// <param name="first">The earlier scrape: what has no attempts there is not known to have been due since.</param>
    /// <param name="last">The later one.</param>
    /// <param name="elapsed">Between both.</param>
    /// <param name="interval">Of the slots.</param>
    /// <param name="paused">How long the machine stood still: by so much either scrape may have been late.</param>
    public static IReadOnlyList<string> LostSlots(string first, string last, TimeSpan elapsed, TimeSpan interval, TimeSpan paused)
    {
        var (before, after) = (Slots(first), Slots(last));
        var (due, tolerated) = (elapsed / interval, Tolerated + (paused / interval));
        return
        [
            .. before.Where(b => Math.Abs(after.GetValueOrDefault(b.Key) - b.Value - due) > tolerated).Select(b =>
                FormattableString.Invariant(
                    $"{b.Key}: {after.GetValueOrDefault(b.Key) - b.Value:0} ticks run or skipped in {elapsed.TotalSeconds:0.0} s, ")
                    + FormattableString.Invariant($"expected {due:0.0}")),
        ];
    }

    private static Dictionary<string, double> Slots(string text)
    {
        var scrape = ExpositionText.Parse(text);
        var slots = scrape.Samples("etcd_probe_attempts_total").Concat(scrape.Samples("etcd_probe_cluster_attempts_total"))
            .Where(s => Slotted.Contains(s.Labels["operation"])).ToDictionary(s => Key(s, null), s => s.Value);
        foreach (var skipped in scrape.Samples("etcd_probe_skipped_total").Concat(scrape.Samples("etcd_probe_cluster_skipped_total")))
        {
            if (slots.TryGetValue(Key(skipped, null), out var sum))
            {
                slots[Key(skipped, null)] = sum + skipped.Value;
            }
        }

        return slots;
    }

    private static string Key(ExpositionText.Sample sample, string? operation) =>
        $"{sample.Labels.GetValueOrDefault("etcd_endpoint", "(cluster)")} {operation ?? sample.Labels["operation"]}";
}
