using System.Buffers;
using EtcdProbeExporter.Metrics.Protos;
using Google.Protobuf;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Writes what the library cannot: protobuf, one length-prefixed <c>MetricFamily</c> after the other as Prometheus'
/// <c>encoding=delimited</c> wants it, with native buckets and the times at which counting began. To be used while nothing changes the
/// metrics, by one thread at a time: the same few messages serve for all series, so that a scrape leaves no garbage of its size.
/// </summary>
/// <param name="classic">Whether histograms have classic buckets beside the native ones.</param>
internal sealed class ProtobufWriter(MetricRegistry registry, bool classic)
{
    public const string ContentType = "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    private readonly ArrayBufferWriter<byte> _all = new();
    private readonly ArrayBufferWriter<byte> _head = new();
    private readonly Gauge _gauge = new();
    private readonly Counter _counter = new();
    private readonly Histogram _histogram = new();

    /// <summary>A family without series is not written.</summary>
    public void Write(Stream output)
    {
        foreach (var family in registry.Families)
        {
            _all.ResetWrittenCount();
            _histogram.Bucket.Clear();
            _histogram.Bucket.AddRange(classic ? family.Row.Bounds.Select(bound => new Bucket { UpperBound = bound }) : []);
            foreach (var series in family.Series)
            {
                Write(family.Row, series);
            }

            if (_all.WrittenCount > 0)
            {
                var head = HeadOf(family.Row);
                _head.ResetWrittenCount();
                WriteVarint(head.CalculateSize() + _all.WrittenCount, _head);
                head.WriteTo(_head);
                output.Write(_head.WrittenSpan);
                output.Write(_all.WrittenSpan);
            }
        }
    }

    private static MetricFamily HeadOf(Metric row) => new()
    {
        Name = row.Name,
        Help = row.Help,
        Type = row.Type switch
        {
            MetricType.Gauge => Protos.MetricType.Gauge,
            MetricType.Histogram => Protos.MetricType.Histogram,
            _ => Protos.MetricType.Counter,
        },
    };

    /// <summary>A message <c>Metric</c>: its labels, and one of three messages with the value.</summary>
    private void Write(Metric row, Series series)
    {
        var labels = series.Written ??= LabelsOf(row, series);
        var (field, value) = ValueOf(row, series);
        var size = value.CalculateSize();
        WriteTag(MetricFamily.MetricFieldNumber, _all);
        WriteVarint(labels.Length + 1 + SizeOf(size) + size, _all);
        _all.Write(labels);
        WriteTag(field, _all);
        WriteVarint(size, _all);
        value.WriteTo(_all);
    }

    private (int Field, IMessage Message) ValueOf(Metric row, Series series)
    {
        switch (row.Type)
        {
            case MetricType.Gauge:
                _gauge.Value = series.Value;
                return (Protos.Metric.GaugeFieldNumber, _gauge);
            case MetricType.Histogram:
                Fill(_histogram, series);
                return (Protos.Metric.HistogramFieldNumber, _histogram);
            default:
                (_counter.Value, _counter.StartTimestamp) = (series.Value, series.Began);
                return (Protos.Metric.CounterFieldNumber, _counter);
        }
    }

    private static void Fill(Histogram message, Series series)
    {
        (message.SampleCount, message.SampleSum, message.StartTimestamp) = ((ulong)series.Count, series.Sum, series.Began);
        var sum = 0ul;
        for (var i = 0; i < message.Bucket.Count; i++)
        {
            sum += series.Counts[i];
            message.Bucket[i].CumulativeCount = sum;
        }

        series.Native.WriteTo(message);
    }

    /// <summary>Sorted by name: the parser wants them as it stores them.</summary>
    private static byte[] LabelsOf(Metric row, Series series)
    {
        var message = new Protos.Metric();
        message.Label.AddRange(row.Labels.Zip(series.Labels, (name, value) => new LabelPair { Name = name, Value = value })
            .OrderBy(label => label.Name, StringComparer.Ordinal));
        return message.ToByteArray();
    }

    /// <summary>Of a field that holds a message (https://protobuf.dev/programming-guides/encoding/#structure).</summary>
    private static void WriteTag(int field, ArrayBufferWriter<byte> output) => output.Write([(byte)((field << 3) | 2)]);

    private static int SizeOf(int value) => CodedOutputStream.ComputeInt32Size(value);

    private static void WriteVarint(int value, ArrayBufferWriter<byte> output)
    {
        var span = output.GetSpan(5);
        var at = 0;
        for (; value > 0x7f; value >>= 7)
        {
            span[at++] = (byte)(value | 0x80);
        }

        span[at++] = (byte)value;
        output.Advance(at);
    }
}
