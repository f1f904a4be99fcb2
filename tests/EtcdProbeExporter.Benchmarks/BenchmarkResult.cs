using System.Globalization;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>
/// The measurements of one prober in one run. Latencies are in milliseconds, and null means that the prober has no such measurement.
/// </summary>
internal sealed record BenchmarkResult(
    double CpuPerInterval, double Memory, double PutP50, double PutP99, double GetP50, double GetP99, double LagP99)
{
    private static readonly (string Name, Func<BenchmarkResult, double?> GetValue)[] Measurements =
    [
        ("put p50, ms", f => f.PutP50),
        ("put p99, ms", f => f.PutP99),
        ("get p50, ms", f => f.GetP50),
        ("get p99, ms", f => f.GetP99),
        ("status p50, ms", f => f.StatusP50),
        ("cluster put p50, ms", f => f.ClusterPutP50),
        ("scheduler lag p99, ms", f => f.LagP99),
        ("skipped ticks", f => f.SkippedTicks),
        ("CPU per interval, ms", f => f.CpuPerInterval),
        ("CPU, millicores", f => f.Millicores),
        ("context switches per second", f => f.ContextSwitches),
        ("memory, MB", f => f.Memory),
        ("memory after 30 scrapes, MB", f => f.MemoryAfterScrapes ?? f.Memory),
        ("CPU per series (text), µs", f => f.CpuPerTextSeries),
        ("CPU per series (protobuf), µs", f => f.CpuPerProtobufSeries),
    ];

    public double? StatusP50 { get; init; }

    public double? ClusterPutP50 { get; init; }

    public double? SkippedTicks { get; init; }

    public double? Millicores { get; init; }

    public double? ContextSwitches { get; init; }

    public double? MemoryAfterScrapes { get; init; }

    public double? CpuPerTextSeries { get; init; }

    public double? CpuPerProtobufSeries { get; init; }

    /// <summary>
    /// Formats a Markdown table with the median of each prober's runs, followed in parentheses by its ratio to
    /// <paramref name="reference"/>.
    /// </summary>
    public static IEnumerable<string> FormatTable(ILookup<string, BenchmarkResult> runs, string reference)
    {
        yield return $"| | {string.Join(" | ", runs.Select(prober => prober.Key))} |";
        yield return $"|---|{string.Concat(runs.Select(_ => "---:|"))}";
        foreach (var (name, getValue) in Measurements)
        {
            var cells =
                from prober in runs
                let median = Median(prober.Select(getValue))
                let ratio = prober.Key == reference ? null : median / Median(runs[reference].Select(getValue))
                select ratio is null ? Format(median) : $"{Format(median)} ({Format(ratio)})";
            yield return $"| {name} | {string.Join(" | ", cells)} |";
        }
    }

    /// <summary>Formats the values in the order of the table rows.</summary>
    public override string ToString() => string.Join(' ', Measurements.Select(measurement => Format(measurement.GetValue(this))));

    private static double? Median(IEnumerable<double?> values) =>
        values.Order().ToList() is { Count: > 0 } sorted ? sorted[sorted.Count / 2] : null;

    private static string Format(double? value) => value?.ToString("0.00", CultureInfo.InvariantCulture) ?? "-";
}
