using System.Globalization;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>
/// The measurements of one prober in one run. Latencies are in milliseconds, and null means that the prober has no such measurement.
/// </summary>
internal sealed record Figures(double CpuOfRound, double Memory, double PutP50, double PutP99, double GetP50, double GetP99, double LagP99)
{
    private static readonly (string Name, Func<Figures, double?> Of)[] Rows =
    [
        ("put p50, ms", f => f.PutP50),
        ("put p99, ms", f => f.PutP99),
        ("get p50, ms", f => f.GetP50),
        ("get p99, ms", f => f.GetP99),
        ("status p50, ms", f => f.StatusP50),
        ("cluster put p50, ms", f => f.ClusterPutP50),
        ("scheduler lag p99, ms", f => f.LagP99),
        ("skipped ticks", f => f.Skipped),
        ("CPU per interval, ms", f => f.CpuOfRound),
        ("memory, MB", f => f.Memory),
        ("memory after 30 scrapes, MB", f => f.MemoryAfterScrapes ?? f.Memory),
        ("CPU per series (text), µs", f => f.CpuOfText),
        ("CPU per series (protobuf), µs", f => f.CpuOfProtobuf),
    ];

    public double? StatusP50 { get; init; }

    public double? ClusterPutP50 { get; init; }

    public double? Skipped { get; init; }

    public double? MemoryAfterScrapes { get; init; }

    public double? CpuOfText { get; init; }

    public double? CpuOfProtobuf { get; init; }

    /// <summary>
    /// Formats a Markdown table with the median of each prober's runs, followed in parentheses by its ratio to <paramref name="peer"/>.
    /// </summary>
    public static IEnumerable<string> Table(ILookup<string, Figures> turns, string peer)
    {
        yield return $"| | {string.Join(" | ", turns.Select(who => who.Key))} |";
        yield return $"|---|{string.Concat(turns.Select(_ => "---:|"))}";
        foreach (var (name, of) in Rows)
        {
            var cells =
                from who in turns
                let median = Median(who.Select(of))
                let ratio = who.Key == peer ? null : median / Median(turns[peer].Select(of))
                select ratio is null ? Text(median) : $"{Text(median)} ({Text(ratio)})";
            yield return $"| {name} | {string.Join(" | ", cells)} |";
        }
    }

    /// <summary>Formats the values in the order of the table rows.</summary>
    public override string ToString() => string.Join(' ', Rows.Select(row => Text(row.Of(this))));

    private static double? Median(IEnumerable<double?> values) =>
        values.Order().ToList() is { Count: > 0 } sorted ? sorted[sorted.Count / 2] : null;

    private static string Text(double? value) => value?.ToString("0.00", CultureInfo.InvariantCulture) ?? "-";
}
