using System.Buffers;
using System.Buffers.Binary;
using EtcdProbeExporter.Metrics.Protos;
using Google.Protobuf;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Writes what the library cannot: protobuf, one length-prefixed <c>MetricFamily</c> after the other as Prometheus'
/// <c>encoding=delimited</c> wants it, with native buckets and the times at which counting began. To be used while nothing changes the
/// metrics, by one thread at a time: the same message serves for all histograms, so that a scrape leaves no garbage of its size.
/// </summary>
/// <param name="classic">Whether histograms have classic buckets beside the native ones.</param>
internal sealed class ProtobufWriter(MetricRegistry registry, bool classic)
{
    public const string ContentType = "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    /// <summary>Field 1, eight bytes: the value of a <see cref="Gauge"/> and of a <see cref="Counter"/>.</summary>
    private const byte ValueTag = (Gauge.ValueFieldNumber << 3) | 1;

    private readonly ArrayBufferWriter<byte> _all = new();
    private readonly ArrayBufferWriter<byte> _head = new();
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
                if (family.Row.Type == MetricType.Histogram)
                {
                    WriteHistogram(family.Row, series);
                }
                else
                {
                    WriteNumber(family.Row, series);
                }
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

    private void WriteHistogram(Metric row, Series series)
    {
        Fill(_histogram, series);
        Begin(series.Written ??= LabelsOf(row, series), Protos.Metric.HistogramFieldNumber, _histogram.CalculateSize(), _all);
        _histogram.WriteTo(_all);
    }

    /// <summary>Fields may come in any order: with the value as the last one, only eight bytes differ from scrape to scrape.</summary>
    private void WriteNumber(Metric row, Series series)
    {
        var before = series.Written ??= BeforeValue(row, series);
        var room = _all.GetSpan(before.Length + sizeof(double));
        before.CopyTo(room);
        BinaryPrimitives.WriteDoubleLittleEndian(room[before.Length..], series.Value);
        _all.Advance(before.Length + sizeof(double));
    }

    private byte[] BeforeValue(Metric row, Series series)
    {
        var field = row.Type == MetricType.Gauge ? Protos.Metric.GaugeFieldNumber : Protos.Metric.CounterFieldNumber;
        var began = series.Began is null ? [] : new Counter { StartTimestamp = series.Began }.ToByteArray();
        _head.ResetWrittenCount();
        Begin(LabelsOf(row, series), field, began.Length + 1 + sizeof(double), _head);
        return [.. _head.WrittenSpan, .. began, ValueTag];
    }

    /// <summary>A message <c>Metric</c> with its labels, up to the message of that size in it that has the value.</summary>
    private static void Begin(byte[] labels, int field, int size, ArrayBufferWriter<byte> output)
    {
        WriteTag(MetricFamily.MetricFieldNumber, output);
        WriteVarint(labels.Length + 1 + SizeOf(size) + size, output);
        output.Write(labels);
        WriteTag(field, output);
        WriteVarint(size, output);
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
