using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Derives from recorded series what another Prometheus would have stored, where the exporter behaves the same.</summary>
internal static class RecordingEdits
{
    private const string NoSample = "_";
    private const string Stale = "stale";

    private static readonly int FaultScrape = (int)(Recording.FaultAt / Recording.ScrapeInterval);

    /// <summary>Keeps every fourth scrape, and spreads the targets over the minute.</summary>
    public static IEnumerable<RecordedSeries> ScrapeOnceAMinute(Recording recorded) => recorded.Series
        .GroupBy(series => (series.Target, series.Offset))
        .SelectMany((target, position) => target.Select(
            series => series.WithValues((value, i) => i % 4 != position % 4 ? NoSample : value == NoSample ? Stale : value)));

    /// <summary>Federation passes no staleness markers, and Prometheus writes none for a series that ends while it restarts.</summary>
    public static IEnumerable<RecordedSeries> WithoutStalenessMarkers(Recording recorded) =>
        recorded.Series.Select(series => series.WithValues((value, _) => value == Stale ? NoSample : value));

    /// <summary>Gives each exporter a new address a minute before the fault, and another one 30s into it.</summary>
    public static IEnumerable<RecordedSeries> WithNewAddresses(Recording recorded)
    {
        var faultScrape = FaultScrape + (int)(recorded.History / Recording.ScrapeInterval);
        int[] starts = [0, faultScrape - 4, faultScrape + 2, int.MaxValue];
        return recorded.Series.SelectMany(series => series.IsMember ? [series] : Enumerable.Range(0, starts.Length - 1)
            .Select(pod => series.PrefixInstance($"pod{pod}-").Between(starts[pod], starts[pod + 1])));
    }

    /// <summary>Scrapes all members at one address, so that only a label that the rules do not know tells them apart.</summary>
    public static IEnumerable<RecordedSeries> WithSharedMemberInstance(Recording recorded) =>
        recorded.Series.Select(series => !series.IsMember ? series : series with
        {
            Name = Regex.Replace(
                series.Name,
                """instance="[^"]*"(,etcd_cluster="\w+"),etcd_endpoint="[^"]*",etcd_member=""",
                """instance="localhost:2381"$1,machine="""),
        });

    /// <summary>Drops the other series of each histogram, as the keep-list of OpenShift's minimal collection profile does.</summary>
    public static IEnumerable<RecordedSeries> WithBucketsOnly(Recording recorded) =>
        recorded.Series.Where(series => !Regex.IsMatch(series.Metric, "_(count|sum)$"));

    /// <summary>Starts the recording some scrapes later, which moves the fault relative to evaluations that are a minute apart.</summary>
    public static IEnumerable<RecordedSeries> Postpone(this IEnumerable<RecordedSeries> recorded, int scrapes) =>
        recorded.Select(series => series with { Values = [.. Enumerable.Repeat(NoSample, scrapes), .. series.Values] });

    /// <summary>Repeats the last value for three minutes, for a page that fires after the end of the recording.</summary>
    public static RecordedSeries Prolong(this RecordedSeries series) =>
        series with { Values = [.. series.Values, .. Enumerable.Repeat(series.Values[^1], 12)] };

    public static IEnumerable<RecordedSeries> WithTeam(this IEnumerable<RecordedSeries> recorded, string team) =>
        recorded.Select(series => series.Replace("{job=", $"{{team=\"{team}\",job="));

    /// <summary>Makes the target's scrapes fail from the fault on.</summary>
    public static RecordedSeries FailScrapes(this RecordedSeries series) => series.Metric == "up"
        ? series.WithValues((value, i) => i < GetFaultScrape(series) ? value : "0")
        : series.RemoveTarget();

    /// <summary>Removes the target from the scrape job at the time of the fault.</summary>
    public static RecordedSeries RemoveTarget(this RecordedSeries series) => series.Between(0, GetFaultScrape(series));

    /// <summary>Replaces the target with one at a new address whose scrapes all fail, as those of a pod that cannot start do.</summary>
    public static IEnumerable<RecordedSeries> ReplaceWithFailingTarget(this RecordedSeries series) => series.Metric == "up"
        ? [series.RemoveTarget(), series.PrefixInstance("new-").WithValues((_, i) => i < GetFaultScrape(series) ? NoSample : "0")]
        : [series.RemoveTarget()];

    public static RecordedSeries PrefixInstance(this RecordedSeries series, string prefix) =>
        series.Replace("instance=\"", $"instance=\"{prefix}");

    public static RecordedSeries Replace(this RecordedSeries series, string text, string replacement) =>
        series with { Name = series.Name.Replace(text, replacement, StringComparison.Ordinal) };

    /// <summary>Returns the target's first scrape after the fault. One at the very time of the fault still succeeds.</summary>
    private static int GetFaultScrape(RecordedSeries series) => FaultScrape + (series.Offset == TimeSpan.Zero ? 1 : 0);

    private static RecordedSeries Between(this RecordedSeries series, int firstScrape, int endScrape) =>
        series.WithValues((value, i) => i == endScrape ? Stale : i >= firstScrape && i < endScrape ? value : NoSample);

    private static RecordedSeries WithValues(this RecordedSeries series, Func<string, int, string> getValue) =>
        series with { Values = [.. series.Values.Select(getValue)] };
}
