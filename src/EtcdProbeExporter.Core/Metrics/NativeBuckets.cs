using EtcdProbeExporter.Metrics.Protos;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Stores the bucket counts of a native histogram (https://prometheus.io/docs/specs/native_histograms/). The bucket bounds grow by a
/// constant factor, so quantiles have the same relative error at one millisecond as at ten seconds. If the values span more than
/// <see cref="MaxBuckets"/> buckets, adjacent buckets are merged in pairs. This class is not thread-safe.
/// </summary>
internal sealed class NativeBuckets
{
    /// <summary>The initial resolution. Each bound is 2^(1/8) times the previous one, which is about 9% larger.</summary>
    public const int MaxSchema = 3;

    public const int MaxBuckets = 160;

    /// <summary>The upper bound of the zero bucket. The value is 2^-128, as in the Go client.</summary>
    public const double ZeroThreshold = 2.938735877055719e-39;

    /// <summary>The number of buckets allocated at a time. Most latencies of one operation are within a factor of 16.</summary>
    private const int GrowthStep = 4 << MaxSchema;

    private int _schema = MaxSchema;
    private ulong _zeroCount;
    private int _firstIndex; // The bucket index of _counts[0].
    private ulong[] _counts = []; // The counts of consecutive buckets.

    // The lower bounds of the buckets between 0.5 and 1, which are 2^(i/8) / 2. The digits match the Go client (prometheus/histogram.go,
    // nativeHistogramBounds).
    private static ReadOnlySpan<double> Bounds =>
    [
        0.5, 0.5452538663326288, 0.5946035575013605, 0.6484197773255048, 0.7071067811865475, 0.7711054127039704, 0.8408964152537144,
        0.9170040432046711,
    ];

    /// <summary>
    /// Records a value. NaN and positive infinity are ignored. Negative values count as zero, because the exporter never measures any.
    /// </summary>
    public void Add(double value)
    {
        if (value <= ZeroThreshold)
        {
            _zeroCount++;
        }
        else if (double.IsFinite(value))
        {
            var index = Downscale(GetBucketIndex(value), MaxSchema - _schema);
            index = Downscale(index, EnsureBucket(index));
            _counts[index - _firstIndex]++;
        }
    }

    /// <summary>
    /// Encodes the buckets as spans of consecutive buckets, with each count as a delta from the previous one. A gap of up to two empty
    /// buckets is filled, because that takes less space than a new span. See makeBuckets in
    /// https://github.com/prometheus/client_golang/blob/v1.20.5/prometheus/histogram.go.
    /// </summary>
    public void WriteTo(Histogram message)
    {
        // The zero threshold marks a histogram as native even before its first observation.
        message.ZeroThreshold = ZeroThreshold;
        message.ZeroCount = _zeroCount;
        message.Schema = _schema;
        message.PositiveSpan.Clear();
        message.PositiveDelta.Clear();
        var nextIndex = 0;
        var previousCount = 0L;
        for (var i = 0; i < _counts.Length; i++)
        {
            if (_counts[i] == 0)
            {
                continue;
            }

            var gap = _firstIndex + i - nextIndex;
            if (message.PositiveSpan.Count == 0 || gap > 2)
            {
                message.PositiveSpan.Add(new BucketSpan { Offset = gap });
                gap = 0;
            }

            for (; gap > 0; gap--)
            {
                AppendBucket(0);
            }

            AppendBucket((long)_counts[i]);
            nextIndex = _firstIndex + i + 1;
        }

        void AppendBucket(long count)
        {
            message.PositiveSpan[^1].Length++;
            message.PositiveDelta.Add(count - previousCount);
            previousCount = count;
        }
    }

    /// <summary>Returns the index i of the bucket (2^((i-1)/8), 2^(i/8)] that contains a positive, finite value.</summary>
    public static int GetBucketIndex(double value)
    {
        var exponent = Math.ILogB(value); // value = 2^exponent * [1, 2)
        var position = Bounds.BinarySearch(Math.ScaleB(value, -exponent - 1));
        return (exponent << MaxSchema) + (position < 0 ? ~position : position);
    }

    // Each step squares the growth factor and merges adjacent buckets. Only the upper bounds with an even index remain.
    private static int Downscale(int index, int steps) => (index + (1 << steps) - 1) >> steps;

    /// <summary>Extends the stored range to include a bucket, and returns the number of times the resolution was halved.</summary>
    private int EnsureBucket(int index)
    {
        if (index >= _firstIndex && index - _firstIndex < _counts.Length)
        {
            return 0;
        }

        var steps = 0;
        var first = index;
        var last = index;
        if (_counts.Length > 0)
        {
            first = Math.Min(first, _firstIndex + Array.FindIndex(_counts, count => count > 0));
            last = Math.Max(last, _firstIndex + Array.FindLastIndex(_counts, count => count > 0));
        }

        while (last - first >= MaxBuckets)
        {
            steps++;
            first = Downscale(first, steps: 1);
            last = Downscale(last, steps: 1);
        }

        // Allocate spare buckets, so that the array is not copied repeatedly during the first observations.
        first = Math.Max(first & -GrowthStep, last - MaxBuckets + 1);
        last = Math.Min(last | (GrowthStep - 1), first + MaxBuckets - 1);
        var counts = new ulong[last - first + 1];
        for (var i = 0; i < _counts.Length; i++)
        {
            if (_counts[i] > 0)
            {
                counts[Downscale(_firstIndex + i, steps) - first] += _counts[i];
            }
        }

        _schema -= steps;
        _firstIndex = first;
        _counts = counts;
        return steps;
    }
}
