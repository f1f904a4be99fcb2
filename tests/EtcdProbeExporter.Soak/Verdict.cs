using System.Globalization;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Soak;

/// <summary>The final report of a soak test, with one row for each measurement and whether it passed.</summary>
internal sealed class Verdict
{
    private readonly List<(string What, string Value, bool? Right)> _rows = [];

    public bool IsRight => _rows.TrueForAll(r => r.Right != false);

    /// <param name="what">The name of the measurement.</param>
    /// <param name="value">The measured value.</param>
    /// <param name="right">Whether the check passed, or null for an informational row.</param>
    public void Add(string what, string value, bool? right = null) => _rows.Add((what, value, right));

    public void AddProcess(ProcessSamples samples, TimeSpan duration)
    {
        var (descriptors, memory) = (samples.Descriptors, samples.Memory);
        var grows = descriptors.Slope() is { } slope && slope.PerHour - (2 * slope.Error) >= 20;
        Add("file descriptors", Describe(descriptors), !grows || descriptors.Max < 2 * descriptors.First);
        Add("memory (MB)", Describe(memory), duration < TimeSpan.FromMinutes(30) ? null : memory.Slope() is not { PerHour: >= 30 });
        Add("threads", Describe(samples.Threads));
    }

    public void AddLog(LogAccount log, TimeSpan duration)
    {
        var levels = log.ByLevel.OrderBy(l => l.Key, StringComparer.Ordinal).Select(l => $"{l.Key} {l.Value}");
        Add("log lines per minute", Text($"{log.Lines / duration.TotalMinutes:0.0} ({string.Join(", ", levels)})"));
        foreach (var (shape, count) in log.Commonest)
        {
            Add("  frequent message", Text($"{count,5}  {shape}"));
        }

        Add("longest log line", Text($"{log.Longest} characters"));
        Add("unexpected log errors", Text($"{log.Unexpected.Count}"), log.Unexpected.Count == 0);
    }

    public void AddScrape(Scrape scrape)
    {
        var errors = scrape.Text.Samples("etcd_probe_exporter_internal_errors_total").Where(s => s.Value != 0).ToList();
        Add("internal errors", errors.Count == 0 ? "0" : string.Join(", ", errors), errors.Count == 0);
        var violations = scrape.Text.Samples("etcd_probe_consistency_violations_total").Where(s => s.Value != 0).ToList();
        Add("violations in the last scrape", violations.Count == 0 ? "0" : string.Join(", ", violations), violations.Count == 0);
    }

    public void AddWitness(Witness witness)
    {
        var verdicts = witness.Verdicts;
        var counts = string.Join(", ", verdicts.Select(v => $"{v.Key} {v.Value}"));
        Add("scrapes per split-brain state", counts, !verdicts.ContainsKey("confirmed"));
        foreach (var cluster in witness.Changes.GroupBy(c => c.Key.Split(' ')[0]))
        {
            Add($"state changes in {cluster.Key}", string.Join(", ", cluster.Select(c => $"{c.Key.Split(' ')[1]} {c.Value}")));
        }
    }

    public void Print()
    {
        Console.WriteLine();
        foreach (var (what, value, right) in _rows)
        {
            Console.WriteLine($"{(right is null ? "    " : right.Value ? "ok  " : "FAIL")} {what,-33} {value}");
        }

        Console.WriteLine();
        Console.WriteLine(IsRight ? "soak test passed" : "soak test failed");
    }

    private static string Describe(Trend trend)
    {
        var slope = trend.Slope() is { } s ? Text($"{s.PerHour:0.0} ± {s.Error:0.0} per hour") : "unknown";
        return Text($"first {trend.First:0}, last {trend.Last:0}, max {trend.Max:0}, second-half slope {slope}");
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
