using EtcdProbeExporter.Metrics.Protos;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>
/// Computes the increase between two protobuf scrapes. It covers every request in that period, as Prometheus would see them.
/// </summary>
internal sealed class ScrapeDelta(Stream first, Stream second)
{
    private readonly ILookup<string, Metric> _before = Read(first);
    private readonly ILookup<string, Metric> _after = Read(second);

    /// <summary>Returns the total increase of a counter's series, or of those that have the given label.</summary>
    public double GetIncrease(string counter, (string Name, string Value)? label = null)
    {
        return Sum(_after) - Sum(_before);

        double Sum(ILookup<string, Metric> scrape) =>
            scrape[counter].Where(m => label is null || m.Label.Any(l => (l.Name, l.Value) == label)).Sum(m => m.Counter.Value);
    }

    /// <summary>Returns the labels of each series of a gauge that is nonzero in the second scrape.</summary>
    public IEnumerable<Dictionary<string, string>> GetActiveSeries(string gauge) =>
        _after[gauge].Where(m => m.Gauge.Value != 0).Select(m => m.Label.ToDictionary(l => l.Name, l => l.Value));

    /// <summary>
    /// Returns a quantile in milliseconds across all series of a native histogram. Buckets are 9% wide, and values are interpolated
    /// linearly within a bucket.
    /// </summary>
    public double GetQuantile(double quantile, string histogram, string? operation = null)
    {
        var buckets = GetSignedBuckets(_after, 1).Concat(GetSignedBuckets(_before, -1))
            .GroupBy(b => (b.From, b.To), (bounds, same) => (bounds.From, bounds.To, Count: same.Sum(b => b.Count)))
            .OrderBy(b => b.To)
            .ToList();
        var rank = quantile * buckets.Sum(b => b.Count);
        foreach (var (from, to, count) in buckets)
        {
            if (count > 0 && rank <= count)
            {
                return 1000 * (from + ((to - from) * rank / count));
            }

            rank -= count;
        }

        return double.NaN;

        IEnumerable<(double From, double To, long Count)> GetSignedBuckets(ILookup<string, Metric> scrape, int sign) => scrape[histogram]
            .Where(m => operation is null || m.Label.Any(l => l.Name == "operation" && l.Value == operation))
            .SelectMany(m => DecodeBuckets(m.Histogram))
            .Select(b => b with { Count = sign * b.Count });
    }

    // https://prometheus.io/docs/specs/native_histograms/#buckets
    private static IEnumerable<(double From, double To, long Count)> DecodeBuckets(Histogram histogram)
    {
        yield return (0, 0, (long)histogram.ZeroCount);
        var growth = Math.Pow(2, Math.Pow(2, -histogram.Schema));
        var (index, delta, count) = (0, 0, 0L);
        foreach (var span in histogram.PositiveSpan)
        {
            index += span.Offset;
            for (var i = 0; i < span.Length; i++, index++)
            {
                count += histogram.PositiveDelta[delta++];
                yield return (Math.Pow(growth, index - 1), Math.Pow(growth, index), count);
            }
        }
    }

    private static ILookup<string, Metric> Read(Stream scrape)
    {
        var families = new List<MetricFamily>();
        while (scrape.Position < scrape.Length)
        {
            families.Add(MetricFamily.Parser.ParseDelimitedFrom(scrape));
        }

        return families.SelectMany(f => f.Metric, (family, metric) => (family.Name, metric)).ToLookup(s => s.Name, s => s.metric);
    }
}
