using System.Buffers;
using System.Buffers.Binary;
using EtcdProbeExporter.Metrics.Protos;
using Google.Protobuf;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Writes the protobuf exposition format, which prometheus-net does not support. The output is a sequence of length-prefixed
/// <c>MetricFamily</c> messages (<c>encoding=delimited</c>) with native buckets and start timestamps. The metrics must not change during a
/// write. This class is not thread-safe: it reuses one message for all histograms, so that a scrape does not allocate in proportion to its
/// size.
/// </summary>
/// <param name="classic">Whether histograms include classic buckets in addition to the native ones.</param>
internal sealed class ProtobufWriter(MetricRegistry registry, bool classic)
{
    public const string ContentType = "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    /// <summary>The tag of the value field in a <see cref="Gauge"/> or <see cref="Counter"/>: field 1, 64-bit wire type.</summary>
    private const byte ValueTag = (Gauge.ValueFieldNumber << 3) | 1;

    private readonly ArrayBufferWriter<byte> _all = new();
    private readonly ArrayBufferWriter<byte> _head = new();
    private readonly Histogram _histogram = new();

    /// <summary>Writes every family that has at least one series.</summary>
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

    /// <summary>
    /// Writes a gauge or a counter. Protobuf allows fields in any order, so the value goes last. Only those eight bytes change between
    /// scrapes, and the prefix is cached.
    /// </summary>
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

    /// <summary>Writes the start of a <c>Metric</c> message: its labels, then the tag and size of the nested value message.</summary>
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

    /// <summary>Encodes the labels sorted by name, because the Prometheus parser expects them in storage order.</summary>
    private static byte[] LabelsOf(Metric row, Series series)
    {
        var message = new Protos.Metric();
        message.Label.AddRange(row.Labels.Zip(series.Labels, (name, value) => new LabelPair { Name = name, Value = value })
            .OrderBy(label => label.Name, StringComparer.Ordinal));
        return message.ToByteArray();
    }

    /// <summary>Writes the tag of a length-delimited field (https://protobuf.dev/programming-guides/encoding/#structure).</summary>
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
