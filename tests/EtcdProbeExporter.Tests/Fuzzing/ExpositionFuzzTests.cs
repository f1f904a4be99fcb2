using System.Text;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Tests.Metrics;
using Protos = EtcdProbeExporter.Metrics.Protos;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>
/// The text format is written by prometheus-net and the protobuf format by the exporter. Both must preserve any sample value and any label
/// value, because label values come from remote peers.
/// </summary>
public sealed class ExpositionFuzzTests
{
    private const int PerScrape = 50;

    private static readonly MetricTable<Sample> Table = new MetricTable<Sample>("who")
        .Gauge("g", "Help.", ["v"], sample => [sample])
        .Counter("c_total", "Help.", ["v"], sample => [sample with { Value = Math.Abs(sample.Value!.Value) }])
        .Histogram("h", "Help.", [0.001, 1, 2.5], ["v"], sample => [sample]);

    [Fact]
    public void Whatever_was_counted_comes_back_from_text_and_from_protobuf() => Fuzz.Run(400, random =>
    {
        var registry = new MetricRegistry(TimeProvider.System);
        var who = Text(random);
        var series = new SubjectSeries<Sample>(registry.Add(Table), who);
        var samples = Enumerable.Range(0, PerScrape).Select(_ => new Sample(Number(random), Text(random))).DistinctBy(s => s.Labels[0])
            .ToList();
        samples.ForEach(series.Count);

        using var stream = new MemoryStream();
        registry.Library.CollectAndExportAsTextAsync(stream).IsCompletedSuccessfully.Should().BeTrue("a MemoryStream never blocks");
        var text = ExpositionText.Parse(new UTF8Encoding(false, throwOnInvalidBytes: true).GetString(stream.ToArray()));
        var families = ProtobufWriterTests.Written(registry, classic: true).ToDictionary(
            f => f.Name,
            f => f.Metric.ToDictionary(m => (m.Label.Single(l => l.Name == "who").Value, m.Label.Single(l => l.Name == "v").Value)));

        foreach (var (value, labels) in samples)
        {
            var key = (who, labels[0]);
            Equal(families["g"][key].Gauge.Value, value!.Value);
            Equal(families["c_total"][key].Counter.Value, Math.Abs(value.Value));
            var histogram = families["h"][key].Histogram;
            Equal(histogram.SampleSum, value.Value);
            Equal(histogram.SampleCount, 1);
            Equal(histogram.Bucket.Count(b => b.CumulativeCount == 1), new[] { 0.001, 1, 2.5 }.Count(bound => value <= bound));
            Equal(NativeCount(histogram), 1);
            Equal(text.Value("g", ("who", who), ("v", labels[0]))!.Value, value.Value);
        }

        Equal(families.Values.Sum(f => f.Count), 3 * samples.Count);
    });

    private static string Text(Random random) => random.Text(20, "\\\"\n\r\t{}=,# \0é\u2028\ufeff");

    private static double Number(Random random) => random.Next(4) switch
    {
        0 => random.Next(-3, 12),
        1 => random.NextDouble(),
        2 => random.Next() * 1000.0,
        _ => (random.NextDouble() - 0.5) * Math.Pow(10, random.Next(-20, 20)),
    };

    private static double NativeCount(Protos.Histogram histogram)
    {
        var (count, total) = (0L, (long)histogram.ZeroCount);
        foreach (var delta in histogram.PositiveDelta)
        {
            total += count += delta;
        }

        return total;
    }

    private static void Equal(double found, double expected)
    {
        if (!found.Equals(expected))
        {
            throw new InvalidOperationException($"expected {expected:R}, found {found:R}");
        }
    }
}
