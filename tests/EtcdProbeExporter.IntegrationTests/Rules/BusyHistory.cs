using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Gives a recording the past of a production cluster. Its two calm minutes become an hour, and the members make 100 fast fsyncs and 10
/// fast commits per second whenever their disks are fast. A percentile or a budget then takes much longer to notice a fault.
/// </summary>
/// <remarks>
/// promtool evaluates every rule at every step, and a whole hour makes a replay ten times as slow. The history is therefore only as long
/// as the 5m ranges need, and the counters gain the rest of the hour at once, after its first minute.
/// </remarks>
internal static partial class BusyHistory
{
    private static readonly TimeSpan Length = TimeSpan.FromMinutes(5);

    private static readonly int AddedScrapes = (int)(Length / Recording.ScrapeInterval);

    private static readonly int SkippedScrapes = (int)((TimeSpan.FromHours(1) - Recording.FaultAt - Length) / Recording.ScrapeInterval);

    private static readonly int LastCalmScrape = (int)(Recording.FaultAt / Recording.ScrapeInterval) - 1;

    private static readonly TimeSpan MaxCalmLatency = TimeSpan.FromMilliseconds(16);

    private static readonly TimeSpan FastLatency = TimeSpan.FromMilliseconds(3);

    public static Recording Add(Recording recording)
    {
        var totals = recording.Series.Where(series => series.Name.Contains("le=\"+Inf\"", StringComparison.Ordinal))
            .ToLookup(series => (series.Target, GetHistogram(series)));
        var extended = recording.Series.Select(series => Extend(series, SelectPace(series))).ToList();
        var fastBuckets = extended.Where(series => series.IsMember && series.Name.EndsWith("le=\"0.032\"}", StringComparison.Ordinal))
            .ToDictionary(GetHistogram);
        var loaded = extended.Select(series =>
            DiskHistogramRegex().IsMatch(series.Metric) ? AddFastOperations(series, fastBuckets[GetHistogram(series)]) : series);
        return new Recording([.. loaded]) { History = Length };

        // The history is calm, so it does not repeat a slow operation that a busy recording machine caused before the fault.
        RecordedSeries SelectPace(RecordedSeries series) =>
            GetBound(series) >= MaxCalmLatency.TotalSeconds ? totals[(series.Target, GetHistogram(series))].First() : series;
    }

    /// <summary>Until the fault, a gauge has its last calm value, and a counter rises as the pace did in the last calm minute.</summary>
    private static RecordedSeries Extend(RecordedSeries series, RecordedSeries pace)
    {
        // Revisions that stay apart for minutes would show two clusters with one ID, whose exporters the rules do not compare.
        if (series.Metric == "etcd_probe_cluster_revision")
        {
            return series with { Values = [.. Enumerable.Repeat("_", AddedScrapes), .. series.Values] };
        }

        var calm = Parse(series.Values[LastCalmScrape]);
        var faulty = series.Values.Skip(LastCalmScrape);
        var calmScrapes = AddedScrapes + LastCalmScrape;
        List<string> values = [.. Enumerable.Repeat(calm is null ? "_" : series.Values[LastCalmScrape], calmScrapes), .. faulty];

        // A busy recording machine makes a heartbeat late now and then.
        if (!CounterRegex().IsMatch(series.Metric) || series.Metric.EndsWith("_failures_total", StringComparison.Ordinal))
        {
            return series with { Values = values };
        }

        var step = (Parse(pace.Values[LastCalmScrape]) - Parse(pace.Values[LastCalmScrape - 4])) / 4 ?? 0;
        return series with { Values = AddToCounter(values, i => i <= calmScrapes ? CountIntervals(i) * step : 0) };
    }

    private static RecordedSeries AddFastOperations(RecordedSeries series, RecordedSeries fastBucket)
    {
        var perSecond = series.Metric.Contains("wal_fsync", StringComparison.Ordinal) ? 100 : 10;
        var perScrape = perSecond * Recording.ScrapeInterval.TotalSeconds * GetWeight(series);
        return series with { Values = AddToCounter(series.Values, i => WasFast(i) ? CountIntervals(i) * perScrape : 0) };

        bool WasFast(int scrape) => scrape > 0 && Parse(fastBucket.Values[scrape]) > Parse(fastBucket.Values[scrape - 1]);
    }

    /// <summary>Returns the number of scrape intervals that have passed since the previous scrape.</summary>
    private static int CountIntervals(int scrape) => scrape * Recording.ScrapeInterval == TimeSpan.FromMinutes(1) ? 1 + SkippedScrapes : 1;

    /// <summary>Returns what one fast operation adds to a series of a histogram.</summary>
    private static double GetWeight(RecordedSeries series)
    {
        if (series.Metric.EndsWith("_sum", StringComparison.Ordinal))
        {
            return FastLatency.TotalSeconds;
        }

        return GetBound(series) < FastLatency.TotalSeconds ? 0 : 1;
    }

    /// <summary>Adds to a counter at each scrape. A restart of the process resets the additions too.</summary>
    private static List<string> AddToCounter(IReadOnlyList<string> values, Func<int, double> getIncrease)
    {
        var result = new List<string>();
        var added = 0.0;
        var previous = 0.0;
        foreach (var (scrape, text) in values.Index())
        {
            if (Parse(text) is not { } value)
            {
                result.Add(text);
                continue;
            }

            added = value < previous ? 0 : added + getIncrease(scrape);
            previous = value;
            result.Add(Format(value + added));
        }

        return result;
    }

    /// <summary>Returns what the series of one member's histogram have in common.</summary>
    private static string GetHistogram(RecordedSeries series) =>
        BoundRegex().Replace(series.Name, "").Replace(series.Metric, CounterRegex().Replace(series.Metric, ""), StringComparison.Ordinal);

    /// <summary>Returns the upper bound of a finite bucket, or null for any other series.</summary>
    private static double? GetBound(RecordedSeries series) => Parse(BoundRegex().Match(series.Name).Groups[1].Value);

    private static double? Parse(string value) => double.TryParse(value, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string Format(double value) => value.ToString("0.###", CultureInfo.InvariantCulture);

    [GeneratedRegex("_(total|bucket|sum|count)$")]
    private static partial Regex CounterRegex();

    [GeneratedRegex("^etcd_disk_(wal_fsync|backend_commit)_duration_seconds_")]
    private static partial Regex DiskHistogramRegex();

    [GeneratedRegex(",le=\"([^\"]+)\"")]
    private static partial Regex BoundRegex();
}
