using Google.Protobuf.WellKnownTypes;
using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Wraps a prometheus-net series and adds the data that the library does not track: native buckets, the start timestamp and the encoded
/// protobuf labels.
/// </summary>
internal sealed class Series(MetricDefinition definition, ChildBase child, string[] labels, Timestamp startedAt)
{
    private readonly ulong[] _bucketCounts = definition.Type == MetricType.Histogram ? new ulong[definition.Bounds.Length] : [];

    /// <summary>The label values, in the order of the definition's label names.</summary>
    public string[] Labels => labels;

    /// <summary>The time at which counting started, or null for gauges and for counters that are maintained elsewhere.</summary>
    public Timestamp? StartedAt => definition.Type is MetricType.Counter or MetricType.Histogram ? startedAt : null;

    /// <summary>The current value of a gauge or a counter.</summary>
    public double Value => child is Gauge.Child gauge ? gauge.Value : ((Counter.Child)child).Value;

    /// <summary>The sum of a histogram's observations.</summary>
    public double Sum => ((Histogram.Child)child).Sum;

    /// <summary>The number of a histogram's observations.</summary>
    public long Count => ((Histogram.Child)child).Count;

    /// <summary>The number of observations in each classic bucket of a histogram. The counts are not cumulative.</summary>
    public ReadOnlySpan<ulong> BucketCounts => _bucketCounts;

    /// <summary>The native buckets of a histogram.</summary>
    public NativeBuckets Native => field ??= new();

    /// <summary>The bytes that <see cref="ProtobufWriter"/> reuses in every scrape, or null before the first protobuf scrape.</summary>
    public byte[]? EncodedPrefix { get; set; }

    /// <summary>Sets a gauge, advances a total, increments a counter or observes a histogram value, depending on the metric type.</summary>
    public void Record(double value)
    {
        switch (child)
        {
            case Gauge.Child gauge:
                gauge.Set(value);
                break;
            case Counter.Child counter when definition.Type == MetricType.Total:
                counter.IncTo(value);
                break;
            case Counter.Child counter:
                counter.Inc(value);
                break;
            case Histogram.Child histogram:
                histogram.Observe(value);
                Native.Add(value);
                var found = Array.BinarySearch(definition.Bounds, value);
                var bucket = found < 0 ? ~found : found;
                if (bucket < _bucketCounts.Length && !double.IsNaN(value))
                {
                    _bucketCounts[bucket]++;
                }

                break;
        }
    }

    /// <summary>Exports the series even though it has no value yet.</summary>
    public void Publish() => child.Publish();

    public void Remove() => child.Remove();
}
