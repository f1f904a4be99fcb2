using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Network;

namespace EtcdProbeExporter.FaultInjection.Recorder;

/// <summary>Scrapes one target on a fixed schedule, as Prometheus does.</summary>
/// <param name="position">The position among the targets of its kind, which determines the offset of its scrapes.</param>
internal sealed class ScrapeTarget(string name, string address, int position, string labels)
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
        var scrapes = new ScrapeLog(name, _offset, labels);
        for (var due = _offset; due <= duration + _offset; due += Recording.ScrapeInterval)
        {
            await Task.Delay(TimeSpan.FromTicks(Math.Max(0, (due - clock.Elapsed).Ticks)));
            scrapes.Add(await PlainHttp.TryGetAsync($"http://{address}/metrics", ScrapeTimeout));
        }

        return [.. scrapes.GetSeries().Where(series => series.Metric == "up" || metrics.Contains(series.Metric))];
    }
}
