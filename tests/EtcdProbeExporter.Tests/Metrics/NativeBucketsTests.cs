using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Metrics.Protos;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class NativeBucketsTests
{
    private readonly NativeBuckets _buckets = new();

    /// <summary>The expected indexes match those of the Go client.</summary>
    [Theory]
    [InlineData(0.0005, -87)]
    [InlineData(0.001, -79)]
    [InlineData(0.0123, -50)]
    [InlineData(0.1, -26)]
    [InlineData(0.5, -8)]
    [InlineData(1, 0)]
    [InlineData(1.0000001, 1)]
    [InlineData(2, 8)]
    [InlineData(10, 27)]
    [InlineData(double.MaxValue, 8192)]
    [InlineData(double.Epsilon, -8592)]
    public void Bucket_index_matches_the_Go_client(double value, int index) => NativeBuckets.GetBucketIndex(value).Should().Be(index);

    [Fact]
    public void Non_positive_values_count_as_zero_and_non_finite_values_are_ignored()
    {
        foreach (var value in new[] { 0, -1, NativeBuckets.ZeroThreshold, double.NaN, double.PositiveInfinity })
        {
            _buckets.Add(value);
        }

        var histogram = Encode(_buckets);
        (histogram.Schema, histogram.ZeroCount, histogram.ZeroThreshold).Should().Be((3, 3ul, NativeBuckets.ZeroThreshold));
        histogram.PositiveSpan.Should().BeEmpty();
    }

    [Fact]
    public void Realistic_latency_range_keeps_full_resolution()
    {
        foreach (var seconds in new[] { 0.0001, 30, 0.002, 0.002 })
        {
            _buckets.Add(seconds);
        }

        Encode(_buckets).Schema.Should().Be(3);
        DecodeCounts(Encode(_buckets)).Should().BeEquivalentTo(new Dictionary<int, long>
        {
            [NativeBuckets.GetBucketIndex(0.0001)] = 1,
            [NativeBuckets.GetBucketIndex(0.002)] = 2,
            [NativeBuckets.GetBucketIndex(30)] = 1,
        });
    }

    /// <summary>For any input, the bucket limit holds and every value is counted in the bucket that contains it.</summary>
    [Fact]
    public void Wide_value_range_reduces_resolution_without_losing_counts()
    {
        var random = new Random(1);
        for (var iteration = 0; iteration < 200; iteration++)
        {
            var buckets = new NativeBuckets();
            var octaves = random.Next(1, 240);
            var values = Enumerable.Range(0, 50).Select(_ => Math.Pow(2, (random.NextDouble() - 0.5) * octaves)).ToList();
            values.ForEach(buckets.Add);

            var histogram = Encode(buckets);
            var width = Math.Pow(2, -histogram.Schema); // The bucket width, as an exponent of two.
            histogram.PositiveDelta.Count.Should().BeLessThanOrEqualTo(NativeBuckets.MaxBuckets);
            DecodeCounts(histogram).Should().BeEquivalentTo(
                values.CountBy(v => (int)Math.Ceiling(Math.Log2(v) / width)).ToDictionary(g => g.Key, g => (long)g.Value),
                "iteration {0}, schema {1}", iteration, histogram.Schema);
        }
    }

    /// <summary>Short gaps are filled with empty buckets, and longer gaps start a new span.</summary>
    [Fact]
    public void Buckets_are_encoded_as_spans_and_deltas()
    {
        foreach (var (index, count) in new[] { (-50, 3), (-49, 5), (-46, 1), (-40, 2) })
        {
            Enumerable.Repeat(Math.Pow(2, (index - 0.5) / 8), count).ToList().ForEach(_buckets.Add);
        }

        var histogram = Encode(_buckets);

        histogram.PositiveSpan.Select(s => (s.Offset, s.Length)).Should().Equal((-50, 5u), (5, 1u));
        histogram.PositiveDelta.Should().Equal(3, 2, -5, 0, 1, 1);
    }

    private static Histogram Encode(NativeBuckets buckets)
    {
        var histogram = new Histogram();
        buckets.WriteTo(histogram);
        return histogram;
    }

    /// <summary>Decodes the counts of the non-empty buckets, keyed by bucket index.</summary>
    private static Dictionary<int, long> DecodeCounts(Histogram histogram)
    {
        var (index, count, counts, deltas) = (0, 0L, new Dictionary<int, long>(), new Queue<long>(histogram.PositiveDelta));
        foreach (var span in histogram.PositiveSpan)
        {
            index += span.Offset;
            for (var i = 0; i < span.Length; i++, index++)
            {
                count += deltas.Dequeue();
                if (count > 0)
                {
                    counts.Add(index, count);
                }
            }
        }

        return counts;
    }
}
