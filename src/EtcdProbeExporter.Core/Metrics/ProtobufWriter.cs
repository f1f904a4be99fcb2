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
/// <param name="includeClassicBuckets">Whether histograms include classic buckets in addition to the native ones.</param>
internal sealed class ProtobufWriter(MetricRegistry registry, bool includeClassicBuckets)
{
    public const string ContentType = "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    /// <summary>The tag of the value field in a <see cref="Gauge"/> or <see cref="Counter"/>: field 1, 64-bit wire type.</summary>
    private const byte ValueTag = (Gauge.ValueFieldNumber << 3) | 1;

    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly ArrayBufferWriter<byte> _header = new();
    private readonly Histogram _histogram = new();

    /// <summary>Writes every family that has at least one series.</summary>
    public void Write(Stream output)
    {
        foreach (var family in registry.Families)
        {
            _body.ResetWrittenCount();
            _histogram.Bucket.Clear();
            _histogram.Bucket.AddRange(includeClassicBuckets
                ? family.Definition.Bounds.Select(bound => new Bucket { UpperBound = bound }) : []);
            foreach (var series in family.Series)
            {
                if (family.Definition.Type == MetricType.Histogram)
                {
                    WriteHistogram(family.Definition, series);
                }
                else
                {
                    WriteNumber(family.Definition, series);
                }
            }

            if (_body.WrittenCount > 0)
            {
                var header = CreateFamilyHeader(family.Definition);
                _header.ResetWrittenCount();
                WriteVarint(header.CalculateSize() + _body.WrittenCount, _header);
                header.WriteTo(_header);
                output.Write(_header.WrittenSpan);
                output.Write(_body.WrittenSpan);
            }
        }
    }

    private static MetricFamily CreateFamilyHeader(MetricDefinition definition) => new()
    {
        Name = definition.Name,
        Help = definition.Help,
        Type = definition.Type switch
        {
            MetricType.Gauge => Protos.MetricType.Gauge,
            MetricType.Histogram => Protos.MetricType.Histogram,
            _ => Protos.MetricType.Counter,
        },
    };

    private void WriteHistogram(MetricDefinition definition, Series series)
    {
        FillHistogram(_histogram, series);
        WriteMetricHeader(series.EncodedPrefix ??= EncodeLabels(definition, series), Protos.Metric.HistogramFieldNumber,
            _histogram.CalculateSize(), _body);
        _histogram.WriteTo(_body);
    }

    /// <summary>
    /// Writes a gauge or a counter. Protobuf allows fields in any order, so the value goes last. Only those eight bytes change between
    /// scrapes, and the prefix is cached.
    /// </summary>
    private void WriteNumber(MetricDefinition definition, Series series)
    {
        var prefix = series.EncodedPrefix ??= EncodePrefix(definition, series);
        var buffer = _body.GetSpan(prefix.Length + sizeof(double));
        prefix.CopyTo(buffer);
        BinaryPrimitives.WriteDoubleLittleEndian(buffer[prefix.Length..], series.Value);
        _body.Advance(prefix.Length + sizeof(double));
    }

    private byte[] EncodePrefix(MetricDefinition definition, Series series)
    {
        var field = definition.Type == MetricType.Gauge ? Protos.Metric.GaugeFieldNumber : Protos.Metric.CounterFieldNumber;
        var startTimestamp = series.StartedAt is null ? [] : new Counter { StartTimestamp = series.StartedAt }.ToByteArray();
        _header.ResetWrittenCount();
        WriteMetricHeader(EncodeLabels(definition, series), field, startTimestamp.Length + 1 + sizeof(double), _header);
        return [.. _header.WrittenSpan, .. startTimestamp, ValueTag];
    }

    /// <summary>Writes the start of a <c>Metric</c> message: its labels, then the tag and size of the nested value message.</summary>
    private static void WriteMetricHeader(byte[] labels, int field, int size, ArrayBufferWriter<byte> output)
    {
        WriteTag(MetricFamily.MetricFieldNumber, output);
        WriteVarint(labels.Length + 1 + GetVarintSize(size) + size, output);
        output.Write(labels);
        WriteTag(field, output);
        WriteVarint(size, output);
    }

    private static void FillHistogram(Histogram message, Series series)
    {
        message.SampleCount = (ulong)series.Count;
        message.SampleSum = series.Sum;
        message.StartTimestamp = series.StartedAt;
        var sum = 0ul;
        for (var i = 0; i < message.Bucket.Count; i++)
        {
            sum += series.BucketCounts[i];
            message.Bucket[i].CumulativeCount = sum;
        }

        series.Native.WriteTo(message);
    }

    /// <summary>Encodes the labels sorted by name, because the Prometheus parser expects them in storage order.</summary>
    private static byte[] EncodeLabels(MetricDefinition definition, Series series)
    {
        var message = new Protos.Metric();
        message.Label.AddRange(definition.Labels.Zip(series.Labels, (name, value) => new LabelPair { Name = name, Value = value })
            .OrderBy(label => label.Name, StringComparer.Ordinal));
        return message.ToByteArray();
    }

    /// <summary>Writes the tag of a length-delimited field (https://protobuf.dev/programming-guides/encoding/#structure).</summary>
    private static void WriteTag(int field, ArrayBufferWriter<byte> output) => output.Write([(byte)((field << 3) | 2)]);

    private static int GetVarintSize(int value) => CodedOutputStream.ComputeInt32Size(value);

    private static void WriteVarint(int value, ArrayBufferWriter<byte> output)
    {
        var span = output.GetSpan(5);
        var position = 0;
        for (; value > 0x7f; value >>= 7)
        {
            span[position++] = (byte)(value | 0x80);
        }

        span[position++] = (byte)value;
        output.Advance(position);
    }
}
