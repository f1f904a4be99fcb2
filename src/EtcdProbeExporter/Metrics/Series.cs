using Google.Protobuf.WellKnownTypes;
using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// A series of the library, and what that does not keep of it: native buckets, when counting began, and its labels in protobuf.
/// </summary>
internal sealed class Series(Metric row, ChildBase child, string[] labels, Timestamp began)
{
    private readonly ulong[] _counts = row.Type == MetricType.Histogram ? new ulong[row.Bounds.Length] : [];

    /// <summary>The values, in the order of the row.</summary>
    public string[] Labels => labels;

    /// <summary>Null of a gauge, and of what is counted elsewhere.</summary>
    public Timestamp? Began => row.Type is MetricType.Counter or MetricType.Histogram ? began : null;

    /// <summary>Of a gauge or a counter.</summary>
    public double Value => child is Gauge.Child gauge ? gauge.Value : ((Counter.Child)child).Value;

    /// <summary>Of a histogram.</summary>
    public double Sum => ((Histogram.Child)child).Sum;

    /// <inheritdoc cref="Sum"/>
    public long Count => ((Histogram.Child)child).Count;

    /// <summary>Of a histogram: how many values lie in each of the row's buckets, and not in the one before.</summary>
    public ReadOnlySpan<ulong> Counts => _counts;

    /// <inheritdoc cref="Sum"/>
    public NativeBuckets Native => field ??= new();

    /// <summary>What <see cref="ProtobufWriter"/> writes the same each time, from the first time on.</summary>
    public byte[]? Written { get; set; }

    /// <summary>What a gauge shows or a total has reached, what is added to a counter, what a histogram observes.</summary>
    public void Record(double value)
    {
        switch (child)
        {
            case Gauge.Child gauge:
                gauge.Set(value);
                break;
            case Counter.Child counter when row.Type == MetricType.Total:
                counter.IncTo(value);
                break;
            case Counter.Child counter:
                counter.Inc(value);
                break;
            case Histogram.Child histogram:
                histogram.Observe(value);
                Native.Add(value);
                var found = Array.BinarySearch(row.Bounds, value);
                var bucket = found < 0 ? ~found : found;
                if (bucket < _counts.Length && !double.IsNaN(value))
                {
                    _counts[bucket]++;
                }

                break;
        }
    }

    /// <summary>Shows it although it has no value yet.</summary>
    public void Publish() => child.Publish();

    public void Remove() => child.Remove();
}
