using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.FaultInjection.Recorder;

/// <summary>Stores the scrapes of one target as Prometheus does: with target labels, <c>up</c> and staleness markers.</summary>
/// <param name="offset">The time of the first scrape.</param>
internal sealed partial class ScrapeLog(string target, TimeSpan offset, string labels)
{
    private readonly List<Dictionary<string, string>> _scrapes = [];

    public static string FormatExporterLabels(string name) => $"job=\"kv-probe\",instance=\"{name}:10379\"";

    public static string FormatMemberLabels(string endpoint, string name) =>
        $"job=\"kv-members\",instance=\"{endpoint}\",etcd_cluster=\"default\",etcd_endpoint=\"{endpoint}\",etcd_member=\"{name}\"";

    /// <param name="body">The response in the text format, or null if the scrape failed.</param>
    public void Add(string? body) => _scrapes.Add(SampleRegex().Matches(body ?? "")
        .Select(sample => (
            Series: $"{sample.Groups["metric"]}{{{labels}{(sample.Groups["labels"].Success ? "," : "")}{sample.Groups["labels"]}}}",
            Value: Math.Round(double.Parse(sample.Groups["value"].ValueSpan, CultureInfo.InvariantCulture), 3)))
        .Append((Series: $"up{{{labels}}}", Value: body is null ? 0 : 1))
        .ToDictionary(sample => sample.Series, sample => sample.Value.ToString("0.###", CultureInfo.InvariantCulture)));

    public IEnumerable<RecordedSeries> GetSeries() => _scrapes.SelectMany(scrape => scrape.Keys).Distinct()
        .Select(series => new RecordedSeries(target, offset, series, [.. _scrapes.Select((_, i) => GetValue(series, i))]));

    private string GetValue(string series, int index) =>
        _scrapes[index].GetValueOrDefault(series) ?? (index > 0 && _scrapes[index - 1].ContainsKey(series) ? "stale" : "_");

    [GeneratedRegex(@"^(?<metric>etcd_\w+)(?:\{(?<labels>.+)\})? (?<value>\S+)$", RegexOptions.Multiline)]
    private static partial Regex SampleRegex();
}
