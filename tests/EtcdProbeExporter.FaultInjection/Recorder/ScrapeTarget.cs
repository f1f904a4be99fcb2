using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Network;

namespace EtcdProbeExporter.FaultInjection.Recorder;

/// <summary>Scrapes one target as Prometheus does: on a fixed schedule, with target labels, <c>up</c> and staleness markers.</summary>
/// <param name="position">The position among the targets of its kind, which determines the offset of its scrapes.</param>
internal sealed partial class ScrapeTarget(string name, string address, int position, string labels)
{
    /// <summary>
    /// Only the metrics that the rules use are recorded, to keep the files small. That includes the previous release's rules, so that
    /// they can be compared with today's on the same data.
    /// </summary>
    public static readonly HashSet<string> RuleMetrics =
    [
        .. PreviousRelease.ReadRules().Select(file => file.Content)
            .Concat(Directory.GetFiles(RuleFiles.RulesDirectory, "*.rules.yml").Select(File.ReadAllText))
            .SelectMany(rules => Regex.Matches(rules, @"\w+").Select(word => word.Value)),
    ];

    public static readonly HashSet<string> DashboardMetrics =
        [.. Dashboards.All.SelectMany(dashboard => Regex.Matches(dashboard.Json.GetRawText(), @"etcd_\w+").Select(word => word.Value))];

    private static readonly TimeSpan ScrapeTimeout = TimeSpan.FromSeconds(10);

    private readonly TimeSpan _offset = Recording.OffsetStep * (position % (int)(Recording.ScrapeInterval / Recording.OffsetStep));

    public async Task<IReadOnlyList<RecordedSeries>> RecordAsync(TimeSpan duration, HashSet<string> metrics)
    {
        var clock = Stopwatch.StartNew();
        var scrapes = new List<Dictionary<string, string>>();
        for (var due = _offset; due <= duration + _offset; due += Recording.ScrapeInterval)
        {
            await Task.Delay(TimeSpan.FromTicks(Math.Max(0, (due - clock.Elapsed).Ticks)));
            scrapes.Add(Parse(await PlainHttp.TryGetAsync($"http://{address}/metrics", ScrapeTimeout), metrics));
        }

        return [.. scrapes.SelectMany(scrape => scrape.Keys).Distinct()
            .Select(series => new RecordedSeries(name, _offset, series, [.. scrapes.Select((_, i) => GetValue(series, i))]))];

        string GetValue(string series, int i) =>
            scrapes[i].GetValueOrDefault(series) ?? (i > 0 && scrapes[i - 1].ContainsKey(series) ? "stale" : "_");
    }

    private Dictionary<string, string> Parse(string? body, HashSet<string> metrics) => SampleRegex().Matches(body ?? "")
        .Where(sample => metrics.Contains(sample.Groups["metric"].Value))
        .Select(sample => (
            Series: $"{sample.Groups["metric"]}{{{labels}{(sample.Groups["labels"].Success ? "," : "")}{sample.Groups["labels"]}}}",
            Value: Math.Round(double.Parse(sample.Groups["value"].ValueSpan, CultureInfo.InvariantCulture), 3)))
        .Append((Series: $"up{{{labels}}}", Value: body is null ? 0 : 1))
        .ToDictionary(sample => sample.Series, sample => sample.Value.ToString("0.###", CultureInfo.InvariantCulture));

    [GeneratedRegex(@"^(?<metric>etcd_\w+)(?:\{(?<labels>.+)\})? (?<value>\S+)$", RegexOptions.Multiline)]
    private static partial Regex SampleRegex();
}
