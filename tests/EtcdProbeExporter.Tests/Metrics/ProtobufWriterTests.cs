using EtcdProbeExporter.Metrics;
using Protos = EtcdProbeExporter.Metrics.Protos;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class ProtobufWriterTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    private static readonly MetricTable<double> Table = new MetricTable<double>("zone")
        .Counter("requests_total", "Requests, \"all\" of them.", ["area"], value => [new Sample(value, "a\n2")])
        .Gauge("temperature", "Degrees.", value => -value / 2)
        .Gauge("empty", "Has no series.", _ => null)
        .Total("kept_elsewhere_total", "Has no start time.", value => value)
        .Histogram("latency_seconds", "Latency.", [0.5, 1], ["op"], value => [new Sample(value, "put")]);

    private readonly MetricRegistry _registry = new(new FakeTimeProvider(Start));
    private readonly SeriesSet<double> _series;

    public ProtobufWriterTests() => _series = new(_registry.GetFamilies(Table), "z\"1");

    [Fact]
    public void Output_has_delimited_families_with_sorted_labels_and_start_timestamps()
    {
        _series.Record(0.25);
        _series.Record(7);

        var families = WriteAndParse(_registry, includeClassicBuckets: true);

        families.Select(f => (f.Name, f.Type)).Should().Equal(
            ("requests_total", Protos.MetricType.Counter), ("temperature", Protos.MetricType.Gauge),
            ("kept_elsewhere_total", Protos.MetricType.Counter), ("latency_seconds", Protos.MetricType.Histogram));
        families[0].Help.Should().Be("Requests, \"all\" of them.");
        var requests = families[0].Metric.Single();
        requests.Label.Select(l => (l.Name, l.Value)).Should().Equal(("area", "a\n2"), ("zone", "z\"1"));
        (requests.Counter.Value, requests.Counter.StartTimestamp.ToDateTimeOffset()).Should().Be((7.25, Start));
        families[1].Metric.Single().Gauge.Value.Should().Be(-3.5);
        families[2].Metric.Single().Counter.Should().Match<Protos.Counter>(c => c.Value == 7 && c.StartTimestamp == null);
        var latency = families[3].Metric.Single().Histogram;
        (latency.SampleCount, latency.SampleSum, latency.StartTimestamp.ToDateTimeOffset()).Should().Be((2UL, 7.25, Start));
        latency.Bucket.Select(b => (b.UpperBound, b.CumulativeCount)).Should().Equal((0.5, 1UL), (1, 1UL));
        (latency.Schema, latency.ZeroThreshold, latency.ZeroCount).Should().Be((3, NativeBuckets.ZeroThreshold, 0UL));
        latency.PositiveSpan.Select(s => (s.Offset, s.Length)).Should().Equal((-16, 1u), (38, 1u)); // 2^-2, and 2^(23/8) for 7
        latency.PositiveDelta.Should().Equal(1, 0);
        WriteAndParse(_registry, includeClassicBuckets: false)[3].Metric.Single().Histogram.Should().Match<Protos.Histogram>(
            h => h.Bucket.Count == 0 && h.PositiveSpan.Count == 2);
    }

    internal static List<Protos.MetricFamily> WriteAndParse(MetricRegistry registry, bool includeClassicBuckets)
    {
        using var body = new MemoryStream();
        new ProtobufWriter(registry, includeClassicBuckets).Write(body);
        return ParseFamilies(body.ToArray());
    }

    internal static List<Protos.MetricFamily> ParseFamilies(byte[] body)
    {
        using var stream = new MemoryStream(body);
        var families = new List<Protos.MetricFamily>();
        while (stream.Position < stream.Length)
        {
            families.Add(Protos.MetricFamily.Parser.ParseDelimitedFrom(stream));
        }

        return families;
    }
}
